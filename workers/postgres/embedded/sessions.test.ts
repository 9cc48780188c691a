// @module-tag slow
/** Each session has its own settings, temporary tables, and locks until it ends. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler, useMeanCommitTimes } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let sessionA: DbSession
let sessionB: DbSession

beforeEach(useMeanCommitTimes)
beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database)
  state = scheduler.prepare({ order: 'create table seen (id text)' })
})
beforeEach(() => {
  scheduler.restart(state)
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
  expect(scheduler.query(restarted, read)).toEqual([{ me: null, zone: 'UTC', memory: '4MB' }])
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

test('isolates prepared statements and holdable cursors', () => {
  scheduler.query(sessionA, 'prepare mine (int) as select $1 + 1 as n')
  scheduler.query(sessionB, 'prepare mine as select 10 as n')
  expect(scheduler.query(sessionA, 'execute mine (1)')).toEqual([{ n: 2 }])
  expect(scheduler.query(sessionB, 'execute mine')).toEqual([{ n: 10 }])
  scheduler.query(sessionA, 'declare c cursor with hold for select 1 as n')
  expect(scheduler.query(sessionA, 'fetch c')).toEqual([{ n: 1 }])
  expect(scheduler.query(sessionB, 'fetch c')).toMatch(/^34000/)
  expect(scheduler.query(sessionA, 'fetch c')).toEqual([])
})

test('finds its own session by the name of its database', () => {
  const sql = `select datname, current_catalog from pg_stat_activity
    where datname = current_database() and pid = pg_backend_pid()`
  expect(scheduler.query(new DbSession('order', 'order'), sql)).toEqual([
    { datname: 'order', current_catalog: 'order' },
  ])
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
        "6.0 order#2: insert into seen values (1) → 1 (1.0)",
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
      'waits for the advisory lock 1, behind order#1',
    )
    scheduler.query(sessionA, 'select pg_advisory_unlock_all()')
    scheduler.run()
    expect(waiting.error ?? waiting.result!.rowCount).toBe(1)
    expect(scheduler.query(sessionA, 'select pg_try_advisory_lock(1) as got')).toEqual(
      lockResult(false),
    )
  })

  test('detects a deadlock between two sessions', () => {
    scheduler.query(sessionA, 'select pg_advisory_lock(1)')
    scheduler.query(sessionB, 'select pg_advisory_lock(2)')
    const first = scheduler.send(10, sessionA, 'select pg_advisory_lock(2)')
    const second = scheduler.send(20, sessionB, 'select pg_advisory_lock(1)')
    scheduler.run()
    // The first backend whose deadlock_timeout expires is the victim. It keeps its session lock.
    expect([first.error?.code, first.executedMs]).toEqual(['40P01', 1_010])
    expect(second.isAnswered).toBe(false)
  })

  test('waits for a lock inside a transaction', () => {
    scheduler.query(sessionA, 'select pg_advisory_lock(1)')
    const { jobs } = scheduler.transaction(sessionB, 7, [
      [1, 'begin'],
      [2, 'select pg_advisory_xact_lock(1)'],
      [3, 'commit'],
    ])
    scheduler.crash(10, sessionA)
    scheduler.run()
    expect(jobs.map(({ error }) => error)).toEqual([null, null, null])
    expect(jobs[1]!.executedMs).toBe(10)
  })
})

test("ends a migration's session before a run begins", async () => {
  const other = await bootPostgres(await loadTestPostgresImage())
  const otherScheduler = new TestDatabaseScheduler(other)
  otherScheduler.prepare({ order: "create temp table mine (id int); set app.me = 'first'" })
  expect(otherScheduler.query(sessionA, 'select * from mine')).toMatch(/^42P01/)
  expect(otherScheduler.query(sessionA, 'show app.me')).toMatch(/^42704/)
  other.close()
})

test('sends one request for each statement', () => {
  const sql = 'select count(*)::int as n, random() from seen'
  for (const session of [sessionA, sessionB]) scheduler.query(session, sql)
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

test('keeps a session lock that a failed statement has acquired', () => {
  const failingSql = "do $$ begin perform pg_advisory_lock(9); raise exception 'no'; end $$"
  expect(scheduler.query(sessionA, failingSql)).toMatch(/^P0001/)
  expect(scheduler.query(sessionB, 'select pg_try_advisory_lock(9) as got')).toEqual(
    lockResult(false),
  )
})

test('discards only the temporary tables of its own session', () => {
  scheduler.query(sessionA, 'create temp table mine (id int)')
  expect(scheduler.query(sessionA, 'discard temp')).toEqual([])
  expect(scheduler.query(sessionA, 'select * from mine')).toMatch(/^42P01/)
  scheduler.query(sessionA, 'create table pg_temp.mine (id int)')
  expect(scheduler.query(sessionB, 'discard all')).toEqual([])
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
    "select current_setting('work_mem') as memory, current_setting('app.tenant', true) as tenant"
  expect(scheduler.query(sessionB, read)).toEqual([{ memory: '4MB', tenant: null }])
  expect(scheduler.query(sessionB, 'execute p')).toMatch(/^26000/)
  expect(scheduler.query(sessionA, read)).toEqual([{ memory: '64kB', tenant: 'one' }])
  expect(scheduler.query(sessionA, 'execute p')).toHaveLength(1)
})

test('gives each session its own process ID, temporary functions, and random numbers', () => {
  const sql = 'select pg_backend_pid() as pid, random(), gen_random_uuid() as id'
  const rows = [sessionA, sessionB].flatMap((session) => scheduler.query(session, sql) as object[])
  expect(new Set(rows.flatMap(Object.values)).size).toBe(6)
  scheduler.query(sessionA, "create function pg_temp.f() returns int language sql as 'select 1'")
  expect(scheduler.query(sessionA, 'select pg_temp.f()')).toEqual([{ f: 1 }])
  expect(scheduler.query(sessionB, 'select pg_temp.f()')).toMatch(/^3F000/)
})

test('applies the settings of a role to the sessions that begin afterward', () => {
  expect(scheduler.query(sessionA, "alter role current_user set work_mem = '1MB'")).toEqual([])
  expect(scheduler.query(sessionA, 'show work_mem')).toEqual([{ work_mem: '4MB' }])
  expect(scheduler.query(sessionB, 'show work_mem')).toEqual([{ work_mem: '1MB' }])
  scheduler.query(sessionB, 'reset all')
  expect(scheduler.query(sessionB, 'show work_mem')).toEqual([{ work_mem: '1MB' }])
})

test('reports a setting to its client only when its value changes', () => {
  sessionA.asynchronousMessages = []
  for (const name of ['one', 'one', 'two'])
    scheduler.query(sessionA, `set application_name = ${name}`)
  expect(sessionA.asynchronousMessages).toEqual([
    { setting: 'application_name', value: 'one' },
    { setting: 'application_name', value: 'two' },
  ])
})
