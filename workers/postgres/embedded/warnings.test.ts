/** Tests the warnings about transactions and statements that are stuck when a run ends. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
const session = new DbSession('order', 'order')

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database)
  state = scheduler.prepare({ order: 'create table stock (left_over int)' })
})
beforeEach(() => scheduler.restart(state))
afterAll(() => database.close())

const collectWarnings = () => {
  scheduler.run()
  return scheduler.actor.getWarnings(5_000_000).map(({ line, message }) => `${line}: ${message}`)
}

test('does not warn about transactions that overlap or wait, and then end', () => {
  for (const atMs of [0, 10]) {
    scheduler.transaction(session, 7, [
      [atMs, 'begin'],
      [atMs + 1, 'lock table stock'],
      [atMs + 2_000, 'commit'],
    ])
  }
  expect(collectWarnings()).toEqual([])
})

test('reports a transaction that never ends and the statement that waits for it', () => {
  scheduler.transaction(session, 7, [
    [100, 'begin'],
    [101, 'lock table stock'],
  ])
  scheduler.send(200, session, 'table stock', [], { line: 9 })
  expect(collectWarnings()).toEqual([
    '7: The transaction that order opened here had been open for 4.9 s when the run ended. Check its callback for an await that never finishes.',
    '9: This statement had been blocked for 4.8 s when the run ended. It waits for a table lock on stock, behind order in the transaction opened at line 7 of order.ts.',
  ])
})

test('does not report a standby that waits for an advisory lock', () => {
  scheduler.query(session, 'select pg_advisory_lock(1)')
  const standby = scheduler.send(1, new DbSession('order', 'order#2'), 'select pg_advisory_lock(1)')
  expect(collectWarnings()).toEqual([])
  expect(scheduler.actor.isWaitingForAdvisoryLock(standby)).toBe(true)
})

test('reports an exhausted pool instead of each of its transactions', () => {
  for (let i = 0; i < 5; i++) scheduler.transaction(session, 7, [[100, 'begin']])
  expect(collectWarnings()).toEqual([
    expect.stringMatching(
      /^7: The connection pool of order \(size 4\) was exhausted .* 1 statement/,
    ),
  ])
})

test("locates a warning in the service's file if each instance has its own database", () => {
  expect(new DbSession('order#2', 'order#2').file).toBe('order.ts')
})
