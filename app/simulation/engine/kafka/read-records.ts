/** Answers the requests that read a partition. */
import type { QueuedMessage } from '../broker/queue-types.ts'
import {
  type FetchedRecord,
  type KafkaBrokerContext,
  type KafkaExchange,
  startBrokerTimer,
} from './exchange-types.ts'
import { KafkaErrorCode, type KafkaRequest } from './kafka-apis.ts'
import {
  encodeRecordBatch,
  type KafkaRecord,
  measureBatchBytes,
  noProducer,
  toKafkaRecord,
} from './record-batch.ts'

const latestTimestamp = -1
const earliestTimestamp = -2

/** Reads the partitions in the order of the request, which kafkajs shuffles. */
function readPartitions({ broker }: KafkaBrokerContext, request: KafkaRequest<'fetch'>) {
  const messages: QueuedMessage[] = []
  let totalBytes = 0
  const partitions = request.partitions.map(({ topic, partition, offset, maxBytes }) => {
    const stored = broker.core.logs.get(topic)?.partitions[partition]
    const records: KafkaRecord[] = []
    const result = { topic, partition, offset, records, highWatermark: -1, logStartOffset: -1 }
    if (stored === undefined) return { ...result, error: KafkaErrorCode.unknownTopicOrPartition }
    const start = stored.end - stored.records.length
    if (offset < start || offset > stored.end)
      return { ...result, error: KafkaErrorCode.offsetOutOfRange }
    const limitBytes = Math.min(totalBytes + maxBytes, request.maxBytes)
    for (let next = offset; next < stored.end; next++) {
      const message = stored.records.at(next - start)
      const record = toKafkaRecord(message)
      // The limits apply to whole batches. The first is exempt, so that it cannot block a consumer.
      if (record.batch === undefined || record.batch !== records.at(-1)?.batch) {
        const sizeBytes = measureBatchBytes(record)
        if (totalBytes > 0 && totalBytes + sizeBytes > limitBytes) break
        totalBytes += sizeBytes
      }
      records.push(record)
      messages.push(message)
    }
    return {
      ...result,
      highWatermark: stored.end,
      logStartOffset: start,
      error: KafkaErrorCode.none,
    }
  })
  return { partitions, messages, totalBytes }
}

/** Responds as soon as the partitions have `minBytes`, and at the latest after `maxWaitMs`. */
export function fetchRecords(
  context: KafkaBrokerContext,
  { request, respond }: KafkaExchange<'fetch'>,
): void {
  const { sim, broker } = context
  const logs = request.partitions.flatMap(({ topic }) => broker.core.logs.get(topic) ?? [])
  let isAnswered = false
  const attempt = (isLastAttempt: boolean): void => {
    if (isAnswered) return
    const { partitions, messages, totalBytes } = readPartitions(context, request)
    isAnswered =
      isLastAttempt || totalBytes >= request.minBytes || partitions.some(({ error }) => error !== 0)
    if (!isAnswered) {
      for (const log of logs) log.appendListeners.add(onAppend)
      return
    }
    cancelTimeout()
    for (const log of logs) log.appendListeners.delete(onAppend)
    const origins = messages.map((message) => {
      const detail: FetchedRecord = { message, isDuplicated: false }
      return { row: message.span, request: message.request, name: message.name, detail }
    })
    const response = {
      partitions: partitions.map((entry) => ({
        ...entry,
        lastStableOffset: entry.highWatermark,
        batch: encodeRecordBatch(entry.offset, { ...noProducer, records: entry.records }),
      })),
    }
    const duplicates = respond(response, origins)
    for (const [index, { detail }] of origins.entries())
      detail.isDuplicated = duplicates[index] === true
  }
  /** Waits for the rest of the producer's request. */
  const onAppend = (): void => {
    for (const log of logs) log.appendListeners.delete(onAppend)
    startBrokerTimer(sim, 0, () => attempt(false))
  }
  const cancelTimeout = startBrokerTimer(sim, Math.max(0, request.maxWaitMs), () => attempt(true))
  attempt(false)
}

/** Finds the start or the end of a partition, or its first record from a given time. */
export function findOffset(
  { broker }: KafkaBrokerContext,
  { topic, partition, timestamp }: KafkaRequest<'listOffsets'>['partitions'][number],
): { error: number; timestamp: number; offset: number } {
  const stored = broker.core.logs.get(topic)?.partitions[partition]
  const nothing = { error: KafkaErrorCode.none, timestamp: -1, offset: -1 }
  if (stored === undefined) return { ...nothing, error: KafkaErrorCode.unknownTopicOrPartition }
  const { records, end } = stored
  if (timestamp === latestTimestamp) return { ...nothing, offset: end }
  if (timestamp === earliestTimestamp) return { ...nothing, offset: end - records.length }
  for (let index = 0; index < records.length; index++) {
    const message = records.at(index)
    const found = toKafkaRecord(message).timestamp
    if (found >= timestamp) return { ...nothing, timestamp: found, offset: message.offset! }
  }
  return nothing
}
