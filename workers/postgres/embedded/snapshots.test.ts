// @module-tag slow
/** Every snapshot of an instance can be restored byte for byte, in any order. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import type { PostgresSnapshot } from './snapshots.ts'
import {
  hashDatabaseState,
  loadTestPostgresImage,
  queryPrintableText,
  queryRawBytes,
} from './test-fixtures.ts'

let database: EmbeddedDatabase
beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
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
  const saved: { state: PostgresSnapshot; hash: string }[] = []
  const save = () =>
    saved.push({ state: database.takeSnapshot(), hash: hashDatabaseState(database) })
  save()
  for (const step of steps) {
    queryRawBytes(database, step)
    save()
  }
  // This order includes forward, backward, and repeated restores.
  for (const i of [10, 0, 5, 3, 9, 1, 1, 7, 2, 10, 4, 8, 6, 0]) {
    database.restore(saved[i]!.state)
    expect({ i, hash: hashDatabaseState(database) }).toEqual({ i, hash: saved[i]!.hash })
    // Changes made after a restore must not affect any snapshot.
    queryRawBytes(
      database,
      `create table mark_${i} as select * from generate_series(1, 3000) n; analyze`,
    )
  }
  expect(new Set(saved.map(({ hash }) => hash)).size).toBe(saved.length)
})

test('supports snapshots that branch from a restored snapshot', () => {
  queryRawBytes(database, 'rollback')
  queryRawBytes(database, 'create table branch (a int)')
  const trunk = database.takeSnapshot()
  queryRawBytes(database, 'insert into branch select generate_series(1, 4000)')
  const left = database.takeSnapshot()
  database.restore(trunk)
  queryRawBytes(database, 'insert into branch values (7), (8)')
  const right = database.takeSnapshot()
  const count = () =>
    /(\d+)C\|/.exec(queryPrintableText(database, 'select count(*) from branch'))?.[1]
  database.restore(left)
  expect(count()).toBe('4000')
  database.restore(right)
  expect(count()).toBe('2')
  database.restore(trunk)
  expect(count()).toBe('0')
  database.restore(left)
  expect(count()).toBe('4000')
})

test("shares the image's files until a write, which other databases do not see", async () => {
  const image = await loadTestPostgresImage()
  const before = Buffer.from(image)
  const [writer, other] = [await bootPostgres(image), await bootPostgres(image)]
  const fresh = hashDatabaseState(other)
  // A checkpoint writes to the catalog files and the WAL.
  queryRawBytes(writer, 'create table mine (a int primary key); checkpoint')
  expect(hashDatabaseState(writer)).not.toBe(fresh)
  expect(before.equals(image)).toBe(true)
  expect(hashDatabaseState(other)).toBe(fresh)
  expect(writer.resetToImage()).toBe(true)
  expect(hashDatabaseState(writer)).toBe(fresh)
  writer.close()
  other.close()
})

test('shares unchanged data between consecutive snapshots', () => {
  const earlier = new Set(database.takeSnapshot().memory.values())
  queryRawBytes(database, 'create table small (a int); insert into small values (1)')
  const own = [...database.takeSnapshot().memory.values()].filter((chunk) => !earlier.has(chunk))
  expect(Buffer.concat(own).length).toBeLessThan(6 << 20)
})

test('removes added files on restore and finds a map file once it exists', () => {
  queryRawBytes(database, 'create table growing (a int)')
  const [before, hash] = [database.takeSnapshot(), hashDatabaseState(database)]
  const mapBytes = () =>
    /(\d+)C\|/.exec(queryPrintableText(database, "select pg_relation_size('growing', 'fsm')"))
  for (let attempt = 0; attempt < 2; attempt++) {
    queryRawBytes(database, 'insert into growing values (1)')
    expect(mapBytes()?.[1]).toBe('0')
    queryRawBytes(database, 'insert into growing select generate_series(1, 1000)')
    expect(mapBytes()?.[1]).toBe('24576')
    database.restore(before)
    expect(hashDatabaseState(database)).toBe(hash)
  }
})
