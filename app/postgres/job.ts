/** What the engine asks of a database, and what the database asks of the engine. */
import { serviceOf } from '../trace/target-names.ts'
import type { EncodedParams } from './wire/encode-params.ts'
import type { DatabaseErrorFields, QueryResult } from './wire/response-parser.ts'

/** One instance's connection: a life of its own, ended by {@link Job.control} `gone`. */
export class Session {
  /** Whose tables it works with: a service, or an instance that has a database of its own. */
  readonly service: string
  /** `order`, `order#2`. */
  readonly instance: string
  /** False once its instance is gone; it gets no answers then. */
  isOpen = true

  constructor(service: string, instance: string) {
    this.service = service
    this.instance = instance
  }

  /** Where its statements stand. */
  get file(): string {
    return `${serviceOf(this.service)}.ts`
  }
}

/** A transaction from `db.transaction`. */
export class Transaction {
  readonly session: Session
  /** Line of the call in the service's file. */
  readonly line: number
  /** `waiting` until its begin is executed. */
  state: 'waiting' | 'open' | 'over' = 'waiting'
  /** It changed something, so its commit costs. */
  wrote = false
  /** How long it waited for other transactions before it could begin, in µs. */
  queuedUs = 0
  /** The timeout that closed its connection. Its later statements fail with this error. */
  terminatedBy: DatabaseErrorFields | null = null

  constructor(session: Session, line: number) {
    this.session = session
    this.line = line
  }
}

/**
 * What a job is. `none`: a statement. `migrate`: several, as one transaction, once in the
 * database's life. `gone`: the session's instance died; what it had not finished is undone.
 */
export type Control = 'none' | 'begin' | 'commit' | 'rollback' | 'gone' | 'migrate'

/** One thing asked of a database. The engine makes it, with fields of its own besides. */
export interface Job {
  readonly session: Session
  /** null for a statement of its own. */
  readonly transaction: Transaction | null
  readonly control: Control
  /** Empty for all but `none` and `migrate`. */
  readonly sql: string
  readonly params: EncodedParams | null
  readonly line: number
  /** Set when executed: one of the two. */
  result: QueryResult | null
  error: DatabaseErrorFields | null
  costUs: number
  /** Pages it touched, where a page costs something. */
  pages?: number
  /** Its answer is on the way, whatever becomes of it. */
  readonly isAnswered?: boolean
  /** The request that sent it, or 0 for code outside a request. */
  readonly request?: number
}

/** Lets go of a job whose instance will not hear of it. */
export function drop({ transaction }: Job): void {
  if (transaction !== null) transaction.state = 'over'
}

/** The engine, as a database sees it. */
export interface ActorHost<J extends Job> {
  /** Virtual µs since the run's start. */
  nowUs(): number
  /** The statement has just been executed: `result` or `error` and `costUs` are set. */
  executed(job: J): void
  /** Row changes this statement or commit made visible; only when history is on. */
  changed(rows: readonly HistoryRow[], job: J): void
  /** Calls the actor's `finished` with the job after so much virtual time; not at once. */
  finishAfter(costUs: number, job: J): void
  /** Carries the job's result or error to its instance, unless that is dead. Not for `gone`. */
  answer(job: J): void
  /** Absent where no virtual time passes, as while migrations are applied before a run. */
  readonly timers?: TimeoutHost<J>
}

/** What a database needs from the engine to enforce timeouts. */
export interface TimeoutHost<J extends Job> {
  /** Calls the actor's `expire` with the job after this much virtual time. */
  expireAfter(us: number, job: J): void
  /** The factor by which `finishAfter` currently multiplies the cost of the job. */
  slownessOf(job: J): number
  /** Creates a `gone` job that rolls back the transaction to which `job` belongs. */
  createRollback(job: J): J
}

/** What the database's work costs, in virtual µs. */
export interface Costs {
  readonly statementUs: number
  /** Each row returned or touched. */
  readonly rowUs: number
  /** Making changes last: at a commit, or at a statement of its own that changes something. */
  readonly commitUs: number
  /** Each page of a table or an index that is touched. Absent: pages are not counted. */
  readonly pageUs?: number | undefined
}

/** One committed change of a row; `RowChange` of the trace without its event. */
export interface HistoryRow {
  readonly service: string
  readonly table: string
  readonly op: 'insert' | 'update' | 'delete'
  readonly before: readonly (string | null)[] | null
  readonly after: readonly (string | null)[] | null
}
