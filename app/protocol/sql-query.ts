/** Questions to a finished run, and what Postgres answers. */

/** A question in SQL to a finished run. It is answered over a copy: nothing it does stays. */
export interface SqlQuestion {
  /** Whose tables, as they were at `at`; null: the run's own, see `runTables`. */
  readonly service: string | null
  /** Row of the trace after which the tables are looked at; null: when the run had ended. */
  readonly at: number | null
  readonly sql: string
  /** Rows wanted at most. */
  readonly rows: number
}
/** Puts a question to the process that holds run `of`; answered beside whatever that is doing. */
export interface QueryCommand {
  readonly type: 'query'
  readonly run: number
  readonly of: number
  readonly question: SqlQuestion
}
/** Why there is no answer, or only a part of one. */
export interface SqlProblem {
  /** A whole sentence. */
  readonly message: string
  /** SQLSTATE, where Postgres itself refused. */
  readonly code?: string
  /** Line and column in the question, from 1. */
  readonly line?: number
  readonly column?: number
}
/** What Postgres answered, every cell as it prints it; null for SQL null. */
export interface SqlAnswer {
  readonly columns: readonly { readonly name: string; readonly type: string }[]
  readonly rows: readonly (readonly (string | null)[])[]
  /** `SELECT 3`; empty where a limit cut it. */
  readonly tag: string
  /** Row of the trace it is true of. */
  readonly at: number
  /** What a limit left out, or what is not in the tables at that instant; sentences, or empty. */
  readonly notes: readonly string[]
  readonly problem: SqlProblem | null
  /** Real time from the question to the answer, ms. */
  readonly tookMs: number
}
/** The last word about a question; null: this process does not hold the run (any more). */
export interface Answered {
  readonly type: 'answered'
  readonly run: number
  readonly answer: SqlAnswer | null
}
