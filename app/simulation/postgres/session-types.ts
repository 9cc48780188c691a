/** The interface between the engine and a database. */

import type { RelationAccesses } from '../../model/sdk/orrery.d.ts'
import { getServiceOfInstance } from '../../model/trace/fault-target-names.ts'
import type { LockIdentity } from '../../model/trace/lock-waits.ts'
import { locateLine } from '../engine/source-locations.ts'
import type { DriverOptions } from './driver-options.ts'
import type { EncodedSqlParams } from './wire/encode-params.ts'
import type {
  AsynchronousMessage,
  DatabaseErrorFields,
  DriverResult,
  PgNotification,
  QueryResult,
  RowChangeNotice,
} from './wire/response-parser.ts'

/**
 * The session that an instance uses for `db`, or the session of one of its `pg` clients. A `gone`
 * job ends it.
 */
export class DbSession {
  /** The owner of the tables: a service, or an instance that has a dedicated database. */
  readonly service: string
  /** The instance name, such as `order` or `order#2`. */
  readonly instance: string
  /** False after the instance has disconnected. A closed session receives no responses. */
  isOpen = true
  /** Whether a `pg` client owns the session, in which case results include their text form. */
  readonly isDriver: boolean
  /** The read replica to which a `pg` client is connected, or undefined for the primary. */
  replica: string | undefined
  /** The messages that the client has not taken yet, or null if it does not want them. */
  asynchronousMessages: AsynchronousMessage[] | null = null
  /** Likewise, the results of its statements, including what a failed one had returned. */
  startedResults: DriverResult[] | null = null

  constructor(service: string, instance: string, isDriver = false) {
    this.service = service
    this.instance = instance
    this.isDriver = isDriver
  }

  /** The source file that contains the session's statements. */
  get file(): string {
    return `${getServiceOfInstance(this.service)}.ts`
  }

  /** Formats one of the session's encoded lines as `line 7 of shop.ts`. */
  describeLine(encodedLine: number): string {
    const { file, line } = locateLine(getServiceOfInstance(this.service), encodedLine)
    return `line ${line} of ${file}`
  }
}

/** A transaction started by `db.transaction` or by a `pg` client. */
export class DbTransaction {
  readonly session: DbSession
  /** The line of the call in the service's file. */
  readonly line: number
  /** The state is `waiting` until BEGIN is executed. */
  state: 'waiting' | 'open' | 'over' = 'waiting'
  /** Whether PostgreSQL has given it an ID, in which case its commit takes time. */
  hasWritten = false
  /** The error that closed its connection. Its later statements fail with this error. */
  terminatedBy: DatabaseErrorFields | null = null

  constructor(session: DbSession, line: number) {
    this.session = session
    this.line = line
  }
}

/**
 * The kind of a job.
 * - `none`: a single statement.
 * - `migrate`: a script that runs as one transaction, once per database.
 * - `gone`: the instance has disconnected, so its unfinished work is rolled back.
 * - `connect`: a `pg` client opens its session.
 */
export type DatabaseJobKind =
  'none' | 'begin' | 'commit' | 'rollback' | 'gone' | 'migrate' | 'connect'

/** One request to a database. The engine creates it and adds fields for its own use. */
export interface DatabaseJob {
  readonly session: DbSession
  /** Null for a standalone statement. */
  readonly transaction: DbTransaction | null
  readonly control: DatabaseJobKind
  /** The statement, the script, or the transaction modes of a `begin`. Otherwise, it is empty. */
  readonly sql: string
  readonly params: EncodedSqlParams | null
  readonly driverOptions?: DriverOptions | undefined
  /** Whether it is the statement of `db.currentPosition`. */
  readonly readsPosition?: boolean | undefined
  readonly line: number
  /** Execution sets either `result` or `error`. */
  result: QueryResult | null
  error: DatabaseErrorFields | null
  /** The modeled work that has yet to elapse. */
  costUs: number
  /** The modeled work of a statement and its commit, which elapses before it counts as executed. */
  elapsedWorkUs?: number | undefined
  /** The number of pages accessed. Set only if page accesses have a cost. */
  pages?: number
  /** The table of which the job examined the most rows. */
  largestRead?: { readonly table: string; readonly examined: number }
  /** The accesses per table and index. Set only if the run also records its history. */
  relations?: readonly RelationAccesses[]
  /** The rows that the job wrote, if the run records row changes. */
  writtenRows?: readonly RowChangeNotice[]
  /** Whether the job committed a write. */
  hasCommitted?: boolean
  /** Whether a timeout should have canceled the job, whose work cannot be undone. */
  hasOutlastedTimeout?: boolean
  /** Whether a response has already been sent, regardless of what later happens to the job. */
  readonly isAnswered?: boolean
  /** The request that sent it, or 0 for code outside a request. */
  readonly request?: number
  /** The trace row of its `query` event. */
  readonly row?: number
}

/** Returns the SQL of a `begin` job. */
export const getBeginSql = ({ sql }: DatabaseJob): string => (sql === '' ? 'begin' : `begin ${sql}`)

/** Adds the cost of commits that PostgreSQL has already made, as a procedure or a script can. */
export function chargeCommits(job: DatabaseJob, count: number, costs: DatabaseCostsUs): void {
  job.costUs += count * costs.commitUs
  job.hasCommitted = count > 0
}

/** Abandons a job whose instance will receive no response. */
export function abandonDatabaseJob({ transaction }: DatabaseJob): void {
  if (transaction !== null) transaction.state = 'over'
}

/** The lock for which a statement waits. */
export interface LockWait extends LockIdentity {
  readonly isAdvisory: boolean
  /** Whether `holders` are only ahead in the queue for the lock. */
  readonly isQueued: boolean
  /** The sessions that hold a conflicting lock, with their open transactions, oldest first. */
  readonly holders: readonly {
    readonly session: DbSession
    readonly transaction: DbTransaction | null
    /** The `query` row that began the transaction or, without one, of the latest statement. */
    readonly row: number
  }[]
}

/** The engine functions that a database actor uses. */
export interface DatabaseActorHost<J extends DatabaseJob> {
  /** Returns the virtual time since the start of the run. */
  nowUs(): number
  /** Called before an execution, which may never end. */
  executing?(job: J): void
  /** Called after execution, when `costUs` and either `result` or `error` are set. */
  executed(job: J): void
  /**
   * Reports the row changes that a statement or commit made visible. Called only if history is
   * enabled.
   */
  changed(rows: readonly CommittedRowChange[], job: J): void
  /** Reports the row changes that a job has committed before its end, as a procedure can. */
  committedPart(rows: readonly CommittedRowChange[], job: J): void
  /**
   * Calls the actor's `finished` with the job after this much virtual time, and never
   * synchronously.
   */
  finishAfter(costUs: number, job: J): void
  /**
   * Sends the job's result or error to its instance, unless the instance has crashed. Not used for
   * `gone`.
   */
  respond(job: J): void
  /** Sends notifications to the client of `job`. `sender` is the job that caused them. */
  notify?(job: J, notifications: readonly PgNotification[], sender: J): void
  /** Reports that a job has begun to wait for a lock. */
  blocked?(job: J, wait: LockWait): void
  /** Called before the database commits a write. Returns how long a fault holds it, in µs. */
  holdCommit?(job: J): number
  /** Returns the time for which a statement pauses after its first row, or 0. */
  takeHoldUs?(step: 'row', job: J): number
  /** Absent where no virtual time passes, as while migrations are applied before a run. */
  readonly timers?: DatabaseTimeoutHost<J>
}

/** What a database needs from the engine to enforce timeouts. */
export interface DatabaseTimeoutHost<J extends DatabaseJob> {
  /** Calls the actor's `expire` with the job after this much virtual time. */
  expireAfter(us: number, job: J): void
  /** The factor by which `finishAfter` currently multiplies the cost of the job. */
  getSlowdownFactor(job: J): number
  /** Creates a `gone` job that rolls back the transaction to which `job` belongs. */
  createRollback(job: J): J
  /** Reports that the database has closed the connection on which `job` was sent. */
  onTerminated?(job: J, error: DatabaseErrorFields): void
}

/** The cost of database work, in virtual microseconds. */
export interface DatabaseCostsUs {
  readonly statementUs: number
  /** The cost per row returned or affected. */
  readonly rowUs: number
  /** The work of committing a write, and the mean time that such a commit takes. */
  readonly commitUs: number
  /** The cost per table or index page accessed. If it is absent, pages are not counted. */
  readonly pageUs?: number | undefined
  /** Replaces `statementUs` for statements that control a transaction or a session. */
  readonly controlUs?: number | undefined
  /** The cost per row inserted, updated, or deleted. It requires row change notices. */
  readonly writtenRowUs?: number | undefined
  /** The cost per row or index entry that a scan reads. */
  readonly examinedRowUs?: number | undefined
  /** The cost per further statement that runs inside a statement and accesses a table. */
  readonly nestedStatementUs?: number | undefined
}

/** A committed row change. This is the trace's `RowChange` without its event. */
export interface CommittedRowChange {
  readonly service: string
  readonly table: string
  readonly op: 'insert' | 'update' | 'delete'
  readonly before: readonly (string | null)[] | null
  readonly after: readonly (string | null)[] | null
}
