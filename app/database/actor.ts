/**
 * A database in virtual time. It has one connection: one statement at a time, and a transaction
 * holds it until it ends, so others wait. The engine tells it what arrives and when; it tells the
 * engine what was executed, when that is finished and what became visible.
 */
import type { Remark } from '../lab/run.ts'
import type { TableShape } from '../trace/format.ts'
import { refusal } from './answer.ts'
import { type Catalogue, readCatalogue } from './catalogue.ts'
import { Connection, type ConnectionOptions, type ConnectionState } from './connection.ts'
import { Execution, type ExecutionOptions } from './execution.ts'
import { History } from './history.ts'
import { type ActorHost, drop, type Job, type Transaction } from './job.ts'
import type { PostgresPort } from './port.ts'
import { Queue } from './queue.ts'
import { Remarks } from './remarks.ts'
import { sessionCodes } from './session-sql.ts'
import { Sleepers } from './sleepers.ts'
import {
  type FinalTables,
  type Place,
  placesOf,
  readFinalTables,
  readTables,
  shapeOf,
  type TableState,
} from './tables.ts'

const isListen = /^\s*listen\b/i

/** What a database actor is set up with. */
export interface ActorOptions extends ConnectionOptions, ExecutionOptions {
  /** Services that use this database. */
  readonly services: readonly string[]
}

/** What {@link DatabaseActor.reset} goes back to: taken at the moment of the port's snapshot. */
export interface ActorState {
  readonly applied: ReadonlySet<string>
  readonly connection: ConnectionState
  readonly tables: readonly TableState[]
  readonly shapes: readonly TableShape[]
  /** The tables that exist when a run begins. */
  readonly catalogue: Catalogue
}

/**
 * One database: its one connection executes one statement at a time, and a transaction holds it.
 */
export class DatabaseActor<J extends Job> {
  readonly connection: Connection
  readonly #history: History | null
  readonly #placeOf: (schema: string, table: string) => Place
  readonly #host: ActorHost<J>
  readonly #port: PostgresPort
  readonly #options: ActorOptions
  /** The job whose virtual time is passing. */
  #running: J | null = null
  readonly #execution: Execution
  /** Everybody's jobs, and those of the open transaction, in the order they came. */
  readonly #waiting = new Queue<J>()
  readonly #inside = new Queue<J>()
  #before: Catalogue | null = null
  readonly #remarks = new Remarks()
  readonly #sleepers = new Sleepers<J>()

  constructor(port: PostgresPort, host: ActorHost<J>, options: ActorOptions) {
    this.#port = port
    this.#host = host
    this.#options = options
    this.connection = new Connection(port, options)
    this.#placeOf = placesOf(options.services, options.isShared)
    this.#history = options.history ? new History(this.#placeOf) : null
    this.#execution = new Execution(this.connection, port, this.#history, options)
  }

  /** Migrations in the database, by `migrationKey`. */
  get applied(): ReadonlySet<string> {
    return this.#execution.applied
  }

  /** How the database ended, for good in this run; null while it lives. */
  get fatal(): string | null {
    return this.connection.fatal
  }

  /** Makes the services' roles: once in a database's life, before anything else. */
  admit(): void {
    for (const service of this.#options.services) this.connection.admit(service)
  }

  /** A job has reached the database. */
  arrive(job: J): void {
    const { control, session, transaction } = job
    if (control === 'gone') this.#gone(job)
    else if (!session.isOpen) drop(job)
    else if (control === 'begin') this.#begins(job, transaction!)
    else if (transaction !== null && transaction === this.#execution.holder) this.#inside.push(job)
    else this.#waiting.push(job)
    this.#next()
  }

  #begins(job: J, transaction: Transaction): void {
    this.#remarks.arrived(transaction, this.#host.nowUs())
    this.#waiting.push(job)
  }

  /** What to tell of the run, which is over at this time. */
  remarks(endUs: number): Remark[] {
    return this.#remarks.list(this.#execution.holder, endUs)
  }

  /** The virtual time of a job has passed. */
  finished(job: J): void {
    // It may have run on a disk that was lost meanwhile.
    if (job !== this.#running && !job.session.isOpen) return
    if (job !== this.#running) throw new Error('a job finished that was not running')
    this.#running = null
    if (job.control !== 'gone') this.#host.answer(job)
    this.#next()
  }

  /** Jobs that wait their turn, first come first. */
  waiting(): readonly J[] {
    return [...this.#inside.list(), ...this.#waiting.list(), ...this.#sleepers.list()]
  }

  /** True for a job that waits for another session's advisory lock, as it may for ever. */
  isAsleep(job: J): boolean {
    return this.#sleepers.keeperOf(job) !== undefined
  }

  /** The open transaction of another body that keeps this job waiting; null if none does. */
  blockedBy(job: J): Transaction | null {
    return this.#waiting.list().includes(job) ? this.#execution.holder : null
  }

  /** Why a job waits, as the end of a sentence; null if it does not. */
  waitingFor(job: J): string | null {
    const keeper = this.#sleepers.keeperOf(job)
    if (keeper !== undefined) return `waits for an advisory lock that ${keeper.instance} holds`
    const holder = this.blockedBy(job)
    if (holder === null) {
      const before = this.#running
      if (before === null || !this.waiting().includes(job)) return null
      return `waits for the statement at line ${before.line} of ${before.session.file}`
    }
    const { instance, file } = holder.session
    const where = `waits for the transaction opened at line ${holder.line} of ${file}`
    if (holder.session !== job.session) return `${where}, which ${instance} has not ended`
    const inside = job.control === 'begin' ? 'without a second db.transaction' : 'with tx.query'
    return `${where}, its own: inside that body, work ${inside}`
  }

  /**
   * Refuses a job that would wait for ever; the engine calls it when nothing else can happen. The
   * code is Postgres' for a lock not had in time, unless another says better what was wrong.
   */
  giveUp(job: J, code = '55P03'): void {
    const because = this.waitingFor(job)
    if (because === null) throw new Error('a job was given up that does not wait')
    this.#waiting.replace(this.#waiting.list().filter((waiting) => waiting !== job))
    drop(job)
    job.error = refusal(code, `the statement ${because}`)
    this.#host.answer(job)
  }

  /** Forgets everything of the run; the port has been put back to the state `to` belongs to. */
  reset(to: ActorState): void {
    this.#running = null
    this.#execution.reset(to.applied)
    this.#waiting.replace([])
    this.#inside.replace([])
    this.#sleepers.wake()
    this.#remarks.clear()
    this.connection.reset(to.connection)
    this.#before = to.catalogue
    this.#history?.start(to.tables)
  }

  /** The same in the middle of a run, whose disk was lost: what that changes in the tables. */
  wipe(to: ActorState): ReturnType<History['wipe']> {
    const changes = this.#history?.wipe(to.tables) ?? []
    this.reset(to)
    return changes
  }

  /**
   * What to come {@link reset} to. It reads the tables, which leaves traces in them: take it just
   * before the port's snapshot, in every run, or runs with and without history would differ.
   */
  state(): ActorState {
    this.assertQuiet()
    const catalogue = readCatalogue(this.connection)
    const tables = readTables(this.connection, catalogue)
    const shapes = tables.map((table) => shapeOf(table, this.#placeOf))
    const connection = this.connection.state()
    return { applied: new Set(this.applied), connection, tables, shapes, catalogue }
  }

  /**
   * Every table's committed rows, when the run is over; it cannot go on afterwards. Throws when the
   * database has ended.
   */
  finalTables(): FinalTables {
    this.connection.becomeOwner()
    return readFinalTables(this.connection, this.#placeOf, this.#before)
  }

  /** Throws if a dead instance holds the database, or a job waits for nothing: an error of ours. */
  assertQuiet(): void {
    const holder = this.#execution.holder
    if (holder !== null && !holder.session.isOpen && this.#running === null) {
      throw new Error(`the dead ${holder.session.instance} holds the database`)
    }
    if (holder === null && this.#running === null && this.#waiting.length > 0) {
      throw new Error('jobs wait for an idle database')
    }
  }

  #next(): void {
    while (this.#running === null) {
      const job = this.#execution.holder === null ? this.#waiting.shift() : this.#inside.shift()
      if (job === undefined) return
      this.#run(job)
    }
  }

  /** Executes at once; the job's virtual time begins. */
  #run(job: J): void {
    const { holder } = this.#execution
    this.#running = job
    this.#port.clock(this.#host.nowUs())
    const changes = this.#execution.execute(job)
    if (holder === null && this.#execution.holder !== null)
      this.#remarks.begun(this.#execution.holder, this.#host.nowUs())
    if (job.error === null && isListen.test(job.sql)) this.#remarks.listens(job)
    if (job.error?.code === sessionCodes.taken) {
      job.error = this.#sleepers.add(job, this.connection.sessions.holderOf(job.error.message))
      if (job.error === null) {
        this.#running = null
        return
      }
    }
    const { session } = this.connection.answer
    if (session.some(({ code }) => code === sessionCodes.unlock)) this.#wake()
    if (holder !== null && this.#execution.holder === null && this.#inside.length > 0) {
      // What was sent inside it and comes too late is answered before others have their turn.
      this.#waiting.replace([...this.#inside.list(), ...this.#waiting.list()])
      this.#inside.replace([])
    }
    this.#host.executed(job)
    if (changes.length > 0) this.#host.changed(changes, job)
    this.#host.finishAfter(job.costUs, job)
  }

  /** An advisory lock may be free: who waits for one tries again, first come first. */
  #wake(): void {
    const woken = this.#sleepers.wake()
    if (woken.length > 0) this.#waiting.replace([...woken, ...this.#waiting.list()])
  }

  /**
   * Disconnected: begins and statements of transactions that still wait are dropped, statements of
   * their own that were sent before are executed, an open transaction is rolled back.
   */
  #gone(job: J): void {
    const { session } = job
    session.isOpen = false
    const kept: J[] = []
    for (const waiting of this.#waiting.list()) {
      const isNext = waiting.transaction === null && waiting.isAnswered !== true
      if (waiting.session === session && !isNext) drop(waiting)
      else kept.push(waiting)
    }
    this.#waiting.replace(kept)
    this.#sleepers.forget(session)
    this.connection.sessions.end(session)
    this.#wake()
    if (this.#execution.holder?.session === session) this.#inside.replace([job])
  }
}
