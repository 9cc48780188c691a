/** Which statements pay for a commit, and what VACUUM does. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { ActorState } from '../../../app/postgres/embedded/actor.ts'
import { Session } from '../../../app/postgres/job.ts'
import { bootPostgres, type Database } from './database.ts'
import { testImage } from './test-fixtures.ts'
import { Timeline } from './test-scheduler.ts'

const commitUs = 800
const migration = `
  create table t (v int primary key);
  insert into t select generate_series(1, 2000);
  create function put() returns void language sql as 'insert into t values (0)';
  create procedure put_too() language sql as 'insert into t values (0)'`

let database: Database
let time: Timeline
let state: ActorState
let session: Session

beforeAll(async () => {
  database = await bootPostgres(await testImage())
  time = new Timeline(database, { costs: { statementUs: 0, rowUs: 0, commitUs } })
  state = time.prepared(database, { order: migration })
})
beforeEach(() => {
  time.restart(database, state)
  session = new Session('order', 'order#1')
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
])('the commit of `%s` costs %i µs', (sql, expected) => {
  const alone = time.send(0, session, sql)
  time.run()
  expect([alone.error, alone.costUs]).toEqual([null, expected])
  time.restart(database, state)
  const { jobs } = time.transaction(session, 1, [
    [0, 'begin'],
    [1, sql],
    [2, 'commit'],
  ])
  time.run()
  expect(jobs.map(({ costUs }) => costUs)).toEqual([0, 0, expected])
})

test('a read does not pay for the catalog changes of a session switch', () => {
  time.ask(session, 'create temp table mine (v int)')
  const read = time.send(10, new Session('order', 'order#2'), 'select count(*) from t')
  time.run()
  expect(read.costUs).toBe(0)
})

test.each(['none', 'migrate'] as const)('VACUUM marks pages as all-visible (%s)', (control) => {
  time.ask(session, 'insert into t select generate_series(2001, 4000)')
  time.send(10, session, 'vacuum analyze t', [], { control })
  time.run()
  const sql = "select relpages, relallvisible from pg_class where relname = 't'"
  expect(time.ask(session, sql)).toEqual([{ relpages: 18, relallvisible: 18 }])
})

test('VACUUM among the other statements of a migration fails with an explanation', () => {
  const job = time.send(0, session, 'create table u (v int); vacuum u', [], { control: 'migrate' })
  time.run()
  expect(job.error).toMatchObject({ code: '25001', message: expect.stringContaining('db.query') })
})
