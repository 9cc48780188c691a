/** The date at which a run starts unless it is live: 2026-01-01 00:00:00 UTC. */
export const fixedEpochMs = 1_767_225_600_000

/** The value of `Date.now()` and of `now()` in Postgres at virtual time 0 of this realm's run. */
export let runEpochMs: number = fixedEpochMs

export function setRunEpoch(epochMs: number = fixedEpochMs): void {
  runEpochMs = epochMs
}

/** An embedded database counts from the fixed date, so its clock includes the difference. */
export const toDatabaseClockUs = (virtualUs: number): number =>
  virtualUs + (runEpochMs - fixedEpochMs) * 1000
