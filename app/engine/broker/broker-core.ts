/**
 * The broker's core: a state machine that is told what happens and the time, and says what to do
 * next through its host. Topics copy a message into one queue a group, exchanges into those that
 * their bindings name, and logs keep it for whoever reads them.
 */
import { Consuming } from './consumer-dispatch.ts'
import { TopicLog, type TopicPlan } from './partitioned-log.ts'
import type { Stored } from './queue-types.ts'

/** Topics, queues, consumers and what is delivered to whom. */
export class BrokerCore extends Consuming {
  #messages = 0

  /** An id for a message whose sender gave none. */
  nextId(): string {
    return `m-${++this.#messages}`
  }

  enqueue(message: Stored): void {
    this.put(this.queue(message.name), message)
  }

  /**
   * Copies a message to every group and by every binding; returns how many copies that were.
   * Throws a refusal for an exchange that takes nothing from outside.
   */
  publish(message: Stored): number {
    const { name, key = '' } = message
    const headers = message.headers ?? {}
    const log = this.logs.get(name)
    if (log !== undefined) return this.#append(log, message)
    const routed = this.exchanges.has(name) ? this.exchanges.route(name, { key, headers }) : null
    const queues = this.boundTo(name)
    for (const queue of queues) this.put(queue, { ...message })
    for (const to of routed ?? []) {
      this.host.routed(message, to)
      this.put(this.queue(to), { ...message, name: to })
    }
    return queues.length + (routed?.size ?? 0)
  }

  /** Makes a topic a log. */
  keep(topic: TopicPlan): void {
    this.logs.set(topic.name, new TopicLog(topic))
  }

  #append(log: TopicLog, message: Stored): number {
    const record = log.append(message)
    const partition = record.partition!
    this.host.routed(record, `${log.name}[${partition}]`)
    if (log.partitions[partition]!.records.length === 1) this.#awaitEnd(log, partition)
    for (const { parts } of log.groups) this.put(parts[partition]!, { ...record })
    return log.groups.length
  }

  /** Has the oldest record of a partition go when it has been kept long enough. */
  #awaitEnd(log: TopicLog, partition: number): void {
    const { records } = log.partitions[partition]!
    if (log.retentionUs === Number.POSITIVE_INFINITY || records.length === 0) return
    this.host.forgetAt(records.at(0).publishedAt + log.retentionUs, log, partition)
  }

  /** Forgets the records of a partition that are old enough, whether they have been read or not. */
  forget(log: TopicLog, partition: number, now: number): void {
    for (let old = log.expired(partition, now); old; old = log.expired(partition, now)) {
      const next = old.offset! + 1
      this.host.moved(`${log.name}[${partition}]`, next)
      for (const group of log.groups) {
        const part = group.parts[partition]!
        if (group.dropExpired(part)) this.host.moved(part.name, next)
      }
    }
    this.#awaitEnd(log, partition)
  }

  /** It has died, after all connections: what was not meant to last is gone. */
  lose(): void {
    this.exchanges.lose()
    for (const queue of this.queues.values()) {
      // A log stores every record, including those published with `persistent: false`.
      if (queue.group !== null) continue
      if (!queue.properties.isDurable) this.remove(queue)
      else queue.waiting.lose(({ isTransient = false }) => isTransient)
    }
  }
}
