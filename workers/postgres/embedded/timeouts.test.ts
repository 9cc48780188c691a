/** PostgreSQL's timeouts on the embedded database, in virtual time. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { ActorState } from '../../../app/postgres/embedded/actor.ts'
import { Session } from '../../../app/postgres/job.ts'
import { warnings } from '../../../app/postgres/sql/sql-warnings.ts'
import { formatTimeout, parseTimeoutMs } from '../../../app/postgres/timeouts.ts'
import { bootPostgres, type Database } from './database.ts'
import { testImage } from './test-fixtures.ts'
import { type TestJob, Timeline } from './test-scheduler.ts'

let database: Database
let time: Timeline
let state: ActorState
let one: Session
let two: Session

beforeAll(async () => {
  database = await bootPostgres(await testImage())
  time = new Timeline(database, { history: true })
  state = time.prepared(database, {
    order: 'create table t (v int unique deferrable initially deferred)',
  })
})
beforeEach(() => {
  time.restart(database, state)
  one = new Session('order', 'order#1')
  two = new Session('order', 'order#2')
})
afterAll(() => database.close())

const canceled = '57014 canceling statement due to statement timeout'
const slowInsert = 'insert into t select 1 from pg_sleep(0.4)'
const slept = [{ pg_sleep: '' }]
const codes = (jobs: readonly TestJob[]) => jobs.map(({ error }) => error?.code ?? 'ok')
const remarks = () => time.actor.remarks(time.nowUs()).map(({ line, message }) => [line, message])

describe('statement_timeout', () => {
  test('cancels a slow statement at the limit and rolls it back', () => {
    time.ask(one, "set statement_timeout = '100ms'")
    const startUs = time.nowUs()
    expect(time.ask(one, slowInsert)).toBe(canceled)
    expect(time.nowUs() - startUs).toBe(100_000)
    expect(time.ask(one, 'select * from t')).toEqual([])
    expect(time.changes).toEqual([])
    expect(remarks()).toEqual([])
  })

  test('leaves a fast statement, its cost, and its deferred errors unchanged', () => {
    time.ask(one, 'set statement_timeout = 1')
    time.ask(one, 'insert into t values (1)')
    expect(time.executions.at(-1)).toContain('→ 1 (1.0)')
    expect(time.ask(one, 'insert into t values (1)')).toMatch(/^23505/)
    expect(time.changes).toHaveLength(1)
    expect(time.ask(one, 'lock table t')).toMatch(/^25P01/)
  })

  test.each(['reset statement_timeout', 'reset all', 'discard all', 'set statement_timeout to 0'])(
    'applies to one session until `%s`',
    (sql) => {
      time.ask(one, 'select set_config($1, $2, false)', ['statement_timeout', '0.1s'])
      expect(time.ask(two, 'select pg_sleep(1)')).toEqual(slept)
      expect(time.ask(one, 'select pg_sleep(1)')).toBe(canceled)
      time.ask(one, sql)
      expect(time.ask(one, 'select pg_sleep(1)')).toEqual(slept)
    },
  )

  test('SET LOCAL fails the transaction, respects savepoints, and ends with the transaction', () => {
    const steps = [
      'begin',
      'set local statement_timeout = 100',
      'set transaction isolation level serializable',
      'insert into t values (7)',
      'savepoint s',
      slowInsert,
      'select 1',
      'rollback to s',
      'commit',
    ]
    const { jobs } = time.transaction(
      one,
      1,
      steps.map((sql, i) => [i, sql]),
    )
    time.run()
    expect(codes(jobs).join(' ')).toBe('ok ok ok ok ok 57014 25P02 ok ok')
    expect(time.ask(one, 'select v from t, pg_sleep(1)')).toEqual([{ v: 7 }])
    expect(time.changes.map(({ after }) => after)).toEqual([['7']])
  })

  test('counts the time that a slow database adds', () => {
    time.ask(one, 'set statement_timeout = 100')
    time.slowness = 10
    const startUs = time.nowUs()
    expect(time.ask(one, 'select pg_sleep(0.02)')).toBe(canceled)
    expect(time.nowUs() - startUs).toBe(100_000)
  })

  test('runs statements that cannot be in a transaction block, and warns if they are late', () => {
    time.ask(one, 'set statement_timeout = 100')
    expect(time.ask(one, 'vacuum t')).toEqual([])
    expect(time.ask(one, 'create index concurrently on t (v)')).toEqual([])
    const sql = 'do $$ begin insert into t values (1); commit; perform pg_sleep(1); end $$'
    time.send(10, one, sql, [], { line: 9 })
    time.run()
    expect(time.ask(one, 'select v from t')).toEqual([{ v: 1 }])
    expect(remarks()).toEqual([[9, warnings.notCanceled]])
  })
})

test.each([
  ['lock_timeout', '55P03'],
  ['statement_timeout', '57014'],
  ['transaction_timeout', '25P04'],
])('%s ends a wait for an advisory lock with %s', (name, code) => {
  time.ask(one, 'select pg_advisory_lock(1), pg_advisory_lock(2)')
  time.ask(two, `set ${name} = 50`)
  const waiting = time.send(10, two, 'select pg_advisory_lock(1)')
  // Releasing another lock wakes the waiting statement, which must not restart its timer.
  time.send(30, one, 'select pg_advisory_unlock(2)')
  time.run()
  expect([waiting.error?.code, waiting.executedMs, waiting.isAnswered]).toEqual([code, 60, true])
  time.ask(one, 'select pg_advisory_unlock(1)')
  expect(time.ask(two, 'select pg_advisory_lock(1)')).toHaveLength(1)
})

test('idle_in_transaction_session_timeout rolls back and discards the session state', () => {
  time.ask(one, 'set idle_in_transaction_session_timeout = 50')
  time.ask(one, 'select pg_advisory_lock(1)')
  const { jobs } = time.transaction(one, 1, [
    [10, 'begin'],
    [50, 'insert into t values (1)'],
    [90, 'select pg_sleep(0.1)'],
    [500, 'commit'],
  ])
  const other = time.send(100, two, 'select pg_try_advisory_lock(1) as got, count(*)::int from t')
  time.run()
  expect(codes(jobs)).toEqual(['ok', 'ok', 'ok', '25P03'])
  expect(other.executedMs).toBeCloseTo(240.4, 1)
  expect(other.result!.rows).toEqual([{ got: true, count: 0 }])
  expect(time.ask(one, 'show idle_in_transaction_session_timeout')).toEqual([
    { idle_in_transaction_session_timeout: '0' },
  ])
})

test.each([
  ['during a statement', 'select pg_sleep(1)', ['ok', 'ok', 'ok', '25P04', '25P04']],
  ['between statements', 'select 1', ['ok', 'ok', 'ok', 'ok', '25P04']],
])('transaction_timeout expires %s', (_when, sql, expected) => {
  const { jobs } = time.transaction(one, 1, [
    [0, 'begin'],
    [10, 'set local transaction_timeout = 100'],
    [20, 'insert into t values (1)'],
    [60, sql],
    [200, 'commit'],
  ])
  const other = time.send(1, two, 'select * from t')
  time.run()
  expect(codes(jobs)).toEqual(expected)
  expect([other.executedMs, other.result!.rows]).toEqual([110.2, []])
})

test('a wait for the single connection is not limited, and a warning says so', () => {
  time.transaction(one, 1, [
    [0, 'begin'],
    [5, 'commit'],
  ])
  const { jobs } = time.transaction(two, 8, [
    [1, 'begin'],
    [6, 'set local lock_timeout = 2'],
    [7, 'insert into t values (1)'],
    [8, 'commit'],
  ])
  time.run()
  expect(codes(jobs)).toEqual(['ok', 'ok', 'ok', 'ok'])
  expect(remarks()).toEqual([[8, warnings.queueNotLimited]])
})

test.each([
  ["set idle_session_timeout = '1min'", warnings.idleSession],
  ['alter role current_user set statement_timeout = 5', warnings.defaultTimeout],
  ['do $$ begin set local lock_timeout = 5; end $$', warnings.lockTimeoutInRoutine],
  ['set idle_session_timeout = 0', undefined],
  ['set lock_timeout = 5', undefined],
])('the warning for `%s`', (sql, message) => {
  time.send(0, one, sql, [], { line: 4 })
  time.run()
  expect(remarks()).toEqual(message === undefined ? [] : [[4, message]])
})

test('timeout values are parsed and formatted as PostgreSQL does', () => {
  const valid = [
    '0',
    '1500',
    ' 2 s ',
    '1.5min',
    '90000ms',
    '2500us',
    '1h',
    '1d',
    '0x10',
    '010',
    '1e3',
  ]
  for (const text of valid) {
    const shown = time.ask(one, "select set_config('lock_timeout', $1, true) as it", [text])
    expect([{ it: formatTimeout(parseTimeoutMs(text)!) }], text).toEqual(shown)
  }
  for (const text of ['', 'soon', '-1', '5 S', '30d']) {
    expect(time.ask(one, "select set_config('lock_timeout', $1, true)", [text])).toMatch(/^22023/)
    expect(parseTimeoutMs(text), text).toBeNull()
  }
})
