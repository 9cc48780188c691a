/** Version 2 of Kafka's record batch, and its records as messages of the broker core. */
import { runEpochMs } from '../../../model/protocol/run-epoch.ts'
import { safeToString } from '../../../model/trace/text/safe-to-string.ts'
import type { MessageHeaders } from '../broker/binding-match.ts'
import type { QueuedMessage } from '../broker/queue-types.ts'
import { decodeMessageBody, encodeMessageBody } from '../sockets/message-body.ts'
import { toUtf8 } from '../sockets/utf8.ts'
import {
  array,
  convert,
  decode,
  defineNullableBytes,
  encode,
  int8,
  int16,
  int32,
  int64,
  struct,
  toText,
  varint,
  type WireType,
} from './wire-types.ts'

export interface KafkaRecord {
  readonly timestamp: number
  readonly key: Uint8Array | null
  readonly value: Uint8Array | null
  readonly headers: { name: Uint8Array | null; value: Uint8Array | null }[]
  /** The stored records of one batch share this object. A record from the SDK has none. */
  readonly batch?: { readonly sizeBytes: number }
}

export interface ProducedBatch {
  /** -1 unless the producer is idempotent. */
  readonly producerId: number
  readonly producerEpoch: number
  readonly firstSequence: number
  readonly records: readonly KafkaRecord[]
}

export const noProducer = { producerId: -1, producerEpoch: -1, firstSequence: -1 }

/** Kafka's default for `message.max.bytes`. */
export const maxBatchBytes = 1_048_588
/** The size of a batch up to its first record. Compression applies only to the rest. */
export const batchHeaderBytes = 61

const withLength = <Value>(lengthType: WireType<number>, type: WireType<Value>): WireType<Value> =>
  convert(
    defineNullableBytes(lengthType),
    (stored) => decode(type, stored!),
    (value) => encode(type, value),
  )

const shortBytes = defineNullableBytes(varint)
const recordType = struct({
  attributes: int8,
  timestampDelta: varint,
  offsetDelta: varint,
  key: shortBytes,
  value: shortBytes,
  headers: array(struct({ name: shortBytes, value: shortBytes }), varint),
})
const batchType = struct({
  firstOffset: int64,
  body: withLength(
    int32,
    struct({
      leaderEpoch: int32,
      magic: int8,
      checksum: int32,
      attributes: int16,
      lastOffsetDelta: int32,
      firstTimestamp: int64,
      maxTimestamp: int64,
      producerId: int64,
      producerEpoch: int16,
      firstSequence: int32,
      records: array(withLength(varint, recordType)),
    }),
  ),
})

export function decodeRecordBatch(batch: Uint8Array): ProducedBatch {
  const { body } = decode(batchType, batch)
  const { producerId, producerEpoch, firstSequence, firstTimestamp, records } = body
  return {
    producerId,
    producerEpoch,
    firstSequence,
    records: records.map(({ timestampDelta, key, value, headers }) => {
      return { timestamp: firstTimestamp + timestampDelta, key, value, headers }
    }),
  }
}

/** The checksum stays 0, because kafkajs ignores it. The listener adds it for outside clients. */
export function encodeRecordBatch(
  firstOffset: number,
  { records, ...producer }: ProducedBatch,
): Uint8Array {
  if (records.length === 0) return new Uint8Array(0)
  const firstTimestamp = records[0]!.timestamp
  const body = {
    leaderEpoch: 0,
    magic: 2,
    checksum: 0,
    attributes: 0,
    lastOffsetDelta: records.length - 1,
    firstTimestamp,
    maxTimestamp: records.reduce((max, { timestamp }) => Math.max(max, timestamp), firstTimestamp),
    ...producer,
    records: records.map((record, offsetDelta) => {
      const timestampDelta = record.timestamp - firstTimestamp
      return { ...record, attributes: 0, timestampDelta, offsetDelta }
    }),
  }
  return encode(batchType, { firstOffset, body })
}

/** The size of a record's length, attributes, and other fixed fields if the record is small. */
const recordOverheadBytes = 7

export const measureRecordBytes = ({ key, value, headers }: KafkaRecord): number =>
  headers.reduce(
    (sum, header) => sum + 2 + (header.name?.length ?? 0) + (header.value?.length ?? 0),
    recordOverheadBytes + (key?.length ?? 0) + (value?.length ?? 0),
  )

export const measureBatchBytes = (record: KafkaRecord): number =>
  record.batch?.sizeBytes ?? batchHeaderBytes + measureRecordBytes(record)

/** A record without a value, which Kafka calls a tombstone, has the payload `null`. */
export const getRecordPayload = ({ value }: KafkaRecord): unknown =>
  value && decodeMessageBody(value)

/** The trace and the SDK see text. A repeated name has an array of values. */
export function getRecordHeaders({ headers }: KafkaRecord): MessageHeaders | undefined {
  if (headers.length === 0) return undefined
  const texts = new Map<string, string | string[]>()
  for (const header of headers) {
    const [name, value] = [toText(header.name!), header.value ? toText(header.value) : '']
    texts.set(name, texts.has(name) ? [texts.get(name)!, value].flat() : value)
  }
  return Object.fromEntries(texts)
}

const toBytes = (value: unknown): Uint8Array | null =>
  (value ?? null) === null ? null : toUtf8(safeToString(value))

/** Returns the Kafka form of a message in a log. One from the SDK becomes JSON. */
export function toKafkaRecord(
  message: Pick<QueuedMessage, 'original' | 'publishedAt' | 'key' | 'payload' | 'headers'>,
): KafkaRecord {
  if (message.original !== undefined) return message.original as KafkaRecord
  return {
    timestamp: runEpochMs + Math.floor(message.publishedAt / 1000),
    key: toBytes(message.key),
    value: encodeMessageBody(message.payload),
    headers: Object.entries(message.headers ?? {}).flatMap(([name, values]) =>
      [values].flat().map((value) => ({ name: toUtf8(name), value: toBytes(value) })),
    ),
  }
}
