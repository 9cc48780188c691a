/** Programs that use the admin client. */
import type { ITopicConfig } from 'kafkajs'
import { type Client, getOutcome, type Programs, sleep, waitUntil } from './client.ts'

/** Returns the error of the partition, or `ok`. */
async function deleteRecords(client: Client, topic: string, offset: string): Promise<string> {
  const broker = await client.openBroker()
  const request = broker.deleteRecords({
    topics: [{ topic, partitions: [{ partition: 0, offset }] }],
  })
  return getOutcome(
    request.catch((error: DeletionError) => Promise.reject(error.partitions[0]!.error)),
  )
}

interface DeletionError {
  readonly partitions: readonly { error: Error }[]
}

export const adminPrograms: Programs = {
  async 'creating-topics'(client) {
    const admin = await client.connect(client.kafka.admin())
    const create = async (name: string, config: Partial<ITopicConfig>, validateOnly = false) => {
      const topics = [{ topic: `${client.topic}-${name}`, ...config }]
      const request = admin.createTopics({ topics, validateOnly, waitForLeaders: false })
      return request.catch(() => getOutcome(request))
    }
    const configure = (name: string, value: string) => ({ configEntries: [{ name, value }] })
    const outcomes = {
      created: await create('a.b', { numPartitions: 2, replicationFactor: 1 }),
      repeated: await create('a.b', {}),
      similarName: await create('a_b', {}),
      invalidName: await create('a b', {}),
      longName: await create('x'.repeat(250), {}),
      validated: await create('validated', {}, true),
      noPartitions: await create('empty', { numPartitions: 0 }),
      tooManyReplicas: await create('replicated', { replicationFactor: 3 }),
      noReplicas: await create('unstored', { replicationFactor: 0 }),
      invalidRetention: await create('soon', configure('retention.ms', 'soon')),
      negativeRetention: await create('negative', configure('retention.ms', '-2')),
    }
    const first = await client.send([{ partition: 1, value: '' }], `${client.topic}-a.b`)
    const names = (await admin.listTopics()).filter((name) => name.startsWith(client.topic))
    const { topics } = await admin.fetchTopicMetadata({ topics: [`${client.topic}-a.b`] })
    const partitions = topics[0]!.partitions.map((it) => [it.partitionId, it.leader, it.isr])
    return { ...outcomes, first, names: names.sort(), partitions: partitions.sort() }
  },

  async 'deleting-records'(client) {
    await client.sendLetters('abcd')
    const outcomes: unknown[] = []
    for (const offset of ['2', '1', '5', '-2', '-1']) {
      outcomes.push(await deleteRecords(client, client.topic, offset))
      outcomes.push((await client.readOffsets()).find((text) => text.startsWith('retained 0')))
    }
    return outcomes
  },

  async 'compacted-topics'(client) {
    const admin = await client.connect(client.kafka.admin())
    const create = (topic: string, value: string) => {
      const topics = [{ topic, configEntries: [{ name: 'cleanup.policy', value }] }]
      return getOutcome(admin.createTopics({ topics, waitForLeaders: false }))
    }
    const [topic, both] = [`${client.topic}-compact`, `${client.topic}-both`]
    const created = [
      await create(topic, 'compact'),
      await create(both, 'compact, delete'),
      await create(`${client.topic}-unknown`, 'shred'),
    ]
    const updates = ['old', 'new', null].map((value) => ({ key: 'a', value }))
    for (const name of [topic, both]) await client.send(updates, name)
    const consumer = await client.connect(
      client.kafka.consumer({ groupId: topic, maxWaitTimeInMs: 50 }),
    )
    await consumer.subscribe({ topic, fromBeginning: true })
    const values = await client.consume(consumer)
    await waitUntil(() => values.includes('null'))
    const withoutKey = await getOutcome(client.send([{ value: '' }], topic))
    const deleted = [
      await deleteRecords(client, topic, '1'),
      await deleteRecords(client, both, '1'),
    ]
    return { created, values, withoutKey, deleted }
  },

  async 'unknown-topics'(client) {
    const send = async (topic: string, allowAutoTopicCreation: boolean) => {
      const retry = { retries: allowAutoTopicCreation ? 8 : 0 }
      const producer = await client.connect(
        client.kafka.producer({ allowAutoTopicCreation, retry }),
      )
      return getOutcome(producer.send({ topic, messages: [{ value: '' }] }))
    }
    const consumer = await client.connect(client.kafka.consumer({ groupId: client.topic }))
    const subscribe = () => getOutcome(consumer.subscribe({ topic: `${client.topic}-subscribed` }))
    const outcomes = {
      created: await send(`${client.topic}-created`, true),
      refused: await send(`${client.topic}-refused`, false),
      invalidName: await send('a b', true),
      subscribed: await subscribe(),
    }
    // The failed subscription has created its topic.
    while ((await subscribe()) !== 'ok') await sleep(20)
    const admin = await client.connect(client.kafka.admin())
    const names = ['created', 'subscribed'].map((name) => `${client.topic}-${name}`)
    const { topics } = await admin.fetchTopicMetadata({ topics: names })
    return { ...outcomes, partitionCounts: topics.map(({ partitions }) => partitions.length) }
  },

  async 'moving-offsets'(client) {
    const { topic } = client
    const admin = await client.connect(client.kafka.admin())
    await client.send(
      ['10', '30', '20'].map((timestamp) => ({ partition: 0, value: timestamp, timestamp })),
    )
    const found: unknown[] = []
    for (const timestamp of [5, 15, 30, 31]) {
      const partitions = await admin.fetchTopicOffsetsByTimestamp(topic, timestamp)
      found.push(partitions.find(({ partition }) => partition === 0)!.offset)
    }
    const move = { groupId: topic, topic, partitions: [{ partition: 0, offset: '1' }] }
    await admin.setOffsets(move)
    const moved = await client.readOffsets()
    const values = await client.consume(await client.subscribe())
    await waitUntil(() => values.length === 2)
    const { groups } = await admin.listGroups()
    const listed = groups.filter(({ groupId }) => groupId === topic)
    return { found, moved, values, listed, whileRunning: await getOutcome(admin.setOffsets(move)) }
  },
}
