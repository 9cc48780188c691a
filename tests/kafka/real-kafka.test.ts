/** Compares the in-process broker and its listener in a live lab with Apache Kafka. */

import { readdirSync, readFileSync } from 'node:fs'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { useAmqpLabs } from '../amqp/amqp-lab.ts'
import { serveLab } from '../live/serve-lab.ts'
import { requires } from '../support/prerequisites.ts'
import { hasKafka, PrivateKafka } from './private-kafka.ts'
import { Client, getOutcome } from './programs/client.ts'
import { crashProgramName, programNames, runProgram } from './programs/run-program.ts'

const folder = new URL('./programs/', import.meta.url)
const code = Object.fromEntries(
  readdirSync(folder).map((file) => [`lib/${file}`, readFileSync(new URL(file, folder), 'utf8')]),
)

const undisturbedNames = programNames.filter((name) => name !== crashProgramName)

describe.runIf(requires(hasKafka, 'Apache Kafka'))('Apache Kafka', { timeout: 180_000 }, () => {
  const run = useAmqpLabs()
  let kafka: PrivateKafka
  const results = new Map<string, Promise<string>>()

  function runOnKafka(name: string): Promise<string> {
    const result =
      results.get(name) ?? runProgram(kafka.address, name, () => kafka.crashAndRestart())
    results.set(name, result)
    return result
  }

  beforeAll(async () => {
    kafka = await PrivateKafka.start({
      // The manual names these differences from Kafka's defaults.
      'group.initial.rebalance.delay.ms': 20,
      'log.retention.ms': -1,
      'log.retention.check.interval.ms': 500,
      'log.initial.task.delay.ms': 0,
    })
    await kafka.createTopics(programNames)
    // Kafka refuses the first request for a producer ID while it reserves a block of them.
    const client = new Client(kafka.address, crashProgramName, async () => {})
    await client.connect(client.kafka.producer({ idempotent: true }))
    await client.close()
    // The programs run together, because several wait for a timeout.
    await Promise.allSettled(undisturbedNames.map(runOnKafka))
  }, 300_000)
  afterAll(() => kafka?.stop())

  test.each(programNames)('agrees on %s', async (name) => {
    const app = `import { log, sleep } from 'orrery'
import { runProgram } from './lib/run-program.ts'
const observed = await runProgram('localhost:9092', '${name}', () => sleep(4_000 - performance.now()))
for (const part of observed.match(/.{1,200}/gs)) log(part)`
    const { result, texts } = await run({
      services: { app },
      topics: `'${name}': { partitions: 3 }`,
      faults:
        name === crashProgramName ? "crash('broker').at(2_000, { restartAfterMs: 1_000 })" : '',
      calls: 0,
      endMs: 60_000,
      spec: { code },
    })
    expect(result).toMatchObject({ error: null, uncaught: [] })
    const expected = await runOnKafka(name)
    expect(JSON.parse(texts.join(''))).toEqual(JSON.parse(expected))
  })

  test('agrees on every program in a live lab, whose run replays', { tags: ['slow'] }, async () => {
    const lab = await serveLab('stream-windows')
    const client = new Client(lab.kafka, '', async () => {})
    const admin = await client.connect(client.kafka.admin())
    await admin.createTopics({ topics: programNames.map((topic) => ({ topic, numPartitions: 3 })) })
    await client.close()
    async function crashBroker(): Promise<void> {
      await lab.type('crash broker')
      await lab.type('restart broker')
    }
    async function compare(name: string): Promise<void> {
      const observed = JSON.parse(await runProgram(lab.kafka, name, crashBroker))
      expect.soft(observed, name).toEqual(JSON.parse(await runOnKafka(name)))
    }
    // More programs at a time would exceed the limit on connections.
    const waiting = [...undisturbedNames]
    const work = async (): Promise<void> => {
      while (waiting.length > 0) await compare(waiting.shift()!)
    }
    await Promise.all(Array.from({ length: 5 }, work))
    await compare(crashProgramName)
    await lab.stop()
  })

  // simulation.test.ts tests the warnings about the remaining differences.
  test('refuses what the simulation accepts with a warning', async () => {
    const client = new Client(kafka.address, 'undeclared', async () => {})
    const admin = await client.connect(client.kafka.admin())
    const create = (config: object) =>
      getOutcome(admin.createTopics({ topics: [{ topic: 'refused', ...config }] }))
    const outcome = await create({ configEntries: [{ name: 'unknown', value: '1' }] })
    await client.close()
    expect(outcome).toBe('INVALID_CONFIG')
  })

  test('counts the retention period from the timestamp of a record', async () => {
    const client = new Client(kafka.address, 'old-records', async () => {})
    const admin = await client.connect(client.kafka.admin())
    const configEntries = [{ name: 'retention.ms', value: '3600000' }]
    const topics = [{ topic: client.topic, numPartitions: 1, configEntries }]
    await admin.createTopics({ topics, waitForLeaders: false })
    await client.send([{ value: 'a', timestamp: '10' }])
    await expect
      .poll(() => admin.fetchTopicOffsets(client.topic), { timeout: 60_000 })
      .toMatchObject([{ low: '1' }])
    await client.close()
  })
})
