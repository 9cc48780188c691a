/**
 * Runs a database in virtual time. The `db` of each instance has a pool of connections, a `pg`
 * client has one, and each connection has its own PostgreSQL backend.
 *
 * The engine delivers jobs to the actor. The actor reports what it executed, when the job finishes,
 * and which row changes became visible.
 */

import type { RunWarning } from '../../../model/protocol/run-types.ts'
import { createStatementCrashError } from '../database-fault-state.ts'
import type { PreparedDatabase } from '../prepared-database.ts'
import {
  abandonDatabaseJob,
  type CommittedRowChange,
  type DatabaseActorHost,
  type DatabaseJob,
  type DbSession,
} from '../session-types.ts'
import { transactionMisuseErrors } from '../sql/rejected-statements.ts'
import { FifoQueue } from '../statement-queue.ts'
import { type CommittedRows, RowChangeLog } from '../tables/change-log.ts'
import { OwnerConnection } from '../tables/owner-connection.ts'
import {
  createTableLocator,
  type EndOfRunTables,
  readFinalTables,
  type TableLocation,
} from '../tables/read-tables.ts'
import { truncateUnloggedTables } from '../tables/unlogged-tables.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import { AutovacuumLauncher } from './autovacuum.ts'
import { BackendConnection } from './connection.ts'
import type { InstanceConnectionPool } from './connection-pool.ts'
import { ConnectionStepper, type ExclusiveWork } from './connection-stepper.ts'
import { type JobContext, JobExecutor } from './job-executor.ts'
import { describeLockWait } from './lock-waits.ts'
import type { DatabaseActorOptions } from './options.ts'
import { PageCosts } from './page-costs.ts'
import { PooledConnection } from './pooled-connection.ts'
import { DatabaseWarningCollector } from './warnings.ts'

export class DatabaseActor<J extends DatabaseJob> {
  readonly owner: OwnerConnection
  readonly #prepared: PreparedDatabase
  readonly #host: DatabaseActorHost<J>
  readonly #options: DatabaseActorOptions
  readonly #locateTable: (schema: string, table: string) => TableLocation
  readonly #committed: CommittedRows = new Map()
  readonly #pools = new Map<DbSession, InstanceConnectionPool<J>>()
  /** The connection that received each job. */
  readonly #connections = new WeakMap<J, PooledConnection<J>>()
  readonly #stepper: ConnectionStepper<J>
  readonly #warnings = new DatabaseWarningCollector<J>()
  #context: JobContext

  /** The database must be in its initial state. */
  constructor(
    prepared: PreparedDatabase,
    host: DatabaseActorHost<J>,
    options: DatabaseActorOptions,
  ) {
    const { port, services, isShared, state } = prepared
    this.#prepared = prepared
    this.#host = host
    this.#options = options
    this.#locateTable = createTableLocator(services, isShared)
    this.owner = new OwnerConnection(port, isShared)
    const listener = {
      onExecuted: (job: J) => this.#warnings.recordExecuted(job),
      onSignaled: (connection: PooledConnection<J>) => this.#handleSignals(connection),
    }
    this.#stepper = new ConnectionStepper(this.owner, host, listener, options)
    this.#context = this.#createContext()
    this.#createChangeLog()?.start(state.tables)
  }

  #createContext(): JobContext {
    const [host, options, { port, state }] = [this.#host, this.#options, this.#prepared]
    const { costs, describesRelations = false } = options
    const hasPageCosts = Boolean(costs.pageUs || costs.examinedRowUs)
    return {
      applied: new Set(state.applied),
      databaseName: state.name,
      autovacuum: new AutovacuumLauncher(this.owner, state.name),
      pageCosts: hasPageCosts ? new PageCosts(port, costs, describesRelations) : null,
      nowUs: () => host.nowUs(),
      getWaitedUs: () => port.waitedUs,
      getSlowdownFactor: (job) => host.timers?.getSlowdownFactor(job as J) ?? 1,
      holdRow: (job) => host.takeHoldUs?.('row', job as J) ?? 0,
      holdCommit: (job) => host.holdCommit?.(job as J) ?? 0,
      ...options,
    }
  }

  #createChangeLog(): RowChangeLog | null {
    const { history, onCommittedRow } = this.#options
    return history ? new RowChangeLog(this.#locateTable, this.#committed, onCommittedRow) : null
  }

  /** The reason the database terminated, or null. It does not recover within a run. */
  get fatal(): string | null {
    return this.#prepared.port.ended
  }

  /** Lets each transaction exclude all other statements. */
  serializeTransactions(): void {
    this.#stepper.isSerial = true
  }

  /** Handles a job that has reached the database. */
  arrive(job: J): void {
    const { control, session, transaction } = job
    if (control === 'gone') {
      this.#disconnect(job)
      return
    }
    if (!session.isOpen) {
      abandonDatabaseJob(job)
      return
    }
    const pool = this.#getPool(session)
    if (pool.endError !== undefined) this.#reject(job, pool.endError)
    else if (transaction === null || control === 'begin') {
      pool.queue.push(job)
      this.#drainQueue(pool)
    } else {
      const connection = pool.connections.find(({ backend }) => backend.transaction === transaction)
      connection?.inbox.push(job)
      if (connection !== undefined) this.#runNext(connection)
      else this.#reject(job, transaction.terminatedBy ?? transactionMisuseErrors.over)
    }
  }

  /** Occupies the database with other work than a job, after the jobs that are queued. */
  enqueueWork(work: ExclusiveWork): void {
    this.#stepper.enqueueWork(work)
  }

  /** Completes a job whose virtual cost has elapsed. */
  finished(job: J): void {
    const connection = this.#findOpenConnection(job)
    if (connection !== undefined) this.#sendNotifications(connection, job)
    if (job.control !== 'gone') this.#host.respond(job)
    if (connection?.job !== job) return
    this.#stepper.release(job)
    connection.job = null
    connection.phase = 'idle'
    const endError = job.error?.severity === 'FATAL' ? job.error : connection.backend.endError
    if (endError !== null && connection.disconnectJob === null)
      this.#terminate(connection, endError)
    else this.#runNext(connection)
    if (connection.job === null && connection.disconnectJob === null) {
      connection.deadline = connection.backend.timeouts.forIdleConnection(this.#host.nowUs())
      if (connection.deadline !== null) this.#stepper.expireAt(connection.deadline.atUs, job)
    }
    this.#stepper.dispatch()
  }

  /** Handles a timer that was started for a job. The job may have continued since then. */
  expire(job: J): void {
    const connection = this.#findOpenConnection(job)
    if (connection?.latestJob !== job) return
    const { phase, wakeUs, deadline } = connection
    const nowUs = this.#host.nowUs()
    if (phase === 'committing') this.#stepper.continueCommit(connection)
    else if (phase === 'waiting') {
      if (wakeUs <= nowUs) this.#stepper.wake(connection)
    } else if (deadline !== null && deadline.atUs <= nowUs) {
      if (phase === 'queued') this.#stepper.cancel(connection, deadline.error)
      else this.#terminate(connection, deadline.error)
    }
  }

  /** Fails a job that is queued or waiting. Returns false if its execution has ended. */
  cancelWait(job: J, error: DatabaseErrorFields): boolean {
    const connection = this.#findOpenConnection(job)
    if (connection?.job !== job || connection.phase === 'working') return false
    // As on a server, it is too late to cancel a statement that commits.
    if (connection.phase !== 'committing') this.#stepper.cancel(connection, error)
    return true
  }

  /** Ends every connection, and rolls back the open transactions. No job gets a response. */
  crash(): void {
    this.#stepper.settleCommits()
    const connections = [...this.#stepper.connections]
    const error = createStatementCrashError()
    this.#stepper.crash(error)
    for (const { queue } of this.#pools.values())
      for (const job of queue.list()) abandonDatabaseJob(job)
    this.#pools.clear()
    for (const { backend, job, work, latestJob } of connections) {
      if (work !== null) this.#host.executed(Object.assign(job!, { result: null, error }))
      if (job !== null) abandonDatabaseJob(job)
      if (backend.transaction === null) continue
      backend.transaction.state = 'over'
      backend.transaction.terminatedBy = error
      const outcome = { result: { rows: [], rowCount: 0 }, error: null }
      this.#host.executed(Object.assign(this.#host.timers!.createRollback(latestJob), outcome))
    }
  }

  /** Call this after {@link crash}. Returns the resulting row changes. */
  emptyUnloggedTables(): CommittedRowChange[] {
    if (this.fatal !== null) return []
    const notices = truncateUnloggedTables(this.owner)
    const log = this.#createChangeLog()
    log?.add(notices)
    return log?.commit() ?? []
  }

  /**
   * Returns to the initial contents after a crash, to simulate a lost disk. Returns the resulting
   * row changes, or null if the database cannot be restored.
   */
  wipe(): CommittedRowChange[] | null {
    const { port, state } = this.#prepared
    if (!port.rewind(this.#host.nowUs())) return null
    this.#context = this.#createContext()
    return this.#createChangeLog()?.wipe(state.tables) ?? []
  }

  /** Whether a transaction of another connection is open while this job is executed. */
  overlapsTransaction(job: J): boolean {
    for (const { backend, latestJob } of this.#stepper.connections)
      if (backend.transaction !== null && latestJob !== job) return true
    return false
  }

  /** Whether a job is waiting for an advisory lock, which a standby may do forever. */
  isWaitingForAdvisoryLock(job: J): boolean {
    const connection = this.#findOpenConnection(job)
    return connection?.job === job && connection.lockWait?.isAdvisory === true
  }

  /** Whether a job is waiting for a lock behind another session. */
  isWaitingForSession(job: J, session: DbSession): boolean {
    const connection = this.#findOpenConnection(job)
    if (connection?.job !== job || connection.lockWait === null) return false
    const holders = this.#stepper.findLockWait(connection)?.holders ?? []
    return holders.some((holder) => holder.session === session)
  }

  /**
   * Describes why a job is waiting, as a phrase that starts with "waits". Returns null if it is not
   * waiting.
   */
  waitingFor(job: J): string | null {
    const connection = this.#findOpenConnection(job)
    if (connection?.job === job && connection.lockWait !== null)
      return describeLockWait(this.#stepper.findLockWait(connection) ?? connection.lockWait)
    if (connection?.job === job && connection.phase === 'queued') {
      const working = this.#stepper.runningJob
      return working
        ? `waits for the statement at ${working.session.describeLine(working.line)}`
        : null
    }
    const { session } = job
    if (session.isDriver || !this.#pools.get(session)?.queue.list().includes(job)) return null
    return `waits for the connection pool of ${session.instance}, which has no free connection (pool size ${this.#prepared.poolSize})`
  }

  /** Returns the warnings for a run that ended at `endUs`. */
  getWarnings(endUs: number): RunWarning[] {
    const pools = [...this.#pools.values()].filter(({ session }) => !session.isDriver)
    const end = {
      pools,
      poolSize: this.#prepared.poolSize,
      connections: this.#stepper.connections,
      endUs,
    }
    return this.#warnings.list(end, (job) => this.waitingFor(job))
  }

  /** Returns the committed rows of every table. The run cannot continue afterward. */
  finalTables(): EndOfRunTables {
    return readFinalTables(this.owner, this.#locateTable, this.#prepared.state.catalogue)
  }

  #findOpenConnection(job: J): PooledConnection<J> | undefined {
    const connection = this.#connections.get(job)
    return connection && this.#stepper.connections.has(connection) ? connection : undefined
  }

  #getPool(session: DbSession): InstanceConnectionPool<J> {
    let pool = this.#pools.get(session)
    if (pool === undefined) {
      pool = { session, connections: [], queue: new FifoQueue() }
      this.#pools.set(session, pool)
    }
    return pool
  }

  /** Runs queued jobs while the pool has a free connection or can open one. */
  #drainQueue({ session, connections, queue }: InstanceConnectionPool<J>): void {
    const size = session.isDriver ? 1 : this.#prepared.poolSize
    while (queue.length > 0) {
      const free = connections.find(({ isFree }) => isFree)
      if (free === undefined && connections.length >= size) return
      const job = queue.shift()!
      const connection = free ?? this.#open(job)
      if (free === undefined) connections.push(connection)
      this.#start(connection, job)
    }
  }

  /** The connection logs in when its first job begins. */
  #open(job: J): PooledConnection<J> {
    const backend = new BackendConnection(this.#prepared.port, this.#options.evictionError)
    const executor = new JobExecutor(backend, this.#createChangeLog(), this.#context)
    const connection = new PooledConnection(job, backend, executor)
    this.#stepper.connections.add(connection)
    return connection
  }

  #start(connection: PooledConnection<J>, job: J): void {
    this.#connections.set(job, connection)
    this.#stepper.start(connection, job)
  }

  /** Fails a job without sending it to a backend. */
  #reject(job: J, error: DatabaseErrorFields): void {
    abandonDatabaseJob(job)
    job.result = null
    job.error = error
    job.costUs = this.#options.costs.statementUs
    this.#host.executed(job)
    this.#host.finishAfter(job.costUs, job)
  }

  /** Starts the next job on a connection whose previous job has finished. */
  #runNext(connection: PooledConnection<J>): void {
    const { backend, inbox, disconnectJob, job, session } = connection
    if (job !== null) return
    if (disconnectJob !== null) {
      if (backend.transaction !== null) this.#start(connection, { ...disconnectJob })
      else {
        this.#stepper.close(connection)
        this.#stepper.dispatch()
      }
    } else if (backend.transaction !== null) {
      if (inbox.length > 0) this.#start(connection, inbox.shift()!)
    } else {
      while (inbox.length > 0) this.#reject(inbox.shift()!, transactionMisuseErrors.over)
      this.#drainQueue(this.#getPool(session))
    }
  }

  #handleSignals(connection: PooledConnection<J>): void {
    const { backend, signaledBy, latestJob, disconnectJob } = connection
    this.#sendNotifications(connection, signaledBy ?? latestJob)
    if (backend.endError !== null && disconnectJob === null)
      this.#terminate(connection, backend.endError)
  }

  #sendNotifications({ backend, latestJob, signaledBy }: PooledConnection<J>, cause: J): void {
    if (backend.response.notifications.length === 0) return
    const notifications = backend.response.notifications.splice(0)
    const isOwn = notifications[0]!.processId === backend.processId
    if (latestJob.session.isDriver)
      this.#host.notify?.(latestJob, notifications, isOwn ? cause : (signaledBy ?? cause))
  }

  /** Closes an idle connection because of an error. The pool of `db` opens another when it must. */
  #terminate(connection: PooledConnection<J>, error: DatabaseErrorFields): void {
    const { backend, inbox, latestJob, session } = connection
    const transaction =
      backend.transaction ?? (latestJob.error === error ? latestJob.transaction : null)
    if (transaction !== null) transaction.terminatedBy = error
    const pool = this.#getPool(session)
    pool.connections.splice(pool.connections.indexOf(connection), 1)
    const dropped = inbox.list()
    if (session.isDriver) {
      pool.endError = error
      dropped.push(...pool.queue.list())
      pool.queue.replace([])
    }
    inbox.replace([])
    for (const job of dropped) this.#reject(job, error)
    connection.disconnectJob = this.#host.timers!.createRollback(latestJob)
    if (latestJob.control !== 'connect' || latestJob.error === null)
      this.#host.timers!.onTerminated?.(latestJob, error)
    this.#runNext(connection)
    this.#drainQueue(pool)
  }

  /**
   * Disconnects a session. Unsent jobs are dropped, and open transactions are rolled back. As on a
   * server, a backend notices only when its current statement has ended.
   */
  #disconnect(job: J): void {
    const { session } = job
    const pool = this.#pools.get(session)
    session.isOpen = false
    if (pool === undefined) return
    this.#pools.delete(session)
    for (const waiting of pool.queue.list()) abandonDatabaseJob(waiting)
    for (const connection of pool.connections) {
      connection.disconnectJob = job
      connection.inbox.replace([])
    }
    for (const connection of pool.connections) this.#runNext(connection)
  }
}
