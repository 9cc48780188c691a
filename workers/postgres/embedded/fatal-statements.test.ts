/** Tests that a statement which reaches a limit of this build does not end the database. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { pgExtensionBundles } from '../../../app/simulation/postgres/sql/supported-extensions.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { listMissingFunctions } from './missing-functions.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let session: DbSession

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  for (const bundle of new Set([...pgExtensionBundles.values()].flat()))
    database.addExtension(bundle)
  scheduler = new TestDatabaseScheduler(database)
  state = scheduler.prepare({ order: 'create table t (n int); create sequence s' })
})
beforeEach(() => {
  scheduler.restart(state)
  session = new DbSession('order', 'order')
})
afterAll(() => database.close())

test('only the libraries for encodings, replication, and OpenSSL lack functions', () => {
  const { module, calls } = database.instance!
  const folder = '/pglite/lib/postgresql'
  const incomplete = module.FS.readdir(folder)
    .filter((name) => name.endsWith('.so') && !/_and_|^cyrillic|^euc2004/.test(name))
    .filter(
      (name) => listMissingFunctions(module.FS.readFile(`${folder}/${name}`), calls).length > 0,
    )
  expect(incomplete.sort()).toEqual([
    'libpqwalreceiver.so',
    'pgcrypto.so',
    'pgoutput.so',
    'pgrepack.so',
  ])
})

test('every conversion between encodings works or gets an error', () => {
  const pairs = scheduler.query(
    session,
    'select pg_encoding_to_char(conforencoding) as a, pg_encoding_to_char(contoencoding) as b from pg_conversion',
  ) as { a: string; b: string }[]
  expect(pairs.length).toBeGreaterThan(50)
  for (const { a, b } of pairs)
    for (const bytes of ['41', 'c3a9', 'a4a2']) {
      const outcome = scheduler.query(session, `select convert('\\x${bytes}', '${a}', '${b}')`)
      if (!Array.isArray(outcome)) expect(outcome, `${a} ${b}`).toMatch(/^(?:0A000|22021)/)
    }
})

test.for([
  ["select convert_to('é', 'WIN1252')", '0A000'],
  ["set client_encoding = 'WIN1252'", '0A000'],
  ["select (repeat('[', 100000) || repeat(']', 100000))::json", '54001'],
  ["select repeat('a', 50000) like repeat('%a', 50000)", '54001'],
])('%s gets an error, and its connection continues', ([sql, code]) => {
  const processId = scheduler.query(session, 'select pg_backend_pid()')
  expect(scheduler.query(session, sql!)).toMatch(new RegExp(`^${code}`))
  expect(scheduler.query(session, 'select pg_backend_pid()')).toEqual(processId)
})

test.for([
  'with recursive r (n) as (select 1 union all select n from r) select count(*) from r',
  'do $$ declare n int := 0; begin loop n := 1 - n; end loop; end $$',
])('a timeout cancels %s', (sql) => {
  scheduler.query(session, 'set statement_timeout = 20')
  const job = scheduler.send(100, session, sql)
  scheduler.run()
  expect([job.error?.code, job.answeredMs]).toEqual(['57014', 120])
})

test('a timeout cancels an endless loop at the same point in every run', () => {
  const run = () => {
    scheduler.restart(state)
    scheduler.query(session, 'set statement_timeout = 5')
    const loop = "do $$ begin loop insert into t values (nextval('s')); end loop; end $$"
    expect(scheduler.query(session, loop)).toMatch(/^57014/)
    return scheduler.query(session, "select nextval('s'), (select count(*) from t)")
  }
  const first = run()
  expect(first).toEqual([{ nextval: expect.any(Number), count: 0 }])
  expect(run()).toEqual(first)
})

test('a timeout does not cancel a statement that computes for less time', () => {
  scheduler.query(session, 'set statement_timeout = 20')
  scheduler.query(session, 'select pg_sleep(0.019)')
  const sql = 'select count(*) from generate_series(1, 50000)'
  expect(scheduler.query(session, sql)).toEqual([{ count: 50_000 }])
})
