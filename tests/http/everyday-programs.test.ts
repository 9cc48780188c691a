/** Runs everyday programs, and tests the warnings about mistakes that the network would hide. */
import { afterAll, expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { createRealSupervisor } from '../support/build.ts'
import { everydayPrograms } from './everyday-programs.ts'

const supervisor = createRealSupervisor()
afterAll(() => supervisor.close())

async function run(services: Readonly<Record<string, string>>, faults: RunSpec['faults'] = []) {
  const app = `import { call, handle, log } from 'orrery'
    handle('go', async (n) => n === 3 && log(JSON.stringify(await call('api', 'run'))))`
  const all = Object.entries({ app, ...services })
  const files = Object.fromEntries(all.map(([name, code]) => [`${name}.ts`, code]))
  const declared = `{ ${all.map(([name]) => `${name}: {}`).join(', ')} }`
  const { result, logs } = await runProgram(supervisor, {
    ...createProgramSpec(files, declared, 15_000),
    faults,
  })
  expect(result).toMatchObject({ error: null, uncaught: [] })
  const value: unknown = JSON.parse(logs.find(({ instance }) => instance === 'app')!.text)
  return { value, warnings: result.remarks }
}

test.each(everydayPrograms)('$title', async ({ services, faults, expected, warning }) => {
  const { value, warnings } = await run(services, faults)
  if (expected !== undefined) expect(value).toEqual(expected)
  expect(warnings.map(({ message }) => message)).toEqual(
    warning ? [expect.stringMatching(warning)] : [],
  )
})

const createClient = (body: string): string => `import { handle, sleep } from 'orrery'
  const get = (url, options) => fetch(url, options).then((it) => it.text(), (error) => error.cause?.code ?? error.name)
  handle('run', async () => ${body})`

const twoServers = `import { serve } from '@hono/node-server'
  import { createServer } from 'node:http'
  serve({ fetch: () => new Response(String(metrics.listening)), port: 3000 })
  const metrics = createServer((req, res) => { res.end('metrics'); metrics.close() }).listen(9100)`

test('each port has its own server, which closes independently', async () => {
  const api = createClient(
    "[await get('http://web:3000'), await get('http://web:9100'), await get('http://web:3000')]",
  )
  expect(await run({ api, web: twoServers })).toEqual({
    value: ['true', 'metrics', 'false'],
    warnings: [],
  })
})

test('warns at the request that uses a wrong port', async () => {
  const message = expect.stringMatching(
    /port 80, but web listens on port 3000 and 9100.*http:\/\/web:3000/,
  )
  expect(await run({ api: createClient("get('http://web')"), web: twoServers })).toMatchObject({
    value: 'true',
    warnings: [{ file: 'api.ts', line: 2, message }],
  })
})

test.each([
  ['{}', 'ECONNRESET', 1],
  ['{ signal: AbortSignal.timeout(10_000) }', 'ECONNRESET', 1],
  ['{ signal: AbortSignal.timeout(1_000) }', 'TimeoutError', 0],
])('fetch with %s meets a partition', async (options, code, count) => {
  const { value, warnings } = await run(
    { api: createClient(`get('http://web:3000', ${options})`), web: twoServers },
    [{ kind: 'partition', a: 'api', b: 'web', fromMs: 100, untilMs: 14_000 }],
  )
  expect([value, warnings.length]).toEqual([code, count])
})

test('does not warn about a burst that the broker has confirmed', async () => {
  const exporter = `import amqp from 'amqplib'
    const channel = await (await amqp.connect('amqp://broker')).createConfirmChannel()
    await channel.assertQueue('rows')
    for (let n = 0; n < 60; n++) channel.sendToQueue('rows', Buffer.alloc(100_000, 'x'))
    await channel.waitForConfirms()
    process.exit(0)`
  expect((await run({ api: createClient('1'), exporter })).warnings).toEqual([])
})
