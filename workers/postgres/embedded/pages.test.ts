/** What statements cost by the pages they touch, as Postgres counts them. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { ActorState } from '../../../app/postgres/embedded/actor.ts'
import { Session } from '../../../app/postgres/job.ts'
import { bootPostgres, type Database } from './database.ts'
import { testImage } from './test-fixtures.ts'
import { Timeline } from './test-scheduler.ts'

const costs = { statementUs: 0, rowUs: 0, commitUs: 0, pageUs: 1_000 }
const tables = `
  create table orders (id integer primary key, amount integer not null, address text not null);
  insert into orders select n, n % 100, repeat('x', 100) from generate_series(1, 5000) n;
  create table small (id integer primary key)`

let database: Database
let state: ActorState
let order: Session

/** With changed rows told or not, as in a run that is shown and in one of many. */
const timelines = new Map<boolean, Timeline>()

beforeAll(async () => {
  database = await bootPostgres(await testImage())
  for (const history of [false, true]) {
    timelines.set(history, new Timeline(database, { history, costs }))
  }
  state = timelines.get(false)!.prepared(database, { order: tables })
})
beforeEach(() => {
  order = new Session('order', 'order')
})
afterAll(() => database.close())

function begun(history = false): Timeline {
  const time = timelines.get(history)!
  time.restart(database, state)
  return time
}

const pagesOf = (time: Timeline, sql: string): number => {
  const job = time.send(time.nowUs() / 1000, order, sql)
  time.run()
  expect(job.error).toBe(null)
  expect(job.costUs).toBe(1_000 * job.pages!)
  return job.pages!
}

test('pages: a whole table costs all its pages, each time; a row by its key the way there', () => {
  const time = begun()
  const [{ size }] = time.ask(
    order,
    "select (pg_relation_size('orders') / 8192)::integer as size",
  ) as { size: number }[] as [{ size: number }]
  expect(size).toBeGreaterThan(50)
  expect(pagesOf(time, 'select sum(amount) from orders')).toBe(size)
  expect(pagesOf(time, 'select sum(amount) from orders')).toBe(size)
  expect(pagesOf(time, 'select amount from orders where id = 7')).toBeLessThan(5)
  expect(pagesOf(time, 'select 1 as one')).toBe(0)
  // It tells the same as Postgres does where one asks it to explain.
  const [plan] = time.ask(
    order,
    'explain (analyze, buffers, timing off, format json) select sum(amount) from orders',
  ) as [{ 'QUERY PLAN': { Plan: Record<string, number> }[] }]
  const told = plan['QUERY PLAN'][0]!.Plan
  expect(told['Shared Hit Blocks']! + told['Shared Read Blocks']!).toBe(size)
})

const mixture = [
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

test('pages: as many, whether changed rows are told or not, and in each run again', () => {
  const run = (history: boolean) => {
    const time = begun(history)
    return mixture.map((sql) => pagesOf(time, sql))
  }
  const first = run(false)
  expect(first[0]).toBeGreaterThan(50)
  for (const history of [true, false, true]) expect(run(history)).toEqual(first)
})

test('pages: a transaction can be set before its first query, and pays for each statement', () => {
  const time = begun()
  const { jobs } = time.transaction(order, 3, [
    [1, 'begin'],
    [2, 'set transaction isolation level serializable'],
    [3, 'select sum(amount) from orders'],
    [4, 'select 1/0'],
    [5, 'select sum(amount) from orders'],
    [6, 'commit'],
  ])
  time.run()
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
  expect(pagesOf(time, 'select 1 as one')).toBe(0)
})

test('pages: who waits behind a long reading pays with time', () => {
  const time = begun()
  const till = new Session('order', 'order#2')
  time.send(1, order, 'select sum(amount) from orders')
  const behind = time.send(2, till, 'select amount from orders where id = 7')
  time.run()
  expect(behind.executedMs).toBeGreaterThan(50)
})

test('pages: a bulk write pays for distinct pages and not for every row', () => {
  const time = begun()
  const size = (...names: string[]) => {
    const sum = names.map((name) => `pg_relation_size('${name}')`).join(' + ')
    return (time.ask(order, `select ((${sum}) / 8192)::int as n`) as [{ n: number }])[0].n
  }
  const filled = pagesOf(time, 'insert into small select generate_series(1, 2000)')
  expect(filled).toBe(size('small', 'small_pkey'))

  const before = size('orders')
  const appended = pagesOf(
    time,
    "insert into orders select n, 1, '' from generate_series(6001, 7000) n",
  )
  expect(appended).toBeGreaterThan(size('orders') - before)
  expect(appended).toBeLessThan(size('orders_pkey') + 5 * (size('orders') - before + 1))

  expect(pagesOf(time, 'update orders set amount = 0')).toBe(size('orders', 'orders_pkey'))
})
