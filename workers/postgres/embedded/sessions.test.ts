/** One connection, several sessions: each has its own settings, tables and locks, until it ends. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { ActorState } from '../../../app/postgres/embedded/actor.ts'
import { Session } from '../../../app/postgres/job.ts'
import { bootPostgres, type Database } from './database.ts'
import { testImage } from './test-fixtures.ts'
import { Timeline } from './test-scheduler.ts'

let database: Database
let time: Timeline
let state: ActorState
let one: Session
let two: Session

beforeAll(async () => {
  database = await bootPostgres(await testImage())
  time = new Timeline(database)
  state = time.prepared(database, { order: 'create table seen (id text)' })
})
beforeEach(() => {
  time.restart(database, state)
  one = new Session('order', 'order#1')
  two = new Session('order', 'order#2')
})
afterAll(() => database.close())

const die = (session: Session) => {
  time.crash(time.nowUs() / 1000, session)
  time.run()
}
const tryLock = 'select pg_try_advisory_lock(4711) as got'
const got = (value: boolean) => [{ got: value }]

test('sessions: settings are known to their session only, however they are made', () => {
  const read = `select current_setting('app.me', true) as me, current_setting('timezone') as zone,
    current_setting('work_mem') as memory`
  time.ask(one, "select set_config('app.me', $1, false)", ['one'])
  time.ask(one, "set time zone 'Asia/Kolkata'")
  time.ask(one, `do $$ begin set work_mem = '1MB'; end $$`)
  time.ask(two, "set app.me to 'two'")
  time.ask(two, "select set_config('app.me', 'for a moment', true)")
  expect(time.ask(one, read)).toEqual([{ me: 'one', zone: 'Asia/Kolkata', memory: '1MB' }])
  expect(time.ask(two, read)).toEqual([{ me: 'two', zone: 'UTC', memory: '4MB' }])
  die(one)
  const again = new Session('order', 'order#1')
  // A setting of one's own that was never made is an empty text here.
  expect(time.ask(again, read)).toEqual([{ me: '', zone: 'UTC', memory: '4MB' }])
})

test('sessions: a path of one’s own stays, and nobody else looks there', () => {
  time.ask(one, 'create schema own')
  time.ask(one, 'create table own.seen (number int)')
  time.ask(one, 'set search_path = own')
  for (const session of [one, two, one, two]) time.ask(session, 'insert into seen values (1)')
  expect(time.ask(one, 'select * from seen')).toEqual([{ number: 1 }, { number: 1 }])
  expect(time.ask(two, 'select * from seen')).toEqual([{ id: '1' }, { id: '1' }])
})

test('sessions: temporary tables of one name are two, hide a real one, and go with a crash', () => {
  const create = 'create temp table seen (id serial primary key, who text)'
  for (const session of [one, two]) {
    time.ask(session, create)
    time.ask(session, 'insert into seen (who) values ($1)', [session.instance])
  }
  expect(time.ask(one, 'select * from seen')).toEqual([{ id: 1, who: 'order#1' }])
  expect(time.ask(two, 'select * from seen')).toEqual([{ id: 1, who: 'order#2' }])
  const third = new Session('order', 'order#3')
  expect(time.ask(third, 'select * from seen')).toEqual([])
  die(one)
  const again = new Session('order', 'order#1')
  expect(time.ask(again, create)).toEqual([])
  expect(time.ask(again, 'select * from seen')).toEqual([])
  expect(time.ask(two, 'select count(*)::int as n from seen')).toEqual([{ n: 1 }])
  die(two)
  const left = `select count(*)::int as n from pg_class where relpersistence = 't' and relkind = 'r'`
  expect(time.ask(again, left)).toEqual([{ n: 1 }])
})

test('sessions: prepared statements and cursors held open', () => {
  time.ask(one, 'prepare mine (int) as select $1 + 1 as n')
  time.ask(two, 'prepare mine as select 10 as n')
  expect(time.ask(one, 'execute mine (1)')).toEqual([{ n: 2 }])
  expect(time.ask(two, 'execute mine')).toEqual([{ n: 10 }])
  time.ask(one, 'declare c cursor with hold for select 1 as n')
  expect(time.ask(one, 'fetch c')).toEqual([{ n: 1 }])
  expect(time.ask(two, 'fetch c')).toMatch(/^34000/)
  expect(time.ask(one, 'fetch c')).toMatch(/^34000 .*another instance/)
})

describe('sessions: advisory locks', () => {
  test('one has it, as often as it takes it, until it gives it back', () => {
    expect([time.ask(one, tryLock), time.ask(two, tryLock)]).toEqual([got(true), got(false)])
    expect([time.ask(one, tryLock), time.ask(two, tryLock)]).toEqual([got(true), got(false)])
    const unlock = 'select pg_advisory_unlock(4711) as got'
    expect(time.ask(two, unlock)).toEqual(got(false))
    expect([time.ask(one, unlock), time.ask(two, tryLock)]).toEqual([got(true), got(false)])
    expect([time.ask(one, unlock), time.ask(two, tryLock)]).toEqual([got(true), got(true)])
    expect(time.ask(one, unlock)).toEqual(got(false))
  })

  test('shared ones go together, others are apart', () => {
    const take = (how: string) => `select pg_try_advisory_lock${how} as got`
    expect(time.ask(one, take('_shared(-1)'))).toEqual(got(true))
    expect(time.ask(two, take('_shared(-1)'))).toEqual(got(true))
    expect(time.ask(one, take('(-1)'))).toEqual(got(false))
    expect(time.ask(two, take('(-1, -1)'))).toEqual(got(true))
    expect(time.ask(one, take('(-1, -1)'))).toEqual(got(false))
    expect(time.ask(one, take('(9223372036854775807)'))).toEqual(got(true))
    expect(time.ask(two, take('(9223372036854775807)'))).toEqual(got(false))
    expect(time.ask(two, 'select pg_try_advisory_xact_lock(-1) as got')).toEqual(got(false))
  })

  test('the leader dies: who waits has it, and nobody was kept from working', () => {
    time.send(0, one, 'select pg_advisory_lock(1)')
    const second = time.send(1, two, 'select pg_advisory_lock(1)')
    const third = time.send(2, new Session('order', 'order#3'), 'select pg_advisory_lock(1)')
    time.send(5, two, 'insert into seen values (1)')
    time.crash(10, one)
    time.crash(20, two)
    expect(time.run()).toMatchInlineSnapshot(`
      [
        "0.0 order#1: select pg_advisory_lock(1) → 1 (0.2)",
        "5.0 order#2: insert into seen values (1) → 1 (1.0)",
        "10.0 order#2: select pg_advisory_lock(1) → 1 (0.2)",
        "20.0 order#3: select pg_advisory_lock(1) → 1 (0.2)",
      ]
    `)
    expect([second.executedMs, third.executedMs]).toEqual([10, 20])
  })

  test('given back, it goes to who waits, first come first', () => {
    time.send(0, one, 'select pg_advisory_lock(1)')
    const waiting = time.send(1, two, 'select pg_advisory_lock(1)')
    expect(time.run()).toHaveLength(1)
    expect(time.actor.waitingFor(waiting)).toBe('waits for an advisory lock that order#1 holds')
    time.ask(one, 'select pg_advisory_unlock_all()')
    expect(waiting.error ?? waiting.result!.rowCount).toBe(1)
    expect(time.ask(one, 'select pg_try_advisory_lock(1) as got')).toEqual(got(false))
  })

  test('two that wait for each other are told', () => {
    time.ask(one, 'select pg_advisory_lock(1)')
    time.ask(two, 'select pg_advisory_lock(2)')
    time.send(time.nowUs() / 1000, one, 'select pg_advisory_lock(2)')
    expect(time.ask(two, 'select pg_advisory_lock(1)')).toBe(
      '40P01 deadlock detected: order#1 waits for a lock of order#2',
    )
  })

  test('a transaction that would wait is refused, since nobody could end the wait', () => {
    time.ask(one, 'select pg_advisory_lock(1)')
    const at = time.nowUs() / 1000
    const { jobs } = time.transaction(two, 7, [
      [at, 'begin'],
      [at + 1, 'select pg_advisory_xact_lock(2)'],
      [at + 2, 'select pg_advisory_xact_lock(1)'],
      [at + 3, 'rollback'],
    ])
    time.run()
    expect(jobs.map(({ error }) => error?.code)).toEqual([undefined, undefined, '55P03', undefined])
    expect(jobs[2]!.error!.message).toContain('order#1 holds: take it before db.transaction')
  })
})

test('sessions: what a migration left in its session is the first instance’s', async () => {
  const other = await bootPostgres(await testImage())
  const timeline = new Timeline(other)
  const migration = "create temp table mine (id int); set app.me = 'first'"
  const prepared = timeline.prepared(other, { order: migration })
  for (let run = 0; run < 2; run++) {
    timeline.restart(other, prepared)
    const session = new Session('order', 'order#1')
    expect(timeline.ask(session, "select current_setting('app.me') as me from mine")).toEqual([])
    expect(timeline.ask(new Session('order', 'order#2'), 'select * from mine')).toMatch(/^42P01/)
    expect(timeline.ask(session, "select current_setting('app.me') as me")).toEqual([
      { me: 'first' },
    ])
  }
  other.close()
})

test('sessions: those that have nothing of their own cost nothing', () => {
  const sql = 'select count(*)::int as n, random() from seen'
  time.ask(one, sql)
  let messages = 0
  database.port.watch = () => messages++
  for (let i = 0; i < 5; i++) for (const session of [one, two]) time.ask(session, sql)
  database.port.watch = null
  expect(messages).toBe(10)
})

test('sessions: what a sequence gave last is the session’s own', () => {
  const insert = 'insert into numbered default values'
  const last = "select lastval()::int, currval('numbered_id_seq')::int"
  time.ask(one, 'create table numbered (id serial)')
  time.ask(one, insert)
  expect(time.ask(one, last)).toEqual([{ lastval: 1, currval: 1 }])
  expect(time.ask(two, last)).toMatch(/^55000 lastval is not yet defined/)
  time.ask(two, insert)
  time.ask(two, insert)
  expect(time.ask(one, last)).toEqual([{ lastval: 1, currval: 1 }])
  expect(time.ask(two, last)).toEqual([{ lastval: 3, currval: 3 }])
  time.ask(one, insert)
  expect(time.ask(one, last)).toEqual([{ lastval: 4, currval: 4 }])
})

test('sessions: channels listened to', () => {
  const channels = 'select pg_listening_channels() as name'
  time.ask(one, 'listen orders')
  expect([time.ask(two, channels), time.ask(one, channels)]).toEqual([[], [{ name: 'orders' }]])
})

test('sessions: settings that cannot be put back disturb nobody', () => {
  const refused = "set server_version = '7'"
  expect(time.ask(one, refused)).toMatch(/^55P02/)
  expect(time.ask(one, "select set_config('server_version', '7', false)")).toMatch(/^55P02/)
  time.ask(one, "set transaction_isolation = 'serializable'")
  time.ask(one, 'set seed = 0.5')
  time.ask(one, "set app.me = 'one'")
  for (const session of [two, one]) expect(time.ask(session, 'select 1 as n')).toEqual([{ n: 1 }])
  // A statement that fails keeps the lock it took.
  const fails = "do $$ begin perform pg_advisory_lock(9); raise exception 'no'; end $$"
  expect(time.ask(one, fails)).toMatch(/^P0001/)
  expect(time.ask(two, 'select pg_try_advisory_lock(9) as got')).toEqual(got(false))
})

test('sessions: nobody discards what is another’s', () => {
  time.ask(one, 'create temp table mine (id int)')
  expect(time.ask(one, 'discard temp')).toEqual([])
  expect(time.ask(one, 'select * from mine')).toMatch(/^42P01/)
  time.ask(one, 'create table pg_temp.mine (id int)')
  expect(time.ask(two, 'discard all')).toMatch(/^0A000 .*drop yours by their names/)
  expect(time.ask(one, 'select * from mine')).toEqual([])
})

test('sessions: a dump that empties the path leaves it as it was', () => {
  const dump =
    "select pg_catalog.set_config('search_path', '', false); create table public.it (n int)"
  const job = time.send(0, one, dump, [], { control: 'migrate' })
  time.run()
  expect(job.error).toBeNull()
  expect(time.ask(one, 'select * from it')).toEqual([])
})

test('sessions: state that dynamic SQL creates belongs to its session', () => {
  time.ask(one, `do $$ begin execute 'set work_mem = 64'; execute 'prepare p as select 1'; end $$`)
  time.ask(one, `set "app"."tenant" = 'one'`)
  const read =
    "select current_setting('work_mem') as memory, current_setting('app.tenant') as tenant"
  expect(time.ask(two, read)).toEqual([{ memory: '4MB', tenant: '' }])
  expect(time.ask(two, 'execute p')).toMatch(/^26000/)
  expect(time.ask(one, read)).toEqual([{ memory: '64kB', tenant: 'one' }])
  expect(time.ask(one, 'execute p')).toHaveLength(1)
})

test.each([
  ['select pg_backend_pid()', 'share one backend'],
  ["create function pg_temp.f() returns int language sql as 'select 1'", 'Temporary functions'],
  ["update pg_settings set setting = '64' where name = 'work_mem'", 'UPDATE pg_settings'],
  ["select nextval('s'), lastval()", 'currval and lastval'],
])('sessions: `%s` gets a warning, because the state is shared', (sql, text) => {
  time.ask(one, 'create sequence s')
  time.send(10, one, sql, [], { line: 3 })
  time.run()
  expect(time.actor.remarks(time.nowUs())).toMatchObject([
    { line: 3, message: expect.stringContaining(text) },
  ])
})
