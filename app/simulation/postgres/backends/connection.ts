import type { ExtendedQuery } from '../../../model/sdk/orrery.d.ts'
import { abortTransactionSql, type DriverCommand, type DriverOptions } from '../driver-options.ts'
import type { DbTransaction } from '../session-types.ts'
import {
  formatPlanCells,
  installRowHistoryTriggersSql,
  removeHistoryTriggersFromPlan,
} from '../sql/bootstrap-sql.ts'
import { classifyStatement, type SqlStatementInfo } from '../sql/classify-statement.ts'
import { countPlanReadsAsHits, omitPlanningBuffers } from '../sql/plan-buffers.ts'
import {
  assertInternalSqlSucceeded,
  explainSqlParameterCountMismatch,
  getUnsupportedScriptError,
  getUnsupportedStatementError,
} from '../sql/rejected-statements.ts'
import { flushWalSql, mentionsVacuum } from '../sql/synchronous-vacuum.ts'
import { buildTableCopySql, toTableCopyNotices } from '../sql/table-copies.ts'
import { tokenizeSqlStatements } from '../sql/tokenizer.ts'
import { ConnectionTimeouts } from '../timeouts.ts'
import type {
  BackendReply,
  CommitStop,
  CompletedReply,
  LoginSettings,
  PostgresCluster,
  StatementPause,
  WaitingReply,
} from '../wire/cluster-interface.ts'
import { AmbiguousJsonParam, type EncodedSqlParams } from '../wire/encode-params.ts'
import {
  changedResultTypeError,
  hidePortalAlias,
  unnamedPortalAlias,
  writeExtendedQuery,
} from '../wire/extended-query.ts'
import { PgMessageWriter } from '../wire/message-writer.ts'
import {
  createEmptyPgDescription,
  type DatabaseErrorFields,
  type DriverResult,
  PgResponseParser,
  PgTransactionStatus,
  type RowChangeNotice,
} from '../wire/response-parser.ts'
import { RelationWorkMeter } from './relation-work.ts'

/** A write is ready to commit. The work continues when the commit has finished. */
export interface CommitPause {
  readonly state: 'committing'
  /** How long a fault keeps the transaction open before the commit begins. */
  readonly holdUs: number
}

/** Work that yields whenever it must pause. Other connections run until it is continued. */
export type PausableWork<T> = Generator<WaitingReply | CommitPause, T, void>

/** How much of an unfinished response has been read. */
interface EarlyProgress {
  bytes: number
  changes: number
}

const administratorShutdownError: DatabaseErrorFields = {
  severity: 'FATAL',
  code: '57P01',
  message: 'terminating connection due to administrator command',
}

/** A connection and its dedicated backend. {@link response} holds the latest response. */
export class BackendConnection {
  readonly response: PgResponseParser
  /** It is 0 until the connection has logged in. */
  processId = 0
  /** Why the backend has exited, or null. Every later request fails with this error. */
  endError: DatabaseErrorFields | null = null
  /** The open transaction, if any. */
  transaction: DbTransaction | null = null
  readonly timeouts = new ConnectionTimeouts()
  readonly relationWork = new RelationWorkMeter()
  /** The names that a `pg` client has prepared. As in `pg`, they outlast `DISCARD ALL`. */
  readonly preparedNames = new Set<string>()
  /** What the backend reported about the last statement or script of its client. */
  statementReply: CompletedReply | null = null
  /** Whether a statement outside a transaction block awaits {@link endStatement}. */
  isCommitPending = false
  /** The time for which the next statement pauses after its first row. */
  rowPauseUs = 0
  /** The rows that a request has committed before it waited or exited. The reader empties it. */
  earlyChanges: readonly RowChangeNotice[] = []
  readonly #cluster: PostgresCluster
  readonly #wire: PgMessageWriter
  readonly #evictionError: DatabaseErrorFields
  /** The value that the backend last reported for each setting. */
  readonly #reportedSettings = new Map<string, string>()

  constructor(cluster: PostgresCluster, evictionError = administratorShutdownError) {
    this.#cluster = cluster
    this.#evictionError = evictionError
    this.response = new PgResponseParser(cluster, Date)
    this.#wire = new PgMessageWriter(cluster)
  }

  /** Whether no transaction is open. */
  get isIdle(): boolean {
    return !this.#isInBlock && !this.isCommitPending
  }

  get #isInBlock(): boolean {
    return this.response.status !== PgTransactionStatus.idle
  }

  *logIn(user: string, settings: LoginSettings): PausableWork<void> {
    const reply = this.#cluster.connect(user, settings)
    this.processId = reply.processId
    yield* this.#receive(reply)
  }

  /** Ends the backend, which releases its locks. */
  close(): void {
    if (this.endError !== null || this.processId === 0) return
    this.#cluster.signal(this.processId, 'terminate')
    this.handleSignals()
  }

  /** Lets an idle backend handle its signals. It can receive notifications or exit. */
  handleSignals(): void {
    const reply = this.#cluster.resume(this.processId)
    // An exiting backend can wait for a lock on its temporary tables, and is woken again later.
    if (reply.state === 'waiting') return
    const messages = new PgResponseParser(this.#cluster, Date)
    messages.read(reply.length, createEmptyPgDescription())
    this.response.notifications.push(...messages.notifications)
    if (reply.state === 'ended') this.endError ??= messages.error ?? this.#evictionError
  }

  /**
   * Executes one statement and returns its classification, or null if it was rejected before it was
   * sent. `driver` receives the text form of the result.
   */
  *execute(
    sql: string,
    params: EncodedSqlParams,
    driver: DriverResult | null = null,
    { name = '', extended }: DriverOptions = {},
    stop?: CommitStop,
  ): PausableWork<SqlStatementInfo | null> {
    const { response } = this
    const statement = classifyStatement(sql)
    const rejection = getUnsupportedStatementError(statement, this.isIdle)
    this.statementReply = null
    if (rejection !== null) {
      response.setError(rejection)
      return null
    }
    if (this.isIdle && mentionsVacuum(sql)) yield* this.queryInternal(flushWalSql)
    // The text of a date or an array depends on whether the parameter has a JSON type.
    const needsTypes = params.some((param) => param instanceof AmbiguousJsonParam)
    const types = needsTypes ? yield* this.describe(sql) : []
    if (needsTypes && response.error !== null) return statement
    if (extended !== undefined)
      this.statementReply = yield* this.sendExtended(sql, params, extended, driver!, stop)
    else {
      const wire = this.#wire
      // A simple query replaces the unnamed portal of an outside client.
      if (driver?.progress !== undefined) wire.closePortal(unnamedPortalAlias)
      if (!this.preparedNames.has(name)) wire.parse(name, sql)
      wire.bind(name, params, types)
      wire.describePortal()
      wire.execute()
      wire.sync()
      const pause = this.rowPauseUs > 0 ? { afterRows: 1, forUs: this.rowPauseUs } : undefined
      this.statementReply = yield* this.#exchange(createEmptyPgDescription(driver), stop, pause)
      if (name !== '' && response.hasParsed) this.preparedNames.add(name)
      response.error = explainSqlParameterCountMismatch(response.error, params.length)
    }
    if (statement.isPlan) {
      response.rows = removeHistoryTriggersFromPlan(response.rows)
      countPlanReadsAsHits(response.rows)
      response.rows = omitPlanningBuffers(response.rows)
      if (driver !== null) driver.rows = formatPlanCells(response.rows)
    }
    if (response.error === null && statement.kind === 'schema')
      yield* this.queryInternal(installRowHistoryTriggersSql)
    return statement
  }

  /** Sends the request of an outside client. `driver` receives the response. */
  *sendExtended(
    sql: string,
    params: EncodedSqlParams,
    query: ExtendedQuery,
    driver: DriverResult,
    stop?: CommitStop,
  ): PausableWork<CompletedReply | null> {
    const { response } = this
    if (query.columnTypes !== undefined) {
      const current: DriverResult = { tag: '', fields: [], rows: [] }
      yield* this.describe(sql, query.types, current)
      if (response.error !== null) return null
      if (current.fields.map(({ dataTypeID }) => dataTypeID).join() !== query.columnTypes.join()) {
        if (!this.isIdle) yield* this.abort()
        response.setError(changedResultTypeError)
        return null
      }
    }
    const description = createEmptyPgDescription(driver)
    writeExtendedQuery(this.#wire, sql, params, query)
    const reply = yield* this.#exchange(description, stop)
    if (query.params === undefined) driver.parameterTypes = description.types
    if (response.error !== null && reply !== null) response.error = hidePortalAlias(response.error)
    return reply
  }

  /** Adds the rows of the tables that a successful script has altered to the last response. */
  *copyAlteredTables(script: string): PausableWork<void> {
    const { response } = this
    const sql = response.error === null && buildTableCopySql(script)
    if (!sql) return
    const { length } = response.rowChanges
    const tables = yield* this.queryInternal(sql)
    const copies = toTableCopyNotices(tables, response.rowChanges.splice(length))
    response.rowChanges = response.rowChanges.concat(copies)
  }

  /** Sends a simple query, such as one that begins or ends a transaction. */
  *control(sql: string): PausableWork<CompletedReply | null> {
    // The end of a simple query would commit the pending statement, unless it is in a block.
    this.#wire.query(this.isCommitPending && !this.#isInBlock ? `begin; ${sql}` : sql)
    return yield* this.#exchange()
  }

  /** Ends the transaction of a statement that has stopped before its commit. */
  *endStatement(command: 'commit' | 'rollback'): PausableWork<CompletedReply | null> {
    this.isCommitPending = false
    if (this.#isInBlock) return yield* this.control(command)
    if (command === 'rollback') return yield* this.control('begin; rollback')
    this.#wire.sync()
    return yield* this.#exchange()
  }

  /** Runs a command that accompanies a statement of a `pg` client, and returns its error. */
  *runDriverCommand({ kind, sql }: DriverCommand): PausableWork<DatabaseErrorFields | null> {
    if (kind === 'query') this.#wire.query(sql)
    else {
      this.#wire.parse('', sql)
      this.#wire.sync()
    }
    yield* this.#exchange()
    return this.response.error
  }

  /** Puts the open transaction into the failed state, as a canceled statement does. */
  *abort(): PausableWork<void> {
    yield* this.control(abortTransactionSql)
  }

  /** Executes a multi-statement script, such as a migration, as one transaction. */
  *script(sql: string): PausableWork<void> {
    const rejection = getUnsupportedScriptError(sql, tokenizeSqlStatements(sql))
    this.statementReply = null
    if (rejection !== null) {
      this.response.setError(rejection)
      return
    }
    if (mentionsVacuum(sql)) yield* this.queryInternal(flushWalSql)
    this.statementReply = yield* this.control(sql)
    // A dump starts by clearing the search path, which must not affect later statements.
    if (this.response.error === null && this.isIdle)
      yield* this.queryInternal(`reset search_path; ${installRowHistoryTriggersSql}`)
  }

  /** Parses a statement and returns the types of its parameters. `driver` receives its columns. */
  *describe(
    sql: string,
    types?: readonly number[],
    driver?: DriverResult,
  ): PausableWork<readonly number[]> {
    const description = createEmptyPgDescription(driver)
    this.#wire.parse('', sql, types)
    this.#wire.describe('')
    this.#wire.sync()
    yield* this.#exchange(description)
    return description.types
  }

  /**
   * Runs internal statements and returns their rows. Only their row changes are added to the last
   * response, unless something interrupted them, in which case that error replaces it.
   */
  *queryInternal(sql: string): PausableWork<readonly unknown[]> {
    const { response } = this
    const { rows, tag, error, rowChanges: earlierChanges, asynchronousMessages } = response
    yield* this.control(sql)
    if (this.endError !== null || isInterruption(response.error)) return []
    assertInternalSqlSucceeded(response.error)
    const internalRows = response.rows
    const rowChanges = earlierChanges.concat(response.rowChanges)
    Object.assign(response, { rows, tag, error, rowChanges, asynchronousMessages })
    return internalRows
  }

  *#exchange(
    description = createEmptyPgDescription(),
    stop?: CommitStop,
    pause?: StatementPause,
  ): PausableWork<CompletedReply | null> {
    const length = this.#wire.take()
    const reply: BackendReply =
      this.endError === null
        ? this.#cluster.send(this.processId, length, stop, pause)
        : { state: 'ended', processId: this.processId, length: 0 }
    return yield* this.#receive(reply, description)
  }

  /** Waits for the end of a request, and reads its response. Returns null if the backend exited. */
  *#receive(
    first: BackendReply,
    description = createEmptyPgDescription(),
  ): PausableWork<CompletedReply | null> {
    const { response } = this
    let reply = first
    const early: EarlyProgress = { bytes: 0, changes: 0 }
    while (reply.state === 'waiting') {
      this.#readEarlyChanges(reply.committedLength, early)
      yield reply
      // A crash of the database can have ended the backend during the wait.
      reply = this.#cluster.resume(this.processId)
    }
    response.read(reply.length, description)
    if (early.changes > 0) response.rowChanges = response.rowChanges.slice(early.changes)
    this.#dropUnchangedSettings()
    if (reply.state === 'ready') {
      this.isCommitPending ||= reply.isCommitPending
      this.timeouts.valuesMs = reply.timeouts
      this.relationWork.add(reply.relations, this.isIdle)
      return reply
    }
    this.#readEarlyChanges(reply.committedLength ?? 0, early)
    this.endError ??= response.error ?? this.#evictionError
    response.setError(this.endError)
    response.status = PgTransactionStatus.idle
    this.isCommitPending = false
    return null
  }

  /** Reads the changes that a request has committed since its previous wait. */
  #readEarlyChanges(committedLength: number, early: EarlyProgress): void {
    if (committedLength <= early.bytes) return
    const part = new PgResponseParser(this.#cluster, Date)
    part.read(committedLength, createEmptyPgDescription(), Date, early.bytes)
    this.earlyChanges = this.earlyChanges.concat(part.rowChanges)
    early.bytes = committedLength
    early.changes += part.rowChanges.length
  }

  /** Unlike a server, PGlite also reports a setting that a statement has changed and restored. */
  #dropUnchangedSettings(): void {
    const { response } = this
    if (response.asynchronousMessages.length === 0) return
    response.asynchronousMessages = response.asynchronousMessages.filter((message) => {
      if (!('setting' in message)) return true
      const isChanged = this.#reportedSettings.get(message.setting) !== message.value
      this.#reportedSettings.set(message.setting, message.value)
      return isChanged
    })
  }
}

/** Whether an error reports a timeout, a cancellation, or a conflict with another transaction. */
const isInterruption = (error: DatabaseErrorFields | null): boolean =>
  error !== null && /^(?:40|55P03|57014)/.test(error.code)
