/** The types of the race tests, which repeat runs with commits that are held open. */

import type { CommitHold, Fault } from '../sdk/orrery.d.ts'
import { pluralize } from '../trace/text/format-value.ts'

/** The longest time for which a race test delays a commit that it selects by time. */
export const maxCommitDelayMs = 1_000
/** A longer hold could change the run so much that a later conflict does not occur. */
export const harmlessHoldMs = 50

/** A commit that wrote what another request later read in order to decide on a write. */
export interface CommitConflict {
  /** Keeps the commit open until the other request has read. */
  readonly hold: CommitHold
  readonly atMs: number
  /** The reading statement, without its constants. */
  readonly guard: string
  /** Whether one statement outside a transaction both reads and writes. */
  readonly isInStatement: boolean
  /** A positive number that grows with the likelihood that the hold exposes a race. */
  readonly weight: number
  /** Set if two different handlers compete to write one row. It names them in their order. */
  readonly handlers?: string
}

/** Evidence that the transactions of a database would overlap if its commits took longer. */
export interface TransactionOverlap {
  readonly database: string
  /** A number that grows with the number of statements that could have overlapped. */
  readonly score: number
  /** The number of statements that the database executed. */
  readonly statements: number
  /** The most promising conflict comes first. */
  readonly conflicts: readonly CommitConflict[]
  /** The best conflict of each guard and pair of `handlers`. */
  readonly handlerConflicts?: readonly CommitConflict[]
}

/** The settings that distinguish the runs of a sweep, a verification, or a grading job. */
export interface RaceRunSettings {
  readonly scenario: string
  readonly seed: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly faults: readonly Fault[]
  readonly withoutScenarioFaults: boolean
}

export interface RaceTest {
  /** The position of the run in its job. */
  readonly index: number
  readonly settings: RaceRunSettings
}

/** A run that is worth repeating with held commits. */
export interface RaceCandidate extends RaceTest {
  /** The names of the databases in which transactions could have overlapped. */
  readonly databases: readonly string[]
  /** The sums over these databases. The score is 0 if the run cannot be repeated. */
  readonly score: number
  readonly statements: number
  readonly endMs: number
  /** The databases that have conflicts. */
  readonly conflicting?: readonly TransactionOverlap[]
}

/** An invariant that fails only if transactions overlap. */
export interface RaceFailure {
  readonly check: string
  readonly checkId?: string
  readonly requirements?: readonly string[] | undefined
  readonly because: string
  readonly event: number
}

/** A run with overlapping transactions that failed. Its faults include the `overlap` faults. */
export interface FailedRaceRun {
  /** The index of the candidate. */
  readonly index: number
  readonly settings: RaceRunSettings
  readonly failures: readonly RaceFailure[]
}

/** What the search for races has tried. */
export interface RaceSearchSummary {
  /** The runs in which one step was held while another request, message, or timer ran. */
  readonly orders: number
  /** The number of pairs of conflicting source lines, and of those that an order has covered. */
  readonly pairs: number
  readonly triedPairs: number
}

/** Says what was tried. It never claims all orders, because only some interruptions are tried. */
export function describeRaceSearch({ orders, pairs, triedPairs }: RaceSearchSummary): string {
  const covered = `${triedPairs} of ${pluralize(pairs, 'pair')} of conflicting lines`
  return `The search for races tried ${pluralize(orders, 'order')} for ${covered}, so other orders and other requests could still race.`
}

/** The result of the race tests and the search. A result omits it if nothing could have raced. */
export interface RaceTestSummary {
  /** Absent if the search found nothing to interrupt. */
  readonly search?: RaceSearchSummary
  /** The number of runs with overlapping transactions that finished. */
  readonly runs: number
  /** Null unless a planned run did not finish, which makes the result inconclusive. */
  readonly untested: {
    /** Complete sentences that say what was not tested and why. */
    readonly message: string
  } | null
}
