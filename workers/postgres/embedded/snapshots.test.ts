/** Many states of one instance: each comes back byte for byte, in whatever order. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bootPostgres, type Database } from './database.ts'
import type { State } from './snapshots.ts'
import { raw, said, stateHash, testImage } from './test-fixtures.ts'

let database: Database
beforeAll(async () => {
  database = await bootPostgres(await testImage())
})
afterAll(() => database.close())

/** What changes memory, files that grow, files that come and go, and the backend's own state. */
const steps = [
  'create table t (id serial primary key, v text); insert into t (v) select repeat(i::text, 50) from generate_series(1, 500) i',
  'update t set v = v || id where id % 3 = 0',
  "select set_config('work_mem', '8MB', false); prepare one as select count(*) from t",
  'insert into t (v) select md5(i::text) from generate_series(1, 20000) i',
  'create table u as select id, v from t where id < 50; drop table u',
  'begin; delete from t where id < 100; savepoint s',
  'rollback to s; insert into t (v) values (gen_random_uuid()::text); commit',
  'truncate t; checkpoint',
  'create temp table passing (a int); insert into passing select generate_series(1, 5000)',
  'insert into t (v) select repeat($$x$$, 9000) from generate_series(1, 300); vacuum t',
]

test('states: going back and forth, memory, files and descriptors are what they were', () => {
  const states = database.states
  const kept: { state: State; hash: string }[] = []
  const keep = () => kept.push({ state: states.take(), hash: stateHash(database) })
  keep()
  for (const step of steps) {
    raw(database, step)
    keep()
  }
  // Every pair of neighbours in this order is a way forwards, back, or to itself.
  for (const i of [10, 0, 5, 3, 9, 1, 1, 7, 2, 10, 4, 8, 6, 0]) {
    states.restore(kept[i]!.state)
    expect({ i, hash: stateHash(database) }).toEqual({ i, hash: kept[i]!.hash })
    // What is done at a state leaves no mark on any.
    raw(database, `create table mark_${i} as select * from generate_series(1, 3000) n; analyze`)
  }
  expect(new Set(kept.map(({ hash }) => hash)).size).toBe(kept.length)
})

test('states: what is built upon a state that was gone back to is a state like the others', () => {
  raw(database, 'rollback')
  const states = database.states
  raw(database, 'create table branch (a int)')
  const trunk = states.take()
  raw(database, 'insert into branch select generate_series(1, 4000)')
  const left = states.take()
  states.restore(trunk)
  raw(database, 'insert into branch values (7), (8)')
  const right = states.take()
  const count = () => /(\d+)C\|/.exec(said(database, 'select count(*) from branch'))?.[1]
  states.restore(left)
  expect(count()).toBe('4000')
  states.restore(right)
  expect(count()).toBe('2')
  states.restore(trunk)
  expect(count()).toBe('0')
  states.restore(left)
  expect(count()).toBe('4000')
})

test('states: files of the image are shared until they are written to, which nobody else sees', async () => {
  const image = await testImage()
  const before = Buffer.from(image)
  const [one, other] = [await bootPostgres(image), await bootPostgres(image)]
  const fresh = stateHash(other)
  // A checkpoint writes to the files of the catalogue, and to the log.
  raw(one, 'create table mine (a int primary key); checkpoint')
  expect(stateHash(one)).not.toBe(fresh)
  expect(before.equals(image)).toBe(true)
  expect(stateHash(other)).toBe(fresh)
  expect(one.renew()).toBe(true)
  expect(stateHash(one)).toBe(fresh)
  one.close()
  other.close()
})

test('states: one shares with its neighbours what has not changed', () => {
  const states = database.states
  states.take()
  raw(database, 'create table small (a int); insert into small values (1)')
  expect(states.take().ownBytes).toBeLessThan(6 << 20)
})

test('states: files that were only added are gone, and a map that was missing is found', () => {
  const states = database.states
  raw(database, 'create table growing (a int)')
  const [before, hash] = [states.take(), stateHash(database)]
  const mapBytes = () =>
    /(\d+)C\|/.exec(said(database, "select pg_relation_size('growing', 'fsm')"))
  for (let again = 0; again < 2; again++) {
    raw(database, 'insert into growing values (1)')
    expect(mapBytes()?.[1]).toBe('0')
    raw(database, 'insert into growing select generate_series(1, 1000)')
    expect(mapBytes()?.[1]).toBe('24576')
    states.restore(before)
    expect(stateHash(database)).toBe(hash)
  }
})
