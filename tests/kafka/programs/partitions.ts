/** Programs that write and read a partition with single requests. */
import { type Broker, type Client, getOutcome, type Programs, sleep } from './client.ts'

interface Batch {
  readonly partition?: number
  readonly firstSequence?: number
  readonly values?: readonly string[]
}

/** Returns the offset of the first record, or the error. */
export async function produce(
  broker: Broker,
  { topic }: Client,
  { values = ['a'], ...batch }: Batch,
  options: object = {},
): Promise<string> {
  const partitions = [{ partition: 0, messages: values.map((value) => ({ value })), ...batch }]
  const request = broker.produce({ topicData: [{ topic, partitions }], ...options })
  const outcome = await getOutcome(request)
  return outcome === 'ok' ? ((await request)?.topics[0].partitions[0].baseOffset ?? '') : outcome
}

/** Returns the offsets that a consumer would handle, or the error. */
async function fetchOffsets(
  broker: Broker,
  { topic }: Client,
  position: { fetchOffset: number; partition?: number; maxBytes?: number },
  options: object = {},
): Promise<string> {
  const partitions = [{ partition: 0, maxBytes: 10_000, ...position }]
  const request = broker.fetch({ topics: [{ topic, partitions }], maxWaitTime: 100, ...options })
  const outcome = await getOutcome(request)
  if (outcome !== 'ok') return outcome
  const messages: { offset: string }[] = (await request).responses[0].partitions[0].messages
  const offsets = messages.map(({ offset }) => Number(offset))
  return offsets.filter((offset) => offset >= position.fetchOffset).join()
}

export const partitionPrograms: Programs = {
  async 'invalid-batches'(client) {
    const broker = await client.openBroker()
    const send = (batch: Batch, options?: object) => produce(broker, client, batch, options)
    return {
      unknownPartition: await send({ partition: 3 }),
      invalidAcks: await send({}, { acks: 2 }),
      largest: await send({ values: ['x'.repeat(1_048_516)] }),
      tooLarge: await send({ values: ['x'.repeat(1_048_517)] }),
      leaderOnly: await send({}, { acks: 1 }),
      unconfirmed: await send({}, { acks: 0 }),
      next: await send({}),
    }
  },

  async 'sequence-numbers'(client) {
    const broker = await client.openBroker()
    const outcomes: string[][] = []
    for (const sequences of [
      [0, 1, 0, 5, 2, 3, 4, 5, 0, 1],
      [3, 4],
    ]) {
      const producer = await broker.initProducerId({ transactionTimeout: 1_000 })
      const offsets: string[] = []
      for (const firstSequence of sequences)
        offsets.push(await produce(broker, client, { firstSequence }, producer))
      outcomes.push(offsets)
    }
    return outcomes
  },

  async 'producer-epochs'(client) {
    const broker = await client.openBroker()
    const { producerId } = await broker.initProducerId({ transactionTimeout: 1_000 })
    const send = (producerEpoch: number, firstSequence: number) =>
      produce(broker, client, { firstSequence }, { producerId, producerEpoch })
    return {
      first: await send(0, 0),
      continuedInNewEpoch: await send(1, 1),
      restartedInNewEpoch: await send(1, 0),
      oldEpoch: await send(0, 1),
    }
  },

  async 'limits-of-a-fetch'(client) {
    const broker = await client.openBroker()
    const value = 'x'.repeat(100)
    for (const length of [3, 1, 1, 2])
      await produce(broker, client, { values: Array.from({ length }, () => value) })
    const read = fetchOffsets.bind(null, broker, client)
    return {
      all: await read({ fetchOffset: 0 }),
      withinABatch: await read({ fetchOffset: 1 }),
      atTheEnd: await read({ fetchOffset: 7 }),
      beyondTheEnd: await read({ fetchOffset: 8 }),
      unknownPartition: await read({ fetchOffset: 0, partition: 3 }),
      largeFirstBatch: await read({ fetchOffset: 1, maxBytes: 10 }),
      partitionLimit: await read({ fetchOffset: 3, maxBytes: 500 }),
      responseLimit: await read({ fetchOffset: 3 }, { maxBytes: 300 }),
    }
  },

  async 'waiting-fetch'(client) {
    const [reader, writer] = [await client.openBroker(), await client.openBroker()]
    const options = { minBytes: 500, maxWaitTime: 20_000 }
    const waiting = fetchOffsets(reader, client, { fetchOffset: 0 }, options)
    for (const length of [1, 500]) {
      await sleep(200)
      await produce(writer, client, { values: ['x'.repeat(length)] })
    }
    const startMs = Date.now()
    return [await waiting, Date.now() - startMs < 10_000]
  },
}
