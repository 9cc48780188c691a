/**
 * Connects the runtime of an instance to PostgreSQL. `db` uses a pool of connections, and each `pg`
 * client in service code has a connection of its own.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { EventKind } from '../../../app/model/trace/format.ts'
import { addPgErrorHint } from '../../../app/simulation/postgres/sql/error-hints.ts'
import {
  explainSqlParameterCountMismatch,
  transactionMisuseErrors,
} from '../../../app/simulation/postgres/sql/rejected-statements.ts'
import {
  createPgError,
  type DatabaseErrorFields,
} from '../../../app/simulation/postgres/wire/response-parser.ts'
import { journalRecordKinds } from '../../../app/simulation/servers/journal-records.ts'
import type {
  DatabaseThreadNotifications,
  DatabaseThreadRequest,
  DatabaseThreadResponse,
} from '../../../app/simulation/threads/database-client.ts'
import type { DatabaseLogin } from '../interprocess/process-messages.ts'
import { DatabaseConnection, type StatementOutcome } from './database-connection.ts'
import { type InstanceContext, PendingOperations } from './instance-context.ts'

/** A statement fails after waiting this long for a connection of the pool. */
const poolTimeoutMs = 10_000
const poolTimeoutError = createPgError(
  '55P03',
  `no connection became free within ${poolTimeoutMs / 1000} s: inside db.transaction, use tx.query instead of db.query`,
)

const fail = (error: DatabaseErrorFields): StatementOutcome => ({
  result: null,
  error,
  changes: [],
})

export class DatabaseClient {
  readonly pending = new PendingOperations()
  readonly #context: InstanceContext
  readonly #login: DatabaseLogin
  readonly #respond: (response: DatabaseThreadResponse | DatabaseThreadNotifications) => void
  readonly #idle: DatabaseConnection[]
  readonly #waiting: ((connection: DatabaseConnection) => void)[] = []
  /** The pooled connection of each open transaction of `db`. */
  readonly #transactions = new Map<number, DatabaseConnection>()
  readonly #driverSessions = new Map<number, DatabaseConnection>()

  constructor(
    context: InstanceContext,
    login: DatabaseLogin,
    respond: (response: DatabaseThreadResponse | DatabaseThreadNotifications) => void,
  ) {
    this.#context = context
    this.#login = login
    this.#respond = respond
    this.#idle = Array.from({ length: login.poolSize }, () => new DatabaseConnection(login))
  }

  /** Resolves when the idle connections of the pool are open. */
  whenConnected(): Promise<unknown> {
    return Promise.all(this.#idle.map((connection) => connection.whenIdle()))
  }

  async execute(job: DatabaseThreadRequest): Promise<void> {
    const { sessionId, control } = job
    if (control === 'gone') {
      this.#driverSessions.get(sessionId)?.close()
      this.#driverSessions.delete(sessionId)
      return
    }
    if (control === 'connect') this.#openDriverSession(job)
    const endOperation = this.pending.begin()
    const connection =
      sessionId !== 0
        ? this.#driverSessions.get(sessionId)
        : job.transaction !== 0 && control !== 'begin'
          ? this.#transactions.get(job.transaction)
          : await this.#acquire()
    if (connection === undefined || connection === null) {
      const error = connection === null ? poolTimeoutError : transactionMisuseErrors.over
      this.#finish(job, fail(error), true)
    } else await this.#executeOn(connection, job)
    endOperation()
  }

  async #executeOn(connection: DatabaseConnection, job: DatabaseThreadRequest): Promise<void> {
    const { sessionId, transaction, control } = job
    // A statement that follows the end of its transaction must not reach the connection.
    const endsTransaction = control === 'commit' || control === 'rollback'
    if (endsTransaction) this.#transactions.delete(transaction)
    const startedMs = performance.now()
    const outcome = await connection.execute(job)
    const extraMs = (this.#context.slowdownFactor - 1) * (performance.now() - startedMs)
    if (extraMs > 0) await sleep(extraMs)
    const isEnded = !connection.isInTransaction
    this.#finish(job, outcome, isEnded)
    if (sessionId !== 0) return
    if (control === 'begin' && !isEnded) this.#transactions.set(transaction, connection)
    else if (transaction === 0 || control === 'begin' || endsTransaction) this.#release(connection)
    else if (connection.fatalError !== null && this.#transactions.delete(transaction))
      this.#release(connection)
  }

  #finish(job: DatabaseThreadRequest, outcome: StatementOutcome, isTransactionEnded: boolean) {
    const { journal } = this.#context
    const { id, control, sql, row: parent, request } = job
    const { result, changes } = outcome
    const explained = explainSqlParameterCountMismatch(outcome.error, job.params?.length ?? 0)
    const error = explained && addPgErrorHint(explained, this.#login.service, new Map())
    const name = control === 'begin' ? control : sql || control
    const payload = error === null ? {} : { payload: { code: error.code, message: error.message } }
    const value = result?.rowCount ?? 0
    const row = journal.addRow(EventKind.execute, { name, parent, request, value, ...payload })
    if (changes.length > 0) journal.add([journalRecordKinds.changes, row, changes])
    this.#respond({ id, result, error, row, isTransactionEnded })
  }

  #openDriverSession({ sessionId: lostSessionId, driverOptions }: DatabaseThreadRequest): void {
    const onLost = (error: DatabaseErrorFields) =>
      this.#respond({ id: 0, result: null, error, row: 0, isTransactionEnded: true, lostSessionId })
    const connection = new DatabaseConnection(this.#login, driverOptions?.loginSettings, onLost)
    connection.onNotification = (notification) =>
      this.#respond({ sessionId: lostSessionId, row: 0, notifications: [notification] })
    this.#driverSessions.set(lostSessionId, connection)
  }

  /** Resolves with null if no connection becomes free in time. */
  async #acquire(): Promise<DatabaseConnection | null> {
    const idle = this.#idle.pop()
    if (idle !== undefined) return this.#replaceIfBroken(idle)
    return new Promise((resolve) => {
      const waiter = (connection: DatabaseConnection) => {
        cancelTimeout()
        resolve(this.#replaceIfBroken(connection))
      }
      const cancelTimeout = this.#context.state.schedule(poolTimeoutMs, () => {
        this.#waiting.splice(this.#waiting.indexOf(waiter), 1)
        resolve(null)
      })
      this.#waiting.push(waiter)
    })
  }

  #replaceIfBroken(connection: DatabaseConnection): DatabaseConnection {
    return connection.fatalError === null ? connection : new DatabaseConnection(this.#login)
  }

  #release(connection: DatabaseConnection): void {
    const waiter = this.#waiting.shift()
    if (waiter === undefined) this.#idle.push(connection)
    else waiter(connection)
  }
}
