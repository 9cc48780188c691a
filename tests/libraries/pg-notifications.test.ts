import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { requires } from '../support/prerequisites.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { withRealPostgres } from './real-postgres.ts'
import { runProgram } from './run-program.ts'
import { createDatabaseSpec, type DatabaseLabOptions } from './sql-probe-specs.ts'
import { probe } from './sql-probes/pg-listen.ts'

function run(code: string, lab: DatabaseLabOptions = {}, overrides: Partial<RunSpec> = {}) {
  const files = {
    'app.ts': `import { db, handle, log, self, sleep } from 'orrery'
      import { Client, Pool } from 'pg'
      handle('go', () => {})
      const listen = (client) => client.on('notification', ({ payload }) => log(payload)).query('listen jobs')
      const notify = (text) => db.query('select pg_notify($1, $2)', ['jobs', text])
      ${code}`,
    'lib/probe.ts': readFileSync(new URL('sql-probes/pg-listen.ts', import.meta.url), 'utf8'),
  }
  return runProgram(supervisor, {
    ...createDatabaseSpec(files, { endMs: 5_000, ...lab }),
    ...overrides,
  })
}

describe.runIf(requires(installedPostgresBinaries, 'a PostgreSQL server'))(
  'random statements',
  () => {
    const steps = 200
    let expected: string[][]
    beforeAll(async () => {
      expected = await withRealPostgres(async (config) => [
        await probe(config, steps, false),
        await probe(config, steps, true),
      ])
    }, 180_000)

    test.for([false, true])(
      'notify as in PostgreSQL (overlapping transactions: %s)',
      { timeout: 180_000 },
      async (overlaps, { skip }) => {
        const isOlder = installedPostgresBinaries!.major < 19
        skip(
          overlaps && isOlder,
          'PostgreSQL 18 delivers a few more of these notifications than 19.',
        )
        const { result, texts } = await run(
          `import { probe } from './lib/probe.ts'
      for (const line of await probe({}, ${steps}, ${overlaps})) log(line)`,
        )
        expect(result).toMatchObject({ error: null, remarks: [] })
        expect(texts.filter((text) => text.includes('isOwn')).length).toBeGreaterThan(50)
        expect(texts).toEqual(expected[Number(overlaps)])
      },
    )
  },
)

test.each(['simulation', 'threads'] as const)(
  'notifies another instance on the %s host',
  async (host) => {
    const { texts } = await run(
      `if (self.instance === 'app#1') await listen(await new Pool().connect())
    else setInterval(() => notify(self.instance), 200)`,
      { services: '{ app: { database: true, replicas: 2 } }' },
      { host },
    )
    expect(texts[0]).toBe('app#2')
  },
)

test.each([
  ['client.release()', ['early']],
  ['', ['early', 'late']],
])('a pool ends the listening of an idle client (%#)', async (release, heard) => {
  const { texts } = await run(`const client = await new Pool({ idleTimeoutMillis: 100 }).connect()
    await listen(client); ${release}
    await notify('early'); await sleep(200); await notify('late')`)
  expect(texts).toEqual(heard)
})

const faults = [
  { kind: 'crash', target: 'database/app', when: { atMs: 500 }, restartAfterMs: 50 },
] as const

test.each([
  ['', ['lost', 'heard']],
  ["client.removeAllListeners('error')", []],
])(
  'a lost connection misses notifications, and its error needs a listener (%#)',
  async (mistake, logged) => {
    const { texts } = await run(
      `const client = new Client().on('error', () => log('lost')); ${mistake}
    await client.connect(); await listen(client)
    setTimeout(async () => { await notify('missed'); await listen(await new Pool().connect()); await notify('heard') }, 600)`,
      { services: '{ app: { database: true } }' },
      { faults },
    )
    expect(texts).toEqual(logged)
  },
)

test.each([
  ['', []],
  ["pool.on('error', () => {})", ['1']],
])('an idle client crashes an instance whose pool has no listener (%#)', async (fix, logged) => {
  const { texts } = await run(
    `const pool = new Pool(); ${fix}
    await pool.query('select')
    setTimeout(async () => log((await pool.query('select')).rowCount), 600)`,
    { services: '{ app: { database: true } }' },
    { faults },
  )
  expect(texts).toEqual(logged)
})

test('a partition delays notifications and keeps their order', async () => {
  const { texts } = await run(
    `if (self.instance === 'app#1') await listen(await new Pool().connect())
    else { await sleep(200); await notify('a'); await notify('b'); await sleep(200); log('sent') }`,
    { services: '{ app: { database: true, replicas: 2 } }' },
    { faults: [{ kind: 'partition', a: 'app#1', b: 'database/app', fromMs: 100, untilMs: 900 }] },
  )
  expect(texts).toEqual(['sent', 'a', 'b'])
})

test('LISTEN works inside a function', async () => {
  const { result, texts } = await run(`const client = await new Pool().connect()
    client.on('notification', ({ payload }) => log(payload))
    await client.query('do $$ begin listen jobs; end $$')
    await notify('heard')`)
  expect([texts, result.remarks]).toEqual([['heard'], []])
})
