/** Runs small labs with a shared cache, an object store, and a CDN. */

import { describe, expect, test } from 'vitest'
import { EventKind } from '../../app/model/trace/format.ts'
import { runProgram } from '../libraries/run-program.ts'
import { createMeteredSpec, formatMeter } from '../support/metered-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const header = `import { handle, log, sleep } from 'orrery'
import { createCdnClient, createObjectStoreClient } from 'orrery/storage'
import { createClient } from 'redis'
const show = (value) => log(JSON.stringify(value))
const attempt = async (task) => {
  try { await task() } catch (error) { log(error.constructor.name + ': ' + error.message) }
}
const time = async (task) => {
  const start = performance.now()
  await task()
  log(String(Math.round((performance.now() - start) * 10) / 10))
}
`

interface Lab {
  readonly api?: string
  readonly faults?: string
  readonly files?: Record<string, string>
}

/** The service `api` runs `code` at 100 ms. */
function createSpec(services: string, code: string, { api = '', faults = '', files }: Lab = {}) {
  return createMeteredSpec({
    services: `api: { ${api} }, ${services}`,
    files: { 'api.ts': `${header}handle('go', async () => {\n${code}\n})`, ...files },
    client: "await call('api', 'go').catch((error) => log(error.message))",
    faults,
  })
}

async function run(services: string, code: string, lab?: Lab) {
  const { result, trace, texts } = await runProgram(supervisor, createSpec(services, code, lab))
  const rows = Array.from({ length: trace.count }, (_, index) => index + 1)
  const sends = rows
    .filter((row) => trace.kind(row) === EventKind.send)
    .map((row) => `${trace.name(row)}:${trace.line(row)}`)
  return { error: result.error?.message, metrics: result.metrics, texts, sends }
}

describe('cache', () => {
  const runCache = (code: string, options = '', lab?: Lab) =>
    run(
      `cache: { component: { kind: 'cache', ${options} } }`,
      `const cache = await createClient({ url: 'redis://cache' }).on('error', () => {}).connect()\n${code}`,
      lab,
    )

  test('expires keys in virtual time and traces each command at its line', async () => {
    const { texts, sends, metrics } = await runCache(`await cache.set('a', 1, { PX: 100 })
show(await cache.multi().incr('a').hSet('h', { x: 1 }).hGetAll('h').exec())
await sleep(101)
show(await cache.get('a'))`)
    expect(texts).toEqual(['[2,1,{"x":"1"}]', 'null'])
    expect(sends.slice(-3)).toEqual(['SET:15', 'MULTI:16', 'GET:18'])
    expect(metrics['cache.misses']?.count).toBe(1)
    expect(metrics).toHaveProperty(['cache.utilisation'])
  })

  test('evicts the least recently used key', async () => {
    const code = `for (const key of 'abc') await cache.set(key, 'x'.repeat(250))
await cache.get('a')
await cache.set('d', 'x'.repeat(250))
show((await cache.keys('*')).sort())`
    const { texts, metrics } = await runCache(code, 'memoryKb: 1')
    expect([texts, metrics['cache.evictions']?.count]).toEqual([['["a","c","d"]'], 1])
  })

  test('queues commands, and charges a search for the members near its center', async () => {
    const code = `await time(() => Promise.all([cache.incr('n'), cache.incr('n'), cache.incr('n')]))
const members = Array.from({ length: 200 }, (_, i) => ({ member: 'm' + i, longitude: i / 10, latitude: 50 }))
await cache.geoAdd('g', members)
for (const radius of [1, 5000]) {
  await time(() => cache.geoSearch('g', 'm0', { radius, unit: 'km' }, { COUNT: 1 }))
}`
    expect((await runCache(code, 'commandMs: 2, elementMs: 0.1')).texts).toEqual(['6', '2', '21.3'])
  })

  test.each([
    ['failoverMs: 50', '["old","1"]'],
    ['failoverMs: 50, replicationDelayMs: 0', '["new","2"]'],
    ['failoverMs: 50, replicationDelayMs: 150', '[null,null]'],
    ['failoverMs: 150', '[null,null]'],
  ])('loses the writes within the replication lag, with %s', async (options, expected) => {
    const code = `const write = (value) => cache.multi().set('a', value).incr('n').exec()
await write('old'); await sleep(190 - performance.now())
await write('new'); await sleep(400)
show(await cache.mGet(['a', 'n'])); await sleep(400)
show(await cache.mGet(['a', 'n']))`
    const faults = [200, 700]
      .map((ms) => `crash('cache').at(${ms}, { restartAfterMs: 100 })`)
      .join()
    expect((await runCache(code, options, { faults })).texts).toEqual([expected, expected])
  })

  test('restarts empty', async () => {
    const code = "await cache.set('a', '1'); await sleep(150); show(await cache.get('a'))"
    const faults = "crash('cache').at(200, { restartAfterMs: 100 })"
    expect((await runCache(code, '', { faults })).texts).toEqual(['null'])
  })

  test('charges a metered service for each command, but not for the client', async () => {
    const api = `meter: ${formatMeter({ sendMs: 1, kilobyteMs: 1, memoryKb: 4 })}`
    const code = `${header}import { work } from 'orrery'
const cache = await createClient({ url: 'redis://cache' }).connect()
handle('go', async () => {
  await cache.set('a', 'x'.repeat(3000))
  await time(() => work(0.01))
  await sleep(1000)
  log('alive')
})`
    const { texts } = await runCache('', 'commandMs: 0', { api, files: { 'api.ts': code } })
    expect(texts).toEqual(['4', 'alive'])
  })

  test('localhost means the only cache, and another port is refused', async () => {
    const { texts } = await runCache(`await cache.set('a', 'x')
for (const options of [{}, { url: 'redis://localhost:6379' }, { url: 'redis://cache:6380' }]) {
  const client = createClient({ ...options, socket: { reconnectStrategy: false } }).on('error', () => {})
  log(await client.connect().then(() => client.get('a'), (error) => error.code))
}`)
    expect(texts).toEqual(['x', 'x', 'ECONNREFUSED'])
  })

  test('explains mistakes', async () => {
    const { texts, error } = await runCache(`await cache.set('a', 'x')
for (const task of [
  () => cache.incr('a'),
  () => cache.hgetall('a'),
  () => cache.fCall('add'),
  () => cache.set('a', { id: 1 }),
  () => cache.set('a', '1', 'EX', 10),
  () => cache.set('a', '1', { ex: 10 }),
  () => createClient({ url: 'redis://sessions:6379' }),
  () => createClient({ url: 'redis://cache' }).get('a'),
  () => createCdnClient('cdn'),
]) await attempt(task)`)
    expect(error).toBeUndefined()
    expect(texts).toMatchInlineSnapshot(`
      [
        "SimpleError: ERR value is not an integer or out of range",
        "TypeError: The Redis method hgetall() is not available in the simulation. Did you mean hGetAll()?",
        "TypeError: The Redis method fCall() is not available in the simulation. Use eval() or evalSha().",
        "TypeError: "arguments[2]" must be of type "string | Buffer", got object instead.",
        "TypeError: set(): expected at most 3 arguments, but received 4. Pass values in an array, and options in an object.",
        "TypeError: set(): the option 'ex' is not available. Available options: expiration, condition, matchValue, GET, NX, XX, KEEPTTL, EX, PX, EXAT, PXAT.",
        "TypeError: createClient(): there is no cache named 'sessions'. Use one of these names: cache.",
        "ClientClosedError: The client is closed",
        "TypeError: createCdnClient(): there is no cdn named 'cdn'. Declare one in lab.ts with component: { kind: 'cdn' }, or under objectStore in a design's system.ts.",
      ]
    `)
  })
})

describe('object store and CDN', () => {
  const runStorage = (code: string, lab?: Lab, edges = 1) =>
    run(
      `objects: { component: { kind: 'object-store', requestMs: 0, kilobytesPerSecond: 10_000 } },
      cdn: { replicas: ${edges}, component: { kind: 'cdn', origin: 'objects', ttlMs: 500 } }`,
      `const objects = createObjectStoreClient('objects'), cdn = createCdnClient('cdn')
const load = async (url, init) => {
  const response = await fetch(url, init)
  log([response.status, response.headers.get('x-cache'), await response.text()].filter(Boolean).join(' '))
}\n${code}`,
      lab,
    )

  test('stores, lists, and deletes objects, and takes time for their declared size', async () => {
    const { texts, metrics } = await runStorage(
      `await time(() => objects.put('v/2', 'film', { sizeBytes: 5_000_000 }))
for (const key of ['v/1', 'v/3', 'w']) await objects.put(key, key)
await time(() => objects.head('v/2'))
await time(async () => log((await objects.get('v/2')).body))
const page = await objects.list({ prefix: 'v/', startAfter: 'v/1', limit: 1 })
show([page.objects.map(({ key, sizeBytes }) => [key, sizeBytes]), page.isTruncated])
await objects.delete('v/2'); show(await objects.get('v/2'))
await attempt(() => objects.put('big', 'x'.repeat(70_000)))`,
      { api: `meter: ${formatMeter()}` },
    )
    expect(texts.slice(0, -1)).toEqual([
      '510',
      '10',
      'film',
      '510',
      '[[["v/2",5000000]],true]',
      'null',
    ])
    expect(texts.at(-1)).toMatch(/set the option sizeBytes/)
    expect(metrics['objects.storedKb']?.value).toBe(0.007)
  })

  test('keeps completed uploads in a crash, and discards an interrupted one', async () => {
    const code = `await objects.put('a', 'kept')
await attempt(() => objects.put('a', 'lost', { sizeBytes: 5_000_000 }))
await load(cdn.getUrl('a')); await sleep(200); await load(cdn.getUrl('a'))`
    const faults = "crash('objects').at(200, { restartAfterMs: 100 })"
    expect((await runStorage(code, { faults })).texts).toEqual([
      expect.stringMatching(/^CallError/),
      expect.stringMatching(/^502 The origin/),
      '200 MISS kept',
    ])
  })

  test('accepts a signed URL for one key and method until it expires', async () => {
    const { texts } = await runStorage(`const key = 'a b/ü?.mp4'
const url = objects.getSignedUrl('PUT', key, { expiresInSeconds: 1 })
const upload = { method: 'PUT', body: 'film', headers: { 'x-simulated-size': '1000000' } }
await time(() => load(url, upload))
await load(objects.getSignedUrl('GET', key))
await load(url, { method: 'PUT', body: 'x'.repeat(70_000) })
await load(url)
await load(url.replace('mp4', 'mov'), upload)
await load(url.replace('expires=1', 'expires=2'), upload)
await load(url.split('?')[0])
await sleep(1000); await load(url, upload)`)
    expect(texts.slice(0, 3)).toEqual(['200', '110', '200 film'])
    expect(texts.slice(3).map((text) => text.slice(0, 3))).toEqual(['413', ...Array(5).fill('403')])
    expect(texts.at(-1)).toMatch(/expired/)
  })

  test('keeps a copy for each query string, and purges them all', async () => {
    const { texts } = await runStorage(`const url = cdn.getUrl('a')
await objects.put('a', '1'); await load(url + '?v=1'); await objects.put('a', '2')
await load(url + '?v=2'); await load(url + '?v=1'); await cdn.purge('a'); await load(url + '?v=1')`)
    expect(texts.map((text) => text.slice(4)).join()).toBe('MISS 1,MISS 2,HIT 1,MISS 2')
  })

  test('fetches concurrent misses once, and respects the TTL and cacheControl', async () => {
    const { texts, sends } = await runStorage(`await objects.put('a', '1')
await Promise.all([load(cdn.getUrl('a')), load(cdn.getUrl('a'))])
await objects.put('a', '2', { cacheControl: 'max-age=2' }); await load(cdn.getUrl('a'))
await sleep(500); await load(cdn.getUrl('a'))
await objects.put('a', '3', { cacheControl: 'no-store' })
await sleep(1000); await load(cdn.getUrl('a'))
await sleep(1000); await load(cdn.getUrl('a')); await load(cdn.getUrl('a'))`)
    expect(texts.map((text) => text.slice(4)).join()).toBe(
      'MISS 1,MISS 1,HIT 1,MISS 2,HIT 2,MISS 3,MISS 3',
    )
    expect(sends.filter((send) => send.startsWith('GetObject'))).toHaveLength(4)
  })

  test('serves an expired object while it fetches the new one', async () => {
    const { texts, sends } = await runStorage(`const url = cdn.getUrl('a')
const put = (body) => objects.put('a', body, { cacheControl: 'max-age=1, stale-while-revalidate=1' })
await put('1'); await load(url); await put('2'); await sleep(1100)
await Promise.all([load(url), load(url)]); await sleep(50); await load(url)
await put('3'); await sleep(2100); await load(url)`)
    expect(texts.map((text) => text.slice(4)).join()).toBe('MISS 1,STALE 1,STALE 1,HIT 2,MISS 3')
    expect(sends.filter((send) => send.startsWith('GetObject'))).toHaveLength(3)
  })

  test.each([
    ['stale-if-error=1', '200,200,502'],
    ['stale-if-error=1, must-revalidate', '200,502,502'],
  ])('follows %s while its origin is down', async (directives, statuses) => {
    const code = `await objects.put('a', '1', { cacheControl: 'max-age=1, ${directives}' })
for (const _ of [1, 2, 3]) { await load(cdn.getUrl('a')); await sleep(1100) }`
    const { texts } = await runStorage(code, { faults: "crash('objects').at(900)" })
    expect(texts.map((text) => text.slice(0, 3)).join()).toBe(statuses)
  })

  test("selects an edge in the caller's place", async () => {
    const { texts } = await run(
      `objects: { component: { kind: 'object-store' } },
      cdn: { replicas: 2, places: ['eu', 'us'], component: { kind: 'cdn', origin: 'objects' } }`,
      `for (const _ of [1, 2, 3]) log((await fetch(createCdnClient('cdn').getUrl('a'))).headers.get('x-cache'))`,
      { api: "places: ['us']" },
    )
    expect(texts).toEqual(['MISS', 'HIT', 'HIT'])
  })

  test('purges every edge, including a fill that is in progress', async () => {
    const code = `const both = () => Promise.all([load(cdn.getUrl('v/a')), load(cdn.getUrl('v/a'))])
await objects.put('v/a', '1', { sizeBytes: 1_000_000 })
const slow = both(); await sleep(5)
await objects.put('v/a', '2'); await cdn.purgePrefix('v/'); await slow; await both()
await objects.delete('v/a'); await cdn.purge('v/a'); await load(cdn.getUrl('v/a'))`
    expect((await runStorage(code, {}, 2)).texts).toEqual([
      ...['200 MISS 1', '200 MISS 1', '200 MISS 2', '200 MISS 2'],
      "404 MISS The object 'v/a' does not exist.",
    ])
  })
})

describe('declarations', () => {
  test.each([
    ["component: 'cache'", /needs a kind.*cache, object-store, cdn/],
    ["component: { kind: 'cache', memoryMb: 1 }", /unknown key 'memoryMb'.*memoryKb/],
    ["component: { kind: 'cache', memoryKb: () => 0 }", /positive number for memoryKb, but has 0/],
    ["component: { kind: 'cache' }, replicas: 2", /declare several caches/],
    ["component: { kind: 'cache' }, cores: 2", /cannot have cores/],
    ["component: { kind: 'cdn', origin: 'api' }", /object store as its origin, but has 'api'/],
  ])('rejects %s', async (declaration, message) => {
    expect((await run(`part: { ${declaration} }`, '')).error).toMatch(message)
  })

  const cache = "cache: { component: { kind: 'cache' } }"

  test('rejects a source file', async () => {
    const { error } = await run(cache, '', { files: { 'cache.ts': '' } })
    expect(error).toMatch(/Delete services\/cache\.ts/)
  })

  test('rejects an object store on another host', async () => {
    const spec = createSpec("objects: { component: { kind: 'object-store' } }", '')
    const { result } = await runProgram(supervisor, { ...spec, host: 'threads' })
    expect(result.error?.message).toMatch(/'objects' is a simulated component.*real threads/)
  })
})
