/** The queues there are, and which of them get a copy of what is published. */

import { Refusal } from './broker-error.ts'
import { Exchanges } from './exchanges.ts'
import { LogGroup, type TopicLog } from './partitioned-log.ts'
import type { Delivery, Group, Queue, QueueProperties, Stored } from './queue-types.ts'
import { Waiting } from './ready-queue.ts'

/** Of a queue that was not declared. */
const usual: QueueProperties = { isDurable: true, isAutoDeleted: false, owner: null }

/** Queues and topics by name; both are there as soon as somebody speaks of them. */
export class Routing {
  readonly queues = new Map<string, Queue>()
  readonly exchanges = new Exchanges()
  /** Topics that keep what was published. */
  readonly logs = new Map<string, TopicLog>()
  readonly #topics = new Map<string, Queue[]>()

  queue(name: string): Queue {
    return this.queues.get(name) ?? this.#make(name, usual, null)
  }

  #make(name: string, properties: QueueProperties, group: Group | null): Queue {
    const unacknowledged = new Set<Delivery>()
    const rest = { waiting: new Waiting<Stored>(), consumers: [], unacknowledged, next: 0 }
    const queue = { name, properties, group, ...rest }
    this.queues.set(name, queue)
    return queue
  }

  /** Makes a queue; one that is there must have been made alike, and be open to `session`. */
  declareQueue(name: string, properties: QueueProperties, session: unknown): void {
    const there = this.queues.get(name)
    if (there === undefined) {
      this.#make(name, properties, null)
      return
    }
    this.mayUse(there, session)
    const { isDurable, isAutoDeleted, owner } = there.properties
    const differs =
      isDurable !== properties.isDurable ||
      isAutoDeleted !== properties.isAutoDeleted ||
      owner !== properties.owner
    if (differs) throw new Refusal(406, `queue '${name}' is there with other settings`)
  }

  /** Throws if a queue is another connection's alone. */
  mayUse({ name, properties: { owner } }: Queue, session: unknown): void {
    if (owner === null || owner === session) return
    throw new Refusal(405, `queue '${name}' is exclusive to another connection`)
  }

  /** A queue is no more, with what it holds and what led there. */
  remove(queue: Queue): void {
    this.queues.delete(queue.name)
    this.exchanges.forget(queue.name)
  }

  /**
   * A group's queue for a topic, `topic/group`; it outlives its consumers. A new group of a log
   * begins with what comes from now on, or with the oldest record that is still there.
   */
  bind(topic: string, group: string, fromStart = false): Queue {
    const name = `${topic}/${group}`
    const log = this.logs.get(topic)
    if (log !== undefined) return this.queues.get(name) ?? this.#join(log, name, fromStart)
    const queue = this.queue(name)
    const bound = this.#topics.get(topic) ?? []
    if (!bound.includes(queue)) bound.push(queue)
    this.#topics.set(topic, bound)
    return queue
  }

  #join(log: TopicLog, name: string, fromStart: boolean): Queue {
    const { whole } = new LogGroup(log, (group, partition) => {
      if (partition === undefined) return this.#make(name, usual, group)
      const part = this.#make(`${name}[${partition}]`, usual, group)
      const { records } = log.partitions[partition]!
      for (let i = 0; fromStart && i < records.length; i++) part.waiting.push({ ...records.at(i) })
      return part
    })
    return whole
  }

  /** Queues of the groups that get a copy of what is published to a topic. */
  boundTo(topic: string): readonly Queue[] {
    return this.#topics.get(topic) ?? []
  }

  /** How many those are. */
  groupsOf(topic: string): number {
    return this.boundTo(topic).length
  }
}

/** Messages of a queue that nobody has been given; of a log's group those of all partitions. */
export function waitingIn(queue: Queue): number {
  const { group, waiting } = queue
  if (group?.whole !== queue) return waiting.length
  return group.parts.reduce((sum, part) => sum + part.waiting.length, 0)
}
