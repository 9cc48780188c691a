/**
 * A database in virtual time. It has one connection: one statement at a time, and a transaction
 * holds it until it ends, so others wait. The engine tells it what arrives and when; it tells the
 * engine what was executed, when that is finished and what became visible.
 */
import type { Remark } from '../../protocol/run.ts'
import type { TableShape } from '../../trace/format.ts'
import { type ActorHost, drop, type Job, type Transaction } from '../job.ts'
import { sessionCodes } from '../sql/session-sql.ts'
import { findWarnings, warnings } from '../sql/sql-warnings.ts'
import { Queue } from '../statement-queue.ts'
import { closesConnection, type Deadline } from '../timeouts.ts'
import type { PostgresPort } from '../wire/port.ts'
import { type DatabaseErrorFields, refusal } from '../wire/response-parser.ts'
import { History } from './change-log.ts'
import { Connection, type ConnectionOptions, type ConnectionState } from './connection.ts'
import { Execution, type ExecutionOptions } from './execution.ts'
import { Sleepers } from './lock-waiters.ts'
import { type Catalogue, readCatalogue } from './schema-cache.ts'
import { classifyStatement } from './statement-info.ts'
import {
  type FinalTables,
  type Place,
  placesOf,
  readFinalTables,
  readTables,
  shapeOf,
  type TableState,
} from './tables.ts'
import { Remarks } from './warnings.ts'

const isListen = /^\s*listen\b/i

/** What a database actor is set up with. */
export interface ActorOptions extends ConnectionOptions, ExecutionOptions {
  /** Services that use this database. */
  readonly services: readonly string[]
  /** Whether the code of a service names `currval` or `lastval`. */
  readonly readsSequences?: boolean | undefined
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
  /** When each job arrived. This is recorded only in runs that use timeouts. */
  readonly #arrivedUs = new WeakMap<J, number>()
  /** When a job began to wait for an advisory lock, and when that wait times out. */
  readonly #lockWaits = new Map<J, { readonly sinceUs: number; readonly deadline: Deadline }>()
  /** When the open transaction times out unless it sends another statement. */
  #idleDeadline: Deadline | null = null

  constructor(port: PostgresPort, host: ActorHost<J>, options: ActorOptions) {
    this.#port = port
    this.#host = host
    this.#options = options
    this.connection = new Connection(port, options)
    this.#placeOf = placesOf(options.services, options.isShared)
    this.#history = options.history ? new History(this.#placeOf) : null
    this.#execution = new Execution(this.connection, port, this.#history, options, {
      nowUs: () => host.nowUs(),
      slownessOf: (job) => host.timers?.slownessOf(job as J) ?? 1,
      warn: (job, message) => this.#remarks.warn(job, message),
    })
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
    // Tracking must start before the first `nextval`, and it slows down every change of session.
    if (this.#options.readsSequences) {
      this.connection.sessions.note({ settings: [], things: ['sequences'] })
    }
  }

  /** A job has reached the database. */
  arrive(job: J): void {
    const { control, session, transaction } = job
    if (this.#execution.timeouts.isInUse) this.#arrivedUs.set(job, this.#host.nowUs())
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
    if (this.#execution.timeouts.isInUse) this.#applyTimeouts(job)
    this.#next()
  }

  /** Closes the connection of a job that has finished, or starts its transaction's idle timer. */
  #applyTimeouts(job: J): void {
    const { holder, timeouts } = this.#execution
    if (job.control === 'gone' || !job.session.isOpen) return
    if (closesConnection(job.error) && job.transaction?.terminatedBy == null) {
      this.#terminate(job, job.error!)
    } else if (holder !== null && this.#inside.length === 0) {
      const nowUs = this.#host.nowUs()
      const deadline = timeouts.get(holder.session)?.forIdleTransaction(nowUs) ?? null
      this.#idleDeadline = deadline
      if (deadline !== null) this.#host.timers?.expireAfter(Math.max(0, deadline.atUs - nowUs), job)
    }
  }

  /** Handles a timer that was started for a job. The job may have continued since then. */
  expire(job: J): void {
    const nowUs = this.#host.nowUs()
    const wait = this.#lockWaits.get(job)
    const idle = this.#idleDeadline
    if (wait !== undefined && this.isAsleep(job)) {
      this.#sleepers.remove(job)
      if (closesConnection(wait.deadline.error)) {
        // The session can be reset only between transactions, so the job fails when its turn comes.
        this.#waiting.push(job)
      } else {
        this.#failLockWait(job, wait.deadline)
        this.#host.answer(job)
      }
    } else if (idle !== null && idle.atUs <= nowUs && job.transaction === this.#execution.holder) {
      this.#terminate(job, idle.error)
    }
    this.#next()
  }

  /** Closes the connection of a job: its transaction rolls back, and its session state is lost. */
  #terminate(job: J, error: DatabaseErrorFields): void {
    const { holder } = this.#execution
    if (holder !== null) {
      holder.terminatedBy = error
      this.#run(this.#host.timers!.createRollback(job))
    }
    this.#execution.resetSession(job.session)
    this.#wake()
  }

  /** The database has crashed, so no job that is still waiting will run. */
  dropWaiting(): void {
    for (const job of this.waiting()) drop(job)
    this.#waiting.replace([])
    // The rollback of an instance that has crashed must still run.
    this.#inside.replace(this.#inside.list().filter(({ control }) => control === 'gone'))
    this.#sleepers.wake()
    this.#lockWaits.clear()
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
    this.#lockWaits.clear()
    this.#idleDeadline = null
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
    this.#idleDeadline = null
    const nowUs = this.#host.nowUs()
    const { sessions } = this.connection
    const trackedSequences = sessions.tracksSequences
    const wait = this.#lockWaits.size > 0 ? this.#lockWaits.get(job) : undefined
    if (wait !== undefined && wait.deadline.atUs <= nowUs) {
      this.#failLockWait(job, wait.deadline)
      this.#host.finishAfter(0, job)
      return
    }
    this.#port.clock(nowUs)
    if (this.#execution.timeouts.isInUse && wait === undefined) this.#warnOfQueueing(job, nowUs)
    const changes = this.#execution.execute(job, wait?.sinceUs ?? nowUs)
    if (holder === null && this.#execution.holder !== null) {
      this.#remarks.begun(this.#execution.holder, nowUs)
    }
    if (job.error === null) {
      if (isListen.test(job.sql)) this.#remarks.listens(job)
      for (const message of findWarnings(job, 'embedded')) this.#remarks.warn(job, message)
    }
    if (!trackedSequences && sessions.tracksSequences) {
      this.#remarks.warn(job, warnings.sharedSequences)
    }
    if (job.error?.code === sessionCodes.taken) {
      job.error = this.#sleepers.add(job, sessions.holderOf(job.error.message))
      if (job.error === null) {
        if (wait === undefined) this.#limitLockWait(job, nowUs)
        this.#running = null
        return
      }
    }
    if (wait !== undefined) this.#lockWaits.delete(job)
    if (job.control === 'gone') job.error ??= holder?.terminatedBy ?? null
    if (this.#execution.hasUnlocked) this.#wake()
    if (holder !== null && this.#execution.holder === null && this.#inside.length > 0) {
      // What was sent inside it and comes too late is answered before others have their turn.
      this.#waiting.replace([...this.#inside.list(), ...this.#waiting.list()])
      this.#inside.replace([])
    }
    this.#host.executed(job)
    if (changes.length > 0) this.#host.changed(changes, job)
    this.#host.finishAfter(job.costUs, job)
  }

  #limitLockWait(job: J, nowUs: number): void {
    const deadline = this.#execution.timeouts.get(job.session)?.forLockWait(nowUs, nowUs)
    if (!deadline) return
    this.#lockWaits.set(job, { sinceUs: nowUs, deadline })
    this.#host.timers?.expireAfter(deadline.atUs - nowUs, job)
  }

  #failLockWait(job: J, { error }: Deadline): void {
    this.#lockWaits.delete(job)
    job.result = null
    job.error = error
    job.costUs = 0
    this.#host.executed(job)
  }

  /** Warns if a timeout would have expired had the wait for the connection been a lock wait. */
  #warnOfQueueing(job: J, nowUs: number): void {
    if (job.control !== 'none' || classifyStatement(job.sql).kind === 'session') return
    const queuedUs = job.transaction?.queuedUs ?? nowUs - (this.#arrivedUs.get(job) ?? nowUs)
    const timeouts = this.#execution.timeouts.get(job.session)
    for (const name of ['lock_timeout', 'statement_timeout'] as const) {
      const limitUs = timeouts?.valueUs(name) ?? 0
      if (limitUs > 0 && queuedUs > limitUs) this.#remarks.warn(job, warnings.queueNotLimited)
    }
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
