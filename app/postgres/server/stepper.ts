/**
 * Has the jobs of several connections executed, each at its virtual time: one message is sent at a
 * time, and whoever is set free by it goes on at the same instant.
 */
import type { ActorOptions } from '../embedded/actor.ts'
import { type CommittedRows, History } from '../embedded/change-log.ts'
import { type Place, placesOf, type TableState } from '../embedded/tables.ts'
import type { ActorHost, HistoryRow, Job, Session } from '../job.ts'
import { historySql } from '../sql/bootstrap-sql.ts'
import { ended } from '../sql/rejected-statements.ts'
import { connectAsSql } from '../sql/roles.ts'
import { UsedTimeouts } from '../timeouts.ts'
import { type DatabaseErrorFields, refusal } from '../wire/response-parser.ts'
import { Seat } from './active-connection.ts'
import { type Common, deadlock } from './execution.ts'
import type { LinePort, ServerPort } from './port.ts'
import type { Remarks } from './warnings.ts'

/** The connections of one database, at work. */
export class Stepper<J extends Job> {
  /** How the server ended; null while it lives. */
  fatal: string | null = null
  readonly placeOf: (schema: string, table: string) => Place
  readonly #server: ServerPort
  readonly #host: ActorHost<J>
  readonly #options: ActorOptions
  readonly #remarks: Remarks<J>
  readonly #committed: CommittedRows = new Map()
  readonly #common: Common
  readonly #seats = new Map<LinePort, Seat<J>>()

  constructor(
    server: ServerPort,
    host: ActorHost<J>,
    options: ActorOptions,
    remarks: Remarks<J>,
    { applied, tables }: { applied: ReadonlySet<string>; tables: readonly TableState[] },
  ) {
    this.#server = server
    this.#host = host
    this.#options = options
    this.#remarks = remarks
    this.placeOf = placesOf(options.services, options.isShared)
    const usedTimeouts = new UsedTimeouts()
    for (const migration of applied) usedTimeouts.addFromText(migration)
    this.#common = {
      ...options,
      applied: new Set(applied),
      usedTimeouts,
      told: (error) => this.#told(error),
      nowUs: () => host.nowUs(),
      slownessOf: (job) => host.timers?.slownessOf(job as J) ?? 1,
      warn: (job, message) => remarks.warn(job, message),
    }
    this.#history()?.start(tables)
  }

  #history(): History | null {
    return this.#options.history ? new History(this.placeOf, this.#committed) : null
  }

  /** Every connection that is open. */
  get seats(): Seat<J>[] {
    return [...this.#seats.values()]
  }

  /** The connection that executes a job, or whose virtual time is passing for it. */
  seatOf(job: J): Seat<J> | undefined {
    return this.seats.find((seat) => seat.job === job)
  }

  /** Opens a connection of an instance; undefined when the server is gone. */
  open({ service, instance }: Session): Seat<J> | undefined {
    const { history, isShared } = this.#options
    const acts = `${connectAsSql(service, isShared)}; ${historySql(history)}`
    const line = this.#attempt(() => this.#server.open(service, acts))
    if (line === undefined) return undefined
    const seat = new Seat<J>(line, instance, this.#server, this.#history(), this.#common)
    seat.connection.acts = acts
    this.#seats.set(line, seat)
    return seat
  }

  /** Closes a connection that is doing nothing. */
  close(seat: Seat<J>): void {
    this.#seats.delete(seat.line)
    this.#attempt(() => this.#server.leave(seat.line))
    this.#free(this.#settled() ?? [], 0)
  }

  /** Executes a job as far as it comes; the engine hears when that is all. */
  run(seat: Seat<J>, job: J): void {
    seat.begin(job, this.#host.nowUs())
    this.#advance(seat)
  }

  /** Cancels the statement with which a connection is waiting for a lock. */
  cancel(seat: Seat<J>, error: DatabaseErrorFields): void {
    seat.givenUp = error
    this.#attempt(() => this.#server.cancel(seat.line))
    const settled = this.#settled()
    if (settled === undefined) this.#broken(seat)
    else this.#free(settled, 0)
  }

  /** Answers a job without the server. */
  refuse(job: J, error: DatabaseErrorFields = ended(this.fatal)): void {
    job.result = null
    job.error = error
    job.costUs = this.#options.costs.statementUs
    this.#host.executed(job)
    this.#host.finishAfter(job.costUs, job)
  }

  /** Goes on with a job whose last message is answered, until it is over or waits. */
  #advance(seat: Seat<J>): void {
    const free: Seat<J>[] = []
    for (;;) {
      const step = this.#attempt(() => seat.work!.next())
      const settled = step?.done === false ? this.#settled() : []
      if (step === undefined || settled === undefined) {
        this.#broken(seat)
        return
      }
      if (step.done) {
        this.#executed(seat, step.value)
        break
      }
      free.push(...settled.filter((other) => other !== seat))
      if (!settled.includes(seat)) {
        this.#waits(seat)
        break
      }
    }
    this.#free(free, seat.work === null ? seat.job!.costUs : 0)
  }

  #waits(seat: Seat<J>): void {
    const nowUs = this.#host.nowUs()
    seat.wait(nowUs)
    this.#remarks.waits(seat.job!)
    if (seat.deadline === null) return
    this.#host.timers?.expireAfter(Math.max(0, seat.deadline.atUs - nowUs), seat.job!)
  }

  /** Others go on, at the earliest when that is over by which they were set free. */
  #free(seats: readonly Seat<J>[], heldUs: number): void {
    for (const seat of seats) {
      seat.waitsSinceUs = null
      seat.deadline = null
      seat.heldUs += heldUs
      this.#advance(seat)
    }
  }

  /** Connections that were answered; undefined when the server is gone. */
  #settled(): Seat<J>[] | undefined {
    const lines = this.#attempt(() => this.#server.settle())
    return lines?.flatMap((line) => this.#seats.get(line) ?? [])
  }

  #executed(seat: Seat<J>, changes: readonly HistoryRow[]): void {
    const job = seat.job!
    seat.work = null
    job.costUs += seat.heldUs
    this.#remarks.executed(job)
    this.#host.executed(job)
    if (changes.length > 0) this.#host.changed(changes, job)
    this.#host.finishAfter(job.costUs, job)
  }

  /** The server is gone: what was under way has failed with it. */
  #broken(seat: Seat<J>): void {
    seat.work = null
    this.refuse(seat.job!)
  }

  /** Undefined once the server is gone, or a statement did not come to its end. */
  #attempt<T>(act: () => T): T | undefined {
    if (this.fatal !== null) return undefined
    try {
      return act()
    } catch (thrown) {
      const { message, isServerEnd } = thrown as { message?: string; isServerEnd?: boolean }
      if (isServerEnd !== true) throw thrown
      this.fatal = message ?? 'it did not say why'
      return undefined
    }
  }

  /** Names instead of the server's processes and transactions, whose numbers are never the same. */
  #told(error: DatabaseErrorFields): DatabaseErrorFields {
    if (error.code !== deadlock || error.detail === undefined) return error
    const nameOf = (process: string) =>
      this.seats.find(({ line }) => line.process === Number(process))?.instance ?? 'another'
    const detail = error.detail
      .replaceAll(/process (\d+)/gi, (_, process: string) => nameOf(process))
      .replaceAll(/ on transaction \d+/g, ' on a transaction')
    return { ...refusal(error.code, error.message), detail }
  }
}
