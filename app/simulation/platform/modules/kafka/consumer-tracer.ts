/**
 * Records the calls of `eachMessage` and `eachBatch`. A fetched record is delivered when its
 * handler starts, so a record that kafkajs discards in a rebalance or a seek has no row.
 */
import { EventKind } from '../../../../model/trace/format.ts'
import { asyncContext } from '../../../engine/async-context.ts'
import type { QueuedMessage } from '../../../engine/broker/queue-types.ts'
import { type FetchedRecord, formatPartition } from '../../../engine/kafka/exchange-types.ts'
import type { TopicPartition } from '../../../engine/kafka/kafka-apis.ts'
import { computeCpuCostMs } from '../../../engine/sockets/delivery-cost.ts'
import { captureContext, restoreContext } from '../bind-context.ts'
import { callInCurrentRequest } from '../linked-guards.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import type { MessageRowRecorder } from '../sockets/message-row-recorder.ts'

/** The arguments of `eachMessage` and `eachBatch`, as far as they identify records. */
type HandlerInput =
  | (TopicPartition & { readonly message: { offset: string } })
  | { readonly batch: TopicPartition & { readonly messages: readonly { offset: string }[] } }
type Handler = (input: HandlerInput) => unknown

/** How often each group has received a record, across all instances of a run. */
const attemptCounts = new WeakMap<QueuedMessage, Map<string, number>>()

export function countAttempt(message: QueuedMessage, groupId: string): number {
  const counts = attemptCounts.get(message) ?? new Map<string, number>()
  attemptCounts.set(message, counts.set(groupId, (counts.get(groupId) ?? 0) + 1))
  return counts.get(groupId)!
}

const getRecordKey = (target: TopicPartition, offset: number | string): string =>
  formatPartition(target) + offset

export class ConsumerTracer {
  readonly #context: BuiltinModuleContext
  readonly #rows: MessageRowRecorder
  readonly #fetched = new Map<string, FetchedRecord>()

  constructor(context: BuiltinModuleContext, rows: MessageRowRecorder) {
    this.#context = context
    this.#rows = rows
  }

  addRecord(record: FetchedRecord): void {
    const { name: topic, partition, offset } = record.message
    const key = getRecordKey({ topic, partition: partition! }, offset!)
    // Another consumer of this instance may not have handled its duplicate yet.
    if (!this.#fetched.get(key)?.isDuplicated) this.#fetched.set(key, record)
  }

  findRecord(target: TopicPartition, offset: number | string): FetchedRecord | undefined {
    return this.#fetched.get(getRecordKey(target, offset))
  }

  /** A duplicated delivery repeats the call, which is what a handler sees after a lost commit. */
  traceHandler(groupId: string, handler: Handler): Handler {
    const { sim } = this.#context
    const { line } = asyncContext
    return (input) => {
      const [target, messages] =
        'batch' in input ? [input.batch, input.batch.messages] : [input, [input.message]]
      const records = messages.map(({ offset }) => this.findRecord(target, offset)!)
      const isDuplicated = records.some((record) => record.isDuplicated)
      for (const record of records) record.isDuplicated = false
      const stored = records.map(({ message }) => message)
      const deliver = () => this.#deliver(groupId, stored, line, () => handler(input))
      return isDuplicated ? sim.nativeThen.call(deliver(), deliver) : deliver()
    }
  }

  /** Runs a handler in the request of its first record, after the records' costs have been paid. */
  #deliver(
    groupId: string,
    messages: readonly QueuedMessage[],
    line: number,
    handle: () => unknown,
  ): Promise<unknown> {
    const { sim, instance } = this.#context
    if (!instance.alive) return new Promise(() => {})
    const { name, request, headers } = messages[0]!
    const deliveredUs = sim.now
    const deliverRows = messages.map((message) => this.#recordDelivery(message, groupId))
    const outer = captureContext(sim)
    const context = { ...outer, request, line }
    const run = (): unknown => {
      let result: unknown
      restoreContext(sim, context)
      sim.reportHandlerStart(sim.recorder.nameOf(name), line)
      callInCurrentRequest(() => {
        result = handle()
      })
      return result
    }
    const finish = (hasFailed: boolean, error?: unknown): void => {
      if (!instance.alive) return
      const cause = sim.span
      const kind = hasFailed ? EventKind.nack : EventKind.ack
      const payload = hasFailed ? sim.thrown(error, instance, name) : 'handled'
      const latency = sim.metrics.distribution(`${instance.service.name}.${name}`, 'latency')
      for (const [index, message] of messages.entries()) {
        sim.span = this.#rows.record(kind, name, 0, cause, message.request, deliverRows[index])
        sim.payload(payload)
        latency.record(sim.now - deliveredUs, message.request, hasFailed)
      }
      if (hasFailed) throw error
    }
    const payloads = messages.map(({ payload }) => payload)
    const costMs = payloads.reduce<number>(
      (sum, payload) => sum + computeCpuCostMs(sim, instance, name, payload),
      0,
    )
    sim.span = deliverRows[0]!
    restoreContext(sim, context)
    const payload = payloads.length === 1 ? payloads[0] : payloads
    const handled = new Promise((resolve) =>
      resolve(this.#rows.runConsumer({ name, line, run }, costMs, payload, headers)),
    )
    restoreContext(sim, outer)
    return sim.nativeThen.call(
      handled,
      () => finish(false),
      (error: unknown) => finish(true, error),
    )
  }

  #recordDelivery(message: QueuedMessage, groupId: string): number {
    const { id, name, payload, partition, offset, span, request } = message
    const attempt = countAttempt(message, groupId)
    const row = this.#rows.record(EventKind.deliver, name, 0, span, request, attempt)
    this.#context.sim.payload({ id, payload, partition, offset })
    return row
  }
}
