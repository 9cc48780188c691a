/**
 * Keeps the finished runs of a lab process and has questions to them answered, one after another,
 * in a thread of its own that is ended when a question takes too long or too much.
 */
import { Worker } from 'node:worker_threads'
import type { SqlAnswer, SqlQuestion } from '../../app/protocol/sql-query.ts'
import type { SqlCommand, SqlWord } from '../sql.worker.ts'
import { type SealedRun, sealedBytes } from './archived-run.ts'
import { nothing } from './execute-query.ts'

/** Runs kept at most, and their memory together; the oldest are let go, the newest never. */
const mostRuns = 4
const mostBytes = 256 << 20
/** Longest Postgres may work on a question, ms. */
const questionMs = 5_000
/** Longest it may take to have a Postgres stand where the question is about, ms. */
const startMs = 60_000
/** What a question may add to the process's memory, MB. */
const questionMb = 600

interface Pending {
  readonly of: number
  readonly question: SqlQuestion
  readonly askedMs: number
  readonly told: (answer: SqlAnswer) => void
}

/** Where questions are asked. Its `look` is called with every heartbeat. */
export class SqlDesk {
  readonly #thread: URL
  readonly #image: string
  readonly #runs = new Map<number, SealedRun>()
  /** Runs the thread knows. */
  readonly #known = new Set<number>()
  #worker: Worker | null = null
  readonly #waiting: Pending[] = []
  /** `beganMs`: Postgres works on it since then; null while it is brought to the instant. */
  #current: {
    pending: Pending
    sinceMs: number
    beganMs: number | null
    memoryMb: number
  } | null = null

  constructor(thread: URL, image: string) {
    this.#thread = thread
    this.#image = image
  }

  /** Keeps a finished run. */
  keep(sealed: SealedRun): void {
    this.#runs.set(sealed.run, sealed)
    const total = () => [...this.#runs.values()].reduce((sum, one) => sum + sealedBytes(one), 0)
    while (this.#runs.size > 1 && (this.#runs.size > mostRuns || total() > mostBytes)) {
      const [oldest] = this.#runs.keys()
      this.#runs.delete(oldest!)
      if (this.#known.delete(oldest!)) this.#send({ type: 'forget', run: oldest! })
    }
  }

  /** Answers, in every case; null if the run is not kept here. */
  ask(of: number, question: SqlQuestion): Promise<SqlAnswer | null> {
    if (!this.#runs.has(of)) return Promise.resolve(null)
    return new Promise((resolve) => {
      const askedMs = performance.now()
      this.#waiting.push({ of, question, askedMs, told: resolve })
      this.#next()
    })
  }

  /** Ends the thread if the question it works on takes too much. */
  look(memoryMb: number): void {
    const current = this.#current
    if (current === null) return
    const { beganMs, sinceMs } = current
    const now = performance.now()
    if (beganMs === null && now - sinceMs > startMs) {
      this.#end(`No database was ready for it after ${startMs / 1_000} s: try an earlier event.`)
    } else if (beganMs !== null && now - beganMs > questionMs) {
      this.#end(`The query was stopped after ${questionMs / 1_000} s: it may never come to an end.`)
    } else if (memoryMb - current.memoryMb > questionMb) {
      this.#end(`The query was stopped: it took more than ${questionMb} MB of memory.`)
    }
  }

  #next(): void {
    if (this.#current !== null) return
    const pending = this.#waiting.shift()
    if (pending === undefined) return
    const sealed = this.#runs.get(pending.of)
    if (sealed === undefined) {
      this.#tell(pending, { ...nothing({ message: 'The run has just been let go.' }), at: 0 })
      this.#next()
      return
    }
    const memoryMb = process.memoryUsage.rss() / (1 << 20)
    this.#current = { pending, sinceMs: performance.now(), beganMs: null, memoryMb }
    this.#worker ??= this.#start()
    if (!this.#known.has(sealed.run)) {
      this.#known.add(sealed.run)
      this.#send({ type: 'keep', sealed })
    }
    this.#send({ type: 'ask', of: pending.of, question: pending.question })
  }

  #start(): Worker {
    const worker = new Worker(this.#thread, {
      workerData: { image: this.#image },
      resourceLimits: { maxOldGenerationSizeMb: 1_024 },
      env: { TZ: 'UTC' },
    })
    worker.on('message', (said: SqlWord) => {
      if (worker !== this.#worker || this.#current === null) return
      if (said.type === 'began') {
        this.#current.beganMs = performance.now()
        this.#current.memoryMb = process.memoryUsage.rss() / (1 << 20)
        return
      }
      const { pending } = this.#current
      this.#current = null
      this.#tell(pending, said.answer)
      this.#next()
    })
    worker.on('error', (error) => {
      if (worker === this.#worker) this.#end(`The query ended its database: ${error.message}.`)
    })
    return worker
  }

  #send(command: SqlCommand): void {
    this.#worker?.postMessage(command)
  }

  #end(message: string): void {
    const worker = this.#worker
    this.#worker = null
    this.#known.clear()
    void worker?.terminate()
    const current = this.#current
    this.#current = null
    if (current !== null) {
      const { pending } = current
      this.#tell(pending, { ...nothing({ message }), at: pending.question.at ?? 0 })
    }
    this.#next()
  }

  #tell({ told, askedMs }: Pending, answer: Omit<SqlAnswer, 'tookMs'>): void {
    told({ ...answer, tookMs: Math.round((performance.now() - askedMs) * 10) / 10 })
  }
}
