/**
 * Tests statement behavior: schema changes, sleeping, rejected statements, time, randomness, and
 * final tables.
 */
import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let sessionA: DbSession
let sessionB: DbSession

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database, { owners: new Map([['stock', 'warehouse']]) })
  state = scheduler.prepare({
    order: `create table orders (id int primary key, item text not null default 'tea');
      create table lines (id int references orders deferrable initially deferred)`,
  })
})
beforeEach(() => {
  scheduler.restart(state)
  sessionA = new DbSession('order', 'order#1')
  sessionB = new DbSession('order', 'order#2')
})
afterAll(() => database.close())

const insert = 'insert into orders values ($1)'

test('applies each migration once per database', () => {
  const appliedSql = [...state.applied].map((key) => key.slice('order\0'.length))
  const known = scheduler.send(1, sessionA, appliedSql[0]!, [], { control: 'migrate' })
  const added = 'create table extra (id int); insert into extra values (1)'
  const fresh = scheduler.send(2, sessionA, added, [], { control: 'migrate' })
  const twice = scheduler.send(5, sessionB, added, [], { control: 'migrate' })
  const wrong = scheduler.send(8, sessionB, 'create table half (id int); selec 1', [], {
    control: 'migrate',
  })
  const open = scheduler.send(9, sessionB, 'begin; create table half (id int)', [], {
    control: 'migrate',
  })
  scheduler.run()
  expect([known.costUs, fresh.costUs, twice.costUs]).toEqual([200, 1002, 200])
  expect(wrong.error).toMatchObject({ code: '42601', position: 29 })
  expect(open.error).toMatchObject({ code: '0A000' })
  expect(scheduler.query(sessionA, 'select * from extra')).toEqual([{ id: 1 }])
  expect(scheduler.query(sessionA, 'select * from half')).toMatch(/^42P01/)
})

test('reflects schema changes in repeated statements', () => {
  const all = 'select * from orders'
  scheduler.query(sessionA, insert, [1])
  expect(scheduler.query(sessionA, all)).toEqual([{ id: 1, item: 'tea' }])
  scheduler.query(sessionA, 'alter table orders add column paid bool')
  expect(scheduler.query(sessionA, all)).toEqual([{ id: 1, item: 'tea', paid: null }])
  scheduler.query(sessionA, "do $$ begin execute 'alter table orders drop column paid'; end $$")
  expect(scheduler.query(sessionA, all)).toEqual([{ id: 1, item: 'tea' }])
  for (const sql of ['deallocate all', 'discard all', 'deallocate s1']) {
    scheduler.query(sessionA, sql)
    expect(scheduler.query(sessionA, all)).toEqual([{ id: 1, item: 'tea' }])
  }
  // A function changes the table, so the statement text does not reveal the change.
  scheduler.query(
    sessionA,
    `create function widen() returns void language plpgsql as
       $$ begin alter table orders add column more int; end $$`,
  )
  expect(scheduler.query(sessionA, all)).toEqual([{ id: 1, item: 'tea' }])
  scheduler.query(sessionA, 'select widen()')
  expect(scheduler.query(sessionA, all)).toEqual([{ id: 1, item: 'tea', more: null }])
})

test('forgets a schema change that was rolled back', () => {
  const all = 'select * from orders'
  const { jobs } = scheduler.transaction(sessionA, 12, [
    [1, 'begin'],
    [2, 'alter table orders add column paid bool'],
    [3, insert, [1]],
    [4, all],
    [5, 'rollback'],
  ])
  scheduler.run()
  expect(jobs[3]!.result?.rows).toEqual([{ id: 1, item: 'tea', paid: null }])
  scheduler.query(sessionA, insert, [2])
  expect(scheduler.query(sessionA, all)).toEqual([{ id: 2, item: 'tea' }])
})

test('takes virtual time for every form of pg_sleep', () => {
  const sleepSeconds = [
    'select pg_sleep(2.5)',
    "select pg_sleep_for('5 minutes')",
    "select pg_sleep_until(now() + interval '1 hour')",
    'select pg_sleep(-1)',
    'select pg_sleep(null)',
    'do $$ begin perform pg_sleep(1); perform pg_sleep(2); end $$',
    'select count(pg_sleep(0.01)) from generate_series(1, 200)',
  ].map((sql) => {
    const startUs = scheduler.nowUs()
    scheduler.query(sessionA, sql)
    return Math.round((scheduler.nowUs() - startUs) / 1e4) / 100
  })
  expect(sleepSeconds).toEqual([2.5, 300, 3600, 0, 0, 3, 2])
})

test('terminates a loop that polls the clock and charges the time that it waited', () => {
  const job = scheduler.send(
    1,
    sessionA,
    `do $$ declare t timestamptz := clock_timestamp() + interval '30 ms';
       begin while clock_timestamp() < t loop end loop; end $$`,
  )
  scheduler.run()
  expect(job.error).toBeNull()
  expect(Math.round(job.costUs / 1000)).toBe(30)
})

test('reports infinite recursion as an error', () => {
  scheduler.query(
    sessionA,
    `create function deep(n int) returns int language plpgsql as
    $$ begin return deep(n + 1); end $$`,
  )
  expect(scheduler.query(sessionA, 'select deep(1)')).toMatch(/^54001/)
  expect(scheduler.query(sessionA, 'select 1 as n')).toEqual([{ n: 1 }])
})

// A statement that would terminate the backend is rejected before it is sent.
test('rejects COPY FROM STDIN in statements and migrations', () => {
  expect(scheduler.query(sessionA, 'COPY orders (id) FROM STDIN')).toMatch(/^0A000 COPY/)
  const script = scheduler.send(2, sessionA, 'select 1; copy orders from stdin', [], {
    control: 'migrate',
  })
  scheduler.run()
  expect(script.error).toMatchObject({ code: '0A000', hint: expect.stringContaining('unnest') })
  expect(scheduler.query(sessionA, 'copy orders to stdout')).toEqual([])
  expect(database.fatal).toBeNull()
})

test('fails every job after the backend terminates, and recovers in the next run', async () => {
  vi.spyOn(database.instance!.system, 'pollLatch').mockImplementationOnce(() => {
    throw new Error('a trap')
  })
  expect(scheduler.query(sessionA, 'select pg_sleep(1)')).toMatch(/^57P02/)
  expect(scheduler.query(sessionA, 'select 1')).toMatch(/^57P02 the database has terminated/)
  scheduler.restart(state)
  expect(scheduler.query(sessionA, 'select 1 as n')).toEqual([{ n: 1 }])
  await database.rebuild()
  scheduler.restart(state)
  expect(scheduler.query(sessionA, 'select 1 as n')).toEqual([{ n: 1 }])
})

test('gives an instance no special privileges', () => {
  for (const sql of [
    "copy orders to program 'ls'",
    "select pg_read_file('postgresql.conf')",
    'create role me superuser',
    "alter system set work_mem = '1MB'",
    'drop schema orrery cascade',
    "load 'pgoutput'",
    'delete from pg_class',
  ]) {
    expect(scheduler.query(sessionA, sql)).toMatch(/^42501/)
  }
})

test('adds hints to common errors', () => {
  expect(scheduler.query(sessionA, 'select * from stock')).toBe(
    '42P01 relation "stock" does not exist: table stock belongs to service warehouse: ' +
      'call one of its methods instead',
  )
  expect(scheduler.query(sessionA, 'select 1; select 2')).toMatch(
    /^42601 db\.query accepts only one statement/,
  )
  expect(scheduler.query(sessionA, insert, [])).toBe(
    '08P01 the statement has 1 parameters, but 0 values were given',
  )
  expect(scheduler.query(sessionA, 'select \0 1')).toMatch(/^22021/)
})

test('derives time from the virtual clock and randomness from the seed', () => {
  const selectSql = `select now() as now, clock_timestamp() as clock, random() as random,
    gen_random_uuid()::text as uuid, uuidv7()::text as uuid7`
  const query = (atMs: number, seed: number) => {
    scheduler.restart(state, seed)
    const job = scheduler.send(atMs, sessionA, selectSql)
    scheduler.run()
    return job.result!.rows[0] as { now: Date; clock: Date; random: number; uuid: string }
  }
  const first = query(1_234.567, 1)
  expect(first.now.toISOString()).toBe('2026-01-01T00:00:01.234Z')
  expect(first.clock.getTime()).toBe(first.now.getTime())
  expect(query(1_234.567, 1)).toEqual(first)
  const other = query(1_234.567, 2)
  expect(other.now).toEqual(first.now)
  expect(other.random).not.toBe(first.random)
  expect(other.uuid).not.toBe(first.uuid)
  expect(scheduler.query(sessionA, "select to_char(now(), 'US') as us")).toEqual([{ us: '234769' }])
})

test('orders final tables by key and excludes an open transaction', () => {
  for (const id of [3, 1, 2]) scheduler.query(sessionA, insert, [id])
  scheduler.transaction(sessionA, 12, [
    [20, 'begin'],
    [21, insert, [9]],
  ])
  scheduler.run()
  const { tables, tableDefinitions } = scheduler.actor.finalTables()
  expect(tableDefinitions).toEqual(state.tableDefinitions)
  expect(tables).toEqual({
    order: {
      orders: [1, 2, 3].map((id) => ({ id, item: 'tea' })),
      lines: [],
    },
  })
})

test('displays final timestamps with the microseconds that a Date drops', () => {
  const at = ['2026-01-02 03:04:05.123456+00', 'infinity', '2026-01-02 03:04:05.12+00']
  scheduler.query(sessionA, 'create table times (at timestamptz[])')
  scheduler.query(sessionA, 'insert into times values ($1)', [at])
  const { tables, displayTables } = scheduler.actor.finalTables()
  const iso = (ms: string) => `2026-01-02T03:04:05.${ms}Z`
  expect(tables.order!.times).toEqual([
    { at: [new Date(iso('123')), 'infinity', new Date(iso('120'))] },
  ])
  expect(displayTables.order!.times).toEqual([{ at: [iso('123456'), 'infinity', iso('120')] }])
})

test('gives checks every row of a large table, and displays its first rows', () => {
  scheduler.query(sessionA, 'insert into orders select generate_series(1, 10001)')
  const { tables, displayTables } = scheduler.actor.finalTables()
  expect(tables.order!.orders!.length).toBe(10_001)
  expect(displayTables.order!.orders!.length).toBe(10_000)
})

test('describes the columns, keys, and initial rows of each table', async () => {
  expect(state.tableDefinitions).toEqual([
    { service: 'order', table: 'orders', columns: ['id', 'item'], key: [0], rows: [] },
    { service: 'order', table: 'lines', columns: ['id'], key: [], rows: [] },
  ])
})
