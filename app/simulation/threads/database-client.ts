/** The database client of an instance thread. It exchanges messages with the database thread. */

import { EventKind } from '../../model/trace/format.ts'
import type { ServiceInstance } from '../engine/instances/instance.ts'
import { ScheduledActionCode } from '../engine/scheduler/event-action-codes.ts'
import type { DriverOptions } from '../postgres/driver-options.ts'
import { getStatementName, type StatementRequest } from '../postgres/pending-statement.ts'
import {
  connectionLossName,
  type DatabaseDriverPort,
  receiveNotifications,
  type SessionListener,
} from '../postgres/pg-module-backend.ts'
import { DbSession, DbTransaction } from '../postgres/session-types.ts'
import {
  AmbiguousJsonParam,
  type BinaryParam,
  type EncodedSqlParams,
} from '../postgres/wire/encode-params.ts'
import type {
  DatabaseErrorFields,
  PgNotification,
  QueryResult,
} from '../postgres/wire/response-parser.ts'
import type { InstanceThreadContext } from './instance-context.ts'
import { decodeMessageBatch, type PostToThread, ThreadMessageBatcher } from './message-batcher.ts'
import { StubDatabases } from './stub-databases.ts'

/** A serialized parameter: text, bytes, null, or both encodings of a value that could be JSON. */
type SentParam = string | BinaryParam | null | readonly [text: string, json: string]

/** A statement that is sent to the database thread. */
export interface DatabaseThreadRequest {
  readonly id: number
  readonly control: StatementRequest['control']
  readonly sql: string
  readonly params: readonly SentParam[] | null
  readonly driverOptions?: DriverOptions | undefined
  /** The number of a `pg` client's session within this incarnation, or 0 for `db`. */
  readonly sessionId: number
  /** The transaction number within this incarnation, or 0 outside a transaction. */
  readonly transaction: number
  /** The source line that opened the transaction. */
  readonly openedAt: number
  readonly line: number
  readonly row: number
  readonly request: number
  readonly nameId: number
}
/** A response from the database thread. */
export interface DatabaseThreadResponse {
  readonly id: number
  readonly result: QueryResult | null
  readonly error: DatabaseErrorFields | null
  /** The trace row of the statement's execution. */
  readonly row: number
  /** True if the statement's transaction has ended. */
  readonly isTransactionEnded: boolean
  /** If present, the message is not a response but reports that `error` closed this session. */
  readonly lostSessionId?: number
}

/** The notifications for a `pg` client. `row` is the statement that sent them, or 0. */
export interface DatabaseThreadNotifications {
  readonly sessionId: number
  readonly row: number
  readonly notifications: readonly PgNotification[]
}

interface PendingStatement {
  readonly resolve: (result: QueryResult) => void
  readonly reject: (error: DatabaseErrorFields) => void
  readonly job: DatabaseThreadRequest
  readonly transaction: DbTransaction | null
}
/** The maximum number of result rows that are stored in the trace. */
const maxRecordedRows = 1_000

const serializeParams = (params: EncodedSqlParams | null): readonly SentParam[] | null =>
  params?.map((param) =>
    param instanceof AmbiguousJsonParam ? [param.text, param.json] : param,
  ) ?? null

/** Restores parameters that were serialized for another thread. */
export const deserializeSqlParams = (
  params: readonly SentParam[] | null,
): EncodedSqlParams | null =>
  (params?.map((param) =>
    Array.isArray(param) ? new AmbiguousJsonParam(param[0], param[1]) : param,
  ) as EncodedSqlParams | null) ?? null

/** One instance's connection to its database. */
export class ThreadDatabaseClient extends StubDatabases implements DatabaseDriverPort {
  readonly #context: InstanceThreadContext
  readonly #outbox: ThreadMessageBatcher
  readonly #pending = new Map<number, PendingStatement>()
  readonly #transactions = new Map<DbTransaction, number>()
  readonly #sessions = new Map<DbSession, { id: number; listener: SessionListener }>()
  #lastSessionId = 0
  #lastJobId = 0
  #lastTransactionId = 0

  constructor(context: InstanceThreadContext, post: PostToThread) {
    super()
    this.#context = context
    this.#outbox = new ThreadMessageBatcher(post)
  }

  /** Sends a statement for the handler that is currently running. */
  sendStatement(
    { lane }: ServiceInstance,
    statement: StatementRequest,
    resolve: PendingStatement['resolve'],
    reject: PendingStatement['reject'],
  ): void {
    const context = this.#context
    const { control, sql, params, tracedParams, transaction, line, session } = statement
    const { span, request } = context
    const nameId = context.recorder.nameOf(getStatementName(statement))
    const row = context.record(EventKind.query, lane, 0, nameId, line, span, request, 0)
    if (tracedParams !== undefined) context.payload(tracedParams)
    const known = transaction === null ? undefined : this.#transactions.get(transaction)
    const id = ++this.#lastJobId
    const job: DatabaseThreadRequest = {
      id,
      control,
      sql,
      params: serializeParams(params),
      driverOptions: statement.driverOptions,
      sessionId: session === undefined ? 0 : this.#sessions.get(session)!.id,
      transaction: known ?? 0,
      openedAt: transaction?.line ?? 0,
      line,
      row,
      request,
      nameId,
    }
    this.#pending.set(id, { resolve, reject, job, transaction })
    this.#outbox.push([job])
  }

  /** Creates a transaction for the handler that is currently running. */
  begin(instance: ServiceInstance, line: number): DbTransaction {
    const session = new DbSession(instance.service.name, instance.name)
    const transaction = new DbTransaction(session, line)
    this.#transactions.set(transaction, ++this.#lastTransactionId)
    return transaction
  }

  openSession({ service, name }: ServiceInstance, listener: SessionListener): DbSession {
    const session = new DbSession(service.name, name, true)
    this.#sessions.set(session, { id: ++this.#lastSessionId, listener })
    return session
  }

  closeSession(instance: ServiceInstance, session: DbSession, onClosed?: () => void): void {
    const { recorder, scheduler, now, span, request } = this.#context
    // No fault can reach a database on these hosts, so the client need not wait for its answer.
    if (onClosed)
      scheduler.add(now, ScheduledActionCode.callback, instance, onClosed, null, span, 0)
    const job: DatabaseThreadRequest = {
      id: 0,
      control: 'gone',
      sql: '',
      params: null,
      sessionId: this.#sessions.get(session)!.id,
      transaction: 0,
      openedAt: 0,
      line: 0,
      row: span,
      request,
      nameId: recorder.nameOf('rollback'),
    }
    this.#sessions.delete(session)
    this.#outbox.push([job])
  }

  /** Processes a batch of responses. */
  receive(bytes: Uint8Array): void {
    for (const [response] of decodeMessageBatch(bytes) as [
      DatabaseThreadResponse | DatabaseThreadNotifications,
    ][]) {
      if ('notifications' in response) this.#handleNotifications(response)
      else if (response.lostSessionId === undefined) this.#handleResponse(response)
      else this.#handleLoss(response)
    }
    this.#context.flushMessages()
  }

  #handleNotifications({ sessionId, row, notifications }: DatabaseThreadNotifications): void {
    const session = [...this.#sessions.values()].find(({ id }) => id === sessionId)
    if (session === undefined) return
    const context = this.#context
    context.runEvent(row, 0, () =>
      receiveNotifications(context, context.instance, session.listener, notifications),
    )
  }

  #handleLoss({ lostSessionId, error, row }: DatabaseThreadResponse): void {
    const session = [...this.#sessions.values()].find(({ id }) => id === lostSessionId)
    if (session === undefined) return
    const context = this.#context
    context.runEvent(row, 0, () => {
      const { lane } = context.instance
      const nameId = context.recorder.nameOf(connectionLossName)
      context.span = context.record(EventKind.refuse, lane, 0, nameId, 0, row, 0, 0)
      context.payload({ code: error!.code, message: error!.message })
      session.listener.onLost(error!)
    })
  }

  #handleResponse({ id, result, error, row, isTransactionEnded }: DatabaseThreadResponse): void {
    const pending = this.#pending.get(id)
    if (pending === undefined) return
    this.#pending.delete(id)
    const { job, transaction } = pending
    const context = this.#context
    const { lane } = context.instance
    if (transaction !== null) {
      transaction.state = isTransactionEnded ? 'over' : 'open'
      if (isTransactionEnded) this.#transactions.delete(transaction)
    }
    context.runEvent(row, job.request, () => {
      if (result !== null) {
        const { rows, rowCount } = result
        context.span = context.record(
          EventKind.rows,
          lane,
          0,
          job.nameId,
          0,
          row,
          job.request,
          rowCount,
        )
        if (rows.length > 0)
          context.payload(rows.length > maxRecordedRows ? rows.slice(0, maxRecordedRows) : rows)
        pending.resolve(result)
      } else {
        const { request, nameId, line } = job
        context.span = context.record(EventKind.refuse, lane, 0, nameId, line, row, request, 0)
        context.payload({ code: error!.code, message: error!.message })
        pending.reject(error!)
      }
    })
  }

  hasPendingStatements(): boolean {
    const open = [0, ...[...this.#sessions.values()].map(({ id }) => id)]
    return [...this.#pending.values()].some(({ job }) => open.includes(job.sessionId))
  }

  get isMigrating(): boolean {
    return [...this.#pending.values()].some(({ job }) => job.control === 'migrate')
  }

  flush(): void {
    this.#outbox.flush()
  }
}
