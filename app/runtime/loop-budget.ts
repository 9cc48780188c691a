/** The budget that keeps a lab's own files, which run outside any event, from looping for ever. */

/**
 * Loop turns for one answer of a lab's file: its definition, a load's list, a check. About a second
 * of real time; checks may look at millions of events more than once.
 */
const mostTurns = 100_000_000

let turns = 0

/** Begins a new answer; without it a long sweep's many short answers would add up. */
export function freshTurns(): void {
  turns = 0
}

/** The guard `$t` of a lab's own files. Throws when one answer has taken too many turns. */
export function labTurn(line: number): void {
  if (++turns > mostTurns) {
    const took = `${mostTurns / 1_000_000} million turns for one answer`
    throw new RangeError(`An endless loop at line ${line}, or too much of one: ${took}`)
  }
}
