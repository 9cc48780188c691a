import type { TransactionOverlap } from '../../model/protocol/race-types.ts'
import type { RunWarning } from '../../model/protocol/run-types.ts'
import type { HeldStep, OverlapOptions } from '../../model/sdk/orrery.d.ts'
import { databaseTargetPrefix, parseDatabaseTarget } from '../../model/trace/fault-target-names.ts'
import { EventKind, type TableRowChange } from '../../model/trace/format.ts'
import {
  getInstanceDatabaseName,
  type SimulationDatabaseApi,
} from '../engine/database-interface.ts'
import { sendWhenUnblocked } from '../engine/instances/blocked-instance.ts'
import type { ServiceInstance } from '../engine/instances/instance.ts'
import { msToUs } from '../engine/instances/timers.ts'
import { warnAboutLimit } from '../engine/limit-warnings.ts'
import { measurePayloadBytes } from '../engine/metering/payload-size.ts'
import { retransmitWhile } from '../engine/network/unreachable-machine.ts'
import { ScheduledActionCode } from '../engine/scheduler/event-action-codes.ts'
import type { ScheduledEvent } from '../engine/scheduler/scheduled-event.ts'
import type { SimulationContext } from '../engine/simulation-context.ts'
import { formatFileAndLine, locateLine } from '../engine/source-locations.ts'
import { DatabaseActor } from './backends/database-actor.ts'
import { createBlockEvent } from './backends/lock-waits.ts'
import {
  connectionLostError,
  connectionResetError,
  createDatabaseDownError,
  createStatementCrashError,
  createTransactionCrashError,
  DatabaseHealth,
} from './database-fault-state.ts'
import { DatabasePartitions } from './database-partitions.ts'
import { canceledStatementError } from './driver-options.ts'
import { EndOfRunTableReader } from './end-of-run-tables.ts'
import { DatabaseClients, type DatabaseWithFaultState } from './instance-database-clients.ts'
import { PageHistory } from './page-history.ts'
import {
  getStatementName,
  type PendingStatement,
  type StatementRequest,
} from './pending-statement.ts'
import {
  type DatabaseDriverPort,
  receiveNotifications,
  type SessionListener,
} from './pg-module-backend.ts'
import type { PreparedDatabase } from './prepared-database.ts'
import { CommitDelay } from './races/commit-delay.ts'
import { CommitScheduler } from './races/commit-scheduler.ts'
import { ReadReplica } from './replication/read-replica.ts'
import { ReplicaSet } from './replication/replica-set.ts'
import {
  abandonDatabaseJob,
  type CommittedRowChange,
  type DatabaseActorHost,
  type DatabaseCostsUs,
  type DatabaseJob,
  type DatabaseTimeoutHost,
  type DbSession,
  DbTransaction,
  type LockWait,
} from './session-types.ts'
import { StorageLimit } from './storage-limit.ts'
import { type CommittedRowListener, RowChangeLog } from './tables/change-log.ts'
import { createTableLocator } from './tables/read-tables.ts'
import { explainUncanceled } from './timeouts.ts'
import { isBinaryParam } from './wire/encode-params.ts'
import type { DatabaseErrorFields, PgNotification, QueryResult } from './wire/response-parser.ts'
import { WriteLog } from './write-log.ts'

export interface SimulatedDatabasesOptions {
  readonly databases: readonly PreparedDatabase[]
  readonly costs: DatabaseCostsUs
  /** The one-way network latency between an instance and its database. */
  readonly linkUs: number
  readonly history: boolean
  /** Also keeps the rows that each statement wrote before its transaction ended. */
  readonly keepsWrites?: boolean
  /** Only views read the accesses of each relation. */
  readonly hasViews?: boolean
  readonly maxConnections?: number | undefined
  /** The storage limit of each database. */
  readonly storageKb?: number | undefined
  /** The time from a commit until a read replica has received it. */
  readonly replicationDelayUs: number
  /** Maps each table in any database to the service that owns it. */
  readonly owners: ReadonlyMap<string, string>
}

/** Marks the expiry of a timer that a database has started. */
const databaseTimer = 'timer'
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

/** Returns the lane of the read replica that executes a statement, or 0 for the primary. */
const getTargetLane = ({ database }: PendingStatement): number =>
  database instanceof ReadReplica ? database.health.lane : 0

/** Returns the actor that executes a statement. */
const getActor = ({ database }: PendingStatement): DatabaseActor<PendingStatement> =>
  database instanceof ReadReplica ? database.actor : database

/** Searching a longer backlog for every statement would slow down the run. */
const maxSearchedCalls = 32

/** Returns the method of a statement's call, '' if it has none, or null if it is unknown. */
function findHandler({ instance, request }: PendingStatement): string | null {
  if (!instance.alive || instance.callCount > maxSearchedCalls) return null
  for (let call = instance.calls; call !== null; call = call.next) {
    if (call.request === request) return call.method
  }
  return ''
}

const heldStepNames: Partial<Record<HeldStep, string>> = {
  message: 'the statement',
  result: 'the result',
  commit: 'the commit',
  row: 'the second row',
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
  readonly writeLog: WriteLog | null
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
  /** The scheduler of each primary, by its name. */
  readonly #commits = new Map<string, CommitScheduler>()
  /** Whether a fault delays only the response to a commit, and not the commit itself. */
  #holdsOnlyResponses = false
  /** The primaries. Unlike {@link #databases}, it has no read replicas. */
  readonly #prepared: readonly PreparedDatabase[]
  readonly #keepsHistory: boolean
  readonly #storage = new Map<string, StorageLimit>()
  /** The read replicas, by the name of their primary. */
  readonly #replicaSets = new Map<string, ReplicaSet<PendingStatement>>()
  /** The instances that have lost a connection or have been refused one by an outage. */
  readonly #disconnected = new WeakSet<ServiceInstance>()

  /** The sessions that a silent crash has ended without the knowledge of their clients. */
  readonly #halfOpen = new WeakSet<DbSession>()
  /** The callbacks of the clients that wait for the database to close its end. */
  readonly #closing = new Map<DbSession, () => void>()

  readonly #warn = (job: DatabaseJob, message: string): void => {
    const { instance, line } = job as PendingStatement
    warnAboutLimit({ sim: this.#sim, instance, line }, message)
  }

  constructor(sim: SimulationContext, options: SimulatedDatabasesOptions) {
    this.#sim = sim
    this.#linkUs = options.linkUs
    this.#prepared = options.databases
    this.#clients = new DatabaseClients(sim, this.#databases)
    this.#keepsHistory = options.history
    this.writeLog = options.keepsWrites ? new WriteLog() : null
    for (const database of options.databases) this.#addPrimary(database, options)
  }

  #addPrimary(prepared: PreparedDatabase, options: SimulatedDatabasesOptions): void {
    const { name, state, services, replicas = [] } = prepared
    const { costs, owners, storageKb } = options
    const storage = storageKb === undefined ? undefined : new StorageLimit(storageKb)
    const replicaSet =
      replicas.length === 0 ? undefined : new ReplicaSet<PendingStatement>(this.#warn)
    const onCommittedRow: CommittedRowListener = (schema, table, row, count) => {
      if (row === null) return replicaSet?.log.startCopy(schema, table)
      storage?.add(row, count)
      replicaSet?.log.addRow(schema, table, row, count)
    }
    const actor = new DatabaseActor<PendingStatement>(prepared, this, {
      seed: this.#sim.seed,
      copiesAlteredTables: replicaSet !== undefined,
      history: options.history || Boolean(storage || replicaSet || costs.writtenRowUs),
      describesRelations: options.history && options.hasViews !== false,
      maxConnections: options.maxConnections,
      ...{ costs, owners, storage, onCommittedRow },
    })
    this.#databases.set(name, { actor, health: new DatabaseHealth(options.maxConnections) })
    this.#commits.set(name, new CommitScheduler(state.applied))
    this.finalTables.add(services, actor)
    if (storage !== undefined) this.#storage.set(name, storage)
    if (replicaSet !== undefined) this.#addReplicas(prepared, replicaSet, options)
  }

  #addReplicas(
    primary: PreparedDatabase,
    replicaSet: ReplicaSet<PendingStatement>,
    { costs, owners, maxConnections, replicationDelayUs: delayUs }: SimulatedDatabasesOptions,
  ): void {
    const sim = this.#sim
    const { log } = replicaSet
    const createLane = (name: string): number => {
      const target = databaseTargetPrefix + name
      return sim.recorder.lane({ name: target, service: target, kind: 'database' })
    }
    const primaryHealth = this.getHealth(primary.name)!
    primaryHealth.lane = createLane(primary.name)
    log.restart()
    this.#replicaSets.set(primary.name, replicaSet)
    for (const prepared of primary.replicas!) {
      const { name } = prepared
      const health = new DatabaseHealth(maxConnections)
      health.lane = createLane(name)
      const getReachableUs = (): number =>
        this.#partitions?.getReplicationDepartureUs(primary.name, name, sim.now) ?? sim.now
      const options = {
        prepared,
        primary,
        health,
        primaryHealth,
        log,
        maxConnections,
        costs,
        owners,
        delayUs,
        getReachableUs,
      }
      const actor = new ReadReplica<PendingStatement>(sim, this, options)
      replicaSet.replicas.push(actor)
      this.#databases.set(name, { actor, health })
    }
  }

  hasReplicas(instance: ServiceInstance): boolean {
    return this.#replicaSets.has(getInstanceDatabaseName(instance)!)
  }

  listReplicas(instance: ServiceInstance): string[] {
    const replicas = this.#replicaSets.get(getInstanceDatabaseName(instance)!)?.replicas ?? []
    return replicas.map(({ name }) => name)
  }

  /** Returns the name of the read replica for an instance's next read. */
  chooseReplica(instance: ServiceInstance): string {
    return this.#replicaSets.get(getInstanceDatabaseName(instance)!)!.choose().name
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
    const { line, replica = request.session?.replica } = request
    const target = replica === undefined ? 0 : this.getHealth(replica)!.lane
    const row = sim.record(EventKind.query, lane, target, nameId, line, sim.span, sim.request, 0)
    if (request.tracedParams !== undefined) sim.payload(request.tracedParams)
    const job = this.#clients.addPending(instance, request, nameId, row, resolve, reject)
    sendWhenUnblocked(sim, instance, () => {
      const sentUs = sim.now + this.takeHoldUs('message', job)
      const arrivalUs = this.#getArrivalUs(instance, job.databaseName, sentUs)
      sim.scheduler.add(arrivalUs, ScheduledActionCode.statement, null, job, null, row, job.request)
    })
    if (instance.meter === null || request.control === 'connect') return
    instance.meter.chargeSend(measureParamBytes(request), request.line)
  }

  onStatement(event: ScheduledEvent): boolean {
    const job = event.subject as PendingStatement
    if (job.health.deferIfPaused(event)) return false
    if (event.value === databaseTimer) {
      getActor(job).expire(job)
      return false
    }
    // If the connection was lost during the delay, the transaction has been rolled back.
    if (event.value === delayedCommit && (job.isAnswered || !job.session.isOpen)) return false
    if (job.health.isUnreachable) {
      this.#retransmit(job, ScheduledActionCode.statement)
      return false
    }
    job.hasArrived = true
    if (job.session.isDriver && !job.session.isOpen) {
      this.#reject(
        job,
        this.#halfOpen.has(job.session) ? connectionResetError : connectionLostError,
      )
      return false
    }
    const isCutOff =
      (job.transaction !== null && job.transaction.session !== job.session) ||
      this.#halfOpen.has(job.session)
    if (job.health.isDown || isCutOff) {
      this.#reject(job, isCutOff ? createTransactionCrashError() : createDatabaseDownError())
      return false
    }
    if (job.control === 'connect' && !job.health.slots.admit(job)) {
      this.executed(job)
      this.respond(job)
      return false
    }
    const replicaSet = this.#replicaSets.get(getInstanceDatabaseName(job.instance)!)
    const isReplica = job.database instanceof ReadReplica
    const refusal = replicaSet?.findRefusal(job, isReplica)
    if (refusal) {
      this.#reject(job, refusal)
      return false
    }
    replicaSet?.admit(job, isReplica)
    if (this.#holdsOnlyResponses || !this.#tryDelayCommit(job)) job.database.arrive(job)
    return false
  }

  /** Repeats the arrival of a message when the machine of its database is back. */
  #retransmit(job: PendingStatement, action: number): void {
    const sim = this.#sim
    const arrive = () => sim.scheduler.add(sim.now, action, null, job, null, job.row, job.request)
    const isWanted = (): boolean =>
      action === ScheduledActionCode.statement &&
      job.instance.alive &&
      !this.#closing.has(job.session)
    retransmitWhile(sim, () => job.health.isUnreachable, arrive, isWanted)
  }

  removeRaces(): void {
    this.#holdsOnlyResponses = true
    for (const { actor } of this.#databases.values())
      if (actor instanceof DatabaseActor) actor.serializeTransactions()
  }

  delayCommits(name: string, options: OverlapOptions, endUs: number): void {
    this.#commits.get(this.#resolveName(name))?.addFault(options)
    const delayUs = msToUs(options.commitDelayMs ?? 0)
    if (delayUs === 0) return
    this.#commitDelays ??= new Map()
    this.#commitDelays.set(this.getHealth(name)!, new CommitDelay(delayUs, endUs))
  }

  #tryDelayCommit(job: PendingStatement): boolean {
    const sim = this.#sim
    const delay = this.#commitDelays?.get(job.health)
    if (!delay?.selects(job, sim.now)) return false
    const { row, request } = job
    this.#recordDelay(job, delay.delayUs)
    const atUs = sim.now + delay.delayUs
    sim.scheduler.add(atUs, ScheduledActionCode.statement, null, job, delayedCommit, row, request)
    return true
  }

  #recordDelay({ instance, nameId, row, request }: PendingStatement, delayUs: number): void {
    this.#sim.record(EventKind.delay, instance.lane, 0, nameId, 0, row, request, delayUs)
    this.#sim.payload(`fault: the transaction stays open for ${delayUs / 1000} ms`)
  }

  takeHoldUs(step: HeldStep, { instance, nameId, row, request }: PendingStatement): number {
    const us = this.#sim.holds?.take(step, row) ?? 0
    if (us === 0) return 0
    this.#sim.record(EventKind.delay, instance.lane, 0, nameId, 0, row, request, us)
    this.#sim.payload(`fault: ${heldStepNames[step]} is held for ${us / 1000} ms`)
    return us
  }

  holdCommit(job: PendingStatement): number {
    if (this.#holdsOnlyResponses) return 0
    const commits = this.#commits.get(job.databaseName)!
    const holdUs = commits.takeHoldUs(job)
    if (holdUs > 0) this.#recordDelay(job, holdUs)
    return Math.max(holdUs, commits.windowUs, this.takeHoldUs('commit', job))
  }

  /** Creates a transaction for the code that is currently running. */
  begin(instance: ServiceInstance, line: number, session?: DbSession): DbTransaction {
    return new DbTransaction(session ?? this.#clients.session(instance), line)
  }

  openSession(instance: ServiceInstance, listener: SessionListener): DbSession {
    return this.#clients.openDriverSession(instance, listener)
  }

  closeSession(instance: ServiceInstance, session: DbSession, onClosed?: () => void): void {
    if (onClosed !== undefined) this.#closing.set(session, onClosed)
    this.#sendDisconnect(this.#clients.closeDriverSession(instance, session, this.#sim.span))
  }

  cancelStatement(instance: ServiceInstance, session: DbSession): void {
    const job = [...this.#clients.waiting(instance)].find((it) => it.session === session)
    if (job?.control !== 'none' && job?.control !== 'begin') return
    const { scheduler, now } = this.#sim
    const arrivalUs = this.#getArrivalUs(instance, job.databaseName, now)
    const cancel = (): void => this.#cancel(job)
    scheduler.add(arrivalUs, ScheduledActionCode.callback, null, cancel, null, job.row, job.request)
  }

  /**
   * Unless a statement waits, its execution ends before its virtual time elapses. If it has
   * committed a write, the cancellation comes too late, which PostgreSQL also permits.
   */
  #cancel(job: PendingStatement): void {
    if (job.isAnswered || job.health.pausedBy.size > 0) return
    if (getActor(job).cancelWait(job, { ...canceledStatementError })) return
    if (job.control !== 'none' || job.result === null || job.hasCommitted) return
    job.result = null
    job.error = canceledStatementError
    job.hasFinishedEarly = true
    getActor(job).finished(job)
  }

  onFinished(event: ScheduledEvent): boolean {
    const job = event.subject as PendingStatement
    if (job.hasFinishedEarly || job.health.deferIfPaused(event)) return false
    getActor(job).finished(job)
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
        getTargetLane(job),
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
        getTargetLane(job),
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
    const { instance, session, databaseName, row } = job
    if (session.isDriver && job.health.isUnreachable) {
      this.#retransmit(job, ScheduledActionCode.gone)
      return false
    }
    this.#closeAtDatabase(job)
    const onClosed = this.#closing.get(session)
    if (this.#closing.delete(session)) {
      const { scheduler, now } = this.#sim
      const arrivalUs = this.#getArrivalUs(instance, databaseName, now)
      scheduler.add(arrivalUs, ScheduledActionCode.callback, instance, onClosed, null, row, 0)
    }
    return false
  }

  #closeAtDatabase(job: PendingStatement): void {
    this.#clients.forgetDriverSession(job)
    job.health.slots.release(job.session)
    job.database.arrive(job)
    // The session of `db` can also have connections to read replicas.
    if (job.session.isDriver) return
    for (const replica of this.#replicaSets.get(job.databaseName)?.replicas ?? [])
      replica.arrive(job)
  }

  disconnect(instance: ServiceInstance, row: number): void {
    for (const session of this.#clients.listDriverSessions(instance)) {
      this.#sendDisconnect(this.#clients.closeDriverSession(instance, session, row))
    }
    this.#sendDisconnect(this.#clients.leave(instance, row))
  }

  /** Only a session that sends a response learns of the crash, once the machine has restarted. */
  abandon(instance: ServiceInstance, row: number): void {
    const busy = new Set([...this.#clients.waiting(instance)].map(({ session }) => session))
    const reset = (): void => {
      for (const session of busy) {
        this.#sendDisconnect(
          session.isDriver
            ? this.#clients.closeDriverSession(instance, session, row)
            : this.#clients.leave(instance, row),
        )
      }
    }
    retransmitWhile(
      this.#sim,
      () => instance.replica.instance === instance,
      reset,
      () => busy.size > 0,
    )
  }

  #sendDisconnect(job: PendingStatement): void {
    // The disconnect has the same latency and is scheduled later, so it arrives after all earlier
    // statements.
    this.#sim.scheduler.add(
      this.#getArrivalUs(job.instance, job.databaseName, this.#sim.now),
      ScheduledActionCode.gone,
      null,
      job,
      null,
      job.row,
      0,
    )
  }

  /** Resolves the name of a database, of a read replica, or of a service that uses a database. */
  #resolveName(name: string): string {
    if (this.#databases.has(name)) return name
    return this.#prepared.find(({ services }) => services.includes(name))?.name ?? name
  }

  getHealth(name: string): DatabaseHealth | undefined {
    return this.#databases.get(this.#resolveName(name))?.health
  }

  addPartition(name: string, target: string, from: number, until: number): void {
    const other = parseDatabaseTarget(target)
    const peer = other === null ? target : databaseTargetPrefix + this.#resolveName(other)
    this.#partitions ??= new DatabasePartitions()
    this.#partitions.add({ database: this.#resolveName(name), peer, from, until })
  }

  /** Returns when a message between an instance and a database arrives. */
  #getArrivalUs(instance: ServiceInstance, database: string, sentUs: number): number {
    return (this.#partitions?.getDepartureUs(instance, database, sentUs) ?? sentUs) + this.#linkUs
  }

  resumeReplication(): void {
    for (const replicaSet of this.#replicaSets.values()) replicaSet.notifyReplicas(this.#sim.now)
  }

  abortConnections(name: string, row: number): void {
    const { actor, health } = this.#databases.get(this.#resolveName(name))!
    // This includes the statements of instances that have crashed, which no client is waiting for.
    actor.crash()
    if (actor instanceof ReadReplica) {
      for (const job of this.#clients.listUnanswered(actor)) this.#interrupt(job)
      for (const instance of this.#clients.listDriverInstances())
        this.#breakDriverSessions(instance, row, actor.name)
      return
    }
    this.#keepChanges(actor.emptyUnloggedTables(), row)
    this.#replicaSets.get(this.#resolveName(name))?.recordRows(this.#sim.now)
    for (const instance of this.#clients.listConnected(actor)) {
      for (const job of this.#clients.waiting(instance)) {
        if (!job.isAnswered && job.database === actor) this.#interrupt(job)
      }
      this.#breakDriverSessions(instance, row)
      if (health.isUnreachable) this.#halfOpen.add(this.#clients.session(instance))
      this.#clients.closeSession(instance)
    }
  }

  /** Fails a statement in a crash. After a silent crash, its client keeps waiting instead. */
  #interrupt(job: PendingStatement): void {
    if (!job.health.isUnreachable) this.#reject(job, createStatementCrashError())
    else if (job.hasArrived) {
      abandonDatabaseJob(job)
      job.isAnswered = true
    }
  }

  /** Breaks the connections of an instance's `pg` clients to a replica, or else to the primary. */
  #breakDriverSessions(instance: ServiceInstance, row: number, replica?: string): void {
    for (const session of this.#clients.listDriverSessions(instance)) {
      if (session.replica !== replica) continue
      const { isUnreachable } = this.getHealth(replica ?? getInstanceDatabaseName(instance)!)!
      if (isUnreachable) this.#halfOpen.add(session)
      else this.#notifyOfLoss(instance, session, connectionLostError, row)
      this.#closeAtDatabase(this.#clients.closeDriverSession(instance, session, row))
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
    if (this.#rewind(this.#resolveName(name), row)) return
    const message = `Cannot simulate the loss of the disk of ${name}, because its database is too large to restore. Use a smaller database, or a crash that keeps the disk.`
    this.#sim.end({ code: 'database', message })
  }

  /** Returns a database or a read replica to its initial contents, if that is possible. */
  #rewind(name: string, row: number): boolean {
    const { actor } = this.#databases.get(name)!
    if (actor instanceof ReadReplica) return actor.rebuild()
    const changes = actor.wipe()
    if (changes === null) return false
    this.#keepChanges(changes, row)
    this.#replicaSets.get(name)?.log.restart()
    return true
  }

  /** Fails a statement without its database. */
  #reject(job: PendingStatement, error: DatabaseErrorFields): void {
    abandonDatabaseJob(job)
    this.#clients.markAnswered(job)
    this.respond({ ...job, result: null, error })
    // Any later response from the server is discarded.
    job.isAnswered = true
  }

  hasPendingStatements(instance: ServiceInstance): boolean {
    return [...this.#clients.waiting(instance)].some(
      ({ session }) => !session.isDriver || session.isOpen,
    )
  }

  blockedBy(instance: ServiceInstance): string {
    for (const job of this.#clients.waiting(instance)) {
      const reason = getActor(job).waitingFor(job)
      if (reason !== null)
        return `The statement at ${formatFileAndLine(instance.program, job.line)} ${reason}.`
    }
    return ''
  }

  isBlocking(session: DbSession, instance: ServiceInstance): boolean {
    return [...this.#clients.waiting(instance)].some((job) =>
      getActor(job).isWaitingForSession(job, session),
    )
  }

  hasMetOutage(instance: ServiceInstance): boolean {
    if (this.#disconnected.has(instance)) return true
    if (!instance.connected) return false
    // A client's own timeout ends its wait for a database that is paused or unreachable.
    const name = getInstanceDatabaseName(instance)!
    const { now } = this.#sim
    return [name, ...this.listReplicas(instance)].some(
      (database) =>
        this.getHealth(database)!.pausedBy.size > 0 ||
        this.#getArrivalUs(instance, database, now) > now + this.#linkUs,
    )
  }

  isStandby(instance: ServiceInstance): boolean {
    return [...this.#clients.waiting(instance)].some((job) =>
      getActor(job).isWaitingForAdvisoryLock(job),
    )
  }

  listWarnings(endUs: number): RunWarning[] {
    return [...this.#databases.values()].flatMap(({ actor }) =>
      (actor instanceof ReadReplica ? actor.actor : actor).getWarnings(endUs),
    )
  }

  listOverlaps(endUs: number): TransactionOverlap[] {
    return [...this.#commits].flatMap(([database, commits]) => {
      const { score } = commits.overlaps
      const found = commits.listConflicts(endUs)
      const { statements } = commits
      return score === 0 && found.conflicts.length === 0
        ? []
        : [{ database, score, statements, ...found }]
    })
  }

  nowUs(): number {
    return this.#sim.now
  }

  executing({ instance, line, request }: PendingStatement): void {
    this.#sim.reportStatementStart(instance.lane, line, request)
  }

  executed(job: PendingStatement): void {
    const sim = this.#sim
    const rows = job.result?.rowCount ?? 0
    const { databaseName, nameId, row, request } = job
    if (job.hasOutlastedTimeout) sim.end({ code: 'database', message: explainUncanceled(job) })
    this.#replicaSets.get(databaseName)?.recordJob(job, sim.now)
    const storage = this.#storage.get(databaseName)
    if (storage) sim.metrics.gauge(`database/${databaseName}.storageKb`, storage.usedKb)
    const [lane, target] = [job.instance.lane, getTargetLane(job)]
    job.executeRow = sim.record(EventKind.execute, lane, target, nameId, 0, row, request, rows)
    if (job.error !== null) sim.payload({ code: job.error.code, message: job.error.message })
    else this.#recordWork(job)
    if (job.instance.meter !== null && job.largestRead && job.control !== 'gone') {
      const { table, examined } = job.largestRead
      sim.metrics.tableReads.set(row, { table, examined, returned: rows })
    }
    if (this.writeLog !== null) this.#keepWrites(job)
    if (job.relations !== undefined) this.pageHistory.record(sim.recorder.count, job)
    this.#recordForRaceTests(job)
    const { fatal } = getActor(job)
    if (fatal === null) return
    const { session, instance } = job
    const { file, line } = locateLine(instance.program, job.line)
    const message = `The database of ${session.service} terminated while it was executing the statement at ${file}:${line}: ${fatal}.`
    sim.end({ code: 'database', message, file, line, service: instance.service.name })
  }

  #recordWork({ instance, pages, elapsedWorkUs }: PendingStatement): void {
    // A design's diagnosis would otherwise miss the work that precedes the `execute` event.
    const workUs = instance.meter === null ? undefined : elapsedWorkUs
    if (pages || workUs) this.#sim.payload({ ...(pages && { pages }), ...(workUs && { workUs }) })
  }

  #recordForRaceTests(job: PendingStatement): void {
    const { now, recorder } = this.#sim
    const commits = this.#commits.get(job.databaseName)
    if (commits === undefined) return
    const isOverlapping = getActor(job).overlapsTransaction(job)
    commits.record(job, now, job.row, recorder.count, findHandler(job), isOverlapping)
    if (!this.#holdsOnlyResponses || !job.hasCommitted) return
    const delay = this.#commitDelays?.get(job.health)
    const delayUs = delay?.selects(job, now) ? delay.delayUs : 0
    const holdUs = delayUs + Math.max(commits.takeHoldUs(job), commits.windowUs)
    job.costUs += holdUs / this.getSlowdownFactor(job)
  }

  blocked(job: PendingStatement, wait: LockWait): void {
    const { instance, nameId, row, request } = job
    const { value, payload } = createBlockEvent(wait)
    const target = getTargetLane(job)
    this.#sim.record(EventKind.block, instance.lane, target, nameId, 0, row, request, value)
    this.#sim.payload(payload)
  }

  #keepWrites(job: PendingStatement): void {
    const { writtenRows = [], error, control, databaseName } = job
    const database = this.#prepared.find(({ name }) => name === databaseName)
    if (error !== null || control === 'gone' || !database) return
    const log = new RowChangeLog(createTableLocator(database.services, database.isShared))
    log.add(writtenRows)
    this.writeLog!.record(job, this.#sim.recorder.count, log.commit())
  }

  changed(rows: readonly CommittedRowChange[], _job: PendingStatement): void {
    this.#keepChanges(rows, this.#sim.recorder.count)
  }

  committedPart(rows: readonly CommittedRowChange[], job: PendingStatement): void {
    const { instance, nameId, row, request, databaseName } = job
    const event = this.#sim.record(EventKind.execute, instance.lane, 0, nameId, 0, row, request, 0)
    this.#keepChanges(rows, event)
    this.#replicaSets.get(databaseName)?.recordRows(this.#sim.now)
  }

  #keepChanges(rows: readonly CommittedRowChange[], event: number): void {
    if (this.#keepsHistory) for (const row of rows) this.changes.push({ event, ...row })
  }

  finishAfter(costUs: number, job: PendingStatement): void {
    const sim = this.#sim
    const us = Math.round(costUs * job.instance.slowdownFactor * job.health.slowdownFactor)
    const { instance, database, databaseName } = job
    const isReplicated = database instanceof ReadReplica || this.#replicaSets.has(databaseName)
    if (instance.meter !== null || isReplicated)
      sim.metrics.count(`database/${databaseName}.busyMs`, (us + (job.elapsedWorkUs ?? 0)) / 1000)
    sim.scheduler.add(
      sim.now + us,
      ScheduledActionCode.finished,
      null,
      job,
      null,
      job.executeRow!,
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
      databaseTimer,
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
    const outcome = { result: null, error: null, hasCommitted: false, writtenRows: [] }
    const work = { pages: 0, elapsedWorkUs: undefined }
    return { ...job, ...statement, ...outcome, ...work, control: 'gone', transaction: null, nameId }
  }

  notify(
    { instance, session, databaseName }: PendingStatement,
    notifications: readonly PgNotification[],
    sender: PendingStatement,
  ): void {
    const sim = this.#sim
    // A crash of the database ends the session, but not the messages that are on their way.
    const listener = this.#clients.getListener(instance, session)
    if (listener === null) return
    const receive = (): void => receiveNotifications(sim, instance, listener, notifications)
    const arrivalUs = this.#getArrivalUs(instance, databaseName, sim.now)
    sim.scheduler.add(
      arrivalUs,
      ScheduledActionCode.callback,
      instance,
      receive,
      null,
      sender.row,
      0,
    )
  }

  respond(job: PendingStatement): void {
    if (job.isAnswered) return
    job.isAnswered = true
    const sim = this.#sim
    const { instance, request } = job
    const holdUs = this.takeHoldUs('result', job)
    const waitsForStandby = instance.meter !== null && job.hasCommitted && job.error === null
    const waitUs = waitsForStandby ? msToUs(instance.meter!.spec.commitWaitMs ?? 0) : 0
    sim.scheduler.add(
      this.#getArrivalUs(instance, job.databaseName, sim.now + waitUs + holdUs),
      ScheduledActionCode.answer,
      instance,
      job,
      null,
      sim.span || job.row,
      request,
    )
  }
}
