/** Follows the READMEs of the examples for Kafka Streams and Kafka Connect. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Admin } from 'kafkajs'
import { describe, expect, onTestFinished, test } from 'vitest'
import { serveLab } from '../live/serve-lab.ts'
import { runCommand } from '../support/run-command.ts'
import { createTestFolder } from '../support/temporary-files.ts'
import { hasToolchain, javaVariables } from '../support/toolchains.ts'
import { Client, sleep } from './programs/client.ts'

const hasJava = hasToolchain('java')

const patience = { timeout: 150_000, interval: 250 }

async function createExample(template: string) {
  const folder = path.join(createTestFolder('orrery-example-test-'), 'example')
  expect((await runCommand('new', folder, '--template', template)).code).toBe(0)
  const readme = readFileSync(path.join(folder, 'README.md'), 'utf8')
  const listBlocks = (language: string): string[] =>
    [...readme.matchAll(/```(\w+)\n(.*?)```/gs)].flatMap((it) => (it[1] === language ? it[2]! : []))
  // The first two blocks start the lab and name its addresses.
  const [serve, , ...commands] = listBlocks('sh')
  expect(serve).toMatch(/ serve stream-windows\n$/)
  return { folder, commands, outputs: listBlocks('json') }
}

/** Stands for the README's second terminal. */
function openShell(cwd: string, variables: Record<string, string>) {
  const shell = spawn('sh', {
    cwd,
    env: { ...process.env, ...javaVariables, ...variables },
    detached: true,
  })
  const closed = once(shell, 'close')
  let output = ''
  let isOpen = true
  for (const stream of [shell.stdout, shell.stderr])
    stream.on('data', (text) => {
      output += text
    })
  onTestFinished(() => void (isOpen && process.kill(-shell.pid!, 'SIGKILL')))
  return {
    type: (commands: string | undefined) => shell.stdin.write(commands!),
    waitFor: (text: string) => expect.poll(() => output, patience).toContain(text),
    async finish(): Promise<void> {
      shell.stdin.end('kill $!\n')
      await closed
      isOpen = false
    },
  }
}

/** Returns the number of records that the Streams example would read again after a kill. */
async function countUncommitted(admin: Admin): Promise<number> {
  const topics = ['events', 'spike-counter-counts-repartition']
  const committed = await admin.fetchOffsets({ groupId: 'spike-counter', topics })
  let count = 0
  for (const { topic, partitions } of committed) {
    const [range] = await admin.fetchTopicOffsets(topic)
    count += Number(range!.high) - Number(partitions[0]!.offset)
  }
  return count
}

test.for(['kafka-streams', 'kafka-connect'])('the example %s is not a lab', async (template) => {
  const { folder } = await createExample(template)
  expect(existsSync(path.join(folder, 'pom.xml'))).toBe(true)
  expect(existsSync(path.join(folder, 'tsconfig.json'))).toBe(false)
})

describe.runIf(hasJava)('the README', { tags: ['slow'], timeout: 600_000 }, () => {
  test('of Kafka Streams counts in windows, and a kill loses no spike', async () => {
    const { folder, commands, outputs } = await createExample('kafka-streams')
    const [start, sendBurst, killAndRestart] = commands
    const lab = await serveLab('stream-windows')
    const shell = openShell(folder, { KAFKA_URL: lab.kafka, GATEWAY_URL: lab.http.gateway! })
    shell.type(start)
    await Promise.all([shell.waitFor('State: RUNNING'), sleep(12_000)])
    shell.type(sendBurst)
    const expected = outputs[0]!.trim().split('\n')
    for (const line of expected) await shell.waitFor(line)
    const client = new Client(lab.kafka, 'spike-counts', async () => {})
    onTestFinished(() => client.close())
    const counts = await client.consume(await client.subscribe())
    await expect.poll(() => counts, patience).toEqual(expect.arrayContaining(expected))
    expect(counts).toHaveLength(8)

    // Each further spike has its own machine, so a repetition cannot hide the loss of another.
    const machines = Array.from({ length: 60 }, (_, index) => `other-${index}`)
    for (const [index, machine] of machines.entries()) {
      if (index === 20) shell.type(killAndRestart)
      const body = JSON.stringify({ type: 'spike', id: machine, machine, atMs: 11_500 })
      const response = await fetch(`${lab.http.gateway}/events`, { method: 'POST', body })
      expect(response.status).toBe(202)
      await sleep(20)
    }
    const listCounted = (): string[] => [...new Set(counts.map((it) => JSON.parse(it).machine))]
    await expect.poll(() => listCounted().sort(), patience).toEqual(['press-1', ...machines].sort())
    const admin = await client.connect(client.kafka.admin())
    await expect.poll(() => countUncommitted(admin), { ...patience, interval: 2_000 }).toBe(0)
    const findLatest = (fromMs: number): number =>
      counts
        .map((it) => JSON.parse(it))
        .findLast((it) => it.machine === 'press-1' && it.fromMs === fromMs).count
    const earlierCount = findLatest(10_000)
    expect(findLatest(0)).toBeGreaterThanOrEqual(4)
    expect(earlierCount).toBeGreaterThanOrEqual(5)

    // After a commit, only the changelog has the earlier spikes.
    shell.type(killAndRestart)
    await expect.poll(() => findLatest(10_000), patience).toBe(earlierCount + 1)
    await shell.finish()
    await client.close()
    await lab.stop()
  })

  test('of Kafka Connect copies spikes from a file and alerts to a file', async () => {
    const { folder, commands, outputs } = await createExample('kafka-connect')
    const lab = await serveLab('stream-windows')
    const shell = openShell(folder, { KAFKA_URL: lab.kafka })
    const file = path.join(folder, 'alerts.jsonl')
    const readAlerts = (): string => (existsSync(file) ? readFileSync(file, 'utf8') : '')
    shell.type(commands[0])
    await expect.poll(readAlerts, patience).toBe(outputs[0])
    shell.type(commands[1])
    await expect.poll(readAlerts, patience).toBe(outputs.join(''))
    await shell.finish()
    await lab.stop()
  })
})
