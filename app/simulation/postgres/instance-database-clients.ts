import { getInstanceDatabaseName, getTableOwnerName } from '../engine/database-interface.ts'
import type { ServiceInstance } from '../engine/instances/instance.ts'
import type { SimulationContext } from '../engine/simulation-context.ts'
import type { DatabaseHealth } from './database-fault-state.ts'
import type { AnyDatabaseActor, PendingStatement, StatementRequest } from './pending-statement.ts'
import { connectionLossName, type SessionListener } from './pg-module-backend.ts'
import { DbSession } from './session-types.ts'
import type { DatabaseErrorFields } from './wire/response-parser.ts'

/** A database of the run, together with its fault state. */
export interface DatabaseWithFaultState {
  readonly actor: AnyDatabaseActor
  readonly health: DatabaseHealth
}

const disconnectRequest: StatementRequest = {
  control: 'gone',
  sql: '',
  params: null,
  tracedParams: undefined,
  transaction: null,
  line: 0,
}
const noop = () => {}

/**
 * Tracks each instance's database sessions and pending statements. The session for `db` is created
 * on first use, and each `pg` client adds another.
 */
export class DatabaseClients {
  readonly #sim: SimulationContext
  readonly #databases: ReadonlyMap<string, DatabaseWithFaultState>
  readonly #sessions = new Map<ServiceInstance, DbSession>()
  readonly #pending = new Map<ServiceInstance, Set<PendingStatement>>()
  /** The sessions of `pg` clients. The listener is null if the client has closed its session. */
  readonly #driverSessions = new Map<ServiceInstance, Map<DbSession, SessionListener | null>>()

  constructor(sim: SimulationContext, databases: ReadonlyMap<string, DatabaseWithFaultState>) {
    this.#sim = sim
    this.#databases = databases
  }

  session(instance: ServiceInstance): DbSession {
    let session = this.#sessions.get(instance)
    if (session === undefined) {
      session = new DbSession(getTableOwnerName(instance), instance.name)
      this.#sessions.set(instance, session)
      instance.connected = true
    }
    return session
  }

  openDriverSession(instance: ServiceInstance, listener: SessionListener): DbSession {
    const { service } = this.session(instance)
    const session = new DbSession(service, instance.name, true)
    const sessions = this.#driverSessions.get(instance) ?? new Map()
    this.#driverSessions.set(instance, sessions.set(session, listener))
    return session
  }

  /** Returns the sessions of an instance's `pg` clients that the database considers open. */
  listDriverSessions(instance: ServiceInstance): DbSession[] {
    return [...(this.#driverSessions.get(instance)?.keys() ?? [])]
  }

  /** Returns the instances that have had a `pg` client. */
  listDriverInstances(): ServiceInstance[] {
    return [...this.#driverSessions.keys()]
  }

  /** Returns the job that closes a client's session. The client receives no further notice. */
  closeDriverSession(instance: ServiceInstance, session: DbSession, row: number): PendingStatement {
    const sessions = this.#driverSessions.get(instance)
    if (sessions?.has(session)) sessions.set(session, null)
    const nameId = this.#sim.recorder.nameOf('rollback')
    const request = { ...disconnectRequest, session }
    return this.#createStatement(instance, request, nameId, row, noop, noop)
  }

  /** Forgets the session of a `gone` job that has reached the database. */
  forgetDriverSession({ instance, session }: PendingStatement): void {
    this.#driverSessions.get(instance)?.delete(session)
  }

  getListener(instance: ServiceInstance, session: DbSession): SessionListener | null {
    return this.#driverSessions.get(instance)?.get(session) ?? null
  }

  /** Creates the response that reports a closed connection, or null if no client is listening. */
  createLossNotice(
    instance: ServiceInstance,
    session: DbSession,
    error: DatabaseErrorFields,
    row: number,
  ): PendingStatement | null {
    const onLost = this.getListener(instance, session)?.onLost
    if (!onLost) return null
    const nameId = this.#sim.recorder.nameOf(connectionLossName)
    const request = { ...disconnectRequest, session }
    const notice = this.#createStatement(instance, request, nameId, row, noop, onLost)
    return { ...notice, error, request: 0 }
  }

  /** Creates a statement, which stays pending until it is passed to {@link markAnswered}. */
  addPending(
    instance: ServiceInstance,
    statementRequest: StatementRequest,
    nameId: number,
    row: number,
    resolve: PendingStatement['resolve'],
    reject: PendingStatement['reject'],
  ): PendingStatement {
    const job = this.#createStatement(instance, statementRequest, nameId, row, resolve, reject)
    let waiting = this.#pending.get(instance)
    if (waiting === undefined) {
      waiting = new Set()
      this.#pending.set(instance, waiting)
    }
    waiting.add(job)
    return job
  }

  #createStatement(
    instance: ServiceInstance,
    statement: StatementRequest,
    nameId: number,
    row: number,
    resolve: PendingStatement['resolve'],
    reject: PendingStatement['reject'],
  ): PendingStatement {
    const databaseName =
      statement.replica ?? statement.session?.replica ?? getInstanceDatabaseName(instance)!
    const { actor: database, health } = this.#databases.get(databaseName)!
    const { request } = this.#sim
    const outcome = { result: null, error: null, costUs: 0, hasCommitted: false, isAnswered: false }
    const { control, sql, params, driverOptions, transaction, line } = statement
    const session = statement.session ?? this.session(instance)
    return {
      session,
      control,
      sql,
      params,
      driverOptions,
      readsPosition: statement.readsPosition,
      transaction,
      line,
      ...outcome,
      hasArrived: false,
      instance,
      database,
      databaseName,
      health,
      nameId,
      row,
      request,
      resolve,
      reject,
    }
  }

  markAnswered(job: PendingStatement): void {
    this.#pending.get(job.instance)?.delete(job)
  }

  waiting(instance: ServiceInstance): Iterable<PendingStatement> {
    return this.#pending.get(instance) ?? []
  }

  /** Returns the statements of all instances that a database has not answered yet. */
  listUnanswered(database: AnyDatabaseActor): PendingStatement[] {
    const jobs = [...this.#pending.values()].flatMap((pending) => [...pending])
    return jobs.filter((job) => job.database === database && !job.isAnswered)
  }

  /**
   * Forgets the pending statements of a crashed instance, and returns the job that disconnects it.
   */
  leave(instance: ServiceInstance, row: number): PendingStatement {
    this.#pending.delete(instance)
    return this.#createDisconnect(instance, row)
  }

  /** Forgets the session that a crash of the database has ended. The instance can open another. */
  closeSession(instance: ServiceInstance): void {
    this.session(instance).isOpen = false
    this.#sessions.delete(instance)
  }

  #createDisconnect(instance: ServiceInstance, row: number): PendingStatement {
    const nameId = this.#sim.recorder.nameOf('rollback')
    return this.#createStatement(instance, disconnectRequest, nameId, row, noop, noop)
  }

  /** Returns the instances that are connected to a database. */
  listConnected(database: AnyDatabaseActor): ServiceInstance[] {
    return [...this.#sessions].flatMap(([instance, session]) => {
      const { actor } = this.#databases.get(getInstanceDatabaseName(instance)!)!
      return actor === database && session.isOpen ? [instance] : []
    })
  }
}
