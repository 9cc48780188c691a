/** Tests that a backend that waits can be saved, repeated, and resumed exactly. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { PgMessageWriter } from '../../../app/simulation/postgres/wire/message-writer.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { DivergedBackendError } from './latch-waits.ts'
import { hashDatabaseState, loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database)
  state = scheduler.prepare({ order: 'create table t (n int); insert into t values (0)' })
})
beforeEach(() => scheduler.restart(state))
afterAll(() => database.close())

const connect = (): number => database.port.connect('order_role', []).processId

function send(processId: number, sql: string): string {
  const wire = new PgMessageWriter(database.port)
  wire.query(sql)
  return database.port.send(processId, wire.take()).state
}

/** Before it waits, this script creates files, writes rows, and reads random bytes. */
const waitingScript = `create table ids as select gen_random_uuid() from generate_series(1, 500);
  update t set n = n + 10 returning 'n is ' || n, random(), clock_timestamp()`

function startWait(script = waitingScript): { holder: number; waiter: number } {
  database.port.clock(1_000)
  const [holder, waiter] = [connect(), connect()]
  send(holder, 'begin; update t set n = 1')
  expect(send(waiter, script)).toBe('waiting')
  return { holder, waiter }
}

/** Ends the holder's transaction, and returns the waiter's response and the resulting state. */
function endWait({ holder, waiter }: ReturnType<typeof startWait>, command: string) {
  const { port } = database
  port.clock(2_000)
  send(holder, command)
  expect(port.listWoken()).toEqual([waiter])
  const { length } = port.resume(waiter)
  return { response: port.text(0, length), hash: hashDatabaseState(database) }
}

test('reaches the same state whether or not it expected a wait', () => {
  // Only the second execution of a statement that waits begins with a checkpoint.
  const [unexpected, expected] = [1, 2].map(() => {
    scheduler.restart(state)
    const backends = startWait(`/* Seen first here. */ ${waitingScript}`)
    return { waiting: hashDatabaseState(database), ...endWait(backends, 'commit') }
  })
  expect(unexpected!.response).toContain('n is 11')
  expect(expected).toEqual(unexpected)
})

test('reaches the same state if it expected a wait that did not happen', () => {
  const script = `/* Also seen first here. */ ${waitingScript}`
  const runAlone = () => {
    scheduler.restart(state)
    database.port.clock(1_000)
    expect(send(connect(), script)).toBe('ready')
    return hashDatabaseState(database)
  }
  const withoutCheckpoint = runAlone()
  scheduler.restart(state)
  startWait(script)
  expect(runAlone()).toBe(withoutCheckpoint)
})

test('handles an unexpected wait after more operations than its log keeps', () => {
  const counter = connect()
  for (let i = 0; i < 1_100; i++) send(counter, 'update t set n = n')
  const backends = startWait(`/* Seen after a long log. */ ${waitingScript}`)
  expect(endWait(backends, 'commit').response).toContain('n is 11')
})

test('restores a snapshot of a backend that waits any number of times', () => {
  const backends = startWait()
  const [snapshot, hash] = [database.takeSnapshot(), hashDatabaseState(database)]
  const committed = endWait(backends, 'commit')
  expect(committed.response).toContain('n is 11')
  database.restore(snapshot)
  expect(hashDatabaseState(database)).toBe(hash)
  expect(endWait(backends, 'rollback').response).toContain('n is 10')
  database.restore()
  database.restore(snapshot)
  expect(endWait(backends, 'commit')).toEqual(committed)
})

test('reports a backend that diverges as an internal error, not as a terminated database', () => {
  const session = new DbSession('order', 'order')
  const job = scheduler.send(0, session, 'select pg_sleep(1)')
  scheduler.run(1)
  // No repetition of the request can produce this memory.
  const [waiting] = database.takeSnapshot().backends.waiting.values()
  const memory = waiting!.suspension.privateMemory as Map<number, Buffer>
  memory.set(0, Buffer.alloc(memory.get(0)!.length, 1))
  expect(() => scheduler.run()).toThrow(DivergedBackendError)
  expect([database.fatal, job.error, job.isAnswered]).toEqual([null, null, false])
  scheduler.restart(state)
  expect(scheduler.query(session, 'table t')).toEqual([{ n: 0 }])
})
