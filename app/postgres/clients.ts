import { databaseOf, keeperOf } from '../engine/database-port.ts'
import type { Instance } from '../engine/instances/instance.ts'
import type { SimulationContext } from '../engine/simulation-context.ts'
import type { Health } from './health.ts'
import { DbSession } from './job.ts'
import type { Actor, Ask, Statement } from './pending-statement.ts'

/** A database of the run, together with its fault state. */
export interface Placed {
  readonly actor: Actor
  readonly health: Health
}

const disconnectRequest: Ask = {
  control: 'gone',
  sql: '',
  params: null,
  shown: undefined,
  transaction: null,
  line: 0,
}
const noop = () => {}

/**
 * Tracks each instance's database session and pending statements. A session is created on first
 * use.
 */
export class Clients {
  readonly #sim: SimulationContext
  readonly #databases: ReadonlyMap<string, Placed>
  readonly #sessions = new Map<Instance, DbSession>()
  readonly #pending = new Map<Instance, Set<Statement>>()

  constructor(sim: SimulationContext, databases: ReadonlyMap<string, Placed>) {
    this.#sim = sim
    this.#databases = databases
  }

  session(instance: Instance): DbSession {
    let session = this.#sessions.get(instance)
    if (session === undefined) {
      session = new DbSession(keeperOf(instance), instance.name)
      this.#sessions.set(instance, session)
      instance.connected = true
    }
    return session
  }

  /** Creates a statement, which stays pending until it is passed to {@link markAnswered}. */
  ask(
    instance: Instance,
    statementRequest: Ask,
    nameId: number,
    row: number,
    resolve: Statement['resolve'],
    reject: Statement['reject'],
  ): Statement {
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
    instance: Instance,
    { control, sql, params, transaction, line }: Ask,
    nameId: number,
    row: number,
    resolve: Statement['resolve'],
    reject: Statement['reject'],
  ): Statement {
    const { actor: database, health } = this.#databases.get(databaseOf(instance)!)!
    const { request } = this.#sim
    const outcome = { result: null, error: null, costUs: 0, isAnswered: false }
    const session = this.session(instance)
    return {
      session,
      control,
      sql,
      params,
      transaction,
      line,
      ...outcome,
      instance,
      database,
      health,
      nameId,
      row,
      request,
      resolve,
      reject,
    }
  }

  heard(job: Statement): void {
    this.#pending.get(job.instance)?.delete(job)
  }

  waiting(instance: Instance): Iterable<Statement> {
    return this.#pending.get(instance) ?? []
  }

  /**
   * Forgets the pending statements of a crashed instance, and returns the job that disconnects it.
   */
  leave(instance: Instance, row: number): Statement {
    this.#pending.delete(instance)
    return this.#createDisconnect(instance, row)
  }

  /**
   * Returns the job that closes an instance's session. The instance can open a new session later.
   */
  partFrom(instance: Instance, row: number): Statement {
    const disconnect = this.#createDisconnect(instance, row)
    this.#sessions.delete(instance)
    return disconnect
  }

  #createDisconnect(instance: Instance, row: number): Statement {
    const nameId = this.#sim.recorder.nameOf('rollback')
    return this.#createStatement(instance, disconnectRequest, nameId, row, noop, noop)
  }

  /** Returns the instances that are connected to a database. */
  of(database: Actor): Instance[] {
    return [...this.#sessions].flatMap(([instance, session]) => {
      const { actor } = this.#databases.get(databaseOf(instance)!)!
      return actor === database && session.isOpen ? [instance] : []
    })
  }
}
