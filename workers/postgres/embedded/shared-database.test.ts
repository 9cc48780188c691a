// @module-tag slow
/**
 * Two services share one database. Each has its own schema and role, and never runs a statement as
 * the other.
 */
import * as fc from 'fast-check'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let order: DbSession
let stock: DbSession

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  const owners = new Map([
    ['orders', 'order'],
    ['items', 'stock'],
  ])
  scheduler = new TestDatabaseScheduler(database, {
    isShared: true,
    services: ['order', 'stock'],
    history: true,
    owners,
  })
  state = scheduler.prepare({
    order: 'create table orders (id int primary key); create table same (who text)',
    stock: 'create table items (id int primary key); create table same (who text)',
  })
})
beforeEach(() => {
  scheduler.restart(state)
  order = new DbSession('order', 'order')
  stock = new DbSession('stock', 'stock')
})
afterAll(() => database.close())

const whoami = 'select current_user::text as role, current_schema()::text as schema'
const identityRows = (service: string) => [{ role: `${service}_role`, schema: service }]

test('gives each service its own tables, even with identical names', () => {
  scheduler.query(order, "insert into same values ('order')")
  scheduler.query(stock, "insert into same values ('stock')")
  expect(scheduler.query(order, 'select * from same')).toEqual([{ who: 'order' }])
  expect(scheduler.query(stock, 'select * from same')).toEqual([{ who: 'stock' }])
  expect(scheduler.changes.map(({ service, table }) => `${service}.${table}`)).toEqual([
    'order.same',
    'stock.same',
  ])
  expect(scheduler.actor.finalTables().tables).toEqual({
    order: { orders: [], same: [{ who: 'order' }] },
    stock: { items: [], same: [{ who: 'stock' }] },
  })
})

test("denies access to another service's table and names the owner", () => {
  const hint = 'belongs to service stock: call one of its methods instead'
  expect(scheduler.query(order, 'select * from items')).toContain(`table items ${hint}`)
  expect(scheduler.query(order, 'select * from stock.items')).toMatch(
    /^42501 permission denied.*stock/,
  )
  expect(scheduler.query(order, 'insert into stock.items values (1)')).toContain('to service stock')
})

test('uses the correct role after any kind of failure', () => {
  const failing = ['select 1/0', 'selec', 'select * from nowhere', 'insert into same values (1/0)']
  for (const sql of failing) {
    for (const [first, second] of [
      [order, stock],
      [stock, order],
    ] as const) {
      expect(scheduler.query(first, sql)).toMatch(/^(22|42)/)
      expect(scheduler.query(second, whoami)).toEqual(identityRows(second.service))
      expect(scheduler.query(first, sql)).toMatch(/^(22|42)/)
      expect(scheduler.query(first, whoami)).toEqual(identityRows(first.service))
    }
  }
})

test('isolates services under any mix of failures, transactions, and settings', async () => {
  const statement = fc.constantFrom(
    whoami,
    'select 1/0',
    'selec',
    'set role none',
    "select set_config('role', 'none', false)",
    'reset role',
    'reset all',
    'discard all',
    'set search_path to pg_catalog',
    "select set_config('search_path', 'pg_catalog', true)",
    'set local role postgres',
    'create table t (a int)',
    'drop table t',
    'select * from same',
    'deallocate all',
  )
  const step = fc.record({
    isOrder: fc.boolean(),
    ending: fc.constantFrom('none', 'commit', 'rollback', 'crash'),
    statements: fc.array(statement, { minLength: 1, maxLength: 4 }),
  })
  await fc.assert(
    fc.property(fc.array(step, { minLength: 2, maxLength: 8 }), (steps) => {
      scheduler.restart(state)
      for (const [i, { isOrder, ending, statements }] of steps.entries()) {
        const session = new DbSession(isOrder ? 'order' : 'stock', `${i}`)
        const atMs = 100 * i
        if (ending === 'none') {
          for (const [k, sql] of statements.entries()) scheduler.send(atMs + 2 * k, session, sql)
        } else {
          const inner = statements.map((sql, k): [number, string] => [atMs + 2 + 2 * k, sql])
          const end: [number, string][] = ending === 'crash' ? [] : [[atMs + 50, ending]]
          scheduler.transaction(session, i, [[atMs, 'begin'], ...inner, ...end])
          if (ending === 'crash') scheduler.crash(atMs + 50, session)
        }
        const other = new DbSession(isOrder ? 'stock' : 'order', `other of ${i}`)
        const check = scheduler.send(atMs + 90, other, whoami)
        scheduler.run()
        expect(check.result?.rows).toEqual(identityRows(other.service))
      }
    }),
    { numRuns: 60 },
  )
})

test("keeps a transaction's role while other services run", () => {
  const { jobs } = scheduler.transaction(order, 5, [
    [1, 'begin'],
    [3, whoami],
    [5, 'commit'],
  ])
  const other = scheduler.send(2, stock, whoami)
  scheduler.run()
  expect(jobs[1]!.result?.rows).toEqual(identityRows('order'))
  expect(other.result?.rows).toEqual(identityRows('stock'))
  expect(other.executedMs).toBe(2)
})
