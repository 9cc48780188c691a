/**
 * Verifies the assumptions about this build's memory layout, and the restore logic that relies on
 * them.
 */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { bootPostgres, type Database } from './database.ts'
import { constantsEnd, shared, stackFloor } from './memory-layout.ts'
import { chunkBytes } from './memory-snapshot.ts'
import { raw, said, stateHash, testImage } from './test-fixtures.ts'

let database: Database
let hash: string
const getMemory = () => Buffer.from(database.instance!.module.HEAPU8.buffer)

beforeAll(async () => {
  database = await bootPostgres(await testImage())
  raw(database, 'create table t (id serial primary key); insert into t default values; checkpoint')
  database.snapshot()
  hash = stateHash(database)
})
beforeEach(() => void database.restore())
afterAll(() => database.close())

test('finds the end of the constants and the stack at the expected addresses', () => {
  // This is the last string of the last linked library.
  const lastConstant = getMemory().indexOf('St9type_info')
  expect(lastConstant - (lastConstant % chunkBytes)).toBe(constantsEnd)
  const stackEnd = database.instance!.module.stackSave() - (8 << 20)
  expect(Math.ceil(stackEnd / chunkBytes) * chunkBytes).toBe(stackFloor)
})

test.each(Object.entries(shared))('finds %s at offset %i of shared memory', (name, at) => {
  const sql = `select 'at ' || off || ';' from pg_shmem_allocations where name = '${name}'`
  expect(said(database, sql)).toContain(`at ${at};`)
})

test.each([
  ['insert into t default values; update t set id = -id; delete from t', false],
  ['begin; drop table t; rollback', false],
  ['alter table t rename id to key', true],
  ['select 1 as one into u', true],
  ["do $$ begin execute 'drop table t'; end $$", true],
])('`%s` changes the catalog version: %s', (sql, isChanged) => {
  const before = database.port.catalogueMark
  expect(said(database, sql)).not.toContain('ERROR')
  expect(database.port.catalogueMark !== before).toBe(isChanged)
})

test.each([
  'truncate t; checkpoint',
  'delete from t',
  'create function f() returns int language plpgsql as $$ begin return f(); end $$; select f()',
])('restores everything after `%s` and a vacuum', (sql) => {
  raw(database, sql)
  raw(database, 'vacuum t')
  database.restore()
  expect(stateHash(database)).toBe(hash)
})

test('restores a modified byte in every page of the variables and the heap', () => {
  const { module, breakAt } = database.instance!
  const stack = module.stackSave()
  for (let at = constantsEnd; at < getMemory().readUInt32LE(breakAt); at += 4_096) {
    if (at < stackFloor || at > stack) getMemory()[at]! ^= 1
  }
  expect(stateHash(database)).not.toBe(hash)
  database.restore()
  expect(stateHash(database)).toBe(hash)
})

test('restores the stack to its greatest depth, even after an overflow', () => {
  const top = database.instance!.module.stackSave()
  for (const bottom of [top - (2 << 20), constantsEnd >> 1]) {
    for (let at = top; at > bottom; at -= 300_000) getMemory()[at]! ^= 1
    database.restore()
    expect(stateHash(database)).toBe(hash)
  }
})
