import type { LiveRecording } from '../sdk/orrery.d.ts'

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

/** From this virtual time on, the clocks of a run count from `epochMs`. */
export interface RunDate {
  readonly atMs: number
  readonly epochMs: number
}

/** Only a live run has the real date. It takes a later one if it has waited for its program. */
export function listRunDates(recording: LiveRecording | undefined): RunDate[] {
  if (recording === undefined) return []
  const changes = recording.inputs.flatMap((input) =>
    input.kind === 'date' ? { atMs: input.atMs, epochMs: input.epochMs } : [],
  )
  return [{ atMs: 0, epochMs: recording.epochMs }, ...changes]
}

/** Returns the clock that the databases of a finished run had at a virtual time. */
export function findDatabaseClockUs(dates: readonly RunDate[], virtualUs: number): number {
  const epochMs = dates.findLast(({ atMs }) => atMs * 1000 <= virtualUs)?.epochMs ?? fixedEpochMs
  return virtualUs + (epochMs - fixedEpochMs) * 1000
}
