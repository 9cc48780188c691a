/** Tests the actor on a real embedded database: ordering, transactions, crashes, and costs. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { getOutcome, TestDatabaseScheduler, useMeanCommitTimes } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let sessionA: DbSession
let sessionB: DbSession

beforeEach(useMeanCommitTimes)
beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database, { owners: new Map([['stock', 'warehouse']]) })
  state = scheduler.prepare({
    order: `create table orders (id int primary key, item text not null default 'tea');
      create table lines (id int references orders deferrable initially deferred)`,
  })
})
beforeEach(() => {
  scheduler.restart(state)
  sessionA = new DbSession('order', 'order#1')
  sessionB = new DbSession('order', 'order#2')
})
afterAll(() => database.close())

const insert = 'insert into orders values ($1)'
const count = 'select count(*)::int as n from orders'

test('executes one statement at a time in arrival order', () => {
  scheduler.send(1, sessionA, insert, [1])
  scheduler.send(1, sessionB, count)
  scheduler.send(1.1, sessionA, insert, [1])
  const log = scheduler.run()
  // A statement costs 0.2 ms, a row 0.002 ms, and a commit 0.8 ms. The read runs during the commit.
  expect(log).toEqual([
    '1.2 order#2: select count(*)::int as n from orders → 1 (0.2)',
    '2.0 order#1: insert into orders values ($1) → 1 (1.0)',
    '2.0 order#1: insert into orders values ($1) → 23505 (0.2)',
  ])
})

test('overlaps transactions, and charges for the commit of one that wrote', () => {
  scheduler.transaction(sessionA, 12, [
    [1, 'begin'],
    [1.5, insert, [1]],
    [5, 'commit'],
  ])
  const { jobs } = scheduler.transaction(sessionB, 30, [
    [2, 'begin'],
    [3, count],
    [7, count],
    [8, 'commit'],
  ])
  expect(scheduler.run()).toEqual([
    '1.0 order#1: begin → 0 (0.2)',
    '1.5 order#1: insert into orders values ($1) → 1 (0.2)',
    '2.0 order#2: begin → 0 (0.2)',
    '3.0 order#2: select count(*)::int as n from orders → 1 (0.2)',
    '6.0 order#1: commit → 0 (1.0)',
    '7.0 order#2: select count(*)::int as n from orders → 1 (0.2)',
    '8.0 order#2: commit → 0 (0.2)',
  ])
  expect(jobs.slice(1, 3).map(getOutcome)).toEqual([[{ n: 0 }], [{ n: 1 }]])
})

test('discards changes on rollback', () => {
  scheduler.transaction(sessionA, 12, [
    [1, 'begin'],
    [2, insert, [1]],
    [3, 'rollback'],
  ])
  scheduler.run()
  expect(scheduler.query(sessionB, count)).toEqual([{ n: 0 }])
})

// A disconnect arrives after everything that the instance sent before it.
test('runs what a crashed instance has sent, and drops what waited in its pool', () => {
  scheduler.send(1, sessionA, insert, [1])
  const { transaction } = scheduler.transaction(sessionB, 30, [[1.1, 'begin']])
  const jobs = [2, 3, 4, 5].map((id) => scheduler.send(1.2, sessionB, insert, [id]))
  scheduler.crash(1.5, sessionB)
  scheduler.run()
  expect(transaction.state).toBe('over')
  expect(jobs.map(({ executedMs }) => executedMs >= 0)).toEqual([true, true, true, false])
  expect(scheduler.query(sessionA, count)).toEqual([{ n: 4 }])
})

test('rolls back an open transaction and drops its waiting statement on a crash', () => {
  const { transaction, jobs } = scheduler.transaction(sessionA, 12, [
    [1, 'begin'],
    [2, insert, [1]],
    [2.1, insert, [2]],
  ])
  scheduler.crash(2.1, sessionA)
  scheduler.send(2.15, sessionB, count)
  const late = scheduler.transaction(sessionA, 40, [[3, 'begin']])
  expect(scheduler.run()).toEqual([
    '1.0 order#1: begin → 0 (0.2)',
    '2.0 order#1: insert into orders values ($1) → 1 (0.2)',
    '2.2 order#2: select count(*)::int as n from orders → 1 (0.2)',
    '2.4 order#1: gone → 0 (0.2)',
  ])
  expect(transaction.state).toBe('over')
  expect(jobs[2]!.executedMs).toBe(-1)
  expect(late.transaction.state).toBe('over')
  expect(scheduler.query(sessionB, count)).toEqual([{ n: 0 }])
})

test('keeps a commit that executed before the crash but was not acknowledged', () => {
  const { jobs } = scheduler.transaction(sessionA, 12, [
    [1, 'begin'],
    [2, insert, [1]],
    [3, 'commit'],
  ])
  scheduler.crash(3.5, sessionA)
  scheduler.run()
  expect(jobs[2]!.error).toBeNull()
  expect(scheduler.query(sessionB, count)).toEqual([{ n: 1 }])
})

test('queues the jobs of an instance while all connections of its pool are in use', () => {
  for (const endMs of [9, 5, 9, 9]) {
    scheduler.transaction(sessionA, 12, [
      [1, 'begin'],
      [endMs, 'commit'],
    ])
  }
  const queued = [1, 2].map(() => scheduler.send(2, sessionA, count))
  const other = scheduler.send(3, sessionB, count)
  scheduler.run(4)
  expect(scheduler.actor.waitingFor(queued[0]!)).toBe(
    'waits for the connection pool of order#1, which has no free connection (pool size 4)',
  )
  scheduler.run()
  expect([other, ...queued].map(({ executedMs }) => executedMs)).toEqual([3, 5.2, 5.402])
})

test('identifies the statement that a job is waiting for', () => {
  scheduler.send(1, sessionA, insert, [1], { line: 8 })
  const waiting = scheduler.send(1, sessionB, count)
  scheduler.run(1.1)
  expect(scheduler.actor.waitingFor(waiting)).toBe('waits for the statement at line 8 of order.ts')
  scheduler.run()
  expect(scheduler.actor.waitingFor(waiting)).toBeNull()
})

// The transaction status comes from ReadyForQuery.
test('rejects statements that begin or end a transaction', () => {
  const rejected = ['begin', 'START TRANSACTION', 'commit', '/* a */ rollback', 'begin; select 1']
  for (const sql of rejected)
    expect(scheduler.query(sessionA, sql)).toMatch(/^0A000 .*use db\.transaction instead$/)
  const { transaction, jobs } = scheduler.transaction(sessionA, 12, [
    [10, 'begin'],
    [11, insert, [1]],
    [12, 'end'],
    [13, 'commit'],
  ])
  scheduler.run()
  expect(jobs[2]!.error).toMatchObject({ code: '2D000' })
  expect(jobs[3]!.error).toBeNull()
  expect(transaction.state).toBe('over')
  expect(scheduler.query(sessionA, count)).toEqual([{ n: 1 }])
})

test('reports an error for a commit after a failed statement', () => {
  const { jobs } = scheduler.transaction(sessionA, 12, [
    [1, 'begin'],
    [2, insert, [1]],
    [3, 'select 1/0'],
    [4, count],
    [5, 'commit'],
  ])
  scheduler.run()
  expect(jobs.map(({ error }) => error?.code)).toEqual([
    undefined,
    undefined,
    '22012',
    '25P02',
    '25P02',
  ])
  expect(jobs[4]!.error?.message).toContain('rolled back instead of committed')
  expect(scheduler.query(sessionA, count)).toEqual([{ n: 0 }])
})

test('fails a commit that violates a deferred constraint', () => {
  const { jobs } = scheduler.transaction(sessionA, 12, [
    [1, 'begin'],
    [2, 'insert into lines values (5)'],
    [3, 'commit'],
  ])
  scheduler.run()
  expect(jobs[2]!.error).toMatchObject({ code: '23503', table: 'lines' })
  expect(scheduler.query(sessionA, 'select * from lines')).toEqual([])
})

test('rejects statements that follow the end of their transaction', () => {
  const { jobs } = scheduler.transaction(sessionA, 12, [
    [1, 'begin'],
    [1.05, 'commit'],
    [1.1, count],
    [9, count],
  ])
  scheduler.run()
  expect(jobs.slice(2).map(({ error }) => error?.code)).toEqual(['25P01', '25P01'])
})
