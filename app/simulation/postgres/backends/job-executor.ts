import type { ExtendedQuery } from '../../../model/sdk/orrery.d.ts'
import { defaultMaxConnections } from '../connection-slots.ts'
import { type DriverOptions, markParseError, screenDriverStatement } from '../driver-options.ts'
import {
  type CommittedRowChange,
  chargeCommits,
  type DatabaseJob,
  type DbTransaction,
  getBeginSql,
} from '../session-types.ts'
import { buildRowHistoryLoginSetting } from '../sql/bootstrap-sql.ts'
import { classifyStatement, type SqlStatementInfo } from '../sql/classify-statement.ts'
import { addPgErrorHint } from '../sql/error-hints.ts'
import { transactionMisuseErrors } from '../sql/rejected-statements.ts'
import { getServiceLogin } from '../sql/roles.ts'
import { getBaseCostUs, getWriteCostUs } from '../statement-costs.ts'
import type { RowChangeLog } from '../tables/change-log.ts'
import { failJobAtDeadline, type SqlTimeoutDeadline, wouldMissDeadline } from '../timeouts.ts'
import {
  type CommitStop,
  type CompletedReply,
  maxConnectionsSetting,
} from '../wire/cluster-interface.ts'
import {
  createDriverResult,
  type DatabaseErrorFields,
  PgTransactionStatus,
} from '../wire/response-parser.ts'
import type { AutovacuumLauncher } from './autovacuum.ts'
import type { BackendConnection, PausableWork } from './connection.ts'
import type { DatabaseActorOptions } from './options.ts'
import { chargeLargeScans, type PageCosts } from './page-costs.ts'

/** What the connections to one database share. */
export interface JobContext extends DatabaseActorOptions {
  /** The applied migrations, identified by {@link getMigrationKey}. */
  readonly applied: Set<string>
  /** Null unless the lab sets a cost for page accesses or examined rows. */
  readonly pageCosts: PageCosts | null
  readonly autovacuum: AutovacuumLauncher
  /** The name of the database in its catalog. */
  readonly databaseName: string
  nowUs(): number
  /** The time that the running statement has spent in a loop that reads the clock. */
  getWaitedUs(): number
  getSlowdownFactor(job: DatabaseJob): number
  holdCommit(job: DatabaseJob): number
  holdRow(job: DatabaseJob): number
}

export const getMigrationKey = (service: string, sql: string): string => `${service}\0${sql}`

/** The key of the advisory lock under which a service's migrations run one at a time. */
const migrationLockKey = "hashtext('orrery.migrate'), hashtext(session_user)"

/** Executes the jobs of one connection and computes their virtual cost. */
export class JobExecutor {
  readonly #connection: BackendConnection
  readonly #history: RowChangeLog | null
  readonly #context: JobContext
  /** The deadline of the current job, until the job has been checked against it. */
  #deadline: SqlTimeoutDeadline | null = null

  constructor(connection: BackendConnection, history: RowChangeLog | null, context: JobContext) {
    this.#connection = connection
    this.#history = history
    this.#context = context
  }

  /**
   * Executes a job, and returns the row changes that it made visible. `startedUs` is the time at
   * which the job reached its connection.
   */
  *execute(job: DatabaseJob, startedUs: number): PausableWork<readonly CommittedRowChange[]> {
    const [connection, context] = [this.#connection, this.#context]
    const { control, driverOptions } = job
    context.autovacuum.runIfDue(context.nowUs())
    if (connection.processId === 0) {
      yield* this.#logIn(job)
      if (control === 'connect' || job.error !== null) return []
    }
    if (context.pageCosts !== null && !this.#isAppliedMigration(job))
      yield* context.pageCosts.prepare(job, connection)
    const isLimited = control === 'none' || control === 'migrate'
    this.#deadline = isLimited ? connection.timeouts.forStatement(startedUs) : null
    const changes = yield* driverOptions
      ? this.#executeForDriver(job, driverOptions)
      : this.#execute(job)
    yield* this.#chargePages(job)
    if (job.error === null && this.#missesDeadline(job)) {
      // The work of an interrupted VACUUM remains on a server too.
      if (classifyStatement(job.sql).command === 'vacuum') yield* this.#enforceDeadline(job)
      else job.hasOutlastedTimeout = true
    }
    connection.timeouts.recordStatus(connection.response.status, context.nowUs())
    return changes
  }

  /** Returns the changes that a procedure or a script has committed before its end. */
  takeEarlyChanges(): readonly CommittedRowChange[] {
    const { earlyChanges } = this.#connection
    if (earlyChanges.length === 0) return []
    this.#connection.earlyChanges = []
    this.#history?.add(earlyChanges)
    return this.#history?.commit() ?? []
  }

  /** Fails a job that has not begun, with the effect that an error has on its transaction. */
  *refuse(
    job: DatabaseJob,
    error: DatabaseErrorFields,
  ): PausableWork<readonly CommittedRowChange[]> {
    if (!this.#connection.isIdle) yield* this.#connection.abort()
    if (job.control === 'begin') job.transaction!.state = 'over'
    fail(job, error)
    return []
  }

  #isAppliedMigration({ control, session, sql }: DatabaseJob): boolean {
    return control === 'migrate' && this.#context.applied.has(getMigrationKey(session.service, sql))
  }

  *#logIn(job: DatabaseJob): PausableWork<void> {
    const connection = this.#connection
    const { loginSettings = [], history, maxConnections = defaultMaxConnections } = this.#context
    yield* connection.logIn(getServiceLogin(job.session.service), [
      ...(job.driverOptions?.loginSettings ?? []),
      ...loginSettings,
      ['database', this.#context.databaseName],
      buildRowHistoryLoginSetting(history),
      [maxConnectionsSetting, String(maxConnections)],
    ])
    if (connection.endError === null)
      job.result = { rows: [], rowCount: 0, processId: connection.processId }
    else {
      fail(job, connection.endError)
      if (job.transaction !== null) job.transaction.state = 'over'
    }
  }

  *#chargePages(job: DatabaseJob): PausableWork<void> {
    const { pageCosts } = this.#context
    if (pageCosts === null) {
      chargeLargeScans(job, this.#connection, this.#context.costs)
      return
    }
    const { kind, command } = classifyStatement(job.sql)
    const isSchemaChange = job.control === 'migrate' || kind === 'schema' || command === 'truncate'
    yield* pageCosts.charge(job, this.#connection, isSchemaChange)
  }

  #missesDeadline(job: DatabaseJob): boolean {
    if (this.#deadline === null) return false
    const context = this.#context
    return wouldMissDeadline(job, this.#deadline, context.nowUs(), context.getSlowdownFactor(job))
  }

  /** Makes the job fail if it took too long, and returns whether it did. */
  *#enforceDeadline(job: DatabaseJob): PausableWork<boolean> {
    if (this.#deadline === null) return false
    yield* this.#chargePages(job)
    const deadline = this.#missesDeadline(job) ? this.#deadline : null
    this.#deadline = null
    if (deadline === null) return false
    failJobAtDeadline(job, deadline, this.#context.nowUs(), this.#context.getSlowdownFactor(job))
    return true
  }

  /** Makes the job fail if it added data to a full database, and returns whether it did. */
  #enforceStorageLimit(job: DatabaseJob): boolean {
    if (job.error !== null) return false
    const error = this.#context.storage?.findError(this.#connection.response.rowChanges)
    if (error) fail(job, error)
    return Boolean(error)
  }

  *#executeForDriver(
    job: DatabaseJob,
    options: DriverOptions,
  ): PausableWork<readonly CommittedRowChange[]> {
    const connection = this.#connection
    const { name } = options
    const screening = screenDriverStatement(options, connection.response.status)
    let step = screening.next()
    while (!step.done) step = screening.next(yield* connection.runDriverCommand(step.value))
    if (step.value !== null) {
      fail(job, step.value)
      job.costUs = getBaseCostUs(job, this.#context.costs)
      if (job.control === 'begin') job.transaction!.state = 'over'
      return []
    }
    if (options.describe !== undefined) {
      yield* this.#describe(job, options.describe, options.extended!)
      return []
    }
    const changes = yield* this.#execute(job)
    if (job.error !== null && name !== undefined && !connection.preparedNames.has(name))
      job.error = markParseError(job.error)
    return changes
  }

  *#describe(job: DatabaseJob, sql: string, query: ExtendedQuery): PausableWork<void> {
    const driver = createDriverResult(job.session)!
    job.costUs = getBaseCostUs(job, this.#context.costs)
    yield* this.#connection.sendExtended(sql, job.params ?? [], query, driver)
    this.#copyResponse(job)
    if (job.result !== null) job.result.driver = driver
  }

  *#execute(job: DatabaseJob): PausableWork<readonly CommittedRowChange[]> {
    job.result = null
    job.error = null
    job.costUs = getBaseCostUs(job, this.#context.costs)
    switch (job.control) {
      case 'begin':
        return yield* this.#begin(job, job.transaction!)
      case 'commit':
        return yield* this.#end(job, 'commit', this.#connection.transaction!)
      case 'rollback':
        return yield* this.#end(job, 'rollback', this.#connection.transaction!)
      case 'gone': {
        const transaction = this.#connection.transaction!
        yield* this.#end(job, 'rollback', transaction)
        job.error = transaction.terminatedBy
        return []
      }
      case 'migrate':
        return yield* this.#migrate(job)
      default:
        if (job.transaction === null) return yield* this.#executeStandalone(job)
        return yield* this.#executeInTransaction(job, job.transaction)
    }
  }

  /** Waits for as long as the commit of a write takes. Its transaction stays open until then. */
  *#awaitCommit(job: DatabaseJob): PausableWork<void> {
    const holdUs = this.#context.holdCommit(job)
    if (holdUs > 0 || this.#context.costs.commitUs > 0) yield { state: 'committing', holdUs }
  }

  /** NOTIFY gets its transaction ID only during the commit, so its job has not waited. */
  #recordCommit(job: DatabaseJob, reply: CompletedReply | null, hasWaited: boolean): void {
    if (hasWaited) job.hasCommitted = true
    else chargeCommits(job, reply?.writeCommits ?? 0, this.#context.costs)
  }

  *#begin(
    job: DatabaseJob,
    transaction: DbTransaction,
  ): PausableWork<readonly CommittedRowChange[]> {
    yield* this.#connection.control(getBeginSql(job))
    this.#copyResponse(job)
    transaction.state = job.error === null ? 'open' : 'over'
    this.#connection.transaction = job.error === null ? transaction : null
    return []
  }

  *#end(
    job: DatabaseJob,
    command: 'commit' | 'rollback',
    transaction: DbTransaction,
  ): PausableWork<readonly CommittedRowChange[]> {
    const connection = this.#connection
    const isOpen = connection.response.status === PgTransactionStatus.open
    const isWrite = command === 'commit' && isOpen && transaction.hasWritten
    if (isWrite) yield* this.#awaitCommit(job)
    const reply = yield* connection.control(command)
    this.#copyResponse(job)
    const { tag, rowChanges: rowNotices } = connection.response
    // Deferred triggers change rows during the commit.
    this.#history?.add(rowNotices)
    if (!connection.isIdle) yield* connection.control('rollback')
    this.#release(transaction)
    const isCommitted = command === 'commit' && job.error === null && tag === 'COMMIT'
    if (isCommitted) this.#recordCommit(job, reply, isWrite)
    if (command === 'commit' && job.error === null && !isCommitted)
      fail(job, transactionMisuseErrors.rolledBack)
    return this.#history?.end(isCommitted) ?? []
  }

  *#executeInTransaction(
    job: DatabaseJob,
    transaction: DbTransaction,
  ): PausableWork<readonly CommittedRowChange[]> {
    const statement = yield* this.#executeStatement(job)
    // For a `pg` client, an error that Orrery reports fails the transaction like any other.
    const isRefused = this.#enforceStorageLimit(job) || (statement === null && job.session.isDriver)
    if ((yield* this.#enforceDeadline(job)) || isRefused) yield* this.#connection.abort()
    if (job.error === null && statement !== null) {
      this.#history?.recordStatement(statement, this.#connection.response.rowChanges)
    }
    transaction.hasWritten ||= this.#connection.statementReply?.hasTransactionId === true
    if (!this.#connection.isIdle) return []
    // A procedure ended the transaction, or the backend exited.
    this.#release(transaction)
    if (job.error === null) fail(job, transactionMisuseErrors.endedInside)
    return this.#history?.end(false) ?? []
  }

  *#executeStandalone(job: DatabaseJob): PausableWork<readonly CommittedRowChange[]> {
    const connection = this.#connection
    // The duration of a statement is known only after it has run, so a timeout must undo it.
    yield* this.#executeStatement(job, this.#deadline === null ? 'ifWritten' : 'always')
    if (connection.isCommitPending) return yield* this.#commitStatement(job)
    const commits = connection.statementReply?.writeCommits ?? 0
    const changes = yield* this.#endAutocommit(job, transactionMisuseErrors.begunAlone)
    if (commits === 0) yield* this.#enforceDeadline(job)
    else if (job.error === null) chargeCommits(job, commits, this.#context.costs)
    return changes
  }

  /** Ends a statement that has stopped before its commit. */
  *#commitStatement(job: DatabaseJob): PausableWork<readonly CommittedRowChange[]> {
    const connection = this.#connection
    const { response } = connection
    const hasTransactionId = connection.statementReply!.hasTransactionId
    this.#history?.add(response.rowChanges)
    this.#enforceStorageLimit(job)
    yield* this.#chargePages(job)
    // A timeout or a conflict can have interrupted one of Orrery's own statements.
    if (job.error === null && response.error !== null) fail(job, response.error)
    yield* this.#enforceDeadline(job)
    const isWrite = job.error === null && hasTransactionId
    if (isWrite) yield* this.#awaitCommit(job)
    const reply = yield* connection.endStatement(job.error === null ? 'commit' : 'rollback')
    // Deferred triggers change rows during the commit.
    this.#history?.add(response.rowChanges)
    if (response.error !== null) this.#copyResponse(job)
    else job.session.asynchronousMessages?.push(...response.asynchronousMessages)
    if (job.error === null) this.#recordCommit(job, reply, isWrite)
    return this.#history?.end(job.error === null) ?? []
  }

  /**
   * Returns the changes of a request outside a transaction block. A procedure or a script can
   * commit some before it fails. If it has left a transaction open, the job fails with `error`.
   */
  *#endAutocommit(
    job: DatabaseJob,
    error: DatabaseErrorFields,
  ): PausableWork<readonly CommittedRowChange[]> {
    const { isIdle, response } = this.#connection
    this.#history?.add(response.rowChanges)
    if (!isIdle) {
      yield* this.#connection.control('rollback')
      fail(job, error)
    }
    return this.#history?.end(isIdle) ?? []
  }

  *#migrate(job: DatabaseJob): PausableWork<readonly CommittedRowChange[]> {
    const connection = this.#connection
    const { applied } = this.#context
    const key = getMigrationKey(job.session.service, job.sql)
    job.result = { rows: [], rowCount: 0 }
    if (this.#isAppliedMigration(job)) return []
    // Another connection can have begun the same migration and be waiting for a lock.
    yield* connection.control(`select pg_advisory_lock(${migrationLockKey})`)
    if (connection.response.error !== null) {
      fail(job, connection.response.error)
      return []
    }
    const changes = applied.has(key) ? [] : yield* this.#applyMigration(job, key)
    yield* connection.control(`select pg_advisory_unlock(${migrationLockKey})`)
    return changes
  }

  *#applyMigration(job: DatabaseJob, key: string): PausableWork<readonly CommittedRowChange[]> {
    const { applied, autovacuum, costs } = this.#context
    yield* this.#connection.script(job.sql)
    const commits = this.#connection.statementReply?.writeCommits ?? 0
    if (this.#context.copiesAlteredTables) yield* this.#connection.copyAlteredTables(job.sql)
    this.#copyResponse(job)
    const changes = yield* this.#endAutocommit(job, transactionMisuseErrors.leftOpen)
    if (job.error === null) applied.add(key)
    chargeCommits(job, commits, costs)
    autovacuum.wake()
    return changes
  }

  *#executeStatement(job: DatabaseJob, stop?: CommitStop): PausableWork<SqlStatementInfo | null> {
    const driver = createDriverResult(job.session)
    const { sql, params, driverOptions } = job
    this.#connection.rowPauseUs = this.#context.holdRow(job)
    const statement = yield* this.#connection.execute(
      sql,
      params ?? [],
      driver,
      driverOptions,
      stop,
    )
    if (this.#context.copiesAlteredTables) yield* this.#connection.copyAlteredTables(job.sql)
    this.#copyResponse(job)
    if (driver !== null && job.result !== null) job.result.driver = driver
    const { statementReply } = this.#connection
    const nestedStatements = Math.max(0, (statementReply?.tableStatements ?? 0) - 1)
    job.costUs += nestedStatements * (this.#context.costs.nestedStatementUs ?? 0)
    return statement
  }

  /** Copies the connection's response and its cost to the job. */
  #copyResponse(job: DatabaseJob): void {
    const { response } = this.#connection
    const { costs, owners } = this.#context
    const { service, startedResults } = job.session
    job.error =
      response.error && addPgErrorHint(response.error, service, owners, startedResults !== null)
    job.session.asynchronousMessages?.push(...response.asynchronousMessages)
    if (response.rowChanges.length > 0) job.writtenRows = response.rowChanges
    job.costUs += this.#context.getWaitedUs() + getWriteCostUs(response.rowChanges, costs)
    job.result = null
    if (response.error !== null) return
    const { rows, rowCount } = response
    job.result = { rows, rowCount }
    job.costUs += rowCount * costs.rowUs
  }

  #release(transaction: DbTransaction): void {
    transaction.state = 'over'
    this.#connection.transaction = null
  }
}

function fail(job: DatabaseJob, error: DatabaseErrorFields): void {
  job.result = null
  job.error = error
}
