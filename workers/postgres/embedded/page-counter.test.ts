// @module-tag slow
/** Tests the cost of statements by the number of pages that they access. */
import * as fc from 'fast-check'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import {
  type DatabaseJobKind,
  DbSession,
  DbTransaction,
} from '../../../app/simulation/postgres/session-types.ts'
import { listRowPages } from '../../../app/simulation/postgres/tables/list-row-pages.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

const costs = { statementUs: 0, rowUs: 0, commitUs: 0, pageUs: 1_000 }
const tables = `
  create table orders (id integer primary key, amount integer not null, address text not null);
  insert into orders select n, n % 100, repeat('x', 100) from generate_series(1, 5000) n;
  create table small (id integer primary key)`

let database: EmbeddedDatabase
let state: InitialDatabaseState
let order: DbSession

/** Schedulers with row history (as in a displayed run) and without it (as in a sweep). */
const schedulers = new Map<boolean, TestDatabaseScheduler>()

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  for (const history of [false, true]) {
    schedulers.set(
      history,
      new TestDatabaseScheduler(database, { history, describesRelations: history, costs }),
    )
  }
  state = schedulers.get(false)!.prepare({ order: tables })
})
beforeEach(() => {
  order = new DbSession('order', 'order')
})
afterAll(() => database.close())

function startRun(history = false): TestDatabaseScheduler {
  const scheduler = schedulers.get(history)!
  scheduler.restart(state)
  return scheduler
}

const countPages = (scheduler: TestDatabaseScheduler, sql: string): number => {
  const job = scheduler.send(scheduler.nowUs() / 1000, order, sql)
  scheduler.run()
  expect(job.error).toBe(null)
  expect(job.costUs).toBe(1_000 * job.pages!)
  return job.pages!
}

test('charges every page for each full scan and only a few pages for a key lookup', () => {
  const scheduler = startRun()
  const [{ size }] = scheduler.query(
    order,
    "select (pg_relation_size('orders') / 8192)::integer as size",
  ) as { size: number }[] as [{ size: number }]
  expect(size).toBeGreaterThan(50)
  // The first query of a connection does not pay for the metapage of the index.
  expect(countPages(scheduler, 'select sum(amount) from orders')).toBe(size)
  expect(countPages(scheduler, 'select amount from orders where id = 7')).toBeLessThan(5)
  expect(countPages(scheduler, 'select 1 as one')).toBe(0)
  // The count matches the buffer counts of EXPLAIN.
  const [plan] = scheduler.query(
    order,
    'explain (analyze, buffers, timing off, format json) select sum(amount) from orders',
  ) as [{ 'QUERY PLAN': { Plan: Record<string, number> }[] }]
  const buffers = plan['QUERY PLAN'][0]!.Plan
  expect(buffers['Shared Hit Blocks']! + buffers['Shared Read Blocks']!).toBe(size)
})

const statements = [
  'select count(*) from orders where amount = 7',
  'select amount from orders where id = 7',
  "insert into orders values (9001, 1, 'here')",
  "insert into orders values (9002, 1, 'here')",
  'insert into small values (1)',
  'update orders set amount = 5 where id between 10 and 40',
  'delete from orders where id = 12',
  'insert into small select id from orders where id > 4000',
  'select max(id) from small',
  'create table more as select * from orders',
  'select count(*) from more',
  'drop table more',
  'select amount from orders where id = 8',
]

test('counts the same pages with and without history, in every run', () => {
  const run = (history: boolean) => {
    const scheduler = startRun(history)
    return statements.map((sql) => countPages(scheduler, sql))
  }
  const first = run(false)
  expect(first[0]).toBeGreaterThan(50)
  for (const history of [true, false, true]) expect(run(history)).toEqual(first)
})

test('allows SET TRANSACTION before the first query and charges each statement', () => {
  const scheduler = startRun()
  const { jobs } = scheduler.transaction(order, 3, [
    [1, 'begin'],
    [2, 'set transaction isolation level serializable'],
    [3, 'select sum(amount) from orders'],
    [4, 'select 1/0'],
    [5, 'select sum(amount) from orders'],
    [6, 'commit'],
  ])
  scheduler.run()
  expect(jobs.map(({ error }) => error?.code ?? 'ok')).toEqual([
    'ok',
    'ok',
    'ok',
    '22012',
    '25P02',
    '25P02',
  ])
  expect(jobs[2]!.pages).toBeGreaterThan(50)
  expect(jobs.map(({ pages = 0 }) => pages).filter((pages) => pages > 0)).toHaveLength(1)
  expect(countPages(scheduler, 'select 1 as one')).toBe(0)
})

test('delays a statement that is queued behind a long scan', () => {
  const scheduler = startRun()
  const otherSession = new DbSession('order', 'order#2')
  scheduler.send(1, order, 'select sum(amount) from orders')
  const queued = scheduler.send(2, otherSession, 'select amount from orders where id = 7')
  scheduler.run()
  expect(queued.executedMs).toBeGreaterThan(50)
})

test('charges a bulk write for distinct pages and not for every row', () => {
  const scheduler = startRun()
  const size = (...names: string[]) => {
    const sum = names.map((name) => `pg_relation_size('${name}')`).join(' + ')
    return (scheduler.query(order, `select ((${sum}) / 8192)::int as n`) as [{ n: number }])[0].n
  }
  const filled = countPages(scheduler, 'insert into small select generate_series(1, 2000)')
  expect(filled).toBe(size('small', 'small_pkey'))

  const before = size('orders')
  const appended = countPages(
    scheduler,
    "insert into orders select n, 1, '' from generate_series(6001, 7000) n",
  )
  expect(appended).toBeGreaterThan(size('orders') - before)
  expect(appended).toBeLessThan(size('orders_pkey') + 5 * (size('orders') - before + 1))

  expect(countPages(scheduler, 'update orders set amount = 0')).toBe(size('orders', 'orders_pkey'))
})

test('only a run with history describes the relations, and it counts the same pages', () => {
  const [plain, described] = [false, true].map((history) => {
    const scheduler = startRun(history)
    const session = new DbSession('order', 'order')
    const jobs = [10, 20].map((id) => scheduler.send(id, session, `table orders limit ${id}`))
    jobs.push(scheduler.send(30, session, 'select amount from orders where id = 7'))
    scheduler.run()
    return jobs
  })
  expect(described!.map(({ pages }) => pages)).toEqual(plain!.map(({ pages }) => pages))
  expect(plain![2]!.relations).toBeUndefined()
  expect(described![2]!.relations).toMatchObject([
    { name: 'orders', accesses: 1 },
    { name: 'orders_pkey', accesses: 2, index: { table: 'orders', method: 'btree', keys: ['id'] } },
    { name: 'small', accesses: 0, pages: 0 },
    { name: 'small_pkey', accesses: 0 },
  ])
})

const total = (name: string): string =>
  `(pg_stat_get_${name}(oid) + pg_stat_get_xact_${name}(oid))::int`
const countersSql = `
  select oid::int as id, relname as name,
    relkind in ('r', 'm', 'i') and pg_table_is_visible(oid) as "isShown",
    greatest(reltuples, 0)::int as "estimatedRows", pg_get_indexdef(oid, 1, true) as key,
    ${total('blocks_fetched')} as accesses, (pg_relation_size(oid) / 8192)::int as pages
  from pg_class where oid >= 16384 order by oid`

interface QueriedRelation {
  readonly id: number
  readonly name: string
  readonly isShown: boolean
  readonly estimatedRows: number
  readonly key: string | null
  readonly accesses: number
  readonly pages: number
}

const bulk = 'insert into t (k, v) select n, md5(n::text) from generate_series(1, 200) n'
const read = 'select sum(length(v)), (select amount from orders where id = 7) from t'
const mixedSteps = [
  [bulk],
  ["insert into t (v) select string_agg(md5(n::text), '') from generate_series(1, 400) n"],
  ['update t set k = k + 1 where k < 4', 'delete from t where k > 30'],
  [bulk, 'vacuum t', 'vacuum full t', 'reindex table t'],
  ['begin', bulk, 'analyze t', read, 'commit'],
  ['begin', 'truncate t', bulk, 'commit'],
  ['begin', 'truncate t', bulk, 'select 1 / 0', 'rollback'],
  ['begin', 'savepoint s', 'create table w as table t', 'rollback to s', bulk, 'commit'],
  ['begin', 'create index on t (k)', bulk, 'rollback'],
  ['begin', 'alter table t rename id to renamed', read, 'rollback'],
  ['do $$ begin create table u as table t; end $$', 'table u', 'drop table u'],
  ['begin', 'create temp table x on commit drop as table t', 'table x', 'commit'],
  ['begin', 'declare c cursor for table t', 'fetch 2 from c', 'commit'],
  ['create unlogged table y (n int)', 'create view z as table y', 'drop table y cascade'],
]

test('agrees with a query of the statistics across schema changes and rollbacks', async () => {
  const scheduler = startRun(true)
  const queryCounters = (options = {}) => {
    const job = scheduler.send(scheduler.nowUs() / 1000, order, countersSql, [], options)
    scheduler.run()
    return job.result!.rows as QueriedRelation[]
  }
  scheduler.query(order, 'create table t (id serial primary key, k int, v text)')
  const orders = fc.shuffledSubarray(mixedSteps, { minLength: mixedSteps.length })
  let before = queryCounters()
  for (const steps of (await fc.sample(orders, { numRuns: 2, seed: 1 })).flat()) {
    const transaction = steps[0] === 'begin' ? new DbTransaction(order, 1) : undefined
    for (const [i, sql] of [...steps, read].entries()) {
      const control = /^(begin|commit|rollback)$/.test(sql) ? (sql as DatabaseJobKind) : 'none'
      const options = transaction && i < steps.length ? { control, transaction } : {}
      const text = control === 'none' ? sql : ''
      const job = scheduler.send(scheduler.nowUs() / 1000, order, text, [], options)
      scheduler.run()
      expect(job.error === null, sql).toBe(sql !== 'select 1 / 0')
      if (job.error !== null) continue
      const now = queryCounters(transaction?.state === 'open' ? { transaction } : {})
      const expected = now
        .filter(({ isShown }) => isShown)
        .map(({ id, name, pages, estimatedRows, accesses, key }) => ({
          ...{ name, pages, estimatedRows },
          ...(key && { index: { keys: [key] } }),
          accesses: accesses - (before.find((other) => other.id === id)?.accesses ?? 0),
        }))
      if (job.pages || sql === read) expect(job.relations, sql).toMatchObject(expected)
      before = now
    }
  }
})

test.each([
  'alter table orders add column note text',
  'create table more (id int primary key); lock table orders',
])('counts the pages of other tables without waiting for `%s`', (script) => {
  const scheduler = startRun(true)
  const steps = ['begin', 'table orders limit 1', ...script.split('; ')]
  scheduler.transaction(order, 1, [
    ...steps.map((sql): [number, string] => [0, sql]),
    [5_000, 'commit'],
  ])
  scheduler.send(1_000, order, 'create table unrelated (id int)')
  const write = scheduler.send(2_000, order, 'insert into small values (1)')
  const read = scheduler.send(6_000, order, 'select amount from orders where id = 7')
  scheduler.run()
  expect(write.executedMs).toBe(2_000)
  expect(read.relations).toContainEqual(
    expect.objectContaining({
      name: 'orders_pkey',
      index: expect.objectContaining({ keys: ['id'] }),
    }),
  )
})

test('charges a statement that has waited only for its own pages', () => {
  const scheduler = startRun()
  const sql = 'select sum(amount), pg_sleep(1) from orders'
  countPages(scheduler, 'table orders limit 1')
  const expected = countPages(scheduler, 'select sum(amount) from orders')
  const waiting = scheduler.send(1_000, order, sql)
  scheduler.send(1_500, order, 'select max(address) from orders')
  scheduler.run()
  expect(waiting.pages).toBe(expected)
})

test('sends nothing besides the statement while the schema is unchanged', () => {
  const scheduler = startRun(true)
  countPages(scheduler, 'table small')
  let requests = 0
  database.port.watch = () => requests++
  countPages(scheduler, 'insert into small values (1), (2)')
  database.port.watch = null
  // The second request is the statement's commit.
  expect(requests).toBe(2)
})

test('locates the pages of rows, and explains an invalid condition', () => {
  const { owner } = startRun().actor
  expect(listRowPages(owner, 'order', 'orders', 'id in (1, $1, 100)', [2])).toEqual([
    { page: 0, rows: 2 },
    { page: 1, rows: 1 },
  ])
  expect(() => listRowPages(owner, 'order', 'orders', 'price = 1', [])).toThrow('"price"')
})
