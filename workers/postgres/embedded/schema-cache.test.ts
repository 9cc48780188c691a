/** The table lists that are cached with a snapshot give the same results as new lists. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import {
  createTableLocator,
  readFinalTables,
} from '../../../app/simulation/postgres/tables/read-tables.ts'
import { type CachedTableList, copyFinalTables, listTablesForCopy } from '../copy-tables.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

const migration = `create table orders (id int primary key, item text);
  create table notes (text text); insert into notes values ('first')`
const owners = { services: ['order'], isShared: false }
const session = new DbSession('order', 'order')

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let listed: CachedTableList

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database)
  state = scheduler.prepare({ order: migration })
  listed = listTablesForCopy(database)
})
beforeEach(() => scheduler.restart(state))
afterAll(() => database.close())

const names = new Set(['orders', 'notes', 'goods', 'bills'])

/** Reads the tables and asserts that the cached and uncached lists give the same copies. */
function readTables() {
  const { tables, tableDefinitions } = scheduler.actor.finalTables()
  const copyTables = (cachedList?: CachedTableList) =>
    copyFinalTables(database, owners, names, cachedList).map(({ rows, ...metadata }) => [
      metadata,
      `${rows}`,
    ])
  const [withList, without] = [copyTables(listed), copyTables()]
  expect(withList).toEqual(without)
  return { tables: { ...tables.order }, shapes: tableDefinitions, copies: without }
}

describe('reads the final tables after a schema change', () => {
  test.each([
    ['create table goods (id int primary key)', 'goods'],
    ['drop table notes', 'orders'],
    ['drop table notes; create table notes (other int)', 'other'],
    ['alter table orders rename to bills', 'bills'],
    ['alter table orders rename item to thing', 'thing'],
    ['alter table orders drop column item', 'orders'],
    ['alter table orders alter item type varchar(9)', 'character varying(9)'],
    ['alter table orders drop constraint orders_pkey', 'orders'],
    ['alter table notes add primary key (text)', 'notes'],
    ['create schema own; alter table notes set schema own', 'own.notes'],
  ])('%s', (sql, expectedText) => {
    scheduler.query(session, "insert into orders values (2, 'b'), (1, 'a')")
    for (const statement of sql.split('; ')) expect(scheduler.query(session, statement)).toEqual([])
    const changed = readTables()
    expect(JSON.stringify(changed)).toContain(expectedText)
    const uncached = readFinalTables(
      scheduler.actor.owner,
      createTableLocator(['order'], false),
      null,
    )
    expect({ ...uncached.tables.order }).toEqual(changed.tables)
    expect(uncached.tableDefinitions).toEqual(changed.shapes)
  })
})

test('reuses the cached table list if only rows changed', () => {
  scheduler.query(session, "insert into orders values (2, 'b'), (1, 'a')")
  let bytes = 0
  database.port.watch = (operation) => (bytes += operation.bytes.length)
  const { tables } = scheduler.actor.finalTables()
  expect({ ...tables.order }).toEqual({
    orders: [
      { id: 1, item: 'a' },
      { id: 2, item: 'b' },
    ],
    notes: [{ text: 'first' }],
  })
  database.port.watch = null
  expect(bytes).toBeLessThan(300)
})

test('reads the tables after a session discards its state', () => {
  for (const sql of ['deallocate all', 'discard all']) {
    scheduler.restart(state)
    scheduler.query(session, sql)
    scheduler.query(session, "insert into orders values (1, 'a')")
    expect(readTables().tables.orders).toEqual([{ id: 1, item: 'a' }])
  }
})

test('reads the tables after a rebuild', async () => {
  await database.rebuild()
  scheduler.restart(state)
  scheduler.query(session, "insert into orders values (1, 'a')")
  expect(readTables().tables.orders).toEqual([{ id: 1, item: 'a' }])
})
