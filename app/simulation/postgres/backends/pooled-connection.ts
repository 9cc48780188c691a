import type { CommittedRowChange, DatabaseJob, DbSession, LockWait } from '../session-types.ts'
import { FifoQueue } from '../statement-queue.ts'
import type { SqlTimeoutDeadline } from '../timeouts.ts'
import type { BackendConnection, PausableWork } from './connection.ts'
import type { JobExecutor } from './job-executor.ts'

/**
 * - `idle`: the connection has no job.
 * - `queued`: its job waits until the database is free, either to begin or to continue.
 * - `waiting`: PostgreSQL waits, usually for a lock.
 * - `committing`: its job has written, and the commit has not finished.
 * - `working`: its job has been executed, and the virtual cost has not yet elapsed.
 */
export type ConnectionPhase = 'idle' | 'queued' | 'waiting' | 'committing' | 'working'

/** A connection of a session, with its current job and the statements that follow it. */
export class PooledConnection<J extends DatabaseJob> {
  readonly session: DbSession
  readonly backend: BackendConnection
  readonly executor: JobExecutor
  /** Statements of its transaction that arrived while another statement was executing. */
  readonly inbox = new FifoQueue<J>()
  phase: ConnectionPhase = 'idle'
  /** The current job, or null if the connection is idle. */
  job: J | null = null
  /** The current or the previous job, by which the host can address the client. */
  latestJob: J
  /** The remaining steps of a job that has begun and has not been completely executed. */
  work: PausableWork<readonly CommittedRowChange[]> | null = null
  /** When its wait continues even if nothing wakes it, or when its commit finishes. */
  wakeUs = Number.POSITIVE_INFINITY
  /** When the work that precedes its commit stops occupying the database. */
  releaseUs = Number.POSITIVE_INFINITY
  /** When its commit begins, which is later than {@link releaseUs} if a fault holds it. */
  commitStartUs = Number.POSITIVE_INFINITY
  /** The lock for which its job waits, and since when. */
  lockWait: (LockWait & { readonly sinceUs: number }) | null = null
  /** When its job times out before it has begun, or when the idle connection is closed. */
  deadline: SqlTimeoutDeadline | null = null
  /** When its latest job reached it, in virtual µs. */
  startedUs = 0
  /** The request that opened its transaction, or 0 for code outside a request. */
  openingRequest = 0
  /** The trace row of the statement that began its transaction. */
  openingRow = 0
  /** The virtual time at which its transaction began. */
  openedUs = 0
  /** The job that last signaled its backend, which is the source of its notifications. */
  signaledBy: J | null = null
  /** The disconnect job, which is handled when the current job has finished. */
  disconnectJob: J | null = null

  constructor(firstJob: J, backend: BackendConnection, executor: JobExecutor) {
    this.session = firstJob.session
    this.latestJob = firstJob
    this.backend = backend
    this.executor = executor
  }

  /** Whether the connection is available for the session's next job. */
  get isFree(): boolean {
    return this.job === null && this.backend.transaction === null
  }

  accept(job: J, nowUs: number): void {
    this.job = job
    this.latestJob = job
    this.deadline = null
    this.startedUs = nowUs
    if (job.control !== 'begin') return
    this.openedUs = nowUs
    this.openingRequest = job.request ?? 0
    this.openingRow = job.row ?? 0
  }
}
