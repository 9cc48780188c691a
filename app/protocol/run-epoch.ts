/**
 * What `Date.now()` and Postgres' `now()` say at virtual time 0: 2026-01-01 00:00:00 UTC, in ms.
 */
export const runEpochMs = 1_767_225_600_000
