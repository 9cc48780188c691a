/** Locates failed checks in trace order. F8 steps through them. */
import { type CheckResult, isViolated } from '../../app/protocol/run.ts'

/** A failed check and the trace row of its witness. */
export interface FailureAt {
  readonly row: number
  readonly check: CheckResult
}

/**
 * Returns the failed checks sorted by witness row. A witness beyond the trace is placed at its end.
 */
export function failuresOf(checks: readonly CheckResult[], rows: number): FailureAt[] {
  const failures: FailureAt[] = []
  for (const check of checks) {
    if (!isViolated(check)) continue
    failures.push({ row: Math.min(check.witness?.event ?? rows, rows), check })
  }
  return failures.sort((a, b) => a.row - b.row)
}

/** Returns the row of the next failure after `row`, wrapping around to the first. */
export function nextFailure(failures: readonly FailureAt[], row: number): number {
  const next = failures.find((failure) => failure.row > row) ?? failures[0]
  return next?.row ?? row
}
