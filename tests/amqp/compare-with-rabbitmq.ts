/** Executes the same operations in the simulation and on a RabbitMQ server. */
import { readFileSync } from 'node:fs'
import amqp from 'amqplib'
import { beforeAll, expect, test } from 'vitest'
import type { useAmqpLabs } from './amqp-lab.ts'
import { executeOperations, type Operation } from './execute-operations.ts'
import { drawOperations } from './random-operations.ts'
import { scriptedOperations, version4Operations } from './scripted-operations.ts'

/** Set the variable to compare more random sequences. */
const sequenceCount = Number(process.env.ORRERY_AMQP_SEQUENCES ?? 20)
const executor = readFileSync(new URL('./execute-operations.ts', import.meta.url), 'utf8')

/** Defines the tests, which need RabbitMQ 4. */
export function compareWithRabbitMq(
  run: ReturnType<typeof useAmqpLabs>,
  getUrl: () => string,
): void {
  let lastPrefix = 0
  let version = ''
  beforeAll(async () => {
    const client = await amqp.connect(getUrl())
    version = client.connection.serverProperties.version
    await client.close()
  })

  /** If RabbitMQ's result differs, it gets more time after each operation, in case it was slow. */
  async function compare(operations: readonly Operation[]): Promise<void> {
    const addPrefix = (prefix: string) => JSON.stringify(operations).replaceAll('$', prefix)
    const app = `import { log } from 'orrery'
${executor}
for (const line of await executeOperations('amqp://rabbitmq', ${addPrefix('s000.')}, 0)) log(line)`
    const { result, texts: logged } = await run({
      services: { app },
      calls: 0,
      endMs: 60_000,
    })
    // RabbitMQ 4.3 added this header.
    const lacksHeader = /^4\.[0-2]\./.test(version)
    const texts = logged.map((line) =>
      lacksHeader ? line.replace(/"x-acquired-count":\d+,?/, '') : line,
    )
    expect(result).toMatchObject({ error: null, uncaught: [] })
    let real: string[] = []
    for (const quietMs of [0, 20, 150]) {
      const prefix = `s${(++lastPrefix).toString(36).padStart(3, '0')}.`
      const lines = await executeOperations(getUrl(), JSON.parse(addPrefix(prefix)), quietMs)
      real = lines.map((line) => line.replaceAll(prefix, 's000.'))
      if (real.join() === texts.join()) break
    }
    expect(texts).toEqual(real)
  }

  test.each(Object.entries({ ...scriptedOperations, ...version4Operations }))(
    'agrees on %s',
    (_, operations) => compare(operations),
  )

  test.each(Array.from({ length: sequenceCount }, (_, index) => index + 1))(
    'agrees on the random sequence %i',
    (seed) => compare(drawOperations(seed, 100)),
  )
}
