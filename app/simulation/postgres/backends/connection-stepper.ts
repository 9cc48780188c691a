/**
 * Decides which connection runs next. The database does the modeled work of one statement at a
 * time. Others run while a statement waits for a lock, sleeps, or commits.
 */

import { toDatabaseClockUs } from '../../../model/protocol/run-epoch.ts'
import { randomStreamIds, SeededRandom } from '../../engine/random.ts'
import type {
  CommittedRowChange,
  DatabaseActorHost,
  DatabaseJob,
  LockWait,
} from '../session-types.ts'
import { createBackendTerminatedError } from '../sql/rejected-statements.ts'
import { FifoQueue } from '../statement-queue.ts'
import type { OwnerConnection } from '../tables/owner-connection.ts'
import type { PostgresCluster, WaitingReply } from '../wire/cluster-interface.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import { CommitTimes } from './commit-times.ts'
import { TableNames, toLockWait } from './lock-waits.ts'
import type { DatabaseActorOptions } from './options.ts'
import type { PooledConnection } from './pooled-connection.ts'

/** Work that occupies the database until it calls `done`. */
export type ExclusiveWork = (done: () => void) => void

export interface StepperListener<J extends DatabaseJob> {
  /** Called before the host learns that a job has been executed. */
  onExecuted(job: J): void
  /** Called if an idle connection has received notifications, or its backend has exited. */
  onSignaled(connection: PooledConnection<J>): void
}

export class ConnectionStepper<J extends DatabaseJob> {
  /** Whether a transaction excludes all other statements, as in the control run of a race test. */
  isSerial = false
  /** The open connections, in the order in which they were opened. */
  readonly connections = new Set<PooledConnection<J>>()
  readonly #byProcessId = new Map<number, PooledConnection<J>>()
  readonly #tableNames: TableNames
  readonly #cluster: PostgresCluster
  readonly #host: DatabaseActorHost<J>
  readonly #listener: StepperListener<J>
  readonly #random: SeededRandom
  readonly #queue = new FifoQueue<PooledConnection<J> | ExclusiveWork>()
  readonly #commitUs: number
  readonly #commitTimes: CommitTimes
  /** Executed jobs whose modeled work waits until the database is free, with what starts it. */
  readonly #uncharged = new Map<J, () => void>()
  /** What occupies the database, or null if it is free. */
  #running: J | ExclusiveWork | null = null
  /** The time up to which the database has worked, or its idle time has been recorded. */
  #idleSinceUs = 0
  #isDispatching = false

  constructor(
    owner: OwnerConnection,
    host: DatabaseActorHost<J>,
    listener: StepperListener<J>,
    { seed, costs }: DatabaseActorOptions,
  ) {
    this.#tableNames = new TableNames(owner)
    this.#cluster = owner.port
    this.#host = host
    this.#listener = listener
    this.#random = new SeededRandom(seed, randomStreamIds.database)
    this.#commitUs = costs.commitUs
    this.#commitTimes = new CommitTimes(costs.commitUs, seed)
  }

  /** The job whose work occupies the database, if any. */
  get runningJob(): J | null {
    return typeof this.#running === 'function' ? null : this.#running
  }

  /** Executes a job when the database is free. The host is notified when it completes. */
  start(connection: PooledConnection<J>, job: J): void {
    const nowUs = this.#host.nowUs()
    connection.accept(job, nowUs)
    // Logging in has no modeled cost.
    if (job.control === 'connect') this.#advance(connection)
    else {
      connection.phase = 'queued'
      this.#queue.push(connection)
    }
    this.dispatch()
    if (connection.phase !== 'queued' || job.control !== 'none') return
    connection.deadline = connection.backend.timeouts.forStatement(nowUs)
    if (connection.deadline !== null) this.expireAt(connection.deadline.atUs, job)
  }

  enqueueWork(work: ExclusiveWork): void {
    this.#queue.push(work)
    this.dispatch()
  }

  /** Frees the database if this job occupies it. Call {@link dispatch} afterward. */
  release(job: J): void {
    this.#uncharged.delete(job)
    if (this.#running === job) this.#free()
  }

  #free(): void {
    this.#running = null
    this.#idleSinceUs = this.#host.nowUs()
  }

  expireAt(atUs: number, job: J): void {
    this.#host.timers?.expireAfter(Math.max(0, atUs - this.#host.nowUs()), job)
  }

  /** Continues a wait or a commit whose timer has expired, even if the database is busy. */
  wake(connection: PooledConnection<J>): void {
    this.#advance(connection, true)
    this.dispatch()
  }

  /** Handles a timer of a connection whose commit has not finished. */
  continueCommit(connection: PooledConnection<J>): void {
    const nowUs = this.#host.nowUs()
    if (connection.releaseUs <= nowUs) this.release(connection.job!)
    if (connection.wakeUs <= nowUs) this.#advance(connection, true)
    this.dispatch()
  }

  /** Call this before a crash. As on a server, a commit that has begun may or may not survive. */
  settleCommits(): void {
    for (const connection of this.connections) {
      if (connection.phase !== 'committing' || connection.commitStartUs > this.#host.nowUs())
        continue
      if (this.#commitTimes.survivesCrash()) this.#advance(connection, true)
    }
  }

  /** Fails a job that is queued or waiting. */
  cancel(connection: PooledConnection<J>, error: DatabaseErrorFields): void {
    if (connection.phase === 'waiting') this.#cluster.signal(connection.backend.processId, 'cancel')
    else {
      this.#queue.replace(this.#queue.list().filter((queued) => queued !== connection))
      connection.work = connection.executor.refuse(connection.job!, error)
    }
    this.wake(connection)
  }

  /** Ends the backend of an idle connection, which releases its locks. */
  close(connection: PooledConnection<J>): void {
    const { backend } = connection
    this.connections.delete(connection)
    this.#byProcessId.delete(backend.processId)
    this.#attempt(() => backend.close())
  }

  /** Terminates every backend, and fails each started job with the error. */
  crash(error: DatabaseErrorFields): void {
    const connections = [...this.connections]
    const running = connections.filter(
      ({ backend }) => backend.processId !== 0 && backend.endError === null,
    )
    this.#queue.replace([])
    this.#uncharged.clear()
    this.#free()
    this.connections.clear()
    this.#byProcessId.clear()
    for (const { backend } of connections) backend.endError = error
    this.#attempt(() => {
      // All are signaled first, so that none continues when another releases its locks.
      for (const { backend } of running) this.#cluster.signal(backend.processId, 'terminate')
      for (const { backend } of running) backend.handleSignals()
    })
  }

  /** Starts whatever can run now. */
  dispatch(): void {
    if (this.#isDispatching) return
    this.#isDispatching = true
    try {
      while (this.#running === null) {
        this.#commitTimes.recordIdleTime(this.#host.nowUs() - this.#idleSinceUs)
        this.#idleSinceUs = this.#host.nowUs()
        const [uncharged] = this.#uncharged
        if (uncharged !== undefined) {
          const [job, startWork] = uncharged
          this.#uncharged.delete(job)
          this.#running = job
          startWork()
          return
        }
        const next = this.#chooseWoken() ?? this.#takeQueued()
        if (next === undefined) return
        if (typeof next === 'function') this.#runExclusively(next)
        else {
          this.#advance(next)
          if (next.phase === 'working') this.#running = next.job
        }
      }
    } finally {
      this.#isDispatching = false
    }
  }

  #runExclusively(work: ExclusiveWork): void {
    this.#running = work
    work(() => {
      if (this.#running !== work) return
      this.#free()
      this.dispatch()
    })
  }

  /** Handles the signals of backends that do not wait, and returns one whose wait has ended. */
  #chooseWoken(): PooledConnection<J> | undefined {
    for (;;) {
      const ids = this.#cluster.ended === null ? this.#cluster.listWoken() : []
      if (ids.length === 0) return undefined
      const id = ids.find((candidate) => this.#byProcessId.get(candidate)?.phase !== 'waiting')
      if (id === undefined)
        return this.#byProcessId.get(ids[ids.length > 1 ? this.#random.below(ids.length) : 0]!)
      const connection = this.#byProcessId.get(id)
      this.#attempt(() =>
        connection ? connection.backend.handleSignals() : this.#cluster.resume(id),
      )
      if (connection?.phase === 'idle') this.#listener.onSignaled(connection)
    }
  }

  #takeQueued(): PooledConnection<J> | ExclusiveWork | undefined {
    const holder = this.isSerial && [...this.connections].find(({ backend }) => !backend.isIdle)
    if (!holder) return this.#queue.shift()
    // A session can hold an advisory lock outside a transaction, and must be able to release it.
    const awaited = holder.lockWait?.holders.map(({ session }) => session) ?? []
    const queue = this.#queue.list()
    const next = queue.find(
      (queued) =>
        queued === holder || (typeof queued !== 'function' && awaited.includes(queued.session)),
    )
    this.#queue.replace(queue.filter((queued) => queued !== next))
    return next
  }

  /** Begins or continues a job, until it completes or pauses. */
  #advance(connection: PooledConnection<J>, isOutOfTurn = false): void {
    const job = connection.job!
    const { backend, executor, startedUs } = connection
    connection.deadline = null
    this.#host.executing?.(job)
    connection.work ??= executor.execute(job, startedUs)
    const step = this.#attempt(() => connection.work!.next())
    if (backend.processId !== 0) this.#byProcessId.set(backend.processId, connection)
    const early = executor.takeEarlyChanges()
    if (early.length > 0) this.#host.committedPart(early, job)
    if (step === undefined) {
      job.result = null
      job.error = createBackendTerminatedError(this.#cluster.ended)
      this.#complete(connection, [], isOutOfTurn)
    } else if (step.done) this.#complete(connection, step.value, isOutOfTurn)
    else if (step.value.state === 'waiting') this.#startWait(connection, step.value)
    else this.#queueCommit(connection, step.value.holdUs)
  }

  #queueCommit(connection: PooledConnection<J>, holdUs: number): void {
    connection.phase = 'committing'
    connection.lockWait = null
    connection.releaseUs = Number.POSITIVE_INFINITY
    connection.commitStartUs = Number.POSITIVE_INFINITY
    connection.wakeUs = Number.POSITIVE_INFINITY
    this.#uncharged.set(connection.job!, () => this.#startCommit(connection, holdUs))
  }

  /** The work of the job occupies the database first. Its commit then lets others run. */
  #startCommit(connection: PooledConnection<J>, holdUs: number): void {
    const job = connection.job!
    const slowdownFactor = this.#host.timers!.getSlowdownFactor(job)
    const { workUs, durationUs } = this.#commitTimes.next(slowdownFactor)
    connection.releaseUs = this.#host.nowUs() + Math.round(job.costUs * slowdownFactor + workUs)
    connection.commitStartUs = connection.releaseUs + holdUs
    connection.wakeUs = connection.commitStartUs + durationUs
    job.elapsedWorkUs = Math.round((job.costUs + this.#commitUs) * slowdownFactor)
    job.costUs = 0
    this.expireAt(connection.releaseUs, job)
    this.expireAt(connection.wakeUs, job)
  }

  #startWait(connection: PooledConnection<J>, { cause, wakeUs }: WaitingReply): void {
    const earlier = connection.lockWait
    connection.phase = 'waiting'
    connection.wakeUs = wakeUs - toDatabaseClockUs(0)
    if (Number.isFinite(wakeUs)) this.expireAt(connection.wakeUs, connection.job!)
    const wait = cause === 'lock' ? this.findLockWait(connection) : null
    connection.lockWait = wait && { ...wait, sinceUs: earlier?.sinceUs ?? this.#host.nowUs() }
    // A backend also wakes to look for a deadlock, and then continues the same wait.
    if (wait !== null && (earlier === null || !isSameWait(earlier, wait)))
      this.#host.blocked?.(connection.job!, wait)
  }

  /** Asks PostgreSQL, because a lock can change hands without waking those that wait for it. */
  findLockWait({ backend }: PooledConnection<J>): LockWait | null {
    const findHolder = (id: number): LockWait['holders'][number] | undefined => {
      const holder = this.#byProcessId.get(id)
      if (holder === undefined) return undefined
      const { session, openingRow, latestJob } = holder
      const { transaction } = holder.backend
      return { session, transaction, row: transaction === null ? (latestJob.row ?? 0) : openingRow }
    }
    const awaited = this.#attempt(() => this.#cluster.findAwaitedLock(backend.processId))
    if (!awaited) return null
    return this.#attempt(() => toLockWait(awaited, this.#tableNames, findHolder)) ?? null
  }

  #complete(
    connection: PooledConnection<J>,
    changes: readonly CommittedRowChange[],
    isOutOfTurn: boolean,
  ): void {
    const job = connection.job!
    connection.phase = 'working'
    connection.work = null
    connection.lockWait = null
    if (job.hasCommitted || job.control === 'commit' || job.transaction === null) {
      for (const id of this.#cluster.listWoken()) {
        const woken = this.#byProcessId.get(id)
        if (woken !== undefined) woken.signaledBy = job
      }
    }
    this.#listener.onExecuted(job)
    this.#host.executed(job)
    if (changes.length > 0) this.#host.changed(changes, job)
    const finish = (): void => this.#host.finishAfter(job.costUs, job)
    // A crash can fall between a commit and its response.
    if (job.elapsedWorkUs !== undefined && job.costUs === 0) this.#host.finishAfter(1, job)
    // An error, such as a timeout, is reported on time even if the database is busy.
    else if (isOutOfTurn && job.error === null) this.#uncharged.set(job, finish)
    else finish()
  }

  /** Runs an operation at the current time. Returns undefined if the database has terminated. */
  #attempt<T>(operation: () => T): T | undefined {
    if (this.#cluster.ended !== null) return undefined
    try {
      this.#cluster.clock(toDatabaseClockUs(this.#host.nowUs()))
      return operation()
    } catch (thrown) {
      if (this.#cluster.ended === null) throw thrown
      return undefined
    }
  }
}

const isSameWait = (a: LockWait, b: LockWait): boolean =>
  a.lock === b.lock &&
  a.name === b.name &&
  a.holders[0]?.session === b.holders[0]?.session &&
  a.holders[0]?.transaction === b.holders[0]?.transaction
