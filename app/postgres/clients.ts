/** The instances of a run as databases know them: connections, and what they wait for. */
import { databaseOf, keeperOf } from '../engine/database-port.ts'
import type { Instance } from '../engine/instances/instance.ts'
import type { Run } from '../engine/simulation-context.ts'
import type { Health } from './health.ts'
import { Session } from './job.ts'
import type { Actor, Ask, Statement } from './pending-statement.ts'

/** A database of the run. */
export interface Placed {
  readonly actor: Actor
  readonly health: Health
}

const goodbye: Ask = {
  control: 'gone',
  sql: '',
  params: null,
  shown: undefined,
  transaction: null,
  line: 0,
}
const nothing = () => {}

/** A connection for each instance, made when it first asks for something. */
export class Clients {
  readonly #sim: Run
  readonly #databases: ReadonlyMap<string, Placed>
  readonly #sessions = new Map<Instance, Session>()
  readonly #waiting = new Map<Instance, Set<Statement>>()

  constructor(sim: Run, databases: ReadonlyMap<string, Placed>) {
    this.#sim = sim
    this.#databases = databases
  }

  session(instance: Instance): Session {
    let session = this.#sessions.get(instance)
    if (session === undefined) {
      session = new Session(keeperOf(instance), instance.name)
      this.#sessions.set(instance, session)
      instance.connected = true
    }
    return session
  }

  /** A statement whose answer will be waited for until it is {@link heard}. */
  ask(
    instance: Instance,
    what: Ask,
    nameId: number,
    row: number,
    resolve: Statement['resolve'],
    reject: Statement['reject'],
  ): Statement {
    const job = this.#job(instance, what, nameId, row, resolve, reject)
    let waiting = this.#waiting.get(instance)
    if (waiting === undefined) {
      waiting = new Set()
      this.#waiting.set(instance, waiting)
    }
    waiting.add(job)
    return job
  }

  #job(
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
    this.#waiting.get(job.instance)?.delete(job)
  }

  waiting(instance: Instance): Iterable<Statement> {
    return this.#waiting.get(instance) ?? []
  }

  /** The end of an instance that died: it waits for nothing. Answers what its database is sent. */
  leave(instance: Instance, row: number): Statement {
    this.#waiting.delete(instance)
    return this.#goodbye(instance, row)
  }

  /** The end of a connection whose instance may make another. */
  partFrom(instance: Instance, row: number): Statement {
    const last = this.#goodbye(instance, row)
    this.#sessions.delete(instance)
    return last
  }

  #goodbye(instance: Instance, row: number): Statement {
    const nameId = this.#sim.recorder.nameOf('rollback')
    return this.#job(instance, goodbye, nameId, row, nothing, nothing)
  }

  /** Instances that are connected to a database. */
  of(database: Actor): Instance[] {
    return [...this.#sessions].flatMap(([instance, session]) => {
      const { actor } = this.#databases.get(databaseOf(instance)!)!
      return actor === database && session.isOpen ? [instance] : []
    })
  }
}
