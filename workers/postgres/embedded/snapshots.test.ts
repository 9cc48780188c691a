/** Every snapshot of an instance can be restored byte for byte, in any order. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bootPostgres, type Database } from './database.ts'
import type { State } from './snapshots.ts'
import { raw, said, stateHash, testImage } from './test-fixtures.ts'

let database: Database
beforeAll(async () => {
  database = await bootPostgres(await testImage())
})
afterAll(() => database.close())

/** Statements that change memory, grow files, create and delete files, and change backend state. */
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

test('restores memory, files, and descriptors in any order', () => {
  const states = database.states
  const saved: { state: State; hash: string }[] = []
  const save = () => saved.push({ state: states.take(), hash: stateHash(database) })
  save()
  for (const step of steps) {
    raw(database, step)
    save()
  }
  // This order includes forward, backward, and repeated restores.
  for (const i of [10, 0, 5, 3, 9, 1, 1, 7, 2, 10, 4, 8, 6, 0]) {
    states.restore(saved[i]!.state)
    expect({ i, hash: stateHash(database) }).toEqual({ i, hash: saved[i]!.hash })
    // Changes made after a restore must not affect any snapshot.
    raw(database, `create table mark_${i} as select * from generate_series(1, 3000) n; analyze`)
  }
  expect(new Set(saved.map(({ hash }) => hash)).size).toBe(saved.length)
})

test('supports snapshots that branch from a restored snapshot', () => {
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

test("shares the image's files until a write, which other databases do not see", async () => {
  const image = await testImage()
  const before = Buffer.from(image)
  const [writer, other] = [await bootPostgres(image), await bootPostgres(image)]
  const fresh = stateHash(other)
  // A checkpoint writes to the catalog files and the WAL.
  raw(writer, 'create table mine (a int primary key); checkpoint')
  expect(stateHash(writer)).not.toBe(fresh)
  expect(before.equals(image)).toBe(true)
  expect(stateHash(other)).toBe(fresh)
  expect(writer.renew()).toBe(true)
  expect(stateHash(writer)).toBe(fresh)
  writer.close()
  other.close()
})

test('shares unchanged data between consecutive snapshots', () => {
  const states = database.states
  states.take()
  raw(database, 'create table small (a int); insert into small values (1)')
  expect(states.take().ownBytes).toBeLessThan(6 << 20)
})

test('removes added files on restore and finds a map file once it exists', () => {
  const states = database.states
  raw(database, 'create table growing (a int)')
  const [before, hash] = [states.take(), stateHash(database)]
  const mapBytes = () =>
    /(\d+)C\|/.exec(said(database, "select pg_relation_size('growing', 'fsm')"))
  for (let attempt = 0; attempt < 2; attempt++) {
    raw(database, 'insert into growing values (1)')
    expect(mapBytes()?.[1]).toBe('0')
    raw(database, 'insert into growing select generate_series(1, 1000)')
    expect(mapBytes()?.[1]).toBe('24576')
    states.restore(before)
    expect(stateHash(database)).toBe(hash)
  }
})
