/** A statement that is sent again is evaluated again, as it is when `pg` sends it. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

const migration = `create table orders (id int primary key, item text not null default 'tea');
  insert into orders values (1), (2), (3)`

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let session: DbSession

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database)
  state = scheduler.prepare({ order: migration })
})
beforeEach(() => {
  scheduler.restart(state)
  session = new DbSession('order', 'order#1')
})
afterAll(() => database.close())

const query = (sql: string, params: unknown[] = []) => scheduler.query(session, sql, params)

test('a repeated query sees a write that happened in between', () => {
  const sql = 'select item from orders where id = $1'
  expect(query(sql, [1])).toEqual([{ item: 'tea' }])
  query("update orders set item = 'ink' where id = 1")
  expect(query(sql, [1])).toEqual([{ item: 'ink' }])
})

test('a transaction sees its own writes, and a later query does not see them after a rollback', () => {
  const count = 'select count(*)::int as n from orders'
  const { jobs } = scheduler.transaction(session, 1, [
    [10, 'begin'],
    [11, count],
    [12, 'insert into orders values (4)'],
    [13, count],
    [14, 'rollback'],
  ])
  const after = scheduler.send(20, session, count)
  scheduler.run()
  const counts = [jobs[1]!, jobs[3]!, after].map(({ result }) => result?.rows)
  expect(counts).toEqual([[{ n: 3 }], [{ n: 4 }], [{ n: 3 }]])
})

test('a volatile function in a view is called for each query', () => {
  query('create view samples as select random() as sample')
  expect(query('select * from samples')).not.toEqual(query('select * from samples'))
})

test.each([
  ['select $1::timestamptz as at', ['now'], 50],
  ["select 'now'::timestamptz as at", [], 50],
  ["select 'today'::timestamptz as at", [], 86_400_000],
  ["select lower('[now,)'::tstzrange) as at", [], 50],
])('%s follows the clock', (sql, params, laterMs) => {
  const jobs = [0, laterMs].map((atMs) => scheduler.send(atMs, session, sql, params))
  scheduler.run()
  const [first, second] = jobs.map(({ result }) => (result!.rows[0] as { at: Date }).at.getTime())
  expect(second! - first!).toBe(laterMs)
})

/** Runs the statements in one transaction and returns the rows or the error of the last one. */
function queryInTransaction(...statements: string[]): unknown {
  const steps = ['begin', ...statements, 'commit']
  const startMs = scheduler.nowUs() / 1000
  const { jobs } = scheduler.transaction(
    session,
    1,
    steps.map((sql, i) => [startMs + 5 * i, sql]),
  )
  scheduler.run()
  const { result, error } = jobs.at(-2)!
  return error?.message ?? result!.rows
}

test('the same query follows the search path to a table with other columns', () => {
  query('create schema archive')
  query("create table archive.orders as select 9 as id, 'paid' as status")
  const sql = 'select * from orders order by id limit 1'
  expect(queryInTransaction(sql)).toEqual([{ id: 1, item: 'tea' }])
  expect(queryInTransaction('set local search_path = archive', sql)).toEqual([
    { id: 9, status: 'paid' },
  ])
})

test('the same query sees a column that a function has added', () => {
  query(`create function widen() returns void language sql
    as 'alter table orders add column quantity int default 2'`)
  const sql = 'select * from orders where id = 1'
  query(sql)
  expect(queryInTransaction('select widen()', sql)).toEqual([{ id: 1, item: 'tea', quantity: 2 }])
})

test('a repeated query is always planned for its parameter values', () => {
  // The planner evaluates the division only when it knows the value of the parameter.
  const sql = 'select 10 / $1::int + id from orders where id = 99'
  for (let i = 1; i <= 10; i++) expect(query(sql, [i])).toEqual([])
  expect(query(sql, [0])).toBe('22012 division by zero')
})

test('a query leaves no prepared statement in the session', () => {
  query('select item from orders where id = $1', [1])
  expect(query('select name from pg_prepared_statements')).toEqual([])
})
