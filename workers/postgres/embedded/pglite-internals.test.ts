/**
 * Verifies the assumptions about this build's memory layout, and the restore logic that relies on
 * them.
 */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { CompletedReply } from '../../../app/simulation/postgres/wire/cluster-interface.ts'
import { PgMessageWriter } from '../../../app/simulation/postgres/wire/message-writer.ts'
import { readStartupParameters } from '../../live/postgres-startup.ts'
import { readTransactionId } from './backend-state.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { addresses, offsets, stackRange, variablesRange } from './pglite-internals.ts'
import type { PostgresExports } from './pglite-types.ts'
import {
  hashDatabaseState,
  loadTestPostgresImage,
  queryPrintableText,
  queryRawBytes,
} from './test-fixtures.ts'
import { chunkBytes } from './tracked-memory.ts'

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

const getSystem = () => database.instance!.system
const connect = (): number => database.port.connect('postgres', []).processId

function send(processId: number, sql: string): CompletedReply & { readonly text: string } {
  const wire = new PgMessageWriter(database.port)
  wire.query(sql)
  const reply = database.port.send(processId, wire.take()) as CompletedReply
  return { ...reply, text: database.port.text(0, reply.length) }
}

test('finds the end of the constants and the stack at the expected addresses', () => {
  // This is the last string of the last linked library.
  const lastConstant = getMemory().indexOf('St9type_info')
  expect(lastConstant - (lastConstant % chunkBytes)).toBe(variablesRange.from)
  // The arguments and the frames of `main` remain on the stack.
  expect(stackRange.to - database.instance!.module.stackSave()).toBe(1_840)
  expect(stackRange.to - stackRange.from).toBe(8 << 20)
})

test('calls each exported function with as many arguments as it has parameters', () => {
  const expected: { [Name in keyof PostgresExports]: Parameters<PostgresExports[Name]>['length'] } =
    {
      malloc: 1,
      palloc: 1,
      raise: 1,
      errstart: 2,
      errcode: 1,
      errmsg_internal: 2,
      errfinish: 3,
      IsTransactionState: 0,
      pgl_set_rw_cbs: 2,
      pgl_startPGlite: 0,
      pgl_pq_flush: 0,
      pq_buffer_remaining_data: 0,
      RegisterXactCallback: 2,
      RegisterSubXactCallback: 2,
      InitProcess: 0,
      ProcessStartupPacket: 2,
      PostgresMain: 2,
      PostgresMainLoopOnce: 0,
      PostgresMainLongJmp: 0,
    }
  for (const [name, count] of Object.entries(expected))
    expect(getSystem().exports[name as keyof PostgresExports].length, name).toBe(count)
})

test('has room for 6,500 locks', () => {
  const sql = `select 'locks ' || count(pg_advisory_xact_lock(n)) from generate_series(1, 6500) n`
  expect(send(connect(), sql).text).toContain('locks 6500')
})

test('reports its own major version to the clients of a live run', () => {
  const version = readStartupParameters(Buffer.alloc(0)).reported.get('server_version')
  expect(queryPrintableText(database, 'select version()')).toContain(`PostgreSQL ${version}.`)
})

test('does not write to the constants, which all backends share', () => {
  const readConstants = () => Buffer.from(getMemory().subarray(chunkBytes, variablesRange.from))
  const before = readConstants()
  send(connect(), `insert into t default values; select upper('a' collate "en_US"); select 1/0`)
  expect(readConstants().equals(before)).toBe(true)
})

test('reads each timeout from its own variable', () => {
  const sql = `set statement_timeout = 1001; set transaction_timeout = 1002; set lock_timeout = 1003;
    set idle_in_transaction_session_timeout = 1004; set idle_session_timeout = 1005`
  expect(send(connect(), sql).timeouts).toEqual({
    statement: 1_001,
    transaction: 1_002,
    idleInTransaction: 1_004,
    idleSession: 1_005,
  })
})

test('reads the ID of the current transaction', () => {
  const id = connect()
  send(id, 'begin; select 1')
  expect(readTransactionId(getSystem().memory)).toBe(0)
  const { text } = send(id, "select 'id ' || txid_current() || ';'")
  expect(text).toContain(`id ${readTransactionId(getSystem().memory)};`)
})

test('reads the counters of a table, including those of savepoints', () => {
  const id = connect()
  const { relations, text } = send(
    id,
    `create table u (n int); commit;
    begin; insert into u select generate_series(1, 70); savepoint a;
    insert into u select generate_series(101, 103); update u set n = 0 where n <= 5; savepoint b;
    delete from u where n between 10 and 20;
    select 'pages ' || pg_stat_get_xact_blocks_fetched('u'::regclass) || ';'`,
  )
  const committed = send(id, 'commit').relations
  const accesses = Number(/pages (\d+);/.exec(text)![1])
  const expected = [{ accesses, examined: 2 * 73, inserted: 73, changed: 5 + 11 }]
  expect(relations).toMatchObject(expected)
  expect(committed).toMatchObject(expected)
})

test('publishes the statistics of a backend as soon as it is idle', () => {
  const id = connect()
  send(id, 'create table u (n int)')
  for (const n of [1, 2]) send(id, `insert into u values (${n})`)
  const sql = "select 'rows ' || n_tup_ins from pg_stat_user_tables where relname = 'u'"
  expect(send(connect(), sql).text).toContain('rows 2')
})

test('counts the statements that access a table', () => {
  const sql = 'do $$ begin perform from t; perform random(); delete from t; end $$'
  expect(send(connect(), sql).tableStatements).toBe(2)
})

test("gives a backend its ID and its start time, and hides the owner's", () => {
  database.port.clock(1_234_567)
  const id = connect()
  const sql = `select string_agg(concat_ws(' ', pid, pg_backend_pid(), usename, datname,
    backend_start, backend_type), ',') || ';' from pg_stat_activity`
  expect(send(id, sql).text).toContain(
    `${id} ${id} postgres postgres 2026-01-01 00:00:01.234567+00 client backend;`,
  )
  const { memory } = getSystem()
  expect(memory.readInt32(memory.readInt32(addresses.MyLatch) + offsets.Latch.owner_pid)).toBe(id)
})

test('does not run the exit handlers of the owner when a backend exits', () => {
  const id = connect()
  database.port.signal(id, 'terminate')
  expect(database.port.resume(id).state).toBe('ended')
  const sql = `select 'size ' || (pg_stat_file('postmaster.pid')).size,
    'state ' || (pg_control_checkpoint()).checkpoint_lsn`
  const afterExit = queryPrintableText(database, sql)
  database.restore()
  expect(afterExit).toMatch(/size \d+.*state \w/)
  expect(afterExit).toBe(queryPrintableText(database, sql))
})

test('sets errno if a signal has no receiver', () => {
  const id = connect()
  // PostgreSQL still lists the backend, so it calls `kill` and reports the error.
  getSystem().processes.exit()
  expect(queryPrintableText(database, `select pg_cancel_backend(${id})`)).toContain(
    'No such process',
  )
})

test.each([
  ['insert into t default values; update t set id = -id; delete from t', false],
  ['begin; drop table t; rollback', false],
  // The query creates the table's visibility map.
  ['insert into t select generate_series(2, 2000); commit; select count(*) from t', false],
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

test('restores a modified byte in every page that a backend can write', () => {
  connect()
  const [snapshot, expected] = [database.takeSnapshot(), hashDatabaseState(database)]
  for (const { from, to } of getSystem().touchWritableRanges())
    for (let at = from; at < to; at += 4_096) getMemory()[at]! ^= 1
  expect(hashDatabaseState(database)).not.toBe(expected)
  expect(database.restore(snapshot)).toBe(true)
  expect(hashDatabaseState(database)).toBe(expected)
})

test('restores the stack to its greatest depth, and asks for a rebuild after an overflow', async () => {
  const useStack = (bottom: number) => {
    for (let at = stackRange.to - 1; at > bottom; at -= 100_000) getMemory()[at]! ^= 1
  }
  useStack(stackRange.to - (2 << 20))
  expect(database.restore()).toBe(true)
  expect(hashDatabaseState(database)).toBe(hash)
  useStack(variablesRange.from >> 1)
  expect(database.restore()).toBe(false)
  await database.rebuild()
  expect(hashDatabaseState(database)).toBe(hash)
})
