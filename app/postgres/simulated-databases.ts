/**
 * The databases of a run: statements travel to their actor and back, and leave rows in the trace.
 */

import type { Databases } from '../engine/database-port.ts'
import type { Instance } from '../engine/instances/instance.ts'
import { Act } from '../engine/scheduler/action-codes.ts'
import type { Event } from '../engine/scheduler/event.ts'
import type { Run } from '../engine/simulation-context.ts'
import type { Remark } from '../protocol/run.ts'
import { Kind, type RowChange } from '../trace/format.ts'
import { Clients, type Placed } from './clients.ts'
import { DatabaseActor } from './embedded/actor.ts'
import { LastTables } from './final-tables.ts'
import { brokenOff, Health, undone, unreachable } from './health.ts'
import {
  type ActorHost,
  type Costs,
  drop,
  type HistoryRow,
  type TimeoutHost,
  Transaction,
} from './job.ts'
import type { Ask, Statement } from './pending-statement.ts'
import type { PreparedDatabase } from './prepared-database.ts'
import { ServerActor } from './server/actor.ts'
import type { DatabaseErrorFields, QueryResult } from './wire/response-parser.ts'

/** What a run gives its databases. */
export interface SimulatedOptions {
  readonly databases: readonly PreparedDatabase[]
  readonly costs: Costs
  /** One way to a database and back, µs. */
  readonly linkUs: number
  readonly history: boolean
  /** Service by table name, over all databases. */
  readonly owners: ReadonlyMap<string, string>
}

/** A statement that waited this long for another's transaction is refused, µs. */
const lockTimeoutUs = 10_000_000
/**
 * The same for a transaction of its own request: most often the statement is awaited in that very
 * body, which can never end. But it may also run beside it, and then the body ends soon.
 */
const ownLockTimeoutUs = 1_000_000
/** SQLSTATE of a statement that waits for the transaction it is itself part of. */
const activeTransaction = '25001'
/** Marks the expiry of a timeout that the session has set. */
const sessionTimer = 'session'
/** Rows of an answer kept in the trace. */
const shownRows = 1_000

/** All databases of a run: statements arrive, execute and answer as events of the simulation. */
export class SimulatedDatabases implements Databases, ActorHost<Statement>, TimeoutHost<Statement> {
  readonly timers: TimeoutHost<Statement> = this
  readonly changes: RowChange[] = []
  readonly #sim: Run
  readonly #databases = new Map<string, Placed>()
  /** What the tables hold when the run is over. */
  readonly last = new LastTables()
  readonly #clients: Clients
  readonly #linkUs: number
  readonly #prepared: readonly PreparedDatabase[]

  constructor(sim: Run, options: SimulatedOptions) {
    this.#sim = sim
    this.#linkUs = options.linkUs
    this.#prepared = options.databases
    this.#clients = new Clients(sim, this.#databases)
    const { costs, history, owners } = options
    for (const { name, port, server, state, services, isShared } of options.databases) {
      const setUp = { dates: Date, isShared, history, costs, owners, services }
      const actor =
        server === undefined
          ? new DatabaseActor<Statement>(port, this, setUp)
          : new ServerActor<Statement>(server, port, this, state, setUp)
      if (actor instanceof DatabaseActor) actor.reset(state)
      this.#databases.set(name, { actor, health: new Health() })
      this.last.add(services, actor)
    }
  }

  /** Sends a statement of an instance to its service's database. */
  ask(
    instance: Instance,
    what: Ask,
    resolve: (result: QueryResult) => void,
    reject: (error: DatabaseErrorFields) => void,
  ): void {
    const sim = this.#sim
    const nameId = sim.recorder.nameOf(what.sql || what.control)
    const { lane } = instance
    const row = sim.record(Kind.query, lane, 0, nameId, what.line, sim.span, sim.request, 0)
    if (what.shown !== undefined) sim.payload(what.shown)
    const job = this.#clients.ask(instance, what, nameId, row, resolve, reject)
    sim.agenda.add(sim.now + this.#linkUs, Act.statement, null, job, null, row, job.request)
  }

  onStatement(event: Event): boolean {
    const job = event.subject as Statement
    if (job.health.holds(event)) return false
    if (event.value === sessionTimer) {
      job.database.expire(job)
      return false
    }
    // The time-out of a wait that has ended, or of one that goes on.
    if (event.value !== null) {
      if (job.database instanceof DatabaseActor && job.database.blockedBy(job) !== null) {
        job.database.giveUp(job, event.value === 'own' ? activeTransaction : undefined)
      }
      return false
    }
    const isCutOff = job.transaction !== null && job.transaction.session !== job.session
    if (job.health.isDown || isCutOff) {
      this.#refuse(job, isCutOff ? undone : unreachable)
      return false
    }
    job.database.arrive(job)
    const holder = job.database.blockedBy(job)
    if (holder === null) return false
    const isOwn = holder.session === job.session && this.#openers.get(holder) === job.request
    const { now, agenda } = this.#sim
    const until = now + (isOwn ? ownLockTimeoutUs : lockTimeoutUs)
    const whose = isOwn ? 'own' : 'other'
    agenda.add(until, Act.statement, null, job, whose, job.row, job.request)
    return false
  }
  readonly #openers = new WeakMap<Transaction, number>()

  /** A transaction of the code that runs now. */
  begin(instance: Instance, line: number): Transaction {
    const transaction = new Transaction(this.#clients.session(instance), line)
    if (this.#sim.request !== 0) this.#openers.set(transaction, this.#sim.request)
    return transaction
  }

  onFinished(event: Event): boolean {
    const job = event.subject as Statement
    if (job.health.holds(event)) return false
    job.database.finished(job)
    return false
  }

  onAnswer(event: Event): boolean {
    const sim = this.#sim
    const job = event.subject as Statement
    const { lane } = job.instance
    this.#clients.heard(job)
    if (job.error === null) {
      const { rows, rowCount } = job.result!
      sim.span = sim.record(Kind.rows, lane, 0, job.nameId, 0, event.span, job.request, rowCount)
      if (rows.length > 0) sim.payload(rows.length > shownRows ? rows.slice(0, shownRows) : rows)
      job.resolve(job.result!)
    } else {
      sim.span = sim.record(Kind.refuse, lane, 0, job.nameId, job.line, event.span, job.request, 0)
      sim.payload({ code: job.error.code, message: job.error.message })
      job.reject(job.error)
    }
    return true
  }

  onGone(event: Event): boolean {
    const job = event.subject as Statement
    if (job.health.holds(event)) return false
    job.database.arrive(job)
    return false
  }

  disconnect(instance: Instance, row: number): void {
    const job = this.#clients.leave(instance, row)
    // Behind everything it has sent: the same way, scheduled later.
    this.#sim.agenda.add(this.#sim.now + this.#linkUs, Act.gone, null, job, null, row, 0)
  }

  /** By its own name, or by that of a service that uses it. */
  #named(name: string): PreparedDatabase | undefined {
    const all = this.#prepared
    return all.find((it) => it.name === name) ?? all.find((it) => it.services.includes(name))
  }

  healthOf(name: string): Health | undefined {
    const found = this.#named(name)
    return found && this.#databases.get(found.name)!.health
  }

  breakOff(name: string, row: number): void {
    const { actor } = this.#databases.get(this.#named(name)!.name)!
    // This includes the statements of instances that have crashed, which no client is waiting for.
    actor.dropWaiting()
    for (const instance of this.#clients.of(actor)) {
      for (const job of this.#clients.waiting(instance)) {
        if (!job.isAnswered) this.#refuse(job, brokenOff)
      }
      actor.arrive(this.#clients.partFrom(instance, row))
    }
  }

  wipe(name: string, row: number): void {
    this.breakOff(name, row)
    const { port, state, name: own } = this.#named(name)!
    const { actor } = this.#databases.get(own)!
    if (!(actor instanceof DatabaseActor) || !port.rewind(this.#sim.now)) {
      const message = `The disk of ${name} cannot be lost here: its database has grown too large, or runs on a server.`
      this.#sim.end({ code: 'database', message })
      return
    }
    for (const change of actor.wipe(state)) this.changes.push({ event: row, ...change })
  }

  /** Answers for a database that cannot. */
  #refuse(job: Statement, error: DatabaseErrorFields): void {
    drop(job)
    this.#clients.heard(job)
    this.answer({ ...job, result: null, error })
    // What a server still does with it is heard by nobody.
    job.isAnswered = true
  }

  blockedBy(instance: Instance): string {
    for (const job of this.#clients.waiting(instance)) {
      const because = job.database.waitingFor(job)
      if (because !== null)
        return `The statement at ${instance.service.name}.ts:${job.line} ${because}.`
    }
    return ''
  }

  standsBy(instance: Instance): boolean {
    return [...this.#clients.waiting(instance)].some((job) => job.database.isAsleep(job))
  }

  remarks(endUs: number): Remark[] {
    return [...this.#databases.values()].flatMap(({ actor }) => actor.remarks(endUs))
  }

  nowUs(): number {
    return this.#sim.now
  }

  executed(job: Statement): void {
    const sim = this.#sim
    const rows = job.result?.rowCount ?? 0
    sim.record(Kind.execute, job.instance.lane, 0, job.nameId, 0, job.row, job.request, rows)
    if (job.error !== null) sim.payload({ code: job.error.code, message: job.error.message })
    else if (job.pages) sim.payload({ pages: job.pages })
    const { fatal } = job.database
    if (fatal === null) return
    const { session, line, instance } = job
    const file = `${instance.service.name}.ts`
    const message = `The database of ${session.service} has ended: ${fatal}. It was executing ${file}:${line}.`
    sim.end({ code: 'database', message, file, line, service: instance.service.name })
  }

  changed(rows: readonly HistoryRow[], _job: Statement): void {
    const event = this.#sim.recorder.count
    for (const row of rows) this.changes.push({ event, ...row })
  }

  finishAfter(costUs: number, job: Statement): void {
    const sim = this.#sim
    const us = Math.round(costUs * job.instance.slowness * job.health.slowness)
    sim.agenda.add(sim.now + us, Act.finished, null, job, null, sim.recorder.count, job.request)
  }

  expireAfter(us: number, job: Statement): void {
    const { agenda, now } = this.#sim
    agenda.add(now + us, Act.statement, null, job, sessionTimer, job.row, job.request)
  }

  slownessOf({ instance, health }: Statement): number {
    return instance.slowness * health.slowness
  }

  createRollback(job: Statement): Statement {
    const nameId = this.#sim.recorder.nameOf('rollback')
    return { ...job, control: 'gone', sql: '', params: null, transaction: null, nameId }
  }

  answer(job: Statement): void {
    if (job.isAnswered) return
    job.isAnswered = true
    const sim = this.#sim
    const { instance, request } = job
    sim.agenda.add(
      sim.now + this.#linkUs,
      Act.answer,
      instance,
      job,
      null,
      sim.span || job.row,
      request,
    )
  }
}
