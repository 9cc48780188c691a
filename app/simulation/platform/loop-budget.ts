/**
 * Stops infinite loops in a lab's own files, which run outside the budget of any simulation event.
 */

/**
 * The maximum number of loop iterations in one evaluation of a definition, a load list, or a check.
 * It takes about one second of real time, and lets a check scan millions of events several times.
 */
const maxIterations = 100_000_000

let iterations = 0

/**
 * Resets the budget before an evaluation. Otherwise, the many evaluations of a sweep would exhaust
 * it.
 */
export function resetLabLoopBudget(): void {
  iterations = 0
}

/** The `$t` loop guard for a lab's own files. Throws when the budget is exhausted. */
export function countLabLoopIteration(line: number): void {
  if (++iterations > maxIterations) {
    const limit = `${maxIterations / 1_000_000} million iterations`
    throw new RangeError(`Possible infinite loop at line ${line}: the code exceeded ${limit}.`)
  }
}
