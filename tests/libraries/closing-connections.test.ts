/** Exits, shutdowns, and silent crashes have the results that they have in production. */

import { execFileSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { createClient } from '@redis/client'
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { RedisServer, redisInstallation } from '../components/redis-server.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { runNodeProcesses, type ServiceSources } from '../http/node-processes.ts'
import { requires, requiresLinux } from '../support/prerequisites.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { withRealPostgres } from './real-postgres.ts'
import { createProgramSpec, runProgram } from './run-program.ts'

const prelude = `import { serve as listen } from '@hono/node-server'
import { db, handle, log, sleep } from 'orrery'
import { Client } from 'pg'
import { createClient } from 'redis'
const serve = (fetch) => listen({ fetch, port: 80 })
const open = (options) => createClient({ url: 'redis://cache', ...options }).on('error', (error) => log(error.message)).connect()
`

/** The body runs once, at 200 ms. */
const createApp = (body: string, setup = '') => `${setup}
const read = (url, init) => fetch(url, init).then((it) => it.text(), (it) => it.cause?.code ?? it.name)
handle('go', async (n = 1) => { if (n === 1) { ${body} } })`

interface Setup extends Pick<RunSpec, 'faults' | 'host'> {
  /** The declaration of every service. */
  readonly options?: string
}

async function simulate(services: ServiceSources, { options = '', ...rest }: Setup = {}) {
  const names = Object.keys(services)
  const files = Object.fromEntries(names.map((name) => [`${name}.ts`, prelude + services[name]]))
  const declared = names.map((name) => `${name}: { ${options} }`)
  const lab = `{ ${declared.join()}, cache: { component: { kind: 'cache' } } }, links: [{ from: '*', to: '*', latencyMs: 1 }]`
  const spec = createProgramSpec(files, lab, rest.host === 'threads' ? 2_500 : 10_000)
  const { result, texts } = await runProgram(supervisor, { ...spec, ...rest })
  return { texts, error: result.error?.message, warnings: result.remarks.map((it) => it.message) }
}

async function expectLog(services: ServiceSources, texts: readonly string[], setup?: Setup) {
  expect(await simulate(services, setup)).toEqual({ texts, error: undefined, warnings: [] })
}

const counter = `let count = 0
serve(({ method }) => new Response(String(method === 'POST' ? ++count : count)))`
const post = "fetch('http://origin/', { method: 'POST' })"
const exitingWorker = (code: string) => ({
  origin: counter,
  worker: `serve(async () => { ${code}; await new Promise(() => {}) })`,
  app: createApp(
    "await read('http://worker/'); await sleep(50); log(await read('http://origin/'))",
  ),
})
const closingServer = (headers: string, afterClose = '') => ({
  origin: `const server = serve(() => {
      if (server.listening) { server.close(); ${afterClose} }
      return new Response('answered', { headers: { ${headers} } })
    })`,
  app: createApp(
    "log(await read('http://origin/')); await sleep(200); log(await read('http://origin/'))",
  ),
})

const httpCases: Record<string, [ServiceSources, string[]]> = {
  'a request from an exit listener is lost': [
    exitingWorker(`process.on('exit', () => ${post}); process.exit(0)`),
    ['0'],
  ],
  'a request that is still connecting is lost': [
    exitingWorker(`${post}; setImmediate(() => process.exit(0))`),
    ['0'],
  ],
  'an awaited request arrives': [exitingWorker(`await ${post}; process.exit(0)`), ['1']],
  'a request that is aborted at once is lost': [
    {
      origin: counter,
      app: createApp(`const controller = new AbortController()
        const sent = read('http://origin/', { method: 'POST', signal: controller.signal })
        controller.abort()
        log(await sent); await sleep(50); log(await read('http://origin/'))`),
    },
    ['AbortError', '0'],
  ],
  'a keep-alive connection outlasts close()': [closingServer(''), ['answered', 'answered']],
  'Connection: close ends it': [closingServer("connection: 'close'"), ['answered', 'ECONNREFUSED']],
  'closeIdleConnections() ends it': [
    closingServer('', 'setInterval(() => server.closeIdleConnections(), 20)'),
    ['answered', 'ECONNREFUSED'],
  ],
  'SIGTERM without a listener breaks a request': [
    {
      origin:
        "serve(() => { log('SIGTERM'); return sleep(2000).then(() => new Response('late')) })",
      app: createApp("log(await read('http://origin/'))"),
    },
    ['SIGTERM', 'UND_ERR_SOCKET'],
  ],
}
const stopOrigin: Fault = { kind: 'stop', target: 'origin', atMs: 1_000, drainMs: 4_000 }

describe.each(Object.entries(httpCases))('%s', (_, [services, expected]) => {
  test('in the simulation', () => expectLog(services, expected, { faults: [stopOrigin] }))
  test.runIf(requiresLinux())('on Node.js', async () => {
    const logs = await runNodeProcesses(services, (text, kill) => {
      if (text === 'SIGTERM') kill('origin', text)
    })
    expect(logs).toEqual(expected)
  })
})

test.each([
  [2_000, []],
  [4_000, ['closed after 3 s']],
])('a keep-alive connection delays the cleanup, with drainMs: %i', (drainMs, expected) =>
  expectLog(
    {
      origin: `const server = serve(() => sleep(900).then(() => new Response()))
        process.on('SIGTERM', () => server.close(() => log('closed after', Math.round(process.uptime() - 1), 's')))`,
      app: createApp("await read('http://origin/')"),
    },
    expected,
    { faults: [{ ...stopOrigin, drainMs }] },
  ),
)

test('the timeout of a server is refused', async () => {
  const setup = 'try { serve(() => {}).timeout = 1000 } catch {}'
  const { warnings } = await simulate({ app: createApp('', setup) })
  expect(warnings).toEqual([expect.stringContaining('The setting timeout of a server is not')])
})

test('every process has its own ID', async () => {
  const { texts } = await simulate(
    { app: createApp('', 'log(process.pid)') },
    {
      options: 'replicas: 2',
      faults: [{ kind: 'crash', target: 'app#1', when: { atMs: 500 }, restartAfterMs: 10 }],
    },
  )
  expect(new Set(texts).size).toBe(3)
})

describe.each([
  ["redis.del('lock'); process.exit(0)", 1],
  ["redis.del('lock'); await null; process.exit(0)", 1],
  ["process.on('exit', () => redis.del('lock')); process.exit(0)", 1],
  ["redis.del('lock'); setImmediate(() => process.exit(0))", 0],
  ["await redis.del('lock'); process.exit(0)", 0],
])('%s', (code, locks) => {
  const program = `await redis.set('lock', 'mine'); ${code}`
  const services = {
    worker: `const redis = await open()\nsetTimeout(async () => { ${program} }, 10)`,
    app: createApp("await sleep(1500); log(await (await open()).exists('lock'))"),
  }
  test('in the simulation', () => expectLog(services, [`${locks}`]))
  test.runIf(requires(redisInstallation, 'a Redis server'))('with Redis', async () => {
    const server = new RedisServer()
    onTestFinished(() => server.remove())
    await server.start()
    const options = { socket: { path: server.socket, tls: false } } as const
    const connect = `import { createClient } from '@redis/client'
      const redis = await createClient(${JSON.stringify(options)}).connect()\n`
    execFileSync(process.execPath, ['--input-type=module', '-e', connect + program], {
      cwd: repositoryRoot,
    })
    const client = await createClient(options).connect()
    expect(await client.exists('lock').finally(() => client.destroy())).toBe(locks)
  })
})

test('a Redis error without a listener crashes the instance', async () => {
  const { error } = await simulate(
    { app: createApp('', "await createClient({ url: 'redis://cache' }).connect()") },
    { faults: [{ kind: 'crash', target: 'cache', when: { atMs: 500 } }] },
  )
  expect(error).toMatch(/Socket closed unexpectedly .*crashed the instance/)
})

describe('end() of an idle pg client waits for the server', () => {
  test.each([
    ['await client.query("select 1")', '3'],
    ['client.query("select 1").catch(() => {})', '1'],
  ])('in a partition, unless it is busy (%#)', (query, seconds) => {
    const body = `const client = new Client(); await client.connect()
      ${query.startsWith('await') ? `${query}; await sleep(800)` : `await sleep(800); ${query}`}
      await client.end(); log(Math.round(process.uptime()))`
    const faults: Fault[] = [
      { kind: 'partition', a: 'app', b: 'database/app', fromMs: 500, untilMs: 3_000 },
    ]
    return expectLog({ app: createApp(body) }, [seconds], { options: 'database: true', faults })
  })

  test.runIf(requiresLinux() && requires(installedPostgresBinaries, 'a PostgreSQL server'))(
    'in PostgreSQL',
    () =>
      withRealPostgres(async (config) => {
        const client = new pg.Client(config)
        await client.connect()
        const [{ pid }] = (await client.query('select pg_backend_pid() as pid')).rows
        process.kill(pid, 'SIGSTOP')
        const ended = client.end()
        const outcome = await Promise.race([ended, sleep(200, 'still waiting')])
        process.kill(pid, 'SIGCONT')
        await ended
        expect(outcome).toBe('still waiting')
      }),
  )
})

describe('a silent crash', () => {
  const crash = (target: string, restartAfterMs = 1_000): Fault[] => [
    { kind: 'crash', target, when: { atMs: 1_000 }, restartAfterMs, silent: true },
  ]
  const database = { options: 'database: true', faults: crash('database/app') }

  test.each([
    ['', []],
    [
      "const timer = setInterval(() => client.query('select 1').catch(() => clearInterval(timer)), 300)",
      ['read ECONNRESET', 'news'],
    ],
  ])('is noticed by a pg listener only with a heartbeat (%#)', (heartbeat, expected) => {
    const setup = `async function subscribe() {
        const client = new Client().on('notification', ({ payload }) => log(payload))
        client.on('error', (error) => { log(error.message); subscribe() })
        await client.connect(); await client.query('listen changes')
        ${heartbeat}
      }
      await subscribe()`
    const app = createApp(`await sleep(6000); await db.query("notify changes, 'news'")`, setup)
    return expectLog({ app }, expected, database)
  })

  test('never answers a running query, and delays a new connection', () => {
    const body = `const client = new Client({ query_timeout: 5000 }); await client.connect()
      await sleep(700)
      client.query('select 1').catch((error) => log(error.message))
      await sleep(300); await new Client().connect(); log('connected', process.uptime() > 2)`
    const slow: Fault = {
      kind: 'slow',
      target: 'database/app',
      factor: 5_000,
      fromMs: 800,
      untilMs: 950,
    }
    const faults = [slow, ...database.faults]
    const expected = ['connected true', 'Query read timeout']
    return expectLog({ app: createApp(body) }, expected, { ...database, faults })
  })

  test("leaves the SDK's db waiting until the database is back", () => {
    const app = createApp(
      "await sleep(1000); await db.query('select 1'); log(process.uptime() > 2)",
    )
    return expectLog({ app }, ['true'], database)
  })

  test("fails a transaction of the SDK's db only after the restart", () => {
    const body = `await db.transaction(async (tx) => { await tx.query('select 1'); await sleep(1000); await tx.query('select 2') })
      .catch((error) => log(error.code, process.uptime() > 2))`
    return expectLog({ app: createApp(body) }, ['08006 true'], database)
  })

  test.each([
    [true, ['true', 'false']],
    [false, ['true', 'true']],
  ])('of a client keeps its advisory lock (silent: %s)', (silent, expected) => {
    const setup = `const client = new Client(); await client.connect()
      log((await client.query('select pg_try_advisory_lock(1) as held')).rows[0].held)`
    const faults = [{ ...crash('app')[0]!, silent }]
    return expectLog({ app: createApp('', setup) }, expected, { ...database, faults })
  })

  test.each([
    ['', []],
    ['pingInterval: 300', ['read ECONNRESET', 'read ECONNRESET', 'news']],
  ])('is noticed by a Redis subscriber only with a heartbeat (%#)', (options, expected) => {
    const setup = `await (await open({ ${options} })).subscribe('changes', (text) => log(text))`
    const app = createApp(
      "await sleep(6000); await (await open()).publish('changes', 'news')",
      setup,
    )
    return expectLog({ app }, expected, { faults: crash('cache') })
  })

  test.each([
    [1_000, ['answered', 'TimeoutError']],
    [60_000, ['TimeoutError']],
  ])(
    'of a server leaves its clients waiting (restart after %i ms)',
    async (restartAfterMs, expected) => {
      const origin = "serve(() => sleep(900).then(() => new Response('answered')))"
      const app = createApp(`read('http://origin/', { signal: AbortSignal.timeout(8000) }).then(log)
      await sleep(1000); log(await read('http://origin/'))`)
      await expectLog({ origin, app }, expected, { faults: crash('origin', restartAfterMs) })
    },
  )

  const consumer = `import { publish, subscribe } from 'orrery'
    subscribe('jobs', () => { log(Math.round(Date.now() / 1000) % 60); return sleep(2000) })`
  const app = createApp("await sleep(600); await publish('jobs', 1)", consumer)

  test("of a consumer delays its message by the SDK's timeout", () =>
    expectLog({ app }, ['1', '4'], { faults: crash('app', 100) }))

  test.each([
    ['before', app],
    [
      'only after',
      createApp("await sleep(600); await publish('jobs', 1)", "import { publish } from 'orrery'"),
    ],
  ])("of the broker is refused if the SDK's messaging is used %s it", async (_, app) => {
    expect((await simulate({ app }, { faults: crash('broker') })).error).toContain('Remove silent')
  })

  test('of a client does not abort its request', () => {
    const origin =
      'serve(({ signal }) => sleep(2000).then(() => new Response(log(signal.aborted))))'
    const app = createApp("await read('http://origin/')")
    return expectLog({ origin, app }, ['false'], { faults: crash('app') })
  })
})
