/** Sessions that differ only in plain settings are switched without the SQL functions. */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { EmbeddedDatabaseActorState } from '../../../app/simulation/postgres/embedded/simulated-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: EmbeddedDatabaseActorState

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database, {
    history: true,
    isShared: true,
    services: ['order', 'cart'],
  })
  const table = 'create table t (v int)'
  state = scheduler.prepare(database, { order: table, cart: table })
})
afterAll(() => database.close())

const statements = [
  "set statement_timeout = '2s'",
  'set statement_timeout = 150',
  "set lock_timeout = '1min'",
  "set application_name = 'it''s \\ mine'",
  'set search_path to public, "Other schema"',
  "select set_config('statement_timeout', '75', true)",
  'reset statement_timeout',
  'reset search_path',
  'reset all',
  'do $$ begin reset role; end $$',
  'set statement_timeout = -1',
  'select pg_sleep(0.2)',
  'insert into t values (1)',
]
const describeSession = `select current_user, current_setting('search_path') as path,
  current_setting('statement_timeout') as statement, current_setting('lock_timeout') as lock,
  current_setting('application_name') as name, now()::text`

/** Returns what the sessions observe, and the SQL that the database receives. */
function runSessions(seed: number, firstSql: string) {
  scheduler.restart(database, state)
  let sent = ''
  const sessions = ['order#1', 'order#2', 'cart#1'].map(
    (it) => new DbSession(it.split('#')[0]!, it),
  )
  let random = seed
  const pick = <T>(items: readonly T[]): T => {
    random = (random * 48_271) % 2_147_483_647
    return items[random % items.length]!
  }
  scheduler.query(sessions[0]!, firstSql)
  for (const session of sessions) scheduler.query(session, 'set statement_timeout = 5000')
  database.port.watch = (_timeUs, bytes) => {
    sent += Buffer.from(bytes).toString('latin1')
  }
  const observed = Array.from({ length: 40 }, () => [
    scheduler.query(pick(sessions), pick(statements)),
    scheduler.query(pick(sessions), describeSession),
  ])
  database.port.watch = null
  return { observed: [observed, scheduler.changes.length], sent }
}

test.each([1, 2, 3, 4, 5])('both ways of switching agree for seed %i', (seed) => {
  const direct = runSessions(seed, 'select now()')
  const withFunctions = runSessions(seed, 'select clock_timestamp()')
  expect(direct.sent).not.toMatch(/take_out|put_in|show /)
  expect(withFunctions.sent).toMatch(/take_out/)
  expect(direct.observed).toEqual(withFunctions.observed)
})

test('any other state is still saved by the functions', () => {
  expect(runSessions(1, "set timezone = 'Asia/Tokyo'").sent).toMatch(/take_out/)
  expect(runSessions(1, 'select pg_advisory_lock(1)').sent).toMatch(/take_out/)
})
