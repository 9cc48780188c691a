// @module-tag slow
/**
 * Sessions share one connection, but each has its own settings, temporary tables, and locks until
 * it ends.
 */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { EmbeddedDatabaseActorState } from '../../../app/simulation/postgres/embedded/simulated-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: EmbeddedDatabaseActorState
let sessionA: DbSession
let sessionB: DbSession

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database)
  state = scheduler.prepare(database, { order: 'create table seen (id text)' })
})
beforeEach(() => {
  scheduler.restart(database, state)
  sessionA = new DbSession('order', 'order#1')
  sessionB = new DbSession('order', 'order#2')
})
afterAll(() => database.close())

const crashSession = (session: DbSession) => {
  scheduler.crash(scheduler.nowUs() / 1000, session)
  scheduler.run()
}
const tryLock = 'select pg_try_advisory_lock(4711) as got'
const lockResult = (value: boolean) => [{ got: value }]

test('isolates settings by session, however they are set', () => {
  const read = `select current_setting('app.me', true) as me, current_setting('timezone') as zone,
    current_setting('work_mem') as memory`
  scheduler.query(sessionA, "select set_config('app.me', $1, false)", ['one'])
  scheduler.query(sessionA, "set time zone 'Asia/Kolkata'")
  scheduler.query(sessionA, `do $$ begin set work_mem = '1MB'; end $$`)
  scheduler.query(sessionB, "set app.me to 'two'")
  scheduler.query(sessionB, "select set_config('app.me', 'for a moment', true)")
  expect(scheduler.query(sessionA, read)).toEqual([
    { me: 'one', zone: 'Asia/Kolkata', memory: '1MB' },
  ])
  expect(scheduler.query(sessionB, read)).toEqual([{ me: 'two', zone: 'UTC', memory: '4MB' }])
  crashSession(sessionA)
  const restarted = new DbSession('order', 'order#1')
  // A custom setting that the session never set reads as an empty string here.
  expect(scheduler.query(restarted, read)).toEqual([{ me: '', zone: 'UTC', memory: '4MB' }])
})

test('isolates the search path by session', () => {
  scheduler.query(sessionA, 'create schema own')
  scheduler.query(sessionA, 'create table own.seen (number int)')
  scheduler.query(sessionA, 'set search_path = own')
  for (const session of [sessionA, sessionB, sessionA, sessionB])
    scheduler.query(session, 'insert into seen values (1)')
  expect(scheduler.query(sessionA, 'select * from seen')).toEqual([{ number: 1 }, { number: 1 }])
  expect(scheduler.query(sessionB, 'select * from seen')).toEqual([{ id: '1' }, { id: '1' }])
})

test('isolates temporary tables, lets them shadow permanent tables, and drops them on a crash', () => {
  const create = 'create temp table seen (id serial primary key, who text)'
  for (const session of [sessionA, sessionB]) {
    scheduler.query(session, create)
    scheduler.query(session, 'insert into seen (who) values ($1)', [session.instance])
  }
  expect(scheduler.query(sessionA, 'select * from seen')).toEqual([{ id: 1, who: 'order#1' }])
  expect(scheduler.query(sessionB, 'select * from seen')).toEqual([{ id: 1, who: 'order#2' }])
  const third = new DbSession('order', 'order#3')
  expect(scheduler.query(third, 'select * from seen')).toEqual([])
  crashSession(sessionA)
  const restarted = new DbSession('order', 'order#1')
  expect(scheduler.query(restarted, create)).toEqual([])
  expect(scheduler.query(restarted, 'select * from seen')).toEqual([])
  expect(scheduler.query(sessionB, 'select count(*)::int as n from seen')).toEqual([{ n: 1 }])
  crashSession(sessionB)
  const countTempTablesSql = `select count(*)::int as n from pg_class where relpersistence = 't' and relkind = 'r'`
  expect(scheduler.query(restarted, countTempTablesSql)).toEqual([{ n: 1 }])
})

test('isolates prepared statements and closes holdable cursors on a session switch', () => {
  scheduler.query(sessionA, 'prepare mine (int) as select $1 + 1 as n')
  scheduler.query(sessionB, 'prepare mine as select 10 as n')
  expect(scheduler.query(sessionA, 'execute mine (1)')).toEqual([{ n: 2 }])
  expect(scheduler.query(sessionB, 'execute mine')).toEqual([{ n: 10 }])
  scheduler.query(sessionA, 'declare c cursor with hold for select 1 as n')
  expect(scheduler.query(sessionA, 'fetch c')).toEqual([{ n: 1 }])
  expect(scheduler.query(sessionB, 'fetch c')).toMatch(/^34000/)
  expect(scheduler.query(sessionA, 'fetch c')).toMatch(/^34000 .*another instance/)
})

describe('advisory locks', () => {
  test('holds a lock until every acquisition is released', () => {
    expect([scheduler.query(sessionA, tryLock), scheduler.query(sessionB, tryLock)]).toEqual([
      lockResult(true),
      lockResult(false),
    ])
    expect([scheduler.query(sessionA, tryLock), scheduler.query(sessionB, tryLock)]).toEqual([
      lockResult(true),
      lockResult(false),
    ])
    const unlock = 'select pg_advisory_unlock(4711) as got'
    expect(scheduler.query(sessionB, unlock)).toEqual(lockResult(false))
    expect([scheduler.query(sessionA, unlock), scheduler.query(sessionB, tryLock)]).toEqual([
      lockResult(true),
      lockResult(false),
    ])
    expect([scheduler.query(sessionA, unlock), scheduler.query(sessionB, tryLock)]).toEqual([
      lockResult(true),
      lockResult(true),
    ])
    expect(scheduler.query(sessionA, unlock)).toEqual(lockResult(false))
  })

  test('grants shared locks together and treats different keys independently', () => {
    const buildLockSql = (suffix: string) => `select pg_try_advisory_lock${suffix} as got`
    expect(scheduler.query(sessionA, buildLockSql('_shared(-1)'))).toEqual(lockResult(true))
    expect(scheduler.query(sessionB, buildLockSql('_shared(-1)'))).toEqual(lockResult(true))
    expect(scheduler.query(sessionA, buildLockSql('(-1)'))).toEqual(lockResult(false))
    expect(scheduler.query(sessionB, buildLockSql('(-1, -1)'))).toEqual(lockResult(true))
    expect(scheduler.query(sessionA, buildLockSql('(-1, -1)'))).toEqual(lockResult(false))
    expect(scheduler.query(sessionA, buildLockSql('(9223372036854775807)'))).toEqual(
      lockResult(true),
    )
    expect(scheduler.query(sessionB, buildLockSql('(9223372036854775807)'))).toEqual(
      lockResult(false),
    )
    expect(scheduler.query(sessionB, 'select pg_try_advisory_xact_lock(-1) as got')).toEqual(
      lockResult(false),
    )
  })

  test("passes a crashed session's lock to the next waiter without blocking other statements", () => {
    scheduler.send(0, sessionA, 'select pg_advisory_lock(1)')
    const second = scheduler.send(1, sessionB, 'select pg_advisory_lock(1)')
    const third = scheduler.send(2, new DbSession('order', 'order#3'), 'select pg_advisory_lock(1)')
    scheduler.send(5, sessionB, 'insert into seen values (1)')
    scheduler.crash(10, sessionA)
    scheduler.crash(20, sessionB)
    expect(scheduler.run()).toMatchInlineSnapshot(`
      [
        "0.0 order#1: select pg_advisory_lock(1) → 1 (0.2)",
        "5.0 order#2: insert into seen values (1) → 1 (1.0)",
        "10.0 order#2: select pg_advisory_lock(1) → 1 (0.2)",
        "20.0 order#3: select pg_advisory_lock(1) → 1 (0.2)",
      ]
    `)
    expect([second.executedMs, third.executedMs]).toEqual([10, 20])
  })

  test('grants a released lock to the waiting session', () => {
    scheduler.send(0, sessionA, 'select pg_advisory_lock(1)')
    const waiting = scheduler.send(1, sessionB, 'select pg_advisory_lock(1)')
    expect(scheduler.run()).toHaveLength(1)
    expect(scheduler.actor.waitingFor(waiting)).toBe(
      'waits for an advisory lock that order#1 holds',
    )
    scheduler.query(sessionA, 'select pg_advisory_unlock_all()')
    expect(waiting.error ?? waiting.result!.rowCount).toBe(1)
    expect(scheduler.query(sessionA, 'select pg_try_advisory_lock(1) as got')).toEqual(
      lockResult(false),
    )
  })

  test('detects a deadlock between two sessions', () => {
    scheduler.query(sessionA, 'select pg_advisory_lock(1)')
    scheduler.query(sessionB, 'select pg_advisory_lock(2)')
    scheduler.send(scheduler.nowUs() / 1000, sessionA, 'select pg_advisory_lock(2)')
    expect(scheduler.query(sessionB, 'select pg_advisory_lock(1)')).toBe(
      '40P01 deadlock detected: order#1 waits for a lock held by order#2',
    )
  })

  test('rejects a lock wait inside a transaction, because it could never end', () => {
    scheduler.query(sessionA, 'select pg_advisory_lock(1)')
    const at = scheduler.nowUs() / 1000
    const { jobs } = scheduler.transaction(sessionB, 7, [
      [at, 'begin'],
      [at + 1, 'select pg_advisory_xact_lock(2)'],
      [at + 2, 'select pg_advisory_xact_lock(1)'],
      [at + 3, 'rollback'],
    ])
    scheduler.run()
    expect(jobs.map(({ error }) => error?.code)).toEqual([undefined, undefined, '55P03', undefined])
    expect(jobs[2]!.error!.message).toContain(
      'order#1 holds: acquire the lock before db.transaction',
    )
  })
})

test("gives a migration's session state to the first instance", async () => {
  const other = await bootPostgres(await loadTestPostgresImage())
  const otherScheduler = new TestDatabaseScheduler(other)
  const migration = "create temp table mine (id int); set app.me = 'first'"
  const prepared = otherScheduler.prepare(other, { order: migration })
  for (let run = 0; run < 2; run++) {
    otherScheduler.restart(other, prepared)
    const session = new DbSession('order', 'order#1')
    expect(
      otherScheduler.query(session, "select current_setting('app.me') as me from mine"),
    ).toEqual([])
    expect(otherScheduler.query(new DbSession('order', 'order#2'), 'select * from mine')).toMatch(
      /^42P01/,
    )
    expect(otherScheduler.query(session, "select current_setting('app.me') as me")).toEqual([
      { me: 'first' },
    ])
  }
  other.close()
})

test('sends no extra messages for sessions without state', () => {
  const sql = 'select count(*)::int as n, random() from seen'
  scheduler.query(sessionA, sql)
  let messages = 0
  database.port.watch = () => messages++
  for (let i = 0; i < 5; i++)
    for (const session of [sessionA, sessionB]) scheduler.query(session, sql)
  database.port.watch = null
  expect(messages).toBe(10)
})

test('isolates currval and lastval by session', () => {
  const insert = 'insert into numbered default values'
  const last = "select lastval()::int, currval('numbered_id_seq')::int"
  scheduler.query(sessionA, 'create table numbered (id serial)')
  scheduler.query(sessionA, insert)
  expect(scheduler.query(sessionA, last)).toEqual([{ lastval: 1, currval: 1 }])
  expect(scheduler.query(sessionB, last)).toMatch(/^55000 lastval is not yet defined/)
  scheduler.query(sessionB, insert)
  scheduler.query(sessionB, insert)
  expect(scheduler.query(sessionA, last)).toEqual([{ lastval: 1, currval: 1 }])
  expect(scheduler.query(sessionB, last)).toEqual([{ lastval: 3, currval: 3 }])
  scheduler.query(sessionA, insert)
  expect(scheduler.query(sessionA, last)).toEqual([{ lastval: 4, currval: 4 }])
})

test('isolates LISTEN channels by session', () => {
  const channels = 'select pg_listening_channels() as name'
  scheduler.query(sessionA, 'listen orders')
  expect([scheduler.query(sessionB, channels), scheduler.query(sessionA, channels)]).toEqual([
    [],
    [{ name: 'orders' }],
  ])
})

test('tolerates settings that cannot be restored', () => {
  const readOnlySql = "set server_version = '7'"
  expect(scheduler.query(sessionA, readOnlySql)).toMatch(/^55P02/)
  expect(scheduler.query(sessionA, "select set_config('server_version', '7', false)")).toMatch(
    /^55P02/,
  )
  scheduler.query(sessionA, "set transaction_isolation = 'serializable'")
  scheduler.query(sessionA, 'set seed = 0.5')
  scheduler.query(sessionA, "set app.me = 'one'")
  for (const session of [sessionB, sessionA])
    expect(scheduler.query(session, 'select 1 as n')).toEqual([{ n: 1 }])
  // A failed statement keeps the lock that it acquired.
  const failingSql = "do $$ begin perform pg_advisory_lock(9); raise exception 'no'; end $$"
  expect(scheduler.query(sessionA, failingSql)).toMatch(/^P0001/)
  expect(scheduler.query(sessionB, 'select pg_try_advisory_lock(9) as got')).toEqual(
    lockResult(false),
  )
})

test("rejects a DISCARD that would drop another session's temporary tables", () => {
  scheduler.query(sessionA, 'create temp table mine (id int)')
  expect(scheduler.query(sessionA, 'discard temp')).toEqual([])
  expect(scheduler.query(sessionA, 'select * from mine')).toMatch(/^42P01/)
  scheduler.query(sessionA, 'create table pg_temp.mine (id int)')
  expect(scheduler.query(sessionB, 'discard all')).toMatch(/^0A000 .*drop each table by name/)
  expect(scheduler.query(sessionA, 'select * from mine')).toEqual([])
})

test('preserves the search path after a dump clears it', () => {
  const dump =
    "select pg_catalog.set_config('search_path', '', false); create table public.it (n int)"
  const job = scheduler.send(0, sessionA, dump, [], { control: 'migrate' })
  scheduler.run()
  expect(job.error).toBeNull()
  expect(scheduler.query(sessionA, 'select * from it')).toEqual([])
})

test('isolates state that dynamic SQL creates', () => {
  scheduler.query(
    sessionA,
    `do $$ begin execute 'set work_mem = 64'; execute 'prepare p as select 1'; end $$`,
  )
  scheduler.query(sessionA, `set "app"."tenant" = 'one'`)
  const read =
    "select current_setting('work_mem') as memory, current_setting('app.tenant') as tenant"
  expect(scheduler.query(sessionB, read)).toEqual([{ memory: '4MB', tenant: '' }])
  expect(scheduler.query(sessionB, 'execute p')).toMatch(/^26000/)
  expect(scheduler.query(sessionA, read)).toEqual([{ memory: '64kB', tenant: 'one' }])
  expect(scheduler.query(sessionA, 'execute p')).toHaveLength(1)
})

test.each([
  ['select pg_backend_pid()', 'share one backend'],
  ["create function pg_temp.f() returns int language sql as 'select 1'", 'Temporary functions'],
  ["update pg_settings set setting = '64' where name = 'work_mem'", 'UPDATE pg_settings'],
  ["select nextval('s'), lastval()", 'currval and lastval'],
])('warns that `%s` uses shared state', (sql, text) => {
  scheduler.query(sessionA, 'create sequence s')
  scheduler.send(10, sessionA, sql, [], { line: 3 })
  scheduler.run()
  expect(scheduler.actor.getWarnings(scheduler.nowUs())).toMatchObject([
    { line: 3, message: expect.stringContaining(text) },
  ])
})
