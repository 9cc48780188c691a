/**
 * Records the requests of one Kafka connection as the rows that the SDK's messages have. A record
 * or a committed offset gets its row, and is a crash point, when it leaves the process.
 */
import { EventKind } from '../../../../model/trace/format.ts'
import { asyncContext } from '../../../engine/async-context.ts'
import {
  type FetchedRecord,
  formatPartition,
  type PacketOrigin,
  type ProduceOutcome,
} from '../../../engine/kafka/exchange-types.ts'
import type { TopicPartition } from '../../../engine/kafka/kafka-apis.ts'
import { decodeKafkaCall, type KafkaCall } from '../../../engine/kafka/kafka-frames.ts'
import {
  decodeRecordBatch,
  getRecordPayload,
  measureRecordBytes,
} from '../../../engine/kafka/record-batch.ts'
import type { ClientSocket, Packet, SocketCloseCode } from '../../../engine/sockets/socket-types.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import {
  describeSocketClose,
  type MessageRow,
  MessageRowRecorder,
} from '../sockets/message-row-recorder.ts'
import { createSocketModule, type ProtocolTracer } from '../sockets/socket-module.ts'
import { ConsumerTracer } from './consumer-tracer.ts'

const noBytes = new Uint8Array(0)

/** Records what a client does with the records that it has fetched. */
export interface FetchedRecordTracer {
  addRecord(record: FetchedRecord): void
  findRecord(target: TopicPartition, offset: number): FetchedRecord | undefined
  /** If this is absent, every commit is a crash point. */
  coversNewRecords?(groupId: string, commit: TopicPartition & { offset: number }): boolean
  /** Called when a commit leaves the process. */
  onCommit?(groupId: string, commit: TopicPartition & { offset: number }): void
}

/** What the connections of one instance share. */
interface ClientTrace {
  readonly context: BuiltinModuleContext
  readonly rows: MessageRowRecorder
  readonly consumers: FetchedRecordTracer
}

export function createKafkaSocketModule(context: BuiltinModuleContext): object {
  const rows = new MessageRowRecorder(context)
  const consumers = new ConsumerTracer(context, rows)
  const client = { context, rows, consumers }
  return {
    ...createSocketModule(context, 'kafka', (socket) => new KafkaTracer(client, socket)),
    traceHandler: consumers.traceHandler.bind(consumers),
  }
}

export class KafkaTracer implements ProtocolTracer {
  readonly #client: ClientTrace
  readonly #socket: ClientSocket
  /** The records that wait for their response, by their `publish` row. */
  readonly #unconfirmed = new Map<number, MessageRow & { correlationId: number }>()
  /** The line that opened the connection. */
  readonly #line = asyncContext.line
  #hasReceived = false

  constructor(client: ClientTrace, socket: ClientSocket) {
    this.#client = client
    this.#socket = socket
  }

  write(bytes: Uint8Array): void {
    const { sim, instance } = this.#client.context
    const call = decodeKafkaCall(bytes)
    if (call.api === 'joinGroup') instance.isJoiningGroup = true
    else if (call.api === 'fetch' || call.api === 'heartbeat') instance.isJoiningGroup = false
    const origin = { row: sim.span, request: sim.request, detail: asyncContext.line }
    if (call.api === 'produce') this.#produce(call, bytes, origin)
    else if (call.api === 'offsetCommit') this.#commit(call, bytes, origin)
    else this.#socket.write({ ...origin, bytes })
  }

  receive({ bytes, name, row, isConfirmation, detail }: Packet, deliver: () => void): undefined {
    const { rows, consumers } = this.#client
    asyncContext.line = this.#line
    if (!this.#hasReceived) rows.recordConnection(this.#line)
    this.#hasReceived = true
    if (isConfirmation) {
      const { publishRow, error } = detail as ProduceOutcome
      const message = `the broker rejected the record with error code ${error}`
      this.#settle(publishRow, row, error === 0 ? null : { code: 'refused', message })
    } else if (name !== undefined) consumers.addRecord(detail as FetchedRecord)
    if (bytes.length > 0) deliver()
  }

  onClose(code: SocketCloseCode | null): void {
    const { context, rows } = this.#client
    // kafkajs gives up a connection that the broker has not answered in time.
    if (!this.#hasReceived) context.instance.hasLostBroker = true
    else if (code !== null && !rows.isDisconnected)
      rows.recordDisconnection(describeSocketClose(code))
    const { span } = context.sim
    const failure = { code: 'lost', message: 'the connection was closed' }
    for (const row of this.#unconfirmed.keys()) this.#settle(row, span, failure)
  }

  /** Called by the patched package when it stops waiting for a response. */
  onRequestTimeout(correlationId: number): void {
    const { instance } = this.#client.context
    const failure = { code: 'timeout', message: 'the broker did not respond within requestTimeout' }
    instance.hasLostBroker = true
    for (const [row, pending] of this.#unconfirmed)
      if (pending.correlationId === correlationId) this.#settle(row, row, failure)
  }

  #produce(
    { request, correlationId }: KafkaCall<'produce'>,
    bytes: Uint8Array,
    origin: PacketOrigin,
  ): void {
    const { context, rows } = this.#client
    const { line } = asyncContext
    const isUnconfirmed = Number(request.acks === 0)
    const entries = request.partitions.flatMap(({ topic, batch }) =>
      decodeRecordBatch(batch).records.map((record) => ({ topic, record })),
    )
    const point = { name: 'publish', entries }
    this.#writeEach(point, entries, bytes, origin, ({ topic, record }) => {
      const { row: parent, request: id } = origin
      const row = rows.record(EventKind.publish, topic, line, parent, id, isUnconfirmed)
      context.sim.payload(getRecordPayload(record))
      if (!isUnconfirmed)
        this.#unconfirmed.set(row, { row, request: id, name: topic, correlationId })
      return { row, request: id }
    })
    for (const { record } of entries)
      context.instance.meter?.chargeSend(measureRecordBytes(record), line)
  }

  /** A commit belongs to the request of the last record that it covers. */
  #commit({ request }: KafkaCall<'offsetCommit'>, bytes: Uint8Array, origin: PacketOrigin): void {
    const { rows, consumers } = this.#client
    const { line } = asyncContext
    const { groupId, partitions } = request
    const entries = partitions.filter((it) => consumers.coversNewRecords?.(groupId, it) ?? true)
    this.#writeEach({ name: 'commitOffset', entries }, partitions, bytes, origin, (entry) => {
      const name = formatPartition(entry, groupId)
      const id = consumers.findRecord(entry, entry.offset - 1)?.message.request ?? origin.request
      consumers.onCommit?.(groupId, entry)
      const row = rows.record(EventKind.commitOffset, name, line, origin.row, id, entry.offset)
      return { row, request: id }
    })
  }

  /** Counts each of `point.entries`. The request leaves the process whole or not at all. */
  #writeEach<Entry extends { topic: string }>(
    point: { readonly name: string; readonly entries: readonly Entry[] },
    entries: readonly Entry[],
    bytes: Uint8Array,
    origin: PacketOrigin,
    recordEntry: (entry: Entry) => PacketOrigin,
  ): void {
    const topics = point.entries.map(({ topic }) => topic)
    this.#client.rows.sendAtCrashPoints(point.name, topics, () => {
      if (entries.length === 0) this.#socket.write({ ...origin, bytes })
      for (const [index, entry] of entries.entries()) {
        const packet = { ...origin, ...recordEntry(entry), name: entry.topic }
        this.#socket.write({ ...packet, bytes: index === entries.length - 1 ? bytes : noBytes })
      }
    })
  }

  #settle(publishRow: number, cause: number, failure: object | null): void {
    const pending = this.#unconfirmed.get(publishRow)
    this.#unconfirmed.delete(publishRow)
    if (pending !== undefined) this.#client.rows.recordOutcome(pending, cause, failure)
  }
}
