import {
  getInstanceDatabaseName,
  type SimulationDatabaseApi,
} from '../engine/database-interface.ts'
import type { ServiceInstance } from '../engine/instances/instance.ts'
import { msToUs } from '../engine/instances/timers.ts'
import { measurePayloadBytes } from '../engine/metering/payload-size.ts'
import { ScheduledActionCode } from '../engine/scheduler/event-action-codes.ts'
import type { ScheduledEvent } from '../engine/scheduler/scheduled-event.ts'
import type { SimulationContext } from '../engine/simulation-context.ts'
import { formatFileAndLine, locateLine } from '../engine/source-locations.ts'
import type { TransactionOverlap } from '../protocol/race-types.ts'
import type { RunWarning } from '../protocol/run-types.ts'
import { EventKind, type TableRowChange } from '../trace/format.ts'
import { CommitDelay } from './commit-delay.ts'
import {
  connectionLostError,
  crashedDuringStatementError,
  crashedDuringTransactionError,
  DatabaseHealth,
  databaseDownError,
} from './database-fault-state.ts'
import { DatabasePartitions } from './database-partitions.ts'
import { EmbeddedDatabaseActor } from './embedded/simulated-database.ts'
import { EndOfRunTableReader } from './end-of-run-tables.ts'
import { DatabaseClients, type DatabaseWithFaultState } from './instance-database-clients.ts'
import { PageHistory } from './page-history.ts'
import {
  getStatementName,
  type PendingStatement,
  type StatementRequest,
} from './pending-statement.ts'
import type { ConnectionLossListener, DatabaseDriverPort } from './pg-module-backend.ts'
import type { PreparedDatabase } from './prepared-database.ts'
import { ServerDatabaseActor } from './server/simulated-database.ts'
import {
  abandonDatabaseJob,
  type CommittedRowChange,
  type DatabaseActorHost,
  type DatabaseCostsUs,
  type DatabaseTimeoutHost,
  type DbSession,
  DbTransaction,
} from './session-types.ts'
import { isBinaryParam } from './wire/encode-params.ts'
import type { DatabaseErrorFields, QueryResult } from './wire/response-parser.ts'

export interface SimulatedDatabasesOptions {
  readonly databases: readonly PreparedDatabase[]
  readonly costs: DatabaseCostsUs
  /** The one-way network latency between an instance and its database. */
  readonly linkUs: number
  readonly history: boolean
  readonly maxConnections?: number | undefined
  /** Maps each table in any database to the service that owns it. */
  readonly owners: ReadonlyMap<string, string>
}

/** A statement fails after it has waited this long for another request's transaction. */
const lockTimeoutUs = 10_000_000
/**
 * The limit for waiting on a transaction of the same request. Usually the transaction's callback
 * awaits the statement, which is a deadlock. If the statement merely runs concurrently, the
 * callback ends soon.
 */
const ownLockTimeoutUs = 1_000_000
/** The SQLSTATE for a statement that waits for its own enclosing transaction. */
const activeTransaction = '25001'
/** Marks the expiry of a timeout that the session has set. */
const sessionTimer = 'session'
/** Marks the arrival of a commit that an `overlap` fault has delayed. */
const delayedCommit = 'commit'
/** The maximum number of result rows stored in the trace. */
const maxTracedRows = 1_000

function measureParamBytes({ params }: StatementRequest): number {
  if (params === null || params.length === 0) return 0
  // Only one of the two encodings of an ambiguous parameter is sent.
  return measurePayloadBytes(
    params.map((param) => {
      if (isBinaryParam(param)) return param.bytea
      return typeof param === 'object' ? param?.json : param
    }),
  )
}

/** Counts the calls of a statement's request that its instance is handling. */
function countCallsOfRequest({ instance, request }: PendingStatement): number {
  let count = 0
  for (let call = instance.calls; call !== null; call = call.next) {
    if (call.request === request) count++
  }
  return count
}

/**
 * Connects the databases of a run to the simulation. The arrival, execution, and response of each
 * statement are events that are recorded in the trace.
 */
export class SimulatedDatabases
  implements
    SimulationDatabaseApi,
    DatabaseDriverPort,
    DatabaseActorHost<PendingStatement>,
    DatabaseTimeoutHost<PendingStatement>
{
  readonly timers: DatabaseTimeoutHost<PendingStatement> = this
  readonly changes: TableRowChange[] = []
  readonly pageHistory = new PageHistory()
  readonly #sim: SimulationContext
  readonly #databases = new Map<string, DatabaseWithFaultState>()
  /** The contents of the tables at the end of the run. */
  readonly finalTables = new EndOfRunTableReader()
  readonly #clients: DatabaseClients
  readonly #linkUs: number
  /** Null unless a partition names a database. */
  #partitions: DatabasePartitions | null = null
  /** Null unless an `overlap` fault delays commits. */
  #commitDelays: Map<DatabaseHealth, CommitDelay> | null = null
  readonly #prepared: readonly PreparedDatabase[]
  /** The instances that have lost a connection or have been refused one by an outage. */
  readonly #disconnected = new WeakSet<ServiceInstance>()

  constructor(sim: SimulationContext, options: SimulatedDatabasesOptions) {
    this.#sim = sim
    this.#linkUs = options.linkUs
    this.#prepared = options.databases
    this.#clients = new DatabaseClients(sim, this.#databases)
    const { costs, history, owners } = options
    for (const { name, port, server, state, services, isShared } of options.databases) {
      const actorOptions = { dates: Date, isShared, history, costs, owners, services }
      const actor =
        server === undefined
          ? new EmbeddedDatabaseActor<PendingStatement>(port, this, actorOptions)
          : new ServerDatabaseActor<PendingStatement>(server, port, this, state, actorOptions)
      if (actor instanceof EmbeddedDatabaseActor) actor.reset(state)
      this.#databases.set(name, { actor, health: new DatabaseHealth(options.maxConnections) })
      this.finalTables.add(services, actor)
    }
  }

  /** Sends a statement from an instance to its service's database. */
  sendStatement(
    instance: ServiceInstance,
    request: StatementRequest,
    resolve: (result: QueryResult) => void,
    reject: (error: DatabaseErrorFields) => void,
  ): void {
    const sim = this.#sim
    const nameId = sim.recorder.nameOf(getStatementName(request))
    const { lane } = instance
    const row = sim.record(EventKind.query, lane, 0, nameId, request.line, sim.span, sim.request, 0)
    if (request.tracedParams !== undefined) sim.payload(request.tracedParams)
    const job = this.#clients.addPending(instance, request, nameId, row, resolve, reject)
    sim.scheduler.add(
      this.#getArrivalUs(instance, sim.now),
      ScheduledActionCode.statement,
      null,
      job,
      null,
      row,
      job.request,
    )
    if (instance.meter === null || request.control === 'connect') return
    instance.meter.chargeSend(measureParamBytes(request), request.line)
  }

  onStatement(event: ScheduledEvent): boolean {
    const job = event.subject as PendingStatement
    if (job.health.deferIfPaused(event)) return false
    if (event.value === sessionTimer) {
      job.database.expire(job)
      return false
    }
    if (event.value === delayedCommit) {
      // The connection was lost during the delay, so the transaction has been rolled back.
      if (job.isAnswered || !job.session.isOpen) return false
    } else if (event.value !== null) {
      // This event is the timeout of a wait, which may already have ended.
      this.#expireWait(job, event.value === 'own')
      return false
    }
    if (job.session.isDriver && !job.session.isOpen) {
      this.#reject(job, connectionLostError)
      return false
    }
    const isCutOff = job.transaction !== null && job.transaction.session !== job.session
    if (job.health.isDown || isCutOff) {
      this.#reject(job, isCutOff ? crashedDuringTransactionError : databaseDownError)
      return false
    }
    if (job.control === 'connect') {
      job.health.slots.admit(job)
      this.executed(job)
      this.respond(job)
      return false
    }
    if (this.#commitDelays !== null && this.#tryDelayCommit(job)) return false
    job.database.arrive(job)
    const holder = job.database.blockedBy(job)
    if (holder === null) return false
    if (this.#isSameRequest(holder, job)) this.#limitWait(job, ownLockTimeoutUs, 'own')
    else this.#limitWait(job, lockTimeoutUs, 'other')
    return false
  }
  readonly #openers = new WeakMap<DbTransaction, number>()

  delayCommits(name: string, delayUs: number, endUs: number): void {
    if (delayUs === 0) return
    this.#commitDelays ??= new Map()
    this.#commitDelays.set(this.getHealth(name)!, new CommitDelay(delayUs, endUs))
  }

  #tryDelayCommit(job: PendingStatement): boolean {
    const sim = this.#sim
    const delay = this.#commitDelays!.get(job.health)
    if (!delay?.selects(job, sim.now)) return false
    const { instance, nameId, row, request } = job
    sim.record(EventKind.delay, instance.lane, 0, nameId, 0, row, request, delay.delayUs)
    sim.payload(`fault: the transaction stays open for ${delay.delayUs / 1000} ms`)
    const atUs = sim.now + delay.delayUs
    sim.scheduler.add(atUs, ScheduledActionCode.statement, null, job, delayedCommit, row, request)
    return true
  }

  #isSameRequest(holder: DbTransaction, job: PendingStatement): boolean {
    return (
      holder.session.sharesInstanceWith(job.session) && this.#openers.get(holder) === job.request
    )
  }

  #limitWait(job: PendingStatement, us: number, kind: 'own' | 'other'): void {
    const { now, scheduler } = this.#sim
    scheduler.add(now + us, ScheduledActionCode.statement, null, job, kind, job.row, job.request)
  }

  /** Fails a statement that is still waiting for a transaction when its time limit expires. */
  #expireWait(job: PendingStatement, wasSameRequest: boolean): void {
    if (!(job.database instanceof EmbeddedDatabaseActor)) return
    const holder = job.database.blockedBy(job)
    if (holder === null) return
    // A client's retry has the request number of its first attempt, but it is not a deadlock.
    const isRetry =
      wasSameRequest &&
      job.instance.meter !== null &&
      (!this.#isSameRequest(holder, job) || countCallsOfRequest(job) > 1)
    if (isRetry) this.#limitWait(job, lockTimeoutUs - ownLockTimeoutUs, 'other')
    else job.database.failWaitingJob(job, wasSameRequest ? activeTransaction : undefined)
  }

  /** Creates a transaction for the code that is currently running. */
  begin(instance: ServiceInstance, line: number, session?: DbSession): DbTransaction {
    const transaction = new DbTransaction(session ?? this.#clients.session(instance), line)
    if (this.#sim.request !== 0) this.#openers.set(transaction, this.#sim.request)
    return transaction
  }

  openSession(instance: ServiceInstance, onLost: ConnectionLossListener): DbSession {
    return this.#clients.openDriverSession(instance, onLost)
  }

  closeSession(instance: ServiceInstance, session: DbSession): void {
    this.#sendDisconnect(this.#clients.closeDriverSession(instance, session, this.#sim.span))
  }

  onFinished(event: ScheduledEvent): boolean {
    const job = event.subject as PendingStatement
    if (job.health.deferIfPaused(event)) return false
    job.database.finished(job)
    return false
  }

  onAnswer(event: ScheduledEvent): boolean {
    const sim = this.#sim
    const job = event.subject as PendingStatement
    const { lane } = job.instance
    this.#clients.markAnswered(job)
    if (job.error === null) {
      const { rows, rowCount } = job.result!
      sim.span = sim.record(
        EventKind.rows,
        lane,
        0,
        job.nameId,
        0,
        event.span,
        job.request,
        rowCount,
      )
      if (rows.length > 0)
        sim.payload(rows.length > maxTracedRows ? rows.slice(0, maxTracedRows) : rows)
      job.resolve(job.result!)
    } else {
      sim.span = sim.record(
        EventKind.refuse,
        lane,
        0,
        job.nameId,
        job.line,
        event.span,
        job.request,
        0,
      )
      sim.payload({ code: job.error.code, message: job.error.message })
      if (job.error.code === '08001' || job.error.code === '08006')
        this.#disconnected.add(job.instance)
      job.reject(job.error)
    }
    return true
  }

  onConnectionClosed(event: ScheduledEvent): boolean {
    const job = event.subject as PendingStatement
    if (job.health.deferIfPaused(event)) return false
    this.#closeAtDatabase(job)
    return false
  }

  #closeAtDatabase(job: PendingStatement): void {
    this.#clients.forgetDriverSession(job)
    job.health.slots.release(job.session)
    job.database.arrive(job)
  }

  disconnect(instance: ServiceInstance, row: number): void {
    for (const session of this.#clients.listDriverSessions(instance)) {
      this.#sendDisconnect(this.#clients.closeDriverSession(instance, session, row))
    }
    this.#sendDisconnect(this.#clients.leave(instance, row))
  }

  #sendDisconnect(job: PendingStatement): void {
    // The disconnect has the same latency and is scheduled later, so it arrives after all earlier
    // statements.
    this.#sim.scheduler.add(
      this.#getArrivalUs(job.instance, this.#sim.now),
      ScheduledActionCode.gone,
      null,
      job,
      null,
      job.row,
      0,
    )
  }

  /** Finds a database by its name, or by the name of a service that uses it. */
  #findDatabase(name: string): PreparedDatabase | undefined {
    const all = this.#prepared
    return (
      all.find((database) => database.name === name) ??
      all.find((database) => database.services.includes(name))
    )
  }

  getHealth(name: string): DatabaseHealth | undefined {
    const database = this.#findDatabase(name)
    return database && this.#databases.get(database.name)!.health
  }

  addPartition(name: string, peer: string, from: number, until: number): void {
    this.#partitions ??= new DatabasePartitions()
    this.#partitions.add({ database: this.#findDatabase(name)!.name, peer, from, until })
  }

  /** Returns when a message between an instance and its database arrives. */
  #getArrivalUs(instance: ServiceInstance, sentUs: number): number {
    return (this.#partitions?.getDepartureUs(instance, sentUs) ?? sentUs) + this.#linkUs
  }

  abortConnections(name: string, row: number): void {
    const { actor } = this.#databases.get(this.#findDatabase(name)!.name)!
    // This includes the statements of instances that have crashed, which no client is waiting for.
    actor.dropWaiting()
    for (const instance of this.#clients.listConnected(actor)) {
      for (const job of this.#clients.waiting(instance)) {
        if (!job.isAnswered) this.#reject(job, crashedDuringStatementError)
      }
      for (const session of this.#clients.listDriverSessions(instance)) {
        this.#notifyOfLoss(instance, session, connectionLostError, row)
        this.#closeAtDatabase(this.#clients.closeDriverSession(instance, session, row))
      }
      actor.arrive(this.#clients.closeSession(instance, row))
    }
  }

  onTerminated({ instance, session, row }: PendingStatement, error: DatabaseErrorFields): void {
    this.#notifyOfLoss(instance, session, error, row)
  }

  #notifyOfLoss(
    instance: ServiceInstance,
    session: DbSession,
    error: DatabaseErrorFields,
    row: number,
  ): void {
    const notice = this.#clients.createLossNotice(instance, session, error, row)
    if (notice !== null) this.respond(notice)
  }

  wipe(name: string, row: number): void {
    this.abortConnections(name, row)
    const { port, state, name: databaseName } = this.#findDatabase(name)!
    const { actor } = this.#databases.get(databaseName)!
    if (!(actor instanceof EmbeddedDatabaseActor) || !port.rewind(this.#sim.now)) {
      const message = `Cannot simulate the loss of the disk of ${name}, because its database is too large to restore or runs on a PostgreSQL server. Use a smaller embedded database, or a crash that keeps the disk.`
      this.#sim.end({ code: 'database', message })
      return
    }
    for (const change of actor.wipe(state)) this.changes.push({ event: row, ...change })
  }

  /** Fails a statement on behalf of a database that has crashed. */
  #reject(job: PendingStatement, error: DatabaseErrorFields): void {
    abandonDatabaseJob(job)
    this.#clients.markAnswered(job)
    this.respond({ ...job, result: null, error })
    // Any later response from the server is discarded.
    job.isAnswered = true
  }

  blockedBy(instance: ServiceInstance): string {
    for (const job of this.#clients.waiting(instance)) {
      const reason = job.database.waitingFor(job)
      if (reason !== null)
        return `The statement at ${formatFileAndLine(instance.program, job.line)} ${reason}.`
    }
    return ''
  }

  hasMetOutage(instance: ServiceInstance): boolean {
    if (this.#disconnected.has(instance)) return true
    if (!instance.connected) return false
    // A client's own timeout ends its wait for a database that is paused or unreachable.
    const { health } = this.#databases.get(getInstanceDatabaseName(instance)!)!
    const { now } = this.#sim
    return health.pausedBy.size > 0 || this.#getArrivalUs(instance, now) > now + this.#linkUs
  }

  isStandby(instance: ServiceInstance): boolean {
    return [...this.#clients.waiting(instance)].some((job) =>
      job.database.isWaitingForAdvisoryLock(job),
    )
  }

  listWarnings(endUs: number): RunWarning[] {
    return [...this.#databases.values()].flatMap(({ actor }) => actor.getWarnings(endUs))
  }

  listOverlaps(): TransactionOverlap[] {
    return [...this.#databases].flatMap(([database, { actor }]) => {
      if (!(actor instanceof EmbeddedDatabaseActor)) return []
      const { score, statements } = actor.overlaps
      return score === 0 ? [] : [{ database, score, statements }]
    })
  }

  nowUs(): number {
    return this.#sim.now
  }

  executed(job: PendingStatement): void {
    const sim = this.#sim
    const rows = job.result?.rowCount ?? 0
    sim.record(EventKind.execute, job.instance.lane, 0, job.nameId, 0, job.row, job.request, rows)
    if (job.error !== null) sim.payload({ code: job.error.code, message: job.error.message })
    else if (job.pages) sim.payload({ pages: job.pages })
    if (job.relations !== undefined) this.pageHistory.record(sim.recorder.count, job)
    const { fatal } = job.database
    if (fatal === null) return
    const { session, instance } = job
    const { file, line } = locateLine(instance.program, job.line)
    const message = `The database of ${session.service} terminated while it was executing the statement at ${file}:${line}: ${fatal}.`
    sim.end({ code: 'database', message, file, line, service: instance.service.name })
  }

  changed(rows: readonly CommittedRowChange[], _job: PendingStatement): void {
    const event = this.#sim.recorder.count
    for (const row of rows) this.changes.push({ event, ...row })
  }

  finishAfter(costUs: number, job: PendingStatement): void {
    const sim = this.#sim
    const us = Math.round(costUs * job.instance.slowdownFactor * job.health.slowdownFactor)
    if (job.instance.meter !== null) {
      sim.metrics.count(`database/${getInstanceDatabaseName(job.instance)}.busyMs`, us / 1000)
    }
    sim.scheduler.add(
      sim.now + us,
      ScheduledActionCode.finished,
      null,
      job,
      null,
      sim.recorder.count,
      job.request,
    )
  }

  expireAfter(us: number, job: PendingStatement): void {
    const { scheduler, now } = this.#sim
    scheduler.add(
      now + us,
      ScheduledActionCode.statement,
      null,
      job,
      sessionTimer,
      job.row,
      job.request,
    )
  }

  getSlowdownFactor({ instance, health }: PendingStatement): number {
    return instance.slowdownFactor * health.slowdownFactor
  }

  createRollback(job: PendingStatement): PendingStatement {
    const nameId = this.#sim.recorder.nameOf('rollback')
    const statement = { sql: '', params: null, driverOptions: undefined }
    return { ...job, ...statement, control: 'gone', transaction: null, nameId }
  }

  respond(job: PendingStatement): void {
    if (job.isAnswered) return
    job.isAnswered = true
    const sim = this.#sim
    const { instance, request } = job
    const waitsForStandby = instance.meter !== null && job.hasCommitted && job.error === null
    const waitUs = waitsForStandby ? msToUs(instance.meter!.spec.commitWaitMs ?? 0) : 0
    sim.scheduler.add(
      this.#getArrivalUs(instance, sim.now + waitUs),
      ScheduledActionCode.answer,
      instance,
      job,
      null,
      sim.span || job.row,
      request,
    )
  }
}
