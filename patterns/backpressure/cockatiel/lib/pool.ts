import { type BulkheadPolicy, bulkhead, isBulkheadRejectedError } from 'cockatiel'
import { metric, state } from 'orrery'
import { DeadlineExceededError, OverloadedError } from './errors.ts'

/** Limits the number of concurrent calls with the bulkhead policy of cockatiel. */
export class ConnectionPool {
  private readonly name: string
  private readonly size: number
  private readonly queueLimit: number
  private readonly policy: BulkheadPolicy

  constructor(name: string, size: number, queueLimit: number) {
    this.name = name
    this.size = size
    this.queueLimit = queueLimit
    this.policy = bulkhead(size, queueLimit)
  }

  /** Runs the task on a connection. `deadlineMs` is a value of `performance.now()`. */
  async run<T>(deadlineMs: number, task: () => Promise<T>): Promise<T> {
    try {
      // An expired request stays in the queue until it reaches the
      // front. An abort signal would not remove it any sooner,
      // because cockatiel also tests a signal only when its entry
      // reaches the front.
      const result = this.policy.execute(() => {
        if (performance.now() >= deadlineMs) throw new DeadlineExceededError()
        return task()
      })
      this.report()
      return await result
    } catch (error) {
      throw isBulkheadRejectedError(error) ? new OverloadedError() : error
    } finally {
      this.report()
    }
  }

  private report(): void {
    const inUse = this.size - this.policy.executionSlots
    const queued = this.queueLimit - this.policy.queueSlots
    state[this.name] = `${inUse}/${this.size} in use, ${queued} queued`
    metric.gauge(`${this.name}Queue`, queued)
  }
}
