/** Locates failed checks in trace order. F8 steps through them. */
import { type CheckResult, isCheckViolated } from '../../app/protocol/run-types.ts'

/** A failed check and the trace row of its witness. */
export interface CheckFailureLocation {
  readonly row: number
  readonly check: CheckResult
}

/**
 * Returns the failed checks sorted by witness row. A witness beyond the trace is placed at its end.
 */
export function locateFailedChecks(
  checks: readonly CheckResult[],
  rows: number,
): CheckFailureLocation[] {
  const failures: CheckFailureLocation[] = []
  for (const check of checks) {
    if (!isCheckViolated(check)) continue
    failures.push({ row: Math.min(check.witness?.event ?? rows, rows), check })
  }
  return failures.sort((a, b) => a.row - b.row)
}

/** Returns the row of the next failure after `row`, wrapping around to the first. */
export function findNextFailureRow(failures: readonly CheckFailureLocation[], row: number): number {
  const next = failures.find((failure) => failure.row > row) ?? failures[0]
  return next?.row ?? row
}
