/** Appends the batches of producers to their partitions. */
import { runEpochMs } from '../../../model/protocol/run-epoch.ts'
import { EventKind } from '../../../model/trace/format.ts'
import {
  formatPartition,
  type KafkaBrokerContext,
  type KafkaExchange,
  type PacketOrigin,
  type ProduceOutcome,
} from './exchange-types.ts'
import { KafkaErrorCode, type TopicPartition } from './kafka-apis.ts'
import {
  decodeRecordBatch,
  getRecordHeaders,
  getRecordPayload,
  type KafkaRecord,
  maxBatchBytes,
  measureRecordBytes,
  type ProducedBatch,
} from './record-batch.ts'
import { toText } from './wire-types.ts'

/** Kafka recognizes the repetition of this many batches of each producer and partition. */
const rememberedBatchCount = 5

interface IncomingBatch extends TopicPartition, ProducedBatch {
  readonly sizeBytes: number
  /** The `publish` row of each record. */
  readonly origins: readonly PacketOrigin[]
}

/** `rows` has the row that each record's confirmation follows. */
interface AppendResult {
  readonly error: number
  readonly offset: number
  readonly rows: readonly number[]
}

/** What the broker remembers of an idempotent producer in one partition. */
interface ProducerState {
  /** After an error, a producer can increase its epoch and number its records from 0 again. */
  readonly epoch: number
  readonly batches: readonly { first: number; end: number; offset: number }[]
}

export class RecordAppender {
  readonly #context: KafkaBrokerContext
  readonly #producers = new Map<string, ProducerState>()
  #producerCount = 0

  constructor(context: KafkaBrokerContext) {
    this.#context = context
  }

  createProducerId(): number {
    return this.#producerCount++
  }

  produce(exchange: KafkaExchange<'produce'>): void {
    const { capacity } = this.#context.broker
    const origins = [...exchange.origins]
    const batches = exchange.request.partitions.map(({ batch, ...target }): IncomingBatch => {
      const decoded = decodeRecordBatch(batch)
      const own = origins.splice(0, decoded.records.length)
      return { ...target, ...decoded, sizeBytes: batch.length, origins: own }
    })
    let unpaidCount = batches.reduce((sum, { records }) => sum + records.length, 0)
    if (capacity === null || unpaidCount === 0) {
      this.#finish(exchange, batches)
      return
    }
    for (const { topic, records } of batches) {
      for (const record of records) {
        capacity.enqueue(topic, measureRecordBytes(record), () => {
          if (--unpaidCount === 0) this.#finish(exchange, batches)
        })
      }
    }
  }

  /** A duplicated request is executed twice, as if the producer had repeated it. */
  #finish(exchange: KafkaExchange<'produce'>, batches: readonly IncomingBatch[]): void {
    const results = batches.map((batch) => ({ ...batch, ...this.#append(exchange, batch) }))
    if (exchange.isDuplicated) for (const batch of batches) this.#append(exchange, batch)
    const confirmations = results.flatMap(({ origins, rows, error }) =>
      origins.map((origin, index) => {
        const detail: ProduceOutcome = { publishRow: origin.row, error }
        return { ...origin, row: rows[index] ?? origin.row, isConfirmation: true, detail }
      }),
    )
    const partitions = results.map((result) => {
      const stored = this.#context.broker.core.logs.get(result.topic)?.partitions[result.partition]
      return { ...result, logStartOffset: stored ? stored.end - stored.records.length : -1 }
    })
    exchange.respond(exchange.request.acks === 0 ? null : { partitions }, confirmations)
  }

  #findError({ topic, partition, sizeBytes, records }: IncomingBatch, acks: number): number {
    const { core, capacity } = this.#context.broker
    const log = core.logs.get(topic)
    if (acks < -1 || acks > 1) return KafkaErrorCode.invalidRequiredAcks
    if (log?.partitions[partition] === undefined) return KafkaErrorCode.unknownTopicOrPartition
    if (sizeBytes > maxBatchBytes) return KafkaErrorCode.messageTooLarge
    if (log.cleanupPolicies.includes('compact') && records.some(({ key }) => key === null))
      return KafkaErrorCode.invalidRecord
    return capacity?.findStorageRefusal(topic) ? KafkaErrorCode.storageError : KafkaErrorCode.none
  }

  #append(exchange: KafkaExchange<'produce'>, batch: IncomingBatch): AppendResult {
    const { topic, partition, producerId, firstSequence: first, records, origins } = batch
    const error = this.#findError(batch, exchange.request.acks)
    if (error !== 0) return { error, offset: -1, rows: [] }
    const offset = this.#context.broker.core.logs.get(topic)!.partitions[partition]!.end
    if (producerId >= 0) {
      const key = `${producerId} ${formatPartition(batch)}`
      const end = first + records.length
      const epoch = batch.producerEpoch
      const known = this.#producers.get(key)
      if (known !== undefined && epoch < known.epoch)
        return { error: KafkaErrorCode.invalidProducerEpoch, offset: -1, rows: [] }
      const recent = known?.epoch === epoch ? known.batches : []
      const earlier = recent.find((other) => other.first === first && other.end === end)
      if (earlier !== undefined) {
        const rows = origins.map((origin) => this.#discardRepetition(exchange, topic, origin))
        return { error, offset: earlier.offset, rows }
      }
      if (known !== undefined && first !== (recent.at(-1)?.end ?? 0))
        return { error: KafkaErrorCode.outOfOrderSequenceNumber, offset: -1, rows: [] }
      const batches = [...recent, { first, end, offset }].slice(-rememberedBatchCount)
      this.#producers.set(key, { epoch, batches })
    }
    const stored = { sizeBytes: batch.sizeBytes }
    const rows = records.map((record, i) =>
      this.#store(exchange, batch, { ...record, batch: stored }, origins[i]!),
    )
    return { error, offset, rows }
  }

  #discardRepetition(
    { client }: KafkaExchange<'produce'>,
    topic: string,
    { row: parent, request }: PacketOrigin,
  ): number {
    const { sim, broker } = this.#context
    const name = sim.recorder.nameOf(topic)
    const row = sim.record(EventKind.drop, client.lane, broker.lane, name, 0, parent, request, 0)
    sim.payload('the broker already has this sequence number of the idempotent producer')
    return row
  }

  #store(
    { client, warn }: KafkaExchange<'produce'>,
    { topic, partition }: TopicPartition,
    record: KafkaRecord,
    { row: parent, request }: PacketOrigin,
  ): number {
    const { sim, broker } = this.#context
    const ageUs = sim.now - (record.timestamp - runEpochMs) * 1000
    if (ageUs > broker.core.logs.get(topic)!.retentionUs)
      warn(
        `A record's timestamp is older than the retention period of '${topic}', so Kafka can delete the record at once. The simulation counts the period from the record's arrival.`,
      )
    const id = broker.core.nextId()
    const key = record.key === null ? undefined : toText(record.key)
    const headers = getRecordHeaders(record)
    const payload = getRecordPayload(record)
    const name = sim.recorder.nameOf(topic)
    const row = sim.record(EventKind.accept, broker.lane, client.lane, name, 0, parent, request, 0)
    sim.payload(headers === undefined ? { id, key, payload } : { id, key, headers, payload })
    broker.capacity?.addStoredMessage(topic, row, measureRecordBytes(record))
    broker.core.publish({
      id,
      key,
      headers,
      name: topic,
      payload,
      original: record,
      publishedAt: sim.now,
      span: row,
      request,
      attempts: 0,
      sequence: 0,
      died: undefined,
      partition,
    })
    return row
  }
}
