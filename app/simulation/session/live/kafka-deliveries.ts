/**
 * Records what an outside Kafka client consumes. Its handlers are not visible, so a record is
 * delivered when it has been fetched, and acknowledged when a commit covers it.
 */
import { EventKind } from '../../../model/trace/format.ts'
import { type FetchedRecord, formatPartition } from '../../engine/kafka/exchange-types.ts'
import type { TopicPartition } from '../../engine/kafka/kafka-apis.ts'
import type { Simulation } from '../../engine/simulation.ts'
import type { ClientSocket } from '../../engine/sockets/socket-types.ts'
import { countAttempt } from '../../platform/modules/kafka/consumer-tracer.ts'
import type { FetchedRecordTracer } from '../../platform/modules/kafka/kafka-tracer.ts'
import type { MessageRowRecorder } from '../../platform/modules/sockets/message-row-recorder.ts'

type Commit = TopicPartition & { readonly offset: number }

interface Delivery {
  readonly offset: number
  readonly row: number
  readonly request: number
  readonly atUs: number
}

/** A consumer joins its group and commits on one connection, and it fetches on another. */
export class ConsumerState {
  /** The group that last assigned each partition, by client ID and partition. */
  readonly groupIds = new Map<string, string>()
  /** By partition and offset. */
  readonly fetched = new Map<string, FetchedRecord>()
  /** By the group's position in a partition, and then by offset. */
  readonly uncommitted = new Map<string, Map<number, Delivery>>()
}

/** Belongs to one connection. */
export class KafkaDeliveries implements FetchedRecordTracer {
  /** The client ID of the connection's latest request. */
  clientId = ''
  readonly #sim: Simulation
  readonly #rows: MessageRowRecorder
  readonly #socket: ClientSocket
  readonly #state: ConsumerState
  /** A fetch names no group. Each partition keeps the group that it had at its first record. */
  readonly #groupIds = new Map<string, string>()

  constructor(
    sim: Simulation,
    rows: MessageRowRecorder,
    socket: ClientSocket,
    state: ConsumerState,
  ) {
    this.#sim = sim
    this.#rows = rows
    this.#socket = socket
    this.#state = state
  }

  assign(groupId: string, target: TopicPartition): void {
    this.#state.groupIds.set(`${this.clientId} ${formatPartition(target)}`, groupId)
  }

  addRecord(record: FetchedRecord): void {
    const { id, name, payload, partition, offset, span, request } = record.message
    const target = { topic: name, partition: partition! }
    const groupId = this.#findGroupId(target)
    const attempt = countAttempt(record.message, groupId ?? `client ${this.clientId}`)
    const row = this.#rows.record(EventKind.deliver, name, 0, span, request, attempt)
    this.#sim.payload({ id, payload, partition, offset })
    this.#state.fetched.set(formatPartition(target) + offset, record)
    const delivery = { offset: offset!, row, request, atUs: this.#sim.now }
    this.#getUncommitted(target, groupId).set(offset!, delivery)
  }

  findRecord(target: TopicPartition, offset: number): FetchedRecord | undefined {
    return this.#state.fetched.get(formatPartition(target) + offset)
  }

  coversNewRecords(groupId: string, commit: Commit): boolean {
    return this.#listCovered(groupId, commit).length > 0
  }

  onCommit(groupId: string, commit: Commit): void {
    const sim = this.#sim
    for (const { offset, row, request, atUs } of this.#listCovered(groupId, commit)) {
      this.#rows.record(EventKind.ack, commit.topic, 0, row, request, row)
      this.#socket.recordHandlingTime(commit.topic, sim.now - atUs, request, false)
      this.#selectUncommitted(groupId, commit).delete(offset)
    }
  }

  #listCovered(groupId: string, commit: Commit): Delivery[] {
    const deliveries = [...this.#selectUncommitted(groupId, commit).values()]
    return deliveries.filter(({ offset }) => offset < commit.offset)
  }

  /** A consumer that chooses its own partitions names its group only in its commits. */
  #selectUncommitted(groupId: string, target: TopicPartition): Map<number, Delivery> {
    const { uncommitted } = this.#state
    return uncommitted.get(formatPartition(target, groupId)) ?? this.#getUncommitted(target)
  }

  #getUncommitted(target: TopicPartition, groupId?: string): Map<number, Delivery> {
    const { uncommitted } = this.#state
    const key = formatPartition(target, groupId)
    if (!uncommitted.has(key)) uncommitted.set(key, new Map())
    return uncommitted.get(key)!
  }

  #findGroupId(target: TopicPartition): string | undefined {
    const name = formatPartition(target)
    const groupId = this.#groupIds.get(name) ?? this.#state.groupIds.get(`${this.clientId} ${name}`)
    if (groupId !== undefined) this.#groupIds.set(name, groupId)
    return groupId
  }
}
