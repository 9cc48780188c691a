/**
 * Stores the finished runs of a lab process and runs queries on them one at a time. Queries run in
 * a separate thread, which is terminated if a query exceeds its time or memory limit.
 */
import { Worker } from 'node:worker_threads'
import { idleReleaseMs } from '../../app/model/protocol/lab-process-messages.ts'
import type { SqlQueryRequest, SqlQueryResult } from '../../app/model/protocol/sql-query.ts'
import type { SqlWorkerCommand, SqlWorkerMessage } from '../sql.worker.ts'
import { type ArchivedRun, estimateArchivedRunBytes } from './archived-run.ts'
import { createFailedQueryOutcome } from './execute-query.ts'

/**
 * The limits on stored runs and their total memory. The oldest runs are evicted, but never the
 * newest.
 */
const maxRuns = 4
const maxBytes = 256 << 20
/** The time limit for a query. */
const queryTimeoutMs = 5_000
/** The time limit for preparing a database at the requested event. */
const setupTimeoutMs = 60_000
/** The limit on the memory that a query may add to the process. */
const maxQueryMemoryMb = 600

interface PendingQuery {
  readonly of: number
  readonly question: SqlQueryRequest
  readonly requestedMs: number
  readonly onResult: (answer: SqlQueryResult) => void
}

/** Queues and monitors queries. Call {@link enforceLimits} on every heartbeat. */
export class SqlQueryService {
  readonly #thread: URL
  readonly #image: string
  readonly #runs = new Map<number, ArchivedRun>()
  /** The runs that have been sent to the thread. */
  readonly #sentRuns = new Set<number>()
  #worker: Worker | null = null
  #respondedMs = 0
  readonly #queue: PendingQuery[] = []
  /**
   * `startedMs` is the time at which PostgreSQL started the query, or null while the database is
   * being prepared.
   */
  #current: {
    pending: PendingQuery
    sinceMs: number
    startedMs: number | null
    memoryMb: number
  } | null = null

  constructor(thread: URL, image: string) {
    this.#thread = thread
    this.#image = image
  }

  /** Stores a finished run. */
  addRun(archived: ArchivedRun): void {
    this.#runs.set(archived.run, archived)
    const total = () =>
      [...this.#runs.values()].reduce((sum, run) => sum + estimateArchivedRunBytes(run), 0)
    while (this.#runs.size > 1 && (this.#runs.size > maxRuns || total() > maxBytes)) {
      const [oldest] = this.#runs.keys()
      this.#runs.delete(oldest!)
      if (this.#sentRuns.delete(oldest!)) this.#send({ type: 'forget', run: oldest! })
    }
  }

  /** Runs a query and never rejects. Resolves to null if the run is not stored here. */
  query(of: number, question: SqlQueryRequest): Promise<SqlQueryResult | null> {
    if (!this.#runs.has(of)) return Promise.resolve(null)
    return new Promise((resolve) => {
      const requestedMs = performance.now()
      this.#queue.push({ of, question, requestedMs, onResult: resolve })
      this.#runNext()
    })
  }

  /** Terminates the thread if it has been idle or if the current query has exceeded a limit. */
  enforceLimits(memoryMb: number): void {
    const current = this.#current
    const now = performance.now()
    if (current === null) {
      if (now - this.#respondedMs > idleReleaseMs) this.#endThread()
      return
    }
    const { startedMs, sinceMs } = current
    if (startedMs === null && now - sinceMs > setupTimeoutMs) {
      this.#terminate(
        `The database was not ready after ${setupTimeoutMs / 1_000} s. Select an earlier event.`,
      )
    } else if (startedMs !== null && now - startedMs > queryTimeoutMs) {
      this.#terminate(
        `The query was stopped after the time limit of ${queryTimeoutMs / 1_000} s. Simplify it, or check it for infinite recursion.`,
      )
    } else if (memoryMb - current.memoryMb > maxQueryMemoryMb) {
      this.#terminate(
        `The query was stopped because it used more than ${maxQueryMemoryMb} MB of memory. Select less data.`,
      )
    }
  }

  #runNext(): void {
    if (this.#current !== null) return
    const pending = this.#queue.shift()
    if (pending === undefined) return
    const archived = this.#runs.get(pending.of)
    if (archived === undefined) {
      this.#respond(pending, {
        ...createFailedQueryOutcome({
          message: 'The run was evicted from memory before the query started. Run the query again.',
        }),
        at: 0,
      })
      this.#runNext()
      return
    }
    const memoryMb = process.memoryUsage.rss() / (1 << 20)
    this.#current = { pending, sinceMs: performance.now(), startedMs: null, memoryMb }
    this.#worker ??= this.#start()
    if (!this.#sentRuns.has(archived.run)) {
      this.#sentRuns.add(archived.run)
      this.#send({ type: 'keep', sealed: archived })
    }
    this.#send({ type: 'ask', of: pending.of, question: pending.question })
  }

  #start(): Worker {
    const worker = new Worker(this.#thread, {
      workerData: { image: this.#image },
      resourceLimits: { maxOldGenerationSizeMb: 1_024 },
      env: { TZ: 'UTC' },
    })
    worker.on('message', (message: SqlWorkerMessage) => {
      if (worker !== this.#worker || this.#current === null) return
      if (message.type === 'began') {
        this.#current.startedMs = performance.now()
        this.#current.memoryMb = process.memoryUsage.rss() / (1 << 20)
        return
      }
      const { pending } = this.#current
      this.#current = null
      this.#respond(pending, message.answer)
      this.#runNext()
    })
    worker.on('error', (error: Error) => {
      if (worker === this.#worker)
        this.#terminate(`The query terminated its database: ${error.message}.`)
    })
    return worker
  }

  #send(command: SqlWorkerCommand): void {
    this.#worker?.postMessage(command)
  }

  #endThread(): void {
    void this.#worker?.terminate()
    this.#worker = null
    this.#sentRuns.clear()
  }

  #terminate(message: string): void {
    this.#endThread()
    const current = this.#current
    this.#current = null
    if (current !== null) {
      const { pending } = current
      this.#respond(pending, {
        ...createFailedQueryOutcome({ message }),
        at: pending.question.at ?? 0,
      })
    }
    this.#runNext()
  }

  #respond(
    { onResult: resolve, requestedMs }: PendingQuery,
    answer: Omit<SqlQueryResult, 'tookMs'>,
  ): void {
    this.#respondedMs = performance.now()
    resolve({ ...answer, tookMs: Math.round((performance.now() - requestedMs) * 10) / 10 })
  }
}
