/** The state and the rules that a quorum queue has in RabbitMQ 4.3. */
import type { BrokerQueue, MessageDelivery, QueuedMessage } from '../broker/queue-types.ts'
import type { SimulatedBroker } from '../broker/simulated-broker.ts'
import type { WarningSite } from '../limit-warnings.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { SimulationContext } from '../simulation-context.ts'
import type { QueueArguments } from './queue-arguments.ts'
import { type QueueRule, warnAboutQueueLimit, warnAboutQueueRule } from './queue-warnings.ts'
import {
  computeRetryDelayMs,
  defaultQuorumPriority,
  getDeliveryLimit,
  maxQuorumPriority,
} from './quorum-settings.ts'

interface QuorumContext {
  readonly sim: SimulationContext
  readonly broker: SimulatedBroker
  readonly queue: BrokerQueue
  readonly args: QueueArguments
  readonly declaration: WarningSite
  /** Puts a message behind those of its rank, and ahead of those with a lower one. */
  insert(message: QueuedMessage, rank: number): void
}

/** Returned messages precede all priorities, in the order of their return. */
const returnedRank = maxQuorumPriority + 1
/** RabbitMQ's default for `dead_letter_worker_publisher_confirm_timeout`. */
const deadLetterRetryMs = 180_000
const outageRetryMs = 100

export class QuorumQueue {
  /** The returned messages that wait for their retry. */
  readonly #delayed = new Set<QueuedMessage>()
  /** The dead letters that a target has yet to accept. They count toward the maximum length. */
  #retainedCount = 0
  readonly #context: QuorumContext
  /** The code that returned a delivery without declaring it a failure. */
  readonly #returnSites = new WeakMap<MessageDelivery, WarningSite>()
  /** Until a message has another priority than the default, no sorting is needed. */
  #isSorted = false

  constructor(context: QuorumContext) {
    this.#context = context
  }

  /** With `reject-publish`, the queue rejects messages only after it has exceeded its maximum. */
  admit(maxLength: number): boolean {
    const length = this.#context.queue.waiting.length + this.#retainedCount
    if (length === maxLength) this.#warn('overshoot')
    return length <= maxLength
  }

  /** Omits consumers that wait to become active, and counts canceled ones that hold messages. */
  countConsumers(): number {
    const { queue, args } = this.#context
    if (!args['x-single-active-consumer']) return queue.consumers.length
    const holders = [...queue.unacknowledged].map(({ consumer }) => consumer)
    return new Set([...queue.consumers.slice(0, 1), ...holders]).size
  }

  add(message: QueuedMessage, priority = defaultQuorumPriority): void {
    const { queue, args, declaration, insert } = this.#context
    const { waiting } = queue
    if (!this.#isSorted && priority === defaultQuorumPriority) {
      waiting.push(message)
      return
    }
    if (!this.#isSorted)
      for (const other of Array.from({ length: waiting.length }, () => waiting.shift()!))
        insert(other, other.attempts > 0 ? returnedRank : defaultQuorumPriority)
    this.#isSorted = true
    insert(message, Math.min(priority, maxQuorumPriority))
    if (waiting.last === message) return
    this.#warn('priority')
    const dropsHead = 'x-max-length' in args && args['x-overflow'] !== 'reject-publish'
    if (dropsHead || Number.isFinite(waiting.last!.expiresAtUs))
      warnAboutQueueLimit(declaration, queue.name, 'priorityRemoval')
  }

  /** Call this before a `nack` or a `recover` requeues the delivery. */
  markAsReturned(delivery: MessageDelivery, site: WarningSite): void {
    this.#returnSites.set(delivery, site)
  }

  /** Returns false if the message has exceeded the delivery limit instead. */
  requeue(delivery: MessageDelivery, reason: string): boolean {
    const { broker, queue, args, insert } = this.#context
    const { message, attempt, consumer } = delivery
    const returnSite = this.#returnSites.get(delivery)
    const hasFailed = returnSite === undefined
    message.failures = (message.failures ?? 0) + Number(hasFailed)
    const [limit, hasDefaultLimit] = [getDeliveryLimit(args), !('x-delivery-limit' in args)]
    if (message.failures > limit) {
      if (hasDefaultLimit) this.#warn('defaultLimit')
      return false
    }
    if (attempt > limit) this.#warn('uncountedReturn', returnSite)
    broker.deliveries.requeued(delivery, reason)
    const delayMs = computeRetryDelayMs(args, message.failures, hasFailed)
    if (delayMs > 0) this.#delay(message, delayMs)
    else {
      insert(message, returnedRank)
      if (hasDefaultLimit && !consumer.closed && queue.waiting.last !== message)
        this.#warn('returnToFront', returnSite)
    }
    return true
  }

  /** Keeps a dead letter until `publish` reports that all of its targets have accepted it. */
  retain(message: QueuedMessage, publish: () => boolean): void {
    const { broker, queue } = this.#context
    const attempt = (): void => {
      if (broker.core.queues.get(queue.name) !== queue) return
      if (broker.core.isDown) this.#schedule(outageRetryMs, attempt)
      else if (publish()) {
        this.#retainedCount--
        broker.core.observer?.messageRemoved(message)
      } else {
        this.#warn('retainedDeadLetter')
        this.#schedule(deadLetterRetryMs, attempt)
      }
    }
    this.#retainedCount++
    broker.core.observer?.messageDelayed(queue, message)
    this.#schedule(0, attempt)
  }

  /** Makes the delayed messages ready, so that a purge includes them. */
  endDelays(): void {
    for (const message of this.#delayed) this.#endDelay(message)
  }

  #endDelay(message: QueuedMessage): void {
    if (!this.#delayed.delete(message)) return
    this.#context.broker.core.observer?.messageRemoved(message)
    this.#context.insert(message, returnedRank)
  }

  #delay(message: QueuedMessage, delayMs: number): void {
    const { broker, queue, args, declaration } = this.#context
    if (message.failures! > 1 && !('x-delayed-retry-max' in args))
      warnAboutQueueLimit(declaration, queue.name, 'noMaximumDelay')
    this.#warn('delayedRetry')
    this.#delayed.add(message)
    broker.core.observer?.messageDelayed(queue, message)
    this.#schedule(delayMs, () => {
      this.#endDelay(message)
      broker.core.dispatch(queue)
    })
  }

  #schedule(delayMs: number, task: () => void): void {
    const { now, scheduler } = this.#context.sim
    scheduler.add(now + delayMs * 1000, ScheduledActionCode.callback, null, task, null, 0, 0)
  }

  #warn(rule: QueueRule, site = this.#context.declaration): void {
    warnAboutQueueRule(site, this.#context.queue.name, rule)
  }
}
