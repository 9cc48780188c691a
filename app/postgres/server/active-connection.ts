/** A connection at work: what it executes, since when it waits, what comes next on it. */

import type { History } from '../embedded/change-log.ts'
import type { HistoryRow, Job } from '../job.ts'
import { Queue } from '../statement-queue.ts'
import type { Deadline } from '../timeouts.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import { Connection, type Exchange } from './connection.ts'
import { type Common, Execution } from './execution.ts'
import type { LinePort, ServerPort } from './port.ts'

/** One connection of an instance. */
export class Seat<J extends Job> {
  readonly line: LinePort
  /** `order#2`. */
  readonly instance: string
  readonly connection: Connection
  readonly #execution: Execution
  /** Statements of its transaction that came while one was being executed. */
  readonly inbox = new Queue<J>()
  /** What it executes, or whose virtual time is passing. */
  job: J | null = null
  /** The rest of that; null once the server has answered it all. */
  work: Exchange<readonly HistoryRow[]> | null = null
  /** Waits for another's lock since, virtual µs; null if it does not. */
  waitsSinceUs: number | null = null
  /** When its lock wait or its idle transaction times out. */
  deadline: Deadline | null = null
  /** When its current job started, in virtual µs. */
  startedUs = 0
  /** The request that opened its transaction, or 0 for code outside a request. */
  opener = 0
  /** The wait was given up with this. */
  givenUp: DatabaseErrorFields | null = null
  /** What whoever let it go on still took for that, µs. */
  heldUs = 0
  /** Its transaction began at, virtual µs. */
  openedUs = 0
  /** News that the instance is gone, to be followed when nothing is under way. */
  gone: J | null = null

  constructor(
    line: LinePort,
    instance: string,
    server: ServerPort,
    history: History | null,
    common: Common,
  ) {
    this.line = line
    this.instance = instance
    this.connection = new Connection(line, () => server.spoil())
    const told = (error: DatabaseErrorFields) => this.givenUp ?? common.told(error)
    const nowUs = () => common.nowUs() + this.heldUs
    this.#execution = new Execution(this.connection, history, { ...common, told, nowUs })
  }

  /** Free for whatever its instance asks next. */
  get isFree(): boolean {
    return this.job === null && this.connection.transaction === null && this.gone === null
  }

  /** Takes up a job at this virtual time. */
  begin(job: J, nowUs: number): void {
    this.job = job
    this.givenUp = null
    this.heldUs = 0
    this.deadline = null
    this.startedUs = nowUs
    this.line.clock(nowUs)
    this.work = this.#execution.execute(job)
    if (job.control !== 'begin') return
    this.openedUs = nowUs
    this.opener = job.request ?? 0
  }

  /** It waits for a lock from now on. */
  wait(nowUs: number): void {
    this.waitsSinceUs = nowUs
    this.deadline = this.connection.timeouts.forLockWait(this.startedUs, nowUs)
  }
}
