/** The types of the race tests, which repeat runs on a server with overlapping transactions. */

/** The result of the race tests. A result omits it if no transactions could have overlapped. */
export interface RaceTestSummary {
  /** The number of runs with overlapping transactions that finished. */
  readonly runs: number
  /** Null unless a planned run did not finish. */
  readonly untested: {
    readonly reason: 'no-server' | 'aborted'
    /** Complete sentences that say what was not tested and why. */
    readonly message: string
  } | null
}
