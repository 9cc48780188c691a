/** What is told of a run because its database has one connection. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { ActorState } from '../../../app/postgres/embedded/actor.ts'
import { Session } from '../../../app/postgres/job.ts'
import { bootPostgres, type Database } from './database.ts'
import { testImage } from './test-fixtures.ts'
import { Timeline } from './test-scheduler.ts'

let database: Database
let time: Timeline
let state: ActorState
const session = new Session('order', 'order')

beforeAll(async () => {
  database = await bootPostgres(await testImage())
  time = new Timeline(database)
  state = time.prepared(database, { order: 'create table stock (left_over int)' })
})
beforeEach(() => time.restart(database, state))
afterAll(() => database.close())

/** Reads, thinks until `untilMs`, writes. */
const buy = (line: number, atMs: number, untilMs: number) =>
  time.transaction(session, line, [
    [atMs, 'begin'],
    [atMs + 1, 'select * from stock'],
    [untilMs, 'insert into stock values (1)'],
    [untilMs + 1, 'commit'],
  ])
const told = () => {
  time.run()
  return time.actor.remarks(5_000_000).map(({ line, message }) => `${line}: ${message}`)
}

test('remarks: transactions that waited for others are told by line, with the longest wait', () => {
  // The first is open until 52; what waits begins 1 ms later, and its own statements come too late.
  buy(7, 0, 51)
  for (const atMs of [10, 20]) {
    time.transaction(session, 7, [
      [atMs, 'begin'],
      [atMs + 60, 'commit'],
    ])
  }
  expect(told()).toEqual([
    '7: 2 transactions opened here waited for others to end, up to 50 ms: this database runs one at a time. In a real Postgres they overlap, and may lose each other’s updates.',
  ])
})

test('remarks: nothing of short waits, and nothing of the run before', () => {
  buy(7, 0, 4)
  buy(8, 6, 12)
  expect(told()).toEqual([])
  time.ask(session, 'listen orders')
  expect(told()).toHaveLength(1)
  time.restart(database, state)
  expect(told()).toEqual([])
})

test('remarks: a transaction that never ends is told with its line, and who waits for it', () => {
  time.transaction(session, 7, [[100, 'begin']])
  time.transaction(session, 9, [[200, 'begin']])
  expect(told()).toEqual([
    '7: The transaction that order opened here has not ended: 4.9 s later, when the run was over, its body still waited for something. Another waits for it.',
  ])
})
