/** Merges the records of instance processes into the trace of the coordinator. */

import type { RunProblem } from '../../model/protocol/run-types.ts'
import { EventKind, type TableRowChange } from '../../model/trace/format.ts'
import type { ServiceInstance } from '../engine/instances/instance.ts'
import { stopReplicaIfDrained } from '../engine/instances/shutdown.ts'
import type { SocketCause } from '../platform/modules/websocket/real-sockets.ts'
import type { ConsumerRegistration } from '../platform/sdk/messaging.ts'
import type { CommittedRowChange } from '../postgres/session-types.ts'
import type { ThreadCoordinator } from '../threads/coordinator.ts'
import type { InstanceThreadProxy } from '../threads/instance-thread-proxy.ts'
import { decodeMessageBatch } from '../threads/message-batcher.ts'
import {
  coordinatorMessageKinds,
  deserializeThreadError,
  type SerializedThreadError,
} from '../threads/messages.ts'
import { awaitSourceLineHeaderIndex } from '../threads/trace-memory.ts'
import {
  firstProvisionalRowId,
  journalRecordKinds,
  type MessageEnvelope,
} from './journal-records.ts'
import { SocketRelay, type SocketSegment } from './socket-relay.ts'

/** The positions of the row IDs in each kind of message. */
const rowFieldsByMessageKind: ReadonlyMap<number, readonly number[]> = new Map([
  [coordinatorMessageKinds.failed, [2]],
  [coordinatorMessageKinds.call, [7, 9]],
  [coordinatorMessageKinds.connection, [4, 6]],
  [coordinatorMessageKinds.packet, [4]],
  [coordinatorMessageKinds.done, [3]],
  [coordinatorMessageKinds.threw, [3]],
  [coordinatorMessageKinds.crash, [4]],
  [coordinatorMessageKinds.start, [5, 7]],
  [coordinatorMessageKinds.stop, [5, 7]],
])

/** The kinds of event whose value refers to another row. */
const kindsWithRowValue: ReadonlySet<number> = new Set([
  EventKind.confirm,
  EventKind.reject,
  EventKind.ack,
  EventKind.nack,
  EventKind.rejoin,
])

type RowRecord = [number, number, number, number, number, number, string, ...number[]]

export class JournalImporter {
  /** The committed row changes so far. */
  readonly changes: TableRowChange[] = []
  readonly #coordinator: ThreadCoordinator
  readonly #sockets: SocketRelay
  /** The final row number of each provisional ID. */
  readonly #rows = new Map<number, number>()
  /** The start time of each running consumer handler, by its `deliver` row. */
  readonly #deliveryTimes = new Map<number, number>()
  readonly #groupsByTopic = new Map<string, Set<string>>()

  constructor(coordinator: ThreadCoordinator) {
    this.#coordinator = coordinator
    this.#sockets = new SocketRelay(coordinator)
  }

  /** Imports a batch of journal records from the process behind `proxy`. */
  importRecords(proxy: InstanceThreadProxy, bytes: Uint8Array): void {
    const coordinator = this.#coordinator
    const { instance } = proxy
    let isRowStored = false
    for (const record of decodeMessageBatch(bytes)) {
      const [kind, first, second] = record
      if (kind === journalRecordKinds.row)
        isRowStored = this.#importRow(instance, record as RowRecord)
      else if (kind === journalRecordKinds.payload) {
        if (isRowStored) coordinator.payload(first)
      } else if (kind === journalRecordKinds.reserve) {
        if (coordinator.finished) continue
        this.#rows.set(first as number, coordinator.rows.reserve(instance.lane))
      } else if (kind === journalRecordKinds.message) this.#handleMessage(proxy, first as unknown[])
      else if (kind === journalRecordKinds.changes) {
        const event = this.resolveRow(first as number) || coordinator.recorder.count
        for (const change of second as CommittedRowChange[]) this.changes.push({ event, ...change })
      } else if (kind === journalRecordKinds.consumerError) {
        const error = deserializeThreadError(first as SerializedThreadError)
        coordinator.thrown(error, instance, second as string)
      } else if (kind === journalRecordKinds.socket) {
        const [, id, segment, cause] = record as [number, number, SocketSegment, SocketCause]
        this.#sockets.handle(proxy, id, segment, { ...cause, span: this.resolveRow(cause.span) })
      } else if (kind === journalRecordKinds.awaitLine)
        coordinator.rows.trace.header(instance.lane)[awaitSourceLineHeaderIndex] = first as number
    }
    coordinator.rows.close()
  }

  /** Handles messages that did not travel through the journal, such as an HTTP call. */
  importMessages(proxy: InstanceThreadProxy, bytes: Uint8Array): void {
    proxy.handleMessages(decodeMessageBatch(bytes).map((message) => this.#resolveRows(message)))
  }

  /** Records that a published message reached the broker. `body` is the body of the message. */
  recordAccept(lane: number, body: Uint8Array): void {
    const coordinator = this.#coordinator
    if (coordinator.finished) return
    const [[envelope]] = decodeMessageBatch(body) as [[MessageEnvelope]]
    const { name, isQueue, id, key, headers, payload, request } = envelope
    const row = coordinator.record(
      EventKind.accept,
      coordinator.messaging.lane,
      lane,
      coordinator.recorder.nameOf(name),
      0,
      this.resolveRow(envelope.publishRow),
      request,
      isQueue ? 1 : (this.#groupsByTopic.get(name)?.size ?? 0),
    )
    coordinator.payload(
      headers === undefined ? { id, key, payload } : { id, key, headers, payload },
    )
    coordinator.rows.close()
    this.#rows.set(envelope.acceptRow, row)
  }

  /** Returns the CPU cost that the lab declares for the message in `body`, in milliseconds. */
  computeCpuCostMs({ instance }: InstanceThreadProxy, name: string, body: Uint8Array): number {
    const [[envelope]] = decodeMessageBatch(body) as [[MessageEnvelope]]
    try {
      return instance.service.getCpuCostMs?.(name, envelope.payload) ?? 0
    } catch (error) {
      this.#coordinator.thrown(error, instance, name)
      return 0
    }
  }

  /** Returns the row number of an ID, or 0 if the row is unknown. */
  resolveRow(id: number): number {
    if (id >= firstProvisionalRowId) return this.#rows.get(id) ?? 0
    return id <= this.#coordinator.recorder.count ? id : 0
  }

  /** Returns false if the row is omitted, because it happened after the end of the run. */
  #importRow(instance: ServiceInstance, record: RowRecord): boolean {
    const coordinator = this.#coordinator
    const { rows } = coordinator
    const [, id, time, kind, lane, peer, name, line = 0, parent = 0, request = 0, raw = 0] = record
    if (time > coordinator.endUs) return false
    const reserved = this.#rows.get(id)
    if (reserved !== undefined) rows.useReservedRow(reserved, time)
    const value = kindsWithRowValue.has(kind) ? this.resolveRow(raw) : raw
    const cause = this.resolveRow(parent)
    const row = rows.row(time, kind, lane, peer, rows.nameOf(name), line, cause, request, value)
    this.#rows.set(id, row)
    // The runtime, whose writer number is odd, records and measures the messages of amqplib itself.
    if (Math.floor(id / firstProvisionalRowId) % 2 === 1) return true
    if (kind === EventKind.deliver) {
      instance.messageCount++
      this.#deliveryTimes.set(row, time)
    } else if (kind === EventKind.ack || kind === EventKind.nack) {
      const durationUs = time - (this.#deliveryTimes.get(value) ?? time)
      this.#deliveryTimes.delete(value)
      coordinator.metrics
        .distribution(`${instance.service.name}.${name}`, 'latency')
        .step.record(durationUs)
      instance.messageCount--
      if (instance.isLeaving) stopReplicaIfDrained(coordinator, instance)
    }
    return true
  }

  #handleMessage(proxy: InstanceThreadProxy, message: unknown[]): void {
    if (message[0] === coordinatorMessageKinds.take)
      this.#addSubscription(proxy.instance, message[1] as ConsumerRegistration)
    else proxy.handleMessages([this.#resolveRows(message)])
  }

  #resolveRows(message: unknown[]): unknown[] {
    const kind = message[0] as number
    for (const index of rowFieldsByMessageKind.get(kind) ?? [])
      message[index] = this.resolveRow(message[index] as number)
    if (kind === coordinatorMessageKinds.problem || kind === coordinatorMessageKinds.end)
      message[1] = { ...(message[1] as RunProblem), event: this.#coordinator.recorder.count }
    return message
  }

  #addSubscription({ service }: ServiceInstance, spec: ConsumerRegistration): void {
    if (spec.queue) return
    const groups = this.#groupsByTopic.get(spec.name) ?? new Set()
    this.#groupsByTopic.set(spec.name, groups.add(spec.options.group ?? service.name))
  }
}
