/** Tests which statements are charged for a commit, and the effect of VACUUM. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { getWorkUs, TestDatabaseScheduler } from './test-scheduler.ts'

const commitUs = 800
const migration = `
  create table t (v int primary key);
  insert into t select generate_series(1, 2000);
  create function put() returns void language sql as 'insert into t values (0)';
  create procedure put_too() language sql as 'insert into t values (0)'`

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let session: DbSession

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database, {
    costs: { statementUs: 0, rowUs: 0, examinedRowUs: 0, commitUs },
  })
  state = scheduler.prepare({ order: migration })
})
beforeEach(() => {
  scheduler.restart(state)
  session = new DbSession('order', 'order#1')
})
afterAll(() => database.close())

test.each([
  ['with added as (insert into t values (0) returning v) select v from added', commitUs],
  ['with gone as (delete from t where v = 1) values (1)', commitUs],
  ['select put()', commitUs],
  ['do $$ begin perform put(); end $$', commitUs],
  ['call put_too()', commitUs],
  [
    'merge into t using (select 0 v) n on t.v = n.v when not matched then insert values (0)',
    commitUs,
  ],
  ['select 1 as v into u', commitUs],
  ['explain analyze insert into t values (0)', commitUs],
  ['select v from t where v = 1 for update', commitUs],
  ['explain insert into t values (0)', 0],
  ["with words as (select 'insert into t') select * from words", 0],
  ['select put() where false', 0],
  ['update t set v = 0 where v = 0', 0],
  ['insert into t values (1) on conflict do nothing', 0],
  ['create table if not exists t ()', 0],
  ['notify changes', commitUs],
])('the commit of `%s` costs %i µs', (sql, expected) => {
  const standalone = scheduler.send(0, session, sql)
  scheduler.run()
  expect([standalone.error, getWorkUs(standalone)]).toEqual([null, expected])
  scheduler.restart(state)
  const { jobs } = scheduler.transaction(session, 1, [
    [0, 'begin'],
    [1, sql],
    [2, 'commit'],
  ])
  scheduler.run()
  expect(jobs.map(getWorkUs)).toEqual([0, 0, expected])
})

test('charges for each commit of a procedure that has written', () => {
  const job = scheduler.send(
    0,
    session,
    'do $$ begin perform put(); commit; commit; delete from t where v = 0; end $$',
  )
  scheduler.run()
  expect([job.error, getWorkUs(job)]).toEqual([null, 2 * commitUs])
})

test('does not charge a read for the writes that happen while it waits', () => {
  const read = scheduler.send(0, session, 'select count(*) from t, pg_sleep(1)')
  scheduler.send(10, session, 'insert into t values (0)')
  scheduler.run()
  expect(getWorkUs(read)).toBe(0)
})

test('charges for the commit of a write that precedes a wait', () => {
  const job = scheduler.send(0, session, 'select put(), pg_sleep(1)')
  scheduler.run()
  expect(getWorkUs(job)).toBe(commitUs)
})

test.each(['none', 'migrate'] as const)('VACUUM marks pages as all-visible (%s)', (control) => {
  scheduler.query(session, 'set synchronous_commit = off')
  scheduler.query(session, 'insert into t select generate_series(2001, 4000)')
  scheduler.send(10, session, 'vacuum analyze t', [], { control })
  scheduler.run()
  const sql = "select relpages, relallvisible from pg_class where relname = 't'"
  expect(scheduler.query(session, sql)).toEqual([{ relpages: 18, relallvisible: 18 }])
})

test('a query marks the full pages that it reads as all-visible', () => {
  scheduler.query(session, 'insert into t select generate_series(2001, 4000)')
  scheduler.query(session, 'select sum(v) from t')
  scheduler.query(session, 'analyze t')
  const sql = "select relpages, relallvisible from pg_class where relname = 't'"
  expect(scheduler.query(session, sql)).toEqual([{ relpages: 18, relallvisible: 17 }])
})

test('VACUUM among the other statements of a migration fails with an explanation', () => {
  const job = scheduler.send(0, session, 'create table u (v int); vacuum u', [], {
    control: 'migrate',
  })
  scheduler.run()
  expect(job.error).toMatchObject({ code: '25001', message: expect.stringContaining('db.query') })
})
