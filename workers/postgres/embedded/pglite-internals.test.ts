/**
 * Verifies the assumptions about this build's memory layout, and the restore logic that relies on
 * them.
 */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import {
  pgSharedMemoryOffsets,
  wasmConstantsEndAddress,
  wasmStackFloorAddress,
} from './memory-layout.ts'
import { memoryChunkBytes } from './memory-snapshot.ts'
import {
  hashDatabaseState,
  loadTestPostgresImage,
  queryPrintableText,
  queryRawBytes,
} from './test-fixtures.ts'

let database: EmbeddedDatabase
let hash: string
const getMemory = () => Buffer.from(database.instance!.module.HEAPU8.buffer)

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  queryRawBytes(
    database,
    'create table t (id serial primary key); insert into t default values; checkpoint',
  )
  database.snapshot()
  hash = hashDatabaseState(database)
})
beforeEach(() => void database.restore())
afterAll(() => database.close())

test('finds the end of the constants and the stack at the expected addresses', () => {
  // This is the last string of the last linked library.
  const lastConstant = getMemory().indexOf('St9type_info')
  expect(lastConstant - (lastConstant % memoryChunkBytes)).toBe(wasmConstantsEndAddress)
  const stackEnd = database.instance!.module.stackSave() - (8 << 20)
  expect(Math.ceil(stackEnd / memoryChunkBytes) * memoryChunkBytes).toBe(wasmStackFloorAddress)
})

test.each(Object.entries(pgSharedMemoryOffsets))(
  'finds %s at offset %i of shared memory',
  (name, at) => {
    const sql = `select 'at ' || off || ';' from pg_shmem_allocations where name = '${name}'`
    expect(queryPrintableText(database, sql)).toContain(`at ${at};`)
  },
)

test.each([
  ['insert into t default values; update t set id = -id; delete from t', false],
  ['begin; drop table t; rollback', false],
  ['alter table t rename id to key', true],
  ['select 1 as one into u', true],
  ["do $$ begin execute 'drop table t'; end $$", true],
])('`%s` changes the catalog version: %s', (sql, isChanged) => {
  const before = database.port.catalogVersion
  expect(queryPrintableText(database, sql)).not.toContain('ERROR')
  expect(database.port.catalogVersion !== before).toBe(isChanged)
})

test.each([
  'truncate t; checkpoint',
  'delete from t',
  'create function f() returns int language plpgsql as $$ begin return f(); end $$; select f()',
])('restores everything after `%s` and a vacuum', (sql) => {
  queryRawBytes(database, sql)
  queryRawBytes(database, 'vacuum t')
  database.restore()
  expect(hashDatabaseState(database)).toBe(hash)
})

test('restores a modified byte in every page of the variables and the heap', () => {
  const { module, breakAt } = database.instance!
  const stack = module.stackSave()
  for (let at = wasmConstantsEndAddress; at < getMemory().readUInt32LE(breakAt); at += 4_096) {
    if (at < wasmStackFloorAddress || at > stack) getMemory()[at]! ^= 1
  }
  expect(hashDatabaseState(database)).not.toBe(hash)
  database.restore()
  expect(hashDatabaseState(database)).toBe(hash)
})

test('restores the stack to its greatest depth, even after an overflow', () => {
  const top = database.instance!.module.stackSave()
  for (const bottom of [top - (2 << 20), wasmConstantsEndAddress >> 1]) {
    for (let at = top; at > bottom; at -= 300_000) getMemory()[at]! ^= 1
    database.restore()
    expect(hashDatabaseState(database)).toBe(hash)
  }
})
