import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { getOutcome, TestDatabaseScheduler } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let session: DbSession

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database)
  state = scheduler.prepare({
    order: `create table orders as select i as id, 'paid' as state, 'EUR' as currency from generate_series(1, 3000) i;
      create table refunds as select i as id, 'open' as state, 'card' as method from generate_series(1, 3000) i;
      create table t (id int);
      create table manual (id int) with (autovacuum_enabled = off)`,
  })
})
beforeEach(() => {
  scheduler.restart(state)
  session = new DbSession('order', 'order')
})
afterAll(() => database.close())

function queryAt(seconds: number, sql: string): unknown {
  scheduler.run(1000 * seconds)
  return scheduler.query(session, sql)
}

const fill = (table: string, rows: number) =>
  `insert into ${table} select generate_series(1, ${rows})`
const estimate = (table: string) => `select reltuples from pg_class where relname = '${table}'`
const unknownSize = [{ reltuples: -1 }]

test('plans a join of tables that a migration has filled', () => {
  scheduler.query(session, 'set statement_timeout = 500')
  const join = `select count(*) from orders o join refunds r using (id)
    where o.state = 'paid' and currency = 'EUR' and r.state = 'open' and method = 'card'`
  expect(scheduler.query(session, join)).toEqual([{ count: 3000 }])
})

test('analyzes a table after a migration during the run', () => {
  scheduler.send(0, session, fill('t', 100), [], { control: 'migrate' })
  expect(queryAt(1, estimate('t'))).toEqual([{ reltuples: 100 }])
})

test('analyzes a table in the next minute after more than 50 rows have changed', () => {
  queryAt(1, fill('t', 50))
  expect(queryAt(61, estimate('t'))).toEqual(unknownSize)
  queryAt(62, fill('t', 1))
  expect(queryAt(119, estimate('t'))).toEqual(unknownSize)
  expect(queryAt(120, estimate('t'))).toEqual([{ reltuples: 51 }])
})

test('obeys the settings of a table', () => {
  queryAt(1, fill('manual', 2000))
  expect(queryAt(61, estimate('manual'))).toEqual(unknownSize)
})

test('removes dead rows', () => {
  const size = 'select pg_relation_size(\'orders\') > 0 as "hasPages"'
  queryAt(1, 'delete from orders')
  expect(queryAt(59, size)).toEqual([{ hasPages: true }])
  expect(queryAt(61, size)).toEqual([{ hasPages: false }])
})

test.for(['lock table t', 'grant select on t to public', 'select from t'])(
  'does not disturb a transaction that has run %s',
  (sql) => {
    queryAt(1, fill('t', 3000))
    queryAt(2, 'delete from t where id > 100')
    const { jobs } = scheduler.transaction(new DbSession('order', 'other'), 1, [
      [50_000, 'begin'],
      [50_001, sql],
      [70_000, 'commit'],
    ])
    const read = scheduler.send(61_000, session, 'select extract(minute from now())::int as minute')
    scheduler.run()
    expect([getOutcome(read), read.answeredMs]).toEqual([[{ minute: 1 }], 61_000.202])
    expect(jobs.map(({ error }) => error)).toEqual([null, null, null])
    expect(queryAt(121, estimate('t'))).toEqual([{ reltuples: 100 }])
  },
)
