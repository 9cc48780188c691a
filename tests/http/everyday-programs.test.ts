/** Runs everyday programs, and tests the warnings about mistakes that the network would hide. */

import { expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { everydayPrograms } from './everyday-programs.ts'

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

test('a request to a wrong port is refused', async () => {
  expect(await run({ api: createClient("get('http://web')"), web: twoServers })).toEqual({
    value: 'ECONNREFUSED',
    warnings: [],
  })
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

const headerEcho = `import { serve } from '@hono/node-server'
  serve({ fetch: (request) => Response.json(Object.fromEntries(request.headers)), port: 3000 })`

const proxy = `import { serve } from '@hono/node-server'
  serve({ fetch: ({ headers }) => fetch('http://web:3000', { headers }), port: 3000 })`

test.each(['web', 'proxy'])('a request to %s has the default headers of fetch', async (host) => {
  const api = createClient(
    `JSON.parse(await get('http://${host}:3000', { headers: { accept: 'text/csv' } }))`,
  )
  expect((await run({ api, proxy, web: headerEcho })).value).toEqual({
    accept: 'text/csv',
    'accept-encoding': 'gzip, deflate',
    'accept-language': '*',
    connection: 'keep-alive',
    host: 'web:3000',
    'sec-fetch-mode': 'cors',
    'user-agent': 'node',
  })
})

test.each([
  ['Date', expect.stringContaining("has no 'date' header")],
  ['ETag', null],
])("reads the absent header %s of the SDK's serve", async (name, value) => {
  const api = createClient(`fetch('http://web:3000')
    .then(({ headers }) => headers.get('${name}')).catch(({ message }) => message)`)
  const web = "import { serve } from 'orrery'\nserve(() => new Response('a'))"
  expect((await run({ api, web })).value).toEqual(value)
})

test('axios receives the default headers of @hono/node-server', async () => {
  const api = `import axios from 'axios'
    ${createClient("Object.keys((await axios.get('http://web:3000')).headers).sort()")}`
  expect(await run({ api, web: headerEcho })).toEqual({
    value: ['connection', 'content-length', 'content-type', 'date', 'keep-alive'],
    warnings: [],
  })
})

test('events.once stops waiting when its signal aborts, and leaves no listener', async () => {
  const api = `import { EventEmitter, once } from 'node:events'
    import { performance } from 'node:perf_hooks'
    ${createClient(`{
      const replies = new EventEmitter()
      const wait = (name, signal = AbortSignal.timeout(50)) => once(replies, name, { signal }).catch((error) => error.name)
      const startMs = performance.now()
      setTimeout(() => replies.emit('a', 1, 2), 10)
      setTimeout(() => replies.emit('error', new RangeError()), 70)
      const results = [await wait('a'), await wait('b'), await wait('c'), await wait('d', AbortSignal.abort())]
      return [...results, replies.eventNames(), performance.now() - startMs]
    }`)}`
  expect(await run({ api })).toEqual({
    value: [[1, 2], 'AbortError', 'RangeError', 'AbortError', [], 70],
    warnings: [],
  })
})

test('formats dates and file names as Node.js does', async () => {
  const times = [0, 43_200_000, 1_741_100_765_000, -7e13, Number.NaN]
  const api = `import path from 'node:path'
    ${createClient(`[path.basename('a/b.csv', '.csv'), ...[${times}].map((ms) => new Date(ms).toLocaleString())]`)}`
  const dates = times.map((ms) => new Date(ms).toLocaleString('en-US', { timeZone: 'UTC' }))
  expect((await run({ api })).value).toEqual(['b', ...dates])
})
