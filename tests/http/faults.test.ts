/** Tests HTTP requests and aborted calls under faults, and what checks and exports see of them. */

import { describe, expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { getRejectionCode } from '../../app/model/trace/message-endpoints.ts'
import {
  closeTestRunner,
  createTestRunner,
  observeRun,
  observeSweep,
} from '../fixtures/sweep-parity.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createHttpRunSpec, type HttpLabSources, runHttpLab } from './run-http-lab.ts'

const server = `import { handle, self, serve, sleep } from 'orrery'
let count = 0
handle('wait', (ms) => sleep(ms).then(() => ms))
serve(async (request) => {
  const number = ++count
  await sleep(10)
  return new Response(self.instance + ' ' + number)
}, { concurrency: 1 })`

const tell = `const tell = (pending) => pending.then(
  async (value) => log(value instanceof Response ? value.status + ' ' + await value.text() : value),
  (error) => log(error.name + ' ' + (error.cause?.code ?? error.message)))\n`

const run = (client: string, spec: Partial<RunSpec> = {}, more: Partial<HttpLabSources> = {}) =>
  runHttpLab(supervisor, { server, client: tell + client, ...more }, spec)

const link = { from: 'client', to: 'server', nth: 1 }
const timedOut = 'TimeoutError The operation was aborted due to timeout'
const twice = `for (const id of [1, 2])
  await tell(fetch('http://server/orders/' + id, { signal: AbortSignal.timeout(100) }))`

test.each<[string, Fault, string[]]>([
  ['a dropped request', { kind: 'drop', ...link }, [timedOut, '200 server 1']],
  [
    'a dropped response',
    { kind: 'drop', from: 'server', to: 'client', nth: 1 },
    [timedOut, '200 server 2'],
  ],
  ['a duplicate', { kind: 'duplicate', ...link }, ['200 server 1', '200 server 3']],
  ['a delay', { kind: 'delay', ...link, byMs: 500 }, [timedOut, '200 server 1']],
  [
    'a crash of the server',
    { kind: 'crash', target: 'server', when: { atMs: 15 } },
    ['TypeError UND_ERR_SOCKET', 'TypeError ECONNREFUSED'],
  ],
  [
    'a partition, which discards the aborted request',
    { kind: 'partition', a: 'client', b: 'server', fromMs: 0, untilMs: 105 },
    [timedOut, '200 server 1'],
  ],
  [
    'a crash point',
    {
      kind: 'crash',
      target: 'client',
      when: { side: 'before', point: 'call:GET /orders/:id', nth: 2 },
    },
    ['200 server 1'],
  ],
])('applies %s', async (_, fault, expected) => {
  const { result, logs } = await run(twice, { faults: [fault] })
  expect([result.error, logs]).toEqual([null, expected])
})

test.each([
  [400, 'failed'],
  [100, 'ok'],
])('a start of %i ms before serve() gives a load the result %s', async (startupMs, outcome) => {
  const { result, findRows } = await run(
    '',
    {},
    {
      server: `import { serve, sleep } from 'orrery'
await sleep(${startupMs})
serve(() => new Response())`,
      load: "burst({ to: 'server', method: 'GET /', size: 2, startMs: 10, http: () => ({}) })",
    },
  )
  expect(result).toMatchObject({ error: null, uncaught: [], remarks: [] })
  expect(findRows(outcome === 'ok' ? EventKind.reply : EventKind.fail)).toHaveLength(2)
})

describe.each(['simulation', 'threads'] as const)('on the host %s', (host) => {
  test('addresses instances, names routes, and reports unknown hosts', async () => {
    const { result, logs, trace, findRows } = await run(
      `await tell(fetch('http://server-2:80/users/ada'))
await tell(fetch('http://' + instances('server')[0] + '/files/a/b.png?v=1'))
await tell(fetch('https://server#2/v1/orders/o-17/items'))
await tell(fetch('http://server-3/'))
await tell(fetch('http://client/'))`,
      { host },
      { replicas: 2, endMs: 2_000 },
    )
    expect(logs).toEqual([
      ...['200 server#2 1', '200 server#1 1', '200 server#2 2'],
      ...['TypeError ENOTFOUND', 'TypeError ECONNREFUSED'],
    ])
    const sent = findRows(EventKind.send).filter((row) => trace.name(row) !== 'go')
    expect(sent.map((row) => `${trace.line(row)} ${trace.name(row)}`)).toEqual([
      ...['6 GET /users/:name', '7 GET /files/*', '8 GET /v1/orders/:id/items', '10 GET /'],
    ])
    expect(result.remarks).toMatchObject([
      { line: 9, message: expect.stringContaining("the host 'server-3' is not a service") },
      {
        line: 10,
        message: expect.stringMatching(/^client was not listening when GET \/ .*listen\(\)/),
      },
    ])
    expect(result.uncaught).toEqual([])
  })

  test('aborts calls and removes their listeners', async () => {
    const { result, logs, trace, findRows } = await run(
      `await tell(call('server', 'wait', 1, { signal: AbortSignal.abort(new RangeError('early')) }))
await tell(call('server', 'wait', 900, { signal: AbortSignal.timeout(5) }))
const controller = new AbortController(), { signal } = controller
let listeners = 0
signal.addEventListener = (...args) => (listeners++, EventTarget.prototype.addEventListener.apply(signal, args))
signal.removeEventListener = (...args) => (listeners--, EventTarget.prototype.removeEventListener.apply(signal, args))
await tell(call('server', 'wait', 2, { signal }))
log(listeners)
// The first of these reuses the pooled call above, which the signal must no longer affect.
const pending = [call('server', 'wait', 50), call('server', 'wait', 900, { signal })].map(tell)
controller.abort(new RangeError('late'))
await Promise.all(pending)
log(listeners)`,
      { host },
      { endMs: 2_000 },
    )
    expect([result.error, result.remarks]).toEqual([null, []])
    expect(logs).toEqual(['RangeError early', timedOut, '2', '0', 'RangeError late', '50', '0'])
    const codes = findRows(EventKind.reject).map((row) => getRejectionCode(trace, row))
    expect(codes).toEqual(['timeout', 'aborted'])
  })

  test('responds with 500 and reports a programming error in a handler', async () => {
    const broken = `import { serve } from 'orrery'
serve((request) => {
  if (request.method === 'GET') return request.missing.field
  return { ok: true }
})`
    const client = `await tell(fetch('http://server/a'))
await tell(fetch('http://server/a', { method: 'PUT' }))`
    const { result, logs } = await run(client, { host }, { server: broken, endMs: 1_500 })
    expect(logs).toEqual(['500 ', '500 '])
    expect(result.uncaught).toMatchObject([
      { file: 'server.ts', line: 3, handler: 'GET /a', thrown: true },
      {
        line: 2,
        message: expect.stringContaining('must return a Response, but returned an object'),
      },
    ])
  })
})

test('aborts a call in a handler that is compiled to a generator', async () => {
  const { logs } = await runHttpLab(supervisor, {
    server,
    client: `for (const signal of [AbortSignal.abort(), AbortSignal.timeout(5)]) {
  try { await call('server', 'wait', 50, { signal }) } catch (error) { log(error.name) }
}`,
  })
  expect(logs).toEqual(['AbortError', 'TimeoutError'])
})

test('limits the concurrency of all routes together', async () => {
  const { trace, findRows } = await run(
    "await Promise.all(['a', 'b'].map((path) => fetch('http://server/' + path)))",
  )
  expect(findRows(EventKind.resume).map((row) => trace.time(row) / 1000)).toEqual([22, 32])
})

test('bounds the number of route names', async () => {
  const { trace } = await run(
    `const toWord = (n) => String(n).replace(/\\d/g, (digit) => 'abcdefghij'[digit])
for (let n = 0; n < 100; n++) void fetch('http://server/tags/' + toWord(n))
for (let n = 0; n < 300; n++) void fetch('http://server/' + toWord(n) + '/x')`,
  )
  const names = trace.names.filter((name) => name.startsWith('GET '))
  expect(names).toHaveLength(101)
  expect(names).toEqual(expect.arrayContaining(['GET /tags/b', 'GET /tags/*', 'GET /*']))
})

test('gives the same results in a sweep as in single runs', async () => {
  const spec = createHttpRunSpec({
    server: `import { serve } from '@hono/node-server'
import { Hono } from 'hono'
let count = 0
const app = new Hono().get('/orders/:id', (c) => c.json(++count, Math.random() < 0.3 ? 503 : 200))
serve({ fetch: app.fetch, port: 80 })`,
    client: tell + twice,
    checks:
      "always('no 5xx', (run) => run.calls('server').filter((it) => it.http.status >= 500).map(({ event }) => ({ event, because: '5xx' })))",
  })
  const [sweepHost, runHost] = [createTestRunner(), createTestRunner()]
  try {
    const swept = await observeSweep(sweepHost, spec, 8)
    for (let seed = 8; seed >= 1; seed--) {
      expect(swept.runs[seed - 1]).toEqual((await observeRun(runHost, { ...spec, seed })).run)
    }
    expect(swept.result.violations).toBeGreaterThan(0)
    expect(swept.result.violations).toBeLessThan(8)
  } finally {
    closeTestRunner(sweepHost)
    closeTestRunner(runHost)
  }
})
