/** Plans kept before many runs: only those that nobody can tell from Postgres' first five. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { Session } from '../../app/database/job.ts'
import { bootPostgres, type Database } from './boot.ts'
import { testImage } from './fixture.ts'
import { Timeline } from './timeline.ts'

const migration = `create table stock (item text primary key, count int, note text);
  create table codes (id int generated always as identity primary key, code varchar(3));
  create table lines (bill int, place int, item text, primary key (bill, place));
  create table log (id int generated always as identity, note text, at timestamptz);
  create index on lines (item)`
const session = new Session('order', 'order')

let database: Database
let time: Timeline
beforeAll(async () => {
  database = await bootPostgres(await testImage())
  time = new Timeline(database)
  time.prepared(database, { order: migration })
})
afterAll(() => database.close())

function isKept(sql: string): boolean {
  time.actor.expect('order', [sql])
  const asked = 'select generic_plans + custom_plans > 0 as kept from pg_prepared_statements'
  const [{ kept }] = time.ask(session, `${asked} where statement = $1`, [sql]) as [
    { kept: boolean },
  ]
  return kept
}

test.each([
  'insert into stock values ($1, $2)',
  'insert into log (at) values ($1) returning id',
  'insert into stock values ($1, $2) on conflict do nothing',
  'update stock set count = count - $2 where item = $1',
  'update stock set count = 0 where item = $1 and count >= $2',
  'delete from lines where bill = $1 and place = $2',
  'select count from stock where item = $1 for update',
])('ahead: one row at most, whatever the plan: %s', (sql) => {
  expect(isKept(sql)).toBe(true)
})

test.each([
  // Several rows, whose order is the plan's.
  'select * from lines where bill = $1',
  'select * from lines where item = $1',
  'select * from stock where item > $1',
  'select * from stock where item = any($1)',
  'select * from stock limit $1',
  'update stock set count = $1',
  // Planned for its values, each of these can fail before it has a row, or draws a number.
  'update stock set count = 10 / $2 where item = $1',
  'update stock set count = $2::bigint where item = $1',
  'update codes set code = $2 where id = $1',
  'insert into codes (code) values ($1)',
  'insert into stock values ($1) on conflict (item) do update set count = 10 / $2',
  'select 1 from stock where item = $1 and count < random()',
])('ahead: left to the run: %s', (sql) => {
  expect(isKept(sql)).toBe(false)
})

test('ahead: nothing is executed for it', () => {
  isKept('insert into log (note) values (null)')
  expect(time.ask(session, 'insert into log default values returning id')).toEqual([{ id: 1 }])
  expect(time.ask(session, 'select * from stock')).toEqual([])
})
