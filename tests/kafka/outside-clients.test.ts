/** Other clients than kafkajs use a live lab, and observe the same as on Apache Kafka. */

import { exec, execFile } from 'node:child_process'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterAll, describe, expect, test } from 'vitest'
import { serveLab } from '../live/serve-lab.ts'
import { requires } from '../support/prerequisites.ts'
import { buildProject, hasToolchain } from '../support/toolchains.ts'
import { hasKafka, PrivateKafka } from './private-kafka.ts'

const group = {
  offsets: ['0@0', '1@0', '0@1', '1@1', '0@2', '1@2'],
  values: ['a0', 'a1', 'b0', 'b1', 'c0', 'c1'],
  committed: [3, 3],
}
const codecs = ['gzip', 'snappy', 'lz4', 'zstd']

const clients = {
  python: {
    command: '.venv/bin/python observe.py',
    expected: {
      group,
      codecs: codecs.map((codec) => [codec, true, "[('h', b'\\xff'), ('n', None)]"]),
      admin: {
        created: ['ok', 'TOPIC_ALREADY_EXISTS', 'INVALID_REPLICATION_FACTOR'],
        lowWatermark: 1,
        withoutKey: ['INVALID_RECORD'],
        tooLarge: ['MSG_SIZE_TOO_LARGE'],
      },
      wrongPassword: '_AUTHENTICATION',
    },
    refusals: [
      'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
      'TOPIC_DELETION_DISABLED',
      ...Array(4).fill('POLICY_VIOLATION'),
      '_FATAL',
    ],
  },
  java: {
    command: "java -XX:TieredStopAtLevel=1 -cp 'target/classes:target/dependency/*' Observe",
    expected: {
      group,
      codecs: codecs.map((codec) => [codec, true]),
      admin: {
        created: ['ok', 'TopicExistsException', 'InvalidReplicationFactorException'],
        lowWatermark: 1,
        withoutKey: 'InvalidRecordException',
        tooLarge: 'RecordTooLargeException',
      },
      wrongPassword: 'SaslAuthenticationException',
    },
    refusals: [
      'TransactionalIdAuthorizationException',
      'TopicDeletionDisabledException',
      ...Array(9).fill('PolicyViolationException'),
      // For a reassignment, the client ignores an error that applies to the whole request.
      'UnknownServerException',
      ...Array(6).fill('PolicyViolationException'),
      'UnsupportedVersionException',
    ],
  },
}

let kafka: Promise<PrivateKafka> | undefined
afterAll(async () => (await kafka)?.stop())

describe.for(['python', 'java'] as const)(
  '%s',
  { tags: ['slow'], timeout: 600_000 },
  (language) => {
    const { command, expected, refusals } = clients[language]
    const isInstalled = hasToolchain(language)

    async function observe(...args: string[]): Promise<unknown> {
      const cwd = buildProject(language, path.join(import.meta.dirname, 'clients', language))
      const line = `exec ${command} ${args.join(' ')}`
      return JSON.parse((await promisify(exec)(line, { cwd, timeout: 120_000 })).stdout)
    }

    test.runIf(isInstalled)('uses a live lab, whose run replays', async () => {
      const lab = await serveLab('stream-windows')
      expect(await observe(lab.kafka)).toEqual(expected)
      expect(await observe(lab.kafka, 'missing')).toEqual(refusals)
      await lab.waitFor(/Kafka transactions are not available/)
      for (const api of ['DeleteTopics', 'DescribeUserScramCredentials'])
        await lab.waitFor(new RegExp(`The Kafka API ${api} is not available`))
      await lab.waitFor(/Set group.protocol to classic/)
      await lab.stop()
    })

    test.runIf(isInstalled && requires(hasKafka, 'Apache Kafka'))(
      'observes the same on Apache Kafka',
      async () => {
        kafka ??= PrivateKafka.start({ 'group.initial.rebalance.delay.ms': 20 })
        expect(await observe((await kafka).loginUrl)).toEqual(expected)
      },
    )
  },
)

test.runIf(hasToolchain('go'))(
  'kafka-go writes to a live lab and reads from it',
  {
    tags: ['slow'],
    timeout: 600_000,
  },
  async () => {
    const folder = buildProject('go', path.join(import.meta.dirname, 'clients', 'go'))
    const lab = await serveLab('stream-windows')
    const { stdout } = await promisify(execFile)(path.join(folder, 'program'), [lab.kafka])
    expect(stdout).toBe('one\none\n')
    await lab.stop()
  },
)
