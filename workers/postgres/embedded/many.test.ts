/** The table lists that are cached with a snapshot give the same results as new lists. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { ActorState } from '../../../app/postgres/embedded/actor.ts'
import { Session } from '../../../app/postgres/job.ts'
import { copyEnded, type Listed, listForCopies } from '../copy-tables.ts'
import { bootPostgres, type Database } from './database.ts'
import { testImage } from './test-fixtures.ts'
import { Timeline } from './test-scheduler.ts'

const migration = `create table orders (id int primary key, item text);
  create table notes (text text); insert into notes values ('first')`
const owners = { services: ['order'], isShared: false }
const session = new Session('order', 'order')

let database: Database
let time: Timeline
let state: ActorState
let listed: Listed

beforeAll(async () => {
  database = await bootPostgres(await testImage())
  time = new Timeline(database)
  state = time.prepared(database, { order: migration })
  listed = listForCopies(database)
})
beforeEach(() => time.restart(database, state))
afterAll(() => database.close())

const names = new Set(['orders', 'notes', 'goods', 'bills'])

/** The tables as they are found with what was ready, and without. */
function found() {
  const { tables, shapes } = time.actor.finalTables()
  const copies = (known?: Listed) =>
    copyEnded(database, owners, names, known).map(({ rows, ...about }) => [about, `${rows}`])
  const [withList, without] = [copies(listed), copies()]
  expect(withList).toEqual(without)
  return { tables: { ...tables.order }, shapes, copies: without }
}

describe('many runs: tables are those there are at the end', () => {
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
  ])('%s', (sql, word) => {
    time.ask(session, "insert into orders values (2, 'b'), (1, 'a')")
    for (const one of sql.split('; ')) expect(time.ask(session, one)).toEqual([])
    const changed = found()
    expect(JSON.stringify(changed)).toContain(word)
    // As a database finds it that has nothing ready.
    const plain = new Timeline(database)
    expect({ ...plain.actor.finalTables().tables.order }).toEqual(changed.tables)
    expect(plain.actor.finalTables().shapes).toEqual(changed.shapes)
  })
})

test('many runs: rows alone leave the list as it was, and it is not read again', () => {
  time.ask(session, "insert into orders values (2, 'b'), (1, 'a')")
  let bytes = 0
  database.port.watch = (_, sent) => (bytes += sent.length)
  const { tables } = time.actor.finalTables()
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

test('many runs: a session that forgets everything is served all the same', () => {
  for (const sql of ['deallocate all', 'discard all']) {
    time.restart(database, state)
    time.ask(session, sql)
    time.ask(session, "insert into orders values (1, 'a')")
    expect(found().tables.orders).toEqual([{ id: 1, item: 'a' }])
  }
})

test('many runs: a database made anew stands where the first did', async () => {
  await database.rebuild()
  time.restart(database, state)
  time.ask(session, "insert into orders values (1, 'a')")
  expect(found().tables.orders).toEqual([{ id: 1, item: 'a' }])
})
