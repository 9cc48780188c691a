/** The results of `orrery race`, which runs the sessions of a SQL file in every order. */

export const isolationLevels = ['read committed', 'repeatable read', 'serializable'] as const
export type IsolationLevel = (typeof isolationLevels)[number]

export const orderLimits = { fileCharacters: 100_000, sessions: 3, defaultOrders: 5_000 } as const

/** The comments that divide a file or set its level. */
export const orderMarkers = {
  session: /^--\s*session\s+([\p{L}\d_-]+):?(\s+autocommit)?\s*(?::.*)?$/iu,
  invariant: /^--\s*invariants?\s*(?::.*)?$/i,
  isolation: /^--\s*isolation(?:\s+level)?:?\s+(\w+(?:[\s_-]\w+)?)\s*$/i,
} as const

/** One decision about who runs next. A list of them repeats an order. */
export interface OrderChoice {
  readonly session: number
  /** The session's next statement pauses after this many operations on rows. */
  readonly pauseAfter?: number
  /** It pauses after this many locks on tables instead. */
  readonly pauseAfterLocks?: number
}

export interface TextRows {
  readonly columns: readonly string[]
  readonly rows: readonly (readonly (string | null)[])[]
}

export interface TableRows extends TextRows {
  readonly name: string
  /** True for a large table, of which only the new and the changed rows are listed. */
  readonly omitsUnchanged?: true
}

/** A session waits for a row through a lock of one of these types. */
export const rowLockTypes: readonly string[] = ['transactionid', 'tuple', 'spectoken']

export interface OrderWait {
  /** As in `pg_locks`. Both are absent if the session does not wait for a lock. */
  readonly type?: string
  readonly mode?: string
  /** The names of the sessions that hold the lock, or that are ahead in its queue. */
  readonly holders: readonly string[]
  /** The tables that the lock can belong to. PostgreSQL does not always record that of a row. */
  readonly tables?: readonly string[]
  /** The primary key of a row, such as `id = 1`, or the key of an advisory lock. */
  readonly key?: string
  /** For a lock on a table, the strongest mode that the holders have or request. */
  readonly blockingMode?: string
  /** Present if the holders are only ahead in the queue. */
  readonly isQueued?: true
  /** Present if the check of a foreign key needs the row. */
  readonly isForeignKey?: true
}

/** The rows of a statement, those of a table, or the number of a large table's unchanged rows. */
export type ObservedSubject =
  | { readonly kind: 'line'; readonly line: number }
  | { readonly kind: 'table' | 'unchanged'; readonly table: string }

/** How one serial order differs from an anomaly. */
export interface SerialDifference {
  /** The names of the sessions, in the order in which they run. */
  readonly sessions: readonly string[]
  /** The first values that differ. `rows` is null if there are none. */
  readonly values: readonly { readonly subject: ObservedSubject; readonly rows: string | null }[]
}

/** What a statement did until it finished, waited, or paused. */
export interface OrderStep {
  readonly session: number
  /** The line in the file, or null for a statement that Orrery has added. */
  readonly line: number | null
  /** The statement with the values of its variables. */
  readonly sql: string
  /** True if an earlier step has begun the statement. */
  readonly continues: boolean
  readonly state: 'done' | 'failed' | 'waits' | 'pauses'
  /** Present if it pauses between two locks on tables, and not between two rows. */
  readonly isBetweenLocks?: true
  readonly result?: TextRows & { readonly tag: string }
  readonly error?: { readonly code: string; readonly message: string }
  readonly wait?: OrderWait
}

/** The first four are failures. */
export const findingKinds = ['deadlock', 'invariant', 'anomaly', 'error', 'retry', 'wait'] as const
export type FindingKind = (typeof findingKinds)[number]

export const isFailingKind = (kind: FindingKind): boolean => kind !== 'retry' && kind !== 'wait'

export interface ShownOrder {
  readonly choices: readonly OrderChoice[]
  readonly steps: readonly OrderStep[]
  /** The tables after the last step. */
  readonly tables: readonly TableRows[]
  /** The first query of the invariant that does not hold afterward. */
  readonly brokenInvariant?: { readonly line: number; readonly sql: string }
  /** Present for an anomaly. */
  readonly serialDifferences?: readonly SerialDifference[]
}

export interface OrderFinding {
  readonly kind: FindingKind
  /** The number of orders that have it. */
  readonly count: number
  readonly simplest: ShownOrder
}

export interface LevelResult {
  /** `mixed` means that the sessions set different levels. */
  readonly level: IsolationLevel | 'mixed'
  readonly verdict: 'passed' | 'failed' | 'inconclusive'
  /** The number of orders that ran, and of those in which a statement paused. */
  readonly orders: number
  readonly pausedOrders: number
  /** Why some orders did not run, or null if all did. */
  readonly incomplete: 'limit' | 'stopped' | null
  /** In the order of {@link findingKinds}. */
  readonly findings: readonly OrderFinding[]
}

/** A mistake in the file, or another reason why the search has no result. */
export interface OrderProblem {
  readonly message: string
  readonly line?: number
}

export interface OrderReport {
  readonly sessions: readonly string[]
  /** The first level decides the verdict. It is the one that the file sets, or Read Committed. */
  readonly levels: readonly LevelResult[]
  readonly error: OrderProblem | null
}

export interface OrderProgress {
  /** The number of orders so far, at all levels. */
  readonly orders: number
  /** Empty until a level has finished. */
  readonly sessions: readonly string[]
  readonly finishedLevels: readonly LevelResult[]
}

/**
 * What a session would read after a step, or why it cannot read. It is `busy` in the middle of a
 * statement or in a failed transaction. A read that is `locked` would wait, and one that is
 * `refused` would fail, as in a serializable transaction that can no longer commit.
 */
export type SessionView = readonly TableRows[] | 'busy' | 'locked' | 'refused'

/** For each step of an order, the view of each session. */
export type OrderViews = readonly (readonly SessionView[])[]
