import { metric, state } from 'orrery'
import { OverloadedError } from './errors.ts'

/** Limits the number of concurrent calls. Further calls wait in arrival order. */
export class ConnectionPool {
  private readonly name: string
  private readonly size: number
  private readonly queueLimit: number
  private readonly queue: (() => void)[] = []
  private inUse = 0

  constructor(name: string, size: number, queueLimit: number) {
    this.name = name
    this.size = size
    this.queueLimit = queueLimit
  }

  /** Runs the task on a connection. */
  async run<T>(task: () => Promise<T>): Promise<T> {
    if (this.inUse < this.size) this.inUse++
    else await this.waitForConnection()
    this.report()
    try {
      return await task()
    } finally {
      this.release()
    }
  }

  private waitForConnection(): Promise<void> {
    // A rejected request costs the dependency nothing.
    if (this.queue.length >= this.queueLimit) throw new OverloadedError()
    return new Promise((resolve) => {
      this.queue.push(resolve)
      this.report()
    })
  }

  private release(): void {
    const grant = this.queue.shift()
    if (grant) grant()
    else this.inUse--
    this.report()
  }

  private report(): void {
    state[this.name] = `${this.inUse}/${this.size} in use, ${this.queue.length} queued`
    metric.gauge(`${this.name}Queue`, this.queue.length)
  }
}
