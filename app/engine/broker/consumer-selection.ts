/** Whose turn it is to be given a message, and in which order messages come back. */
import type { Consumer, Delivery, Queue } from './queue-types.ts'

/** The next consumer with a hand free, in turn; null for none. */
export function nextConsumer(queue: Queue): Consumer | null {
  const { consumers } = queue
  for (let tried = 0; tried < consumers.length; tried++) {
    const consumer = consumers[queue.next % consumers.length]!
    queue.next = (queue.next + 1) % consumers.length
    if (consumer.inFlight < consumer.concurrency) return consumer
  }
  return null
}

/** What a queue's consumers held that are closed now, in its order. */
export function heldByGone(queue: Queue): Delivery[] {
  const queues = queue.group?.parts ?? [queue]
  const held = queues.flatMap(({ unacknowledged }) => [...unacknowledged])
  return held
    .filter(({ consumer }) => consumer.closed)
    .sort((a, b) => a.message.place - b.message.place)
}
