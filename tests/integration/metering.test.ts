/** Tests the costs and limits of metered services and of a broker with limited capacity. */

import { describe, expect, test } from 'vitest'
import type { MeterSpec } from '../../app/model/sdk/orrery.d.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { CommitTimes } from '../../app/simulation/postgres/backends/commit-times.ts'
import { runProgram } from '../libraries/run-program.ts'
import { createMeteredSpec, formatMeter } from '../support/metered-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const sdk = `import { call, consume, db, enqueue, every, handle, log, platform, publish, serve, sleep, state } from 'orrery'\n`

type Lab = Partial<Parameters<typeof createMeteredSpec>[0]> & { readonly api?: string }

/** Runs `code` as the service `api`. `lab.api` is the source of its other options. */
async function run(code: string, costs: Partial<MeterSpec>, lab: Lab = {}) {
  const spec = createMeteredSpec({
    ...lab,
    services: `api: { meter: ${formatMeter(costs)}, ${lab.api ?? ''} }, ${lab.services ?? ''}`,
    files: { 'api.ts': sdk + code, ...lab.files },
  })
  const { result, trace, texts } = await runProgram(supervisor, spec)
  const workMs: number[] = []
  const crashes: unknown[] = []
  for (let row = 1; row <= trace.count; row++) {
    if (trace.kind(row) === EventKind.work) workMs.push(trace.value(row) / 1000)
    if (trace.kind(row) === EventKind.crash) crashes.push(trace.payload(row))
  }
  return { error: result.error?.message, metrics: result.metrics, texts, workMs, crashes }
}

const media = {
  services: 'media: {}',
  files: {
    'media.ts': `${sdk}handle('transcode', () => performance.now()); serve(() => new Response('ok'))`,
  },
}

describe('requests and sends', () => {
  test('charges for a request, its bytes, and a large reply', async () => {
    // A string of 1,995 characters is encoded in 2,000 bytes.
    const client = "await time('size', 'x'.repeat(1995)); await time('large')"
    const code = "handle('size', (text) => text.length); handle('large', () => 'x'.repeat(2995))"
    const { texts, workMs } = await run(code, { requestMs: 5, kilobyteMs: 1 }, { client })
    expect(texts).toEqual(['7 1995', `5.001 ${'x'.repeat(200)}`])
    expect(workMs).toEqual([7, 5.001, 3])
  })

  test('charges for every way of sending and receiving, and does not delay a send', async () => {
    const code = `consume('jobs', () => {})
serve(() => new Response('ok'))
handle('go', async () => {
  const sentAt = await call('media', 'transcode')
  await fetch('http://api/')
  await enqueue('jobs', {})
  await publish('news', {})
  return sentAt
})`
    const costs = { requestMs: 5, sendMs: 1, externalServices: ['media'] }
    const { texts, workMs } = await run(code, costs, media)
    expect(texts).toEqual(['12 105'])
    expect(workMs).toEqual([5, 1, 1, 5, 1, 5, 1])
  })

  test('spends callCpuMs before the call is sent', async () => {
    const code = "handle('go', () => call('media#1', 'transcode', 1, { timeoutMs: 50 }))"
    const costs = { externalServices: ['media'], callCpuMs: { 'media.transcode': 200 } }
    const client = "await Promise.all([time('go'), time('go')])"
    expect((await run(code, costs, { ...media, client })).texts).toEqual(['200 300', '400 500'])
  })

  test.each([
    ["call('media', 'transcode')", /'media' is not part of your design.*system\.ts/],
    ["call('media#1', 'transcode')", /'media' is not part of your design/],
    ["fetch('http://media-1/')", /'media' is not part of your design/],
    ["platform.start('api')", /platform\.start is not available.*system\.ts/],
    ["platform.stop('media')", /platform\.stop is not available/],
    ["publish('news', {})", /no broker.*system\.ts/],
    ["consume('jobs', () => {})", /no broker.*system\.ts/],
  ])('refuses %s when it is used', async (expression, message) => {
    const { texts } = await run(`handle('go', () => ${expression})`, { broker: false }, media)
    expect(texts).toEqual([expect.stringMatching(message)])
  })

  test('rejects invalid options and other hosts', async () => {
    expect((await run('', { sendMs: -1 })).error).toMatch(/number for sendMs, but has -1/)
    expect((await run('', { externalServices: ['x'] })).error).toMatch(/array of service names/)
    expect((await run('', {}, { options: 'broker: {},' })).error).toMatch(/number for messageMs/)
    expect((await run('$meter.step()', {})).error).toMatch(/`\$meter` is reserved/)
    const services = `api: { meter: ${formatMeter()} }`
    const spec = createMeteredSpec({ services, files: { 'api.ts': '' } })
    const { result } = await runProgram(supervisor, { ...spec, host: 'threads' })
    expect(result.error?.message).toMatch(/Metering .* is not supported on real threads/)
  })
})

const createDatabaseLab = (options = '') => ({
  api: "database: 'main'",
  options: `database: { linkMs: 1, statementMs: 6, rowMs: 0, commitMs: 10, ${options} },`,
})
const table = "await db.migrate('create table t (n int)')\n"

describe('databases', () => {
  const lab = createDatabaseLab()

  test('charges for statements and commits, and waits for the standby', async () => {
    const code = `import pg from 'pg'
${table}const pool = new pg.Pool()
handle('db', async (sql) => { await db.query(sql) })
handle('pg', async (sql) => { await pool.query(sql) })
handle('tx', async (sql) => { await db.transaction((tx) => tx.query(sql)) })`
    const client = `const write = 'with w as (insert into t values (1) returning n) select * from w'
await time('db', 'select 1')
await Promise.all([time('db', write), sleep(17).then(() => time('db', 'select 1'))])
await time('tx', write)
await time('pg', write)`
    const costs = { sendMs: 1, commitWaitMs: 20 }
    const { texts, workMs, metrics } = await run(code, costs, { ...lab, client })
    const commits = new CommitTimes(10_000, 1)
    const addCommit = (ms: number) => expect.closeTo(ms + commits.next(1).durationUs / 1000)
    expect(texts.map(Number)).toEqual([8, 8, addCommit(28), addCommit(44), addCommit(30)])
    expect(workMs).toEqual(Array(8).fill(1))
    expect(metrics['database/main.busyMs']?.count).toBeCloseTo(8 * 6 + 3 * 10)
  })

  test('refuses SQL that is not durable', async () => {
    const code = `import pg from 'pg'
handle('db', async (sql) => { await db.query(sql) })
handle('pg', async (sql) => { await new pg.Pool().query(sql) })`
    const client = `await time('db', 'create unlogged table u (n int)')
await time('pg', 'create /* fast */ temp table u (n int)')
await time('db', 'set synchronous_commit = off')
await time('db', "select 'unlogged' as temp")`
    expect((await run(code, {}, { ...lab, client })).texts).toEqual([
      expect.stringContaining('Unlogged tables are not available'),
      expect.stringContaining('Temporary tables are not available'),
      expect.stringContaining('synchronous_commit is not available'),
      '8',
    ])
  })
})

test('gives a retry and a nested query separate connections', async () => {
  const code = `handle('slow', async () => { await db.transaction(() => sleep(1500)) })
handle('nested', () => db.transaction(() => db.query('select 1')).then(() => 'ok'))`
  const client = `await Promise.all([time('slow'), sleep(100).then(() => time('slow'))])
await time('nested')`
  const { texts } = await run(code, {}, { ...createDatabaseLab(), client })
  expect(texts).toEqual(['1516', '1516', '24 ok'])
})

describe('partitions', () => {
  test('delays statements, results, and publishes of one instance until they heal', async () => {
    const code = `handle('query', async () => { await db.query('select 1') })
handle('publish', () => publish('news', {}))`
    const client = `await time('query'); await time('query')
await sleep(1000 - performance.now()); await time('query')
await sleep(2000 - performance.now()); await time('publish'); await time('publish')`
    const faults = `partition('api#1', 'database/main').from(50).until(400),
partition('database/main', 'api').from(1003).until(1500),
partition('api#2', 'broker').from(1900).until(2100)`
    const lab = { ...createDatabaseLab(), api: "database: 'main', replicas: 2", client, faults }
    const { texts, error } = await run(code, {}, lab)
    expect(error).toBeUndefined()
    expect(texts).toEqual(['308', '8', '501', '100', '0'])
  })
})

describe('broker capacity', () => {
  const options = 'broker: { messageMs: 2, kilobyteMs: 1, storageKb: 2.5 },'
  const code = `handle('go', () => enqueue('jobs', 'x'.repeat(995)))
handle('drain', () => { consume('jobs', () => {}) })`

  test('accepts one publish at a time, and refuses while the storage is full', async () => {
    const client = `await Promise.all([1, 2, 3, 4].map(() => time('go')))
await time('drain'); await sleep(10); await time('go')`
    const { texts, metrics } = await run(code, {}, { options, client })
    const refusal = expect.stringMatching(/^12 .*storage is full \(3\.0 kB of 2\.5 kB\)/)
    expect(texts).toEqual(['3', '6', '9', refusal, '0', '3'])
    expect(metrics['broker.busyMs']?.count).toBe(15)
  })

  test('appends to a log at its own cost, without using the storage for messages', async () => {
    const options = `broker: { messageMs: 2, logRecordMs: 1, kilobyteMs: 1, storageKb: 2.5 },
topics: { clicks: { partitions: 2 } },`
    const code = "handle('go', () => publish('clicks', 'x'.repeat(995)))"
    const client = "await Promise.all([1, 2, 3, 4].map(() => time('go')))"
    const { texts, metrics } = await run(code, {}, { options, client })
    expect(texts).toEqual(['2', '4', '6', '8'])
    expect(metrics['broker/clicks.busyMs']?.count).toBe(8)
  })

  test('loses the publishes that are waiting when it crashes', async () => {
    const client = `await Promise.all([time('go'), time('go')]); await sleep(50)
await time('go'); await time('go')`
    const faults = "crash('broker').at(104, { restartAfterMs: 1 })"
    const { texts } = await run(code, {}, { options, client, faults })
    expect(texts).toEqual(['3', expect.stringMatching(/^4 .*the broker crashed/), '3', '3'])
  })
})

describe('computation', () => {
  const spin = 'for (let i = 0; i < 999; i++);'

  test('charges loops and calls in modules as one job, but not those in libraries', async () => {
    const code = `import { LRUCache } from 'lru-cache'
import { double } from './lib/double.ts'
handle('go', () => { new LRUCache({ max: 9 }).set(1, 1); ${spin} return double(Array(499).fill(1)).length })`
    const files = { 'lib/double.ts': 'export const double = (all) => all.map((n) => n * 2)' }
    const { texts, workMs } = await run(code, { stepMs: 0.01, requestMs: 5 }, { files })
    expect(texts).toEqual(['20 499'])
    expect(workMs).toEqual([5, 15])
  })

  test.each([
    [1, ['29.99', '39.98']],
    [2, ['19.99', '19.99']],
  ])('delays the handler that computed, on %i cores', async (cores, latencies) => {
    const code = `handle('go', async () => { ${spin} await sleep(1); ${spin} })`
    const lab = { api: `cores: ${cores}`, requests: 2 }
    const { texts } = await run(code, { stepMs: 0.01 }, lab)
    expect(texts).toEqual(latencies)
  })

  test('charges a timer and a handler that throws', async () => {
    const code = `setTimeout(() => { ${spin} }, 95)
handle('go', () => { ${spin} throw new Error('no') })`
    const { texts, workMs } = await run(code, { stepMs: 0.01 })
    expect(texts).toEqual(['15 api.go failed: no'])
    expect(workMs).toEqual([10, 10])
  })
})

describe('memory', () => {
  const measure = async (code: string, lab: Lab = {}) => {
    const { metrics, error } = await run(code, {}, { client: '', ...lab })
    expect(error).toBeUndefined()
    return Math.round(metrics['api.memoryKb']!.value! * 1000)
  }

  test('counts 8 bytes per value and one per character, and each object once', async () => {
    const code = "const row = { id: 1, name: 'abc' }; const rows = new Map([['k', row]])"
    expect(await measure(code)).toBe(8 + (10 + 8) + (12 + 11) + 8 + (9 + 8))
  })

  // Each program holds `DATA` in one place, so a longer string must add exactly its length.
  test.each([
    ['a module', "import './lib/data.ts'"],
    ['a default export', "import './lib/default.ts'"],
    ['state', 'state.data = DATA'],
    ['two closures', 'const pair = ((data) => [() => data, function () { return data }])(DATA)'],
    [
      'a hoisted function',
      'function make(d) { return get; function get() { return d } }\nconst f = make(DATA)',
    ],
    ['a detached method', 'const { get } = ((data) => ({ get() { return data } }))(DATA)'],
    ['a getter', 'const box = ((data) => ({ get value() { return data } }))(DATA)'],
    ['a local class', 'const box = ((data) => new (class { get() { return data } })())(DATA)'],
    ['a constructor function', 'const box = ((d) => new function () { this.get = () => d })(DATA)'],
    [
      'a private field',
      'class A { #data = DATA; get = () => this.#data }\nconst { get } = new (class extends A {})()',
    ],
    ['a static private field', 'class A { static #data = DATA }'],
    ['a handler', "{ const data = DATA; handle('get', async () => data) }"],
    ['an HTTP handler', '{ const data = DATA; serve(() => new Response(data)) }'],
    ['a consumer', "{ const data = DATA; consume('jobs', () => data) }"],
    ['a periodic task', '{ const data = DATA; every(900, () => data) }'],
    ['a timer argument', 'setTimeout(() => {}, 9000, DATA)'],
    [
      'a timer in a request',
      "import 'node:assert'\nhandle('go', () => { const d = DATA; setTimeout(() => d, 9000) })",
    ],
    ['a promise', 'const cached = Promise.resolve(DATA)'],
    ['a WeakMap', 'const key = {}; const map = new WeakMap([[key, DATA], [{}, DATA]])'],
    ['a typed array', 'const bytes = new TextEncoder().encode(DATA)'],
    [
      'lru-cache',
      "import { LRUCache } from 'lru-cache'\nconst c = new LRUCache({ max: 999 }).set(1, DATA)",
    ],
    ['a running call', "handle('wait', () => sleep(9000)); call('api', 'wait', DATA)"],
    [
      'a prefetched message',
      "consume('q', { prefetch: 2 }, () => sleep(9000)); enqueue('q', 1); enqueue('q', DATA)",
    ],
  ])('counts data in %s', async (_, code) => {
    const sizes: number[] = []
    for (const data of ["'x'.repeat(1000)", "'x'.repeat(3000)"]) {
      const files = {
        'lib/data.ts': `const data = ${data}`,
        'lib/default.ts': `export default [${data}]`,
      }
      const client = code.includes("'go'") ? "await time('go')" : ''
      sizes.push(await measure(code.replaceAll('DATA', data), { files, client }))
    }
    expect(sizes[1]! - sizes[0]!).toBe(2000)
  })

  test('does not count finished timers and requests', async () => {
    const code = `handle('go', (data) => {
  setTimeout(() => data, 10)
  clearInterval(setInterval(() => data, 10))
})`
    expect(await measure(code, { client: "await time('go', 'x'.repeat(1000))" })).toBe(0)
  })

  test('leaves room for data in a service that uses libraries', async () => {
    const code = `import { Hono } from 'hono'
import pg from 'pg'
import { z } from 'zod'
const pool = new pg.Pool()
await pool.query('select 1')
const order = z.object({ id: z.string(), count: z.number().int() })
const app = new Hono().post('/orders', async (c) => c.json(order.parse(await c.req.json())))
serve(app)`
    expect(await measure(code, { api: 'database: true' })).toBeLessThan(8000)
  })

  test('crashes an instance above its limit at the 16th request, and restarts it', async () => {
    const code = "const all = []; handle('go', () => all.push('x'.repeat(192)))"
    const client = `for (let i = 0; i < 16; i++) await time('go')
await sleep(20); await time('go')`
    const lab = { api: 'restartAfterMs: 10', client }
    const { texts, crashes, metrics } = await run(code, { memoryKb: 2 }, lab)
    expect(texts.slice(14)).toEqual(['0 15', '0 api crashed: connection lost', '0 1'])
    expect(crashes).toEqual(['out of memory: 3.1 kB of 2 kB'])
    expect(metrics['api.outOfMemory']?.count).toBe(1)
  })
})
