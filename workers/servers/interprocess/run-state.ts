import type { AppendLog } from './append-log.ts'

/** The machine's monotonic clock, which is the same in all processes. */
const offsetUs = Number(process.hrtime.bigint()) / 1000 - performance.now() * 1000
const readMachineUs = (): number => performance.now() * 1000 + offsetUs

/** A process learns within this time that the clock was started or stopped. */
const clockRefreshUs = 1_000

/**
 * The state that the processes of a run share: the run clock and a set of named counters. It
 * survives the crash of any process, so it also lists everything that must be cleaned up.
 */
export class SharedRunState {
  /** The real time that passes for each unit of time on the run clock. */
  readonly timeScale: number
  readonly #log: AppendLog
  readonly #counters = new Map<string, number>()
  /** The machine time at which the run clock read 0, or null while the clock is stopped. */
  #originUs: number | null = null
  #lastUs = 0
  #refreshedAtUs = 0
  /** The value that this process's latest increment produced. */
  #ownValue = 0

  constructor(log: AppendLog, timeScale = 1) {
    this.timeScale = timeScale
    this.#log = log
  }

  /** Returns the microseconds since the run started. The clock is stopped at 0 until then. */
  readonly nowUs = (): number => {
    const machineUs = readMachineUs()
    if (machineUs - this.#refreshedAtUs > clockRefreshUs) this.#refresh()
    if (this.#originUs !== null)
      this.#lastUs = Math.max(this.#lastUs, (machineUs - this.#originUs) / this.timeScale)
    return this.#lastUs
  }

  get isClockRunning(): boolean {
    return this.#originUs !== null
  }

  startClock(): void {
    this.#write(`start ${readMachineUs() - this.nowUs() * this.timeScale}`)
  }

  stopClock(): void {
    this.#write(`stop ${this.nowUs()}`)
  }

  /** Runs a task after `ms` on the run clock. The returned function cancels it. */
  schedule(ms: number, task: () => void): () => void {
    const dueUs = this.nowUs() + ms * 1000
    let timer: NodeJS.Timeout
    const wait = () => {
      const remainingMs = Math.ceil(((dueUs - this.nowUs()) * this.timeScale) / 1000)
      timer = setTimeout(check, Math.min(2 ** 31 - 1, remainingMs))
    }
    const check = () => (this.nowUs() >= dueUs ? task() : wait())
    wait()
    return () => clearTimeout(timer)
  }

  /** Increments a counter atomically and returns its new value. */
  readonly increment = (name: string): number => {
    this.#write(`count ${Buffer.from(name).toString('base64')} ${process.pid}`)
    return this.#ownValue
  }

  /** Whether any process has incremented the counter. */
  has(name: string): boolean {
    this.#refresh()
    return this.#counters.has(name)
  }

  /** Returns the counters whose names start with a prefix, by the rest of their names. */
  list(prefix: string): Map<string, number> {
    this.#refresh()
    const matches = [...this.#counters].filter(([name]) => name.startsWith(prefix))
    return new Map(matches.map(([name, value]) => [name.slice(prefix.length), value]))
  }

  #write(line: string): void {
    this.#log.append(line)
    this.#refresh()
  }

  #refresh(): void {
    this.#refreshedAtUs = readMachineUs()
    for (const line of this.#log.readNewLines()) {
      const [operation, argument = '', writer] = line.split(' ')
      if (operation === 'start') this.#originUs = Number(argument)
      else if (operation === 'stop') {
        this.#originUs = null
        this.#lastUs = Math.max(this.#lastUs, Number(argument))
      } else {
        const name = Buffer.from(argument, 'base64').toString()
        const value = (this.#counters.get(name) ?? 0) + 1
        this.#counters.set(name, value)
        if (Number(writer) === process.pid) this.#ownValue = value
      }
    }
  }
}

/** The prefixes of the counters through which the clients of the broker inform each other. */
export const brokerCounters = {
  /** A service has declared the queue with its own settings. */
  explicitQueue: 'explicit queue ',
  /** A group subscribes to the topic. */
  topic: 'topic ',
  redelivery: 'redelivery ',
} as const

/** The prefixes of the counters that list the resources of a run. */
export const resourceCounters = {
  /** Incremented when an instance process starts and again when it exits. */
  process: 'process ',
  /** These two are incremented before the queue or exchange is declared. */
  queue: 'queue ',
  exchange: 'exchange ',
} as const
