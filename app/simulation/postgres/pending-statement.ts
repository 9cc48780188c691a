import type { ServiceInstance } from '../engine/instances/instance.ts'
import type { DatabaseActor } from './backends/database-actor.ts'
import type { DatabaseHealth } from './database-fault-state.ts'
import type { DriverOptions } from './driver-options.ts'
import type { ReadReplica } from './replication/read-replica.ts'
import type { DatabaseJob, DatabaseJobKind, DbSession, DbTransaction } from './session-types.ts'
import type { EncodedSqlParams } from './wire/encode-params.ts'
import type { DatabaseErrorFields, QueryResult } from './wire/response-parser.ts'

export type AnyDatabaseActor = DatabaseActor<PendingStatement> | ReadReplica<PendingStatement>

/** A statement in transit between an instance and its database, with the engine's bookkeeping. */
export interface PendingStatement extends DatabaseJob {
  readonly instance: ServiceInstance
  readonly database: AnyDatabaseActor
  readonly databaseName: string
  readonly health: DatabaseHealth
  readonly nameId: number
  /** The trace row of the query event. */
  readonly row: number
  /** The trace row of the execute event, once the database has executed the statement. */
  executeRow?: number
  readonly request: number
  /** Whether the database has received the statement. */
  hasArrived: boolean
  /** Whether a response has been sent. */
  isAnswered: boolean
  /** Set if a cancellation has ended the job before the event that was to finish it. */
  hasFinishedEarly?: boolean
  readonly resolve: (result: QueryResult) => void
  readonly reject: (error: DatabaseErrorFields) => void
}

/** A statement as an SDK function submits it. */
export interface StatementRequest {
  readonly control: DatabaseJobKind
  readonly sql: string
  readonly params: EncodedSqlParams | null
  /** The original parameters, for the trace. */
  readonly tracedParams: unknown
  readonly transaction: DbTransaction | null
  readonly line: number
  /** The session of a `pg` client. If it is absent, the instance's own session is used. */
  readonly session?: DbSession
  readonly driverOptions?: DriverOptions | undefined
  /** The read replica that executes the statement. If it is absent, the primary does. */
  readonly replica?: string
  readonly readsPosition?: boolean
}

/** Returns the name under which the trace records a statement. */
export const getStatementName = ({ control, sql }: StatementRequest): string =>
  control === 'begin' ? control : sql || control
