/** Tests what other statements see during a commit, and how long commits take. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { CommitTimes } from '../../../app/simulation/postgres/backends/commit-times.ts'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { getOutcome, TestDatabaseScheduler } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let session: DbSession

function restart(seed: number): void {
  scheduler.restart(state, seed)
  session = new DbSession('order', 'order')
}

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database, { history: true, poolSize: 8 })
  state = scheduler.prepare({
    order: `create table jobs (id serial primary key, taken boolean default false);
      insert into jobs select from generate_series(1, 9);
      create table users (name text);
      create table codes (code int unique deferrable initially deferred)`,
  })
})
beforeEach(() => restart(1))
afterAll(() => database.close())

function runTogether(...statements: string[]) {
  const jobs = statements.map((sql) => scheduler.send(1, session, sql))
  scheduler.run()
  return jobs
}

const addUser = "insert into users values ('a')"
const seeds = Array.from({ length: 12 }, (_, i) => i + 1)

test('hides the rows of a statement until its commit has finished', () => {
  const [write, read] = runTogether(addUser, 'table users')
  expect(getOutcome(read!)).toEqual([])
  expect(read!.answeredMs).toBeLessThan(write!.answeredMs)
  expect(scheduler.query(session, 'table users')).toEqual([{ name: 'a' }])
})

test('lets two statements claim one job, unless they skip locked rows', () => {
  const claim = (lock: string) => `update jobs set taken = true
    where id = (select id from jobs where not taken order by id limit 1 ${lock}) returning id`
  expect(runTogether(claim(''), claim('')).map(getOutcome)).toEqual([[{ id: 1 }], [{ id: 1 }]])
  const safe = claim('for update skip locked')
  expect(runTogether(safe, safe).map(getOutcome)).toEqual([[{ id: 2 }], [{ id: 3 }]])
})

test('lets two statements insert a row that does not exist', () => {
  const sql = "insert into users select 'a' where not exists (select from users)"
  runTogether(sql, sql)
  expect(scheduler.query(session, 'table users')).toHaveLength(2)
})

test('fails one of two statements that create the same table', () => {
  const sql = 'create table if not exists t (id int)'
  expect(runTogether(sql, sql).map(({ error }) => error?.code)).toEqual([undefined, '23505'])
})

test('reports an error of the commit, and none of its rows', () => {
  const [job] = runTogether('insert into codes values (1), (1)')
  expect([job!.error?.code, job!.hasCommitted, scheduler.changes]).toEqual(['23505', undefined, []])
})

test('finishes two commits in either order, depending on the seed', () => {
  const orders = seeds.map((seed) => {
    restart(seed)
    const [first, second] = runTogether(addUser, addUser)
    return first!.executedMs < second!.executedMs
  })
  expect(new Set(orders)).toEqual(new Set([true, false]))
})

test('runs nothing during a commit if transactions are serialized', () => {
  scheduler.actor.serializeTransactions()
  expect(getOutcome(runTogether(addUser, 'table users')[1]!)).toEqual([{ name: 'a' }])
})

test('limits the throughput by the work of statements and commits', () => {
  const jobs = runTogether(...Array.from({ length: 100 }, () => addUser))
  const endMs = Math.max(...jobs.map(({ answeredMs }) => answeredMs))
  expect(Math.abs(endMs - 100)).toBeLessThan(4)
})

test('keeps or loses a commit that a crash interrupts, and records which', () => {
  const outcomes = seeds.map((seed) => {
    restart(seed)
    scheduler.send(1, session, addUser)
    scheduler.run(1.5)
    scheduler.actor.crash()
    const rows = scheduler.query(new DbSession('order', 'order'), 'table users') as unknown[]
    expect(scheduler.changes).toHaveLength(rows.length)
    return rows.length
  })
  expect(new Set(outcomes)).toEqual(new Set([0, 1]))
})

test('draws durations from 0.5 to 4.5 times their mean', () => {
  const times = new CommitTimes(1_000, 1)
  const durations = Array.from({ length: 20_000 }, () => times.next(1).durationUs)
  const meanUs = durations.reduce((sum, us) => sum + us) / durations.length
  expect(Math.abs(meanUs - 1_000)).toBeLessThan(20)
  expect(durations.every((us) => us >= 500 && us <= 4_500)).toBe(true)
})
