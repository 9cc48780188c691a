/**
 * A database on a real server, in virtual time. Each instance has some connections, whose
 * statements overlap: one is sent at a time, and the next only when every connection has answered
 * or waits for a lock. Who waits is answered at the instant another lets go.
 */

import type { Remark } from '../../protocol/run.ts'
import type { ActorOptions, ActorState } from '../embedded/actor.ts'
import { Connection as OwnerConnection } from '../embedded/connection.ts'
import { mistakes } from '../embedded/execution.ts'
import { type FinalTables, readFinalTables } from '../embedded/tables.ts'
import { brokenOff } from '../health.ts'
import { type ActorHost, drop, type Job, type Session } from '../job.ts'
import { Queue } from '../statement-queue.ts'
import { closesConnection } from '../timeouts.ts'
import type { PostgresPort } from '../wire/port.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import type { Seat } from './active-connection.ts'
import { findExhaustion, type Pool } from './connection-pool.ts'
import type { ServerPort } from './port.ts'
import { Stepper } from './stepper.ts'
import { Remarks } from './warnings.ts'

/** One database whose connections execute side by side. */
export class ServerActor<J extends Job> {
  readonly #server: ServerPort
  readonly #host: ActorHost<J>
  readonly #options: ActorOptions
  readonly #owner: PostgresPort
  readonly #pools = new Map<Session, Pool<J>>()
  readonly #stepper: Stepper<J>
  readonly #remarks: Remarks<J>
  /** What jobs waited for when the run was over. */
  #lastWaits: ReadonlyMap<J, string> | null = null

  /** `owner`: the connection that may read everything. */
  constructor(
    server: ServerPort,
    owner: PostgresPort,
    host: ActorHost<J>,
    state: ActorState,
    options: ActorOptions,
  ) {
    this.#server = server
    this.#host = host
    this.#owner = owner
    this.#options = options
    this.#remarks = new Remarks(server.isRepeatable)
    this.#stepper = new Stepper(server, host, options, this.#remarks, state)
  }

  /** How the server ended; null while it lives. */
  get fatal(): string | null {
    return this.#stepper.fatal
  }

  /** A job has reached the database. */
  arrive(job: J): void {
    const { control, session, transaction } = job
    if (control === 'gone') this.#gone(job)
    else if (!session.isOpen) drop(job)
    else if (transaction === null || control === 'begin') {
      const pool = this.#poolOf(session)
      pool.queue.push(job)
      this.#serve(pool)
    } else {
      const { seats } = this.#poolOf(session)
      const seat = seats.find(({ connection }) => connection.transaction === transaction)
      if (seat === undefined) this.#stepper.refuse(job, transaction.terminatedBy ?? mistakes.over)
      else {
        seat.inbox.push(job)
        this.#next(seat)
      }
    }
  }

  /** The virtual time of a job has passed. */
  finished(job: J): void {
    const seat = this.#stepper.seatOf(job)
    if (seat !== undefined) seat.job = null
    if (job.control !== 'gone') this.#host.answer(job)
    if (seat === undefined) return
    if (seat.gone === null && closesConnection(job.error)) {
      this.#terminate(seat, job, job.error!)
      return
    }
    this.#next(seat)
    if (seat.job !== null || seat.connection.transaction === null) return
    const nowUs = this.#host.nowUs()
    seat.deadline = seat.connection.timeouts.forIdleTransaction(nowUs)
    if (seat.deadline === null) return
    this.#host.timers?.expireAfter(Math.max(0, seat.deadline.atUs - nowUs), job)
  }

  /** Nobody's transaction holds all of this database. */
  blockedBy(): null {
    return null
  }

  /** Handles a timer that was started for a job. The job may have continued since then. */
  expire(job: J): void {
    const seat = this.#stepper.seats.find(
      (one) =>
        one.job === job ||
        (job.transaction !== null && one.connection.transaction === job.transaction),
    )
    if (!seat?.deadline || seat.deadline.atUs > this.#host.nowUs()) return
    if (seat.job === null) this.#terminate(seat, job, seat.deadline.error)
    else this.#stepper.cancel(seat, seat.deadline.error)
  }

  /** Closes a connection because of a timeout. The pool opens a new one when it needs one. */
  #terminate(seat: Seat<J>, job: J, error: DatabaseErrorFields): void {
    const { transaction } = seat.connection
    if (transaction !== null) transaction.terminatedBy = error
    const pool = this.#poolOf(job.session)
    pool.seats.splice(pool.seats.indexOf(seat), 1)
    for (const waiting of seat.inbox.list()) this.#stepper.refuse(waiting, error)
    seat.inbox.replace([])
    seat.gone = this.#host.timers!.createRollback(job)
    this.#next(seat)
    this.#serve(pool)
  }

  /** The database has crashed, so no statement that is queued or waiting for a lock will run. */
  dropWaiting(): void {
    for (const { queue } of this.#pools.values()) {
      for (const job of queue.list()) drop(job)
      queue.replace([])
    }
    const waiting = this.#stepper.seats.filter(({ waitsSinceUs }) => waitsSinceUs !== null)
    // Canceling a statement releases its locks, so the statements behind it are canceled first.
    const isBlocking = ({ line }: Seat<J>) =>
      waiting.some((other) => this.#server.blockersOf(other.line).includes(line))
    while (waiting.length > 0 && this.fatal === null) {
      const [seat] = waiting.splice(
        Math.max(
          0,
          waiting.findIndex((one) => !isBlocking(one)),
        ),
        1,
      )
      if (seat!.waitsSinceUs !== null) this.#stepper.cancel(seat!, brokenOff)
    }
  }

  /** True for a job that waits for an advisory lock, as a standby may for ever. */
  isAsleep(job: J): boolean {
    return this.waitingFor(job) !== null && /advisory/i.test(job.sql)
  }

  /** Why a job waits, as the end of a sentence; null if it does not. */
  waitingFor(job: J): string | null {
    if (this.#lastWaits !== null) return this.#lastWaits.get(job) ?? null
    const seat = this.#stepper.seatOf(job)
    if (seat !== undefined) return seat.waitsSinceUs === null ? null : this.#blockers(seat)
    const isQueued = this.#pools.get(job.session)?.queue.list().includes(job)
    const { connections } = this.#server
    if (!isQueued) return null
    return `waits for the connection pool of ${job.session.instance}, which has no free connection (pool size ${connections})`
  }

  #blockers({ line }: Seat<J>): string {
    const names = this.#server.blockersOf(line).map((other) => {
      const seat = this.#stepper.seats.find((one) => one.line === other)
      const transaction = seat?.connection.transaction
      if (!transaction) return seat?.instance ?? 'another'
      const { session, line: at } = transaction
      return `${session.instance} in the transaction opened at line ${at} of ${session.file}`
    })
    return `waits for a lock held by ${names.join(' and ') || 'another'}`
  }

  /** What to tell of the run, which is over at this time. */
  remarks(endUs: number): Remark[] {
    const size = this.#server.connections
    const exhausted = [...this.#pools.values()].flatMap(
      (pool) => findExhaustion(pool, size, endUs) ?? [],
    )
    // The remark about a pool replaces the remarks about each of its transactions.
    const explained = new Set(exhausted.flatMap(({ seats }) => seats))
    const others = this.#stepper.seats.filter((seat) => !explained.has(seat))
    const remarks = this.#remarks.list(others, endUs, (job) => this.waitingFor(job))
    return [...exhausted.map(({ remark }) => remark), ...remarks]
  }

  /** Every table's committed rows, when the run is over; it cannot go on afterwards. */
  finalTables(): FinalTables {
    const jobs = [...this.#pools.values()].flatMap(({ seats, queue }) => [
      ...seats.flatMap(({ job }) => job ?? []),
      ...queue.list(),
    ])
    const waits = jobs.map((job) => [job, this.waitingFor(job)] as const)
    this.#lastWaits ??= new Map(waits.flatMap(([job, why]) => (why === null ? [] : [[job, why]])))
    this.#server.rest()
    const { dates, isShared } = this.#options
    const connection = new OwnerConnection(this.#owner, { dates, isShared, history: false })
    return readFinalTables(connection, this.#stepper.placeOf, null)
  }

  #poolOf(session: Session): Pool<J> {
    let pool = this.#pools.get(session)
    if (pool === undefined) {
      pool = { session, seats: [], queue: new Queue() }
      this.#pools.set(session, pool)
    }
    return pool
  }

  /** Has what waits executed, as far as there are connections for it. */
  #serve({ session, seats, queue }: Pool<J>): void {
    while (queue.length > 0) {
      let seat = seats.find(({ isFree }) => isFree)
      if (seat === undefined) {
        if (seats.length >= this.#server.connections) return
        seat = this.#stepper.open(session)
        if (seat !== undefined) seats.push(seat)
      }
      const job = queue.shift()!
      if (seat === undefined) this.#stepper.refuse(job)
      else this.#stepper.run(seat, job)
    }
  }

  /** What comes next on a connection whose last job is over. */
  #next(seat: Seat<J>): void {
    const { connection, inbox, gone, job } = seat
    if (job !== null) return
    const isOpen = connection.transaction !== null
    if (gone !== null) {
      if (isOpen) this.#stepper.run(seat, { ...gone })
      else this.#stepper.close(seat)
      return
    }
    const next = inbox.shift()
    if (next !== undefined && isOpen) this.#stepper.run(seat, next)
    else if (next !== undefined) {
      this.#stepper.refuse(next, mistakes.over)
      this.#next(seat)
    } else if (!isOpen) {
      for (const pool of this.#pools.values()) if (pool.seats.includes(seat)) this.#serve(pool)
    }
  }

  /** Disconnected: what was not sent yet is dropped, and an open transaction rolled back. */
  #gone(job: J): void {
    const { session } = job
    session.isOpen = false
    const { seats, queue } = this.#poolOf(session)
    for (const waiting of queue.list()) drop(waiting)
    queue.replace([])
    for (const seat of seats.splice(0)) {
      seat.gone = job
      seat.inbox.replace([])
      this.#next(seat)
    }
  }
}
