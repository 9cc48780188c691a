import type { History } from '../embedded/change-log.ts'
import type { HistoryRow, Job } from '../job.ts'
import { Queue } from '../statement-queue.ts'
import type { Deadline } from '../timeouts.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import { Connection, type Exchange } from './connection.ts'
import { type Common, Execution } from './execution.ts'
import type { ConnectionPort, ServerPort } from './port.ts'

/** A pooled connection of an instance, with its current job, lock wait, and queued statements. */
export class ActiveConnection<J extends Job> {
  readonly line: ConnectionPort
  /** The instance name, such as `order#2`. */
  readonly instance: string
  readonly connection: Connection
  readonly #execution: Execution
  /** Statements of its transaction that arrived while another statement was executing. */
  readonly inbox = new Queue<J>()
  /** The job that is executing or whose virtual cost has not yet elapsed. */
  job: J | null = null
  /** The remaining steps of the job, or null once the server has responded to all of them. */
  work: Exchange<readonly HistoryRow[]> | null = null
  /** The virtual time at which it began to wait for a lock, or null if it is not waiting. */
  waitsSinceUs: number | null = null
  /** When its lock wait or its idle transaction times out. */
  deadline: Deadline | null = null
  /** When its current job started, in virtual µs. */
  startedUs = 0
  /** The request that opened its transaction, or 0 for code outside a request. */
  opener = 0
  /** The error with which its lock wait was canceled. */
  givenUp: DatabaseErrorFields | null = null
  /** The remaining cost of the job that unblocked this connection. */
  heldUs = 0
  /** The virtual time at which its transaction began. */
  openedUs = 0
  /** The disconnect job, which is handled when the current job has finished. */
  gone: J | null = null

  constructor(
    line: ConnectionPort,
    instance: string,
    server: ServerPort,
    history: History | null,
    context: Common,
  ) {
    this.line = line
    this.instance = instance
    this.connection = new Connection(line, () => server.spoil())
    const normalizeError = (error: DatabaseErrorFields) => this.givenUp ?? context.told(error)
    const nowUs = () => context.nowUs() + this.heldUs
    this.#execution = new Execution(this.connection, history, {
      ...context,
      told: normalizeError,
      nowUs,
    })
  }

  /** Whether the connection is available for the instance's next job. */
  get isFree(): boolean {
    return this.job === null && this.connection.transaction === null && this.gone === null
  }

  /** Starts a job at this virtual time. */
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

  /** Records the start of a lock wait. */
  wait(nowUs: number): void {
    this.waitsSinceUs = nowUs
    this.deadline = this.connection.timeouts.forLockWait(this.startedUs, nowUs)
  }
}
