/** Tests statements that wait: their use of capacity, their signals, and the end of a backend. */
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import {
  getOutcome,
  getWorkUs,
  type TestDatabaseJob,
  TestDatabaseScheduler,
  useMeanCommitTimes,
} from './test-scheduler.ts'

let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState
let holder: DbSession
let waiter: DbSession
let observer: DbSession

beforeEach(useMeanCommitTimes)
beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  scheduler = new TestDatabaseScheduler(database, { history: true })
  state = scheduler.prepare({
    order: 'create table t (id int primary key, n int); insert into t values (1, 0), (2, 0)',
  })
})
beforeEach(() => {
  scheduler.restart(state)
  holder = new DbSession('order', 'holder')
  waiter = new DbSession('order', 'waiter')
  observer = new DbSession('order', 'observer')
})
afterAll(() => database.close())

const add = (n: number, id = 1) => `update t set n = n + ${n} where id = ${id} returning n`
const readCounter = () => scheduler.query(observer, 'select n from t where id = 1')
/** The modeled work of this statement takes 10.2 ms. */
const longRead = 'select generate_series(1, 5000)'
const countBackends = () => database.instance!.system.processes.count - 1

/** Locks row 1 at 1 ms, and runs until 5 ms, when an update has waited for it since 2 ms. */
function startWait(commitMs = 100): { commit: TestDatabaseJob; waiting: TestDatabaseJob } {
  const { jobs } = scheduler.transaction(holder, 7, [
    [0, 'begin'],
    [1, add(1)],
    [commitMs, 'commit'],
  ])
  const waiting = scheduler.send(2, waiter, add(10))
  scheduler.run(5)
  return { commit: jobs[2]!, waiting }
}

const signalBackend = (name: string, condition: string) =>
  scheduler.query(observer, `select ${name}(pid) as sent from pg_stat_activity where ${condition}`)

test('serialized transactions let a session release the lock for which one of them waits', () => {
  scheduler.actor.serializeTransactions()
  scheduler.send(0, holder, 'select pg_advisory_lock(1)')
  const { jobs } = scheduler.transaction(waiter, 7, [
    [1, 'begin'],
    [2, 'select pg_advisory_xact_lock(1)'],
    [20, 'commit'],
  ])
  const read = scheduler.send(5, observer, 'select 1')
  scheduler.send(10, holder, 'select pg_advisory_unlock(1)')
  scheduler.run()
  expect(Math.floor(jobs[1]!.answeredMs)).toBe(10)
  expect(read.answeredMs).toBeGreaterThan(20)
})

describe('capacity', () => {
  test('is not used by a statement that waits for a lock', () => {
    const { waiting } = startWait()
    const other = scheduler.send(10, observer, add(1, 2))
    scheduler.run()
    expect(other.answeredMs).toBe(11.003)
    expect([getOutcome(waiting), getWorkUs(waiting)]).toEqual([[{ n: 11 }], 1_002])
    expect(waiting.answeredMs).toBe(102.003)
  })

  test('is not used by a statement that sleeps', () => {
    const asleep = [0, 0].map(() => scheduler.send(0, waiter, 'select pg_sleep(1)'))
    const other = scheduler.send(10, observer, add(1))
    scheduler.run()
    expect(other.answeredMs).toBe(11.003)
    expect(asleep.map(({ answeredMs }) => Math.floor(answeredMs))).toEqual([1_000, 1_000])
  })

  test('is not used by a commit that is held, which keeps its locks and hides its rows', () => {
    scheduler.commitHoldUs = 50_000
    const held = [1, 10].map((n) => scheduler.send(n, holder, add(n)))
    const read = scheduler.send(20, observer, 'select n from t where id = 1')
    scheduler.run()
    expect([read.answeredMs, getOutcome(read)]).toEqual([20.202, [{ n: 0 }]])
    expect(held.map(getOutcome)).toEqual([[{ n: 1 }], [{ n: 11 }]])
  })

  test('is used by the work of a statement that has slept', () => {
    const slept = [0, 0].map(() => scheduler.send(0, waiter, `${longRead} from pg_sleep(0.125)`))
    const other = scheduler.send(126, observer, 'select 1')
    scheduler.run()
    expect([...slept, other].map(({ answeredMs }) => answeredMs)).toEqual([135.2, 145.4, 145.602])
  })

  test('is not needed to finish a commit that was held', () => {
    scheduler.commitHoldUs = 5_000
    const held = [1, 2].map((id) => scheduler.send(0, holder, add(1, id)))
    scheduler.send(1, observer, longRead)
    scheduler.run()
    expect(held.map(({ answeredMs }) => answeredMs)).toEqual([6.003, 6.205])
  })

  test('becomes free if a crash interrupts the work that follows a sleep', () => {
    for (let i = 0; i < 3; i++) scheduler.send(0, waiter, `${longRead} from pg_sleep(0.125)`)
    scheduler.run(126)
    scheduler.actor.crash()
    const next = scheduler.send(127, observer, 'select 1')
    scheduler.run()
    expect(next.answeredMs).toBe(127.202)
  })

  test('does not delay the error of a wait that times out', () => {
    scheduler.query(waiter, 'set lock_timeout = 10')
    const { waiting } = startWait()
    scheduler.send(10, observer, longRead)
    scheduler.run()
    expect([waiting.error?.code, waiting.answeredMs]).toEqual(['55P03', 12.2])
  })
})

describe('a wait for a lock', () => {
  test('appears in pg_locks, pg_stat_activity, and pg_blocking_pids', () => {
    startWait()
    const activity = scheduler.query(
      observer,
      `select pid, state, wait_event, pg_blocking_pids(pid) as blockers, backend_start, query
      from pg_stat_activity where pid <> pg_backend_pid() order by pid`,
    ) as { pid: number }[]
    const [holderId, waiterId] = activity.map(({ pid }) => pid)
    expect(activity).toMatchObject([
      { state: 'idle in transaction', blockers: [], query: add(1) },
      { state: 'active', wait_event: 'transactionid', blockers: [holderId], query: add(10) },
    ])
    expect(activity[1]).toMatchObject({ backend_start: new Date('2026-01-01T00:00:00.002Z') })
    expect(
      scheduler.query(observer, 'select pid, locktype, mode from pg_locks where not granted'),
    ).toEqual([{ pid: waiterId, locktype: 'transactionid', mode: 'ShareLock' }])
  })

  test('is ended by pg_cancel_backend, which keeps the session', () => {
    scheduler.query(waiter, "set app.me = 'kept'")
    const { waiting } = startWait()
    expect(signalBackend('pg_cancel_backend', "wait_event_type = 'Lock'")).toEqual([{ sent: true }])
    scheduler.run(10)
    expect(getOutcome(waiting)).toBe('57014 canceling statement due to user request')
    expect(scheduler.query(waiter, 'show app.me')).toEqual([{ 'app.me': 'kept' }])
  })

  test('is ended by the cancel request of a driver', () => {
    const { waiting } = startWait()
    const error = { severity: 'ERROR', code: '57014', message: 'canceled' }
    expect(scheduler.actor.cancelWait(waiting, error)).toBe(true)
    scheduler.run()
    expect([waiting.error?.code, waiting.answeredMs]).toEqual(['57014', 5.2])
    expect(readCounter()).toEqual([{ n: 1 }])
  })

  test('is ended by pg_terminate_backend, after which the pool opens a new session', () => {
    const { waiting } = startWait()
    signalBackend('pg_terminate_backend', "wait_event_type = 'Lock'")
    scheduler.run()
    expect(getOutcome(waiting)).toBe('57P01 terminating connection due to administrator command')
    expect(scheduler.query(waiter, add(100))).toEqual([{ n: 101 }])
  })

  test('continues when pg_terminate_backend rolls back the holder', () => {
    const { commit, waiting } = startWait()
    signalBackend('pg_terminate_backend', "state = 'idle in transaction'")
    scheduler.run()
    expect([commit.error?.code, getOutcome(waiting)]).toEqual(['57P01', [{ n: 10 }]])
    expect(scheduler.changes.map(({ after }) => after)).toEqual([['1', '10']])
  })

  test('keeps the ICU collations that its backend has opened', () => {
    startWait()
    const sorted = `select array_agg(x order by x collate "en_US") as words
      from unnest(array['b', 'C', 'a']) x`
    const sql = `select words, (select n from t where id = 1 and words is not null for update)
      from (${sorted}) sorted`
    const waiting = scheduler.send(6, waiter, sql)
    const other = scheduler.send(7, observer, sorted)
    scheduler.run()
    const words = ['a', 'b', 'C']
    expect([waiting, other].map(getOutcome)).toEqual([[{ words, n: 11 }], [{ words }]])
  })
})

test('pg_cancel_backend does not affect an idle session', () => {
  const { commit } = startWait()
  signalBackend('pg_cancel_backend', "state = 'idle in transaction'")
  scheduler.run()
  expect([commit.error, readCounter()]).toEqual([null, [{ n: 11 }]])
})

test('a backend can cancel or terminate itself', () => {
  expect(scheduler.query(waiter, 'select pg_cancel_backend(pg_backend_pid())')).toMatch(/^57014/)
  expect(scheduler.query(waiter, 'select pg_terminate_backend(pg_backend_pid())')).toMatch(/^57P01/)
  expect(scheduler.query(waiter, 'select 1 as n')).toEqual([{ n: 1 }])
})

test('pg_terminate_backend can wait until the other backend has exited', () => {
  startWait()
  const sql = `select pg_terminate_backend(pid, 1000) as ended
    from pg_stat_activity where wait_event_type = 'Lock'`
  expect(scheduler.query(observer, sql)).toEqual([{ ended: true }])
})

test('pg_terminate_backend rolls back a commit that is held', () => {
  scheduler.commitHoldUs = 50_000
  const held = scheduler.send(0, holder, add(1))
  scheduler.run(5)
  scheduler.commitHoldUs = 0
  signalBackend('pg_terminate_backend', 'pid <> pg_backend_pid()')
  scheduler.run()
  expect([held.error?.code, readCounter(), scheduler.changes]).toEqual(['57P01', [{ n: 0 }], []])
})

describe('the end of a backend', () => {
  test('rolls back its transaction and releases its locks', () => {
    const { waiting } = startWait()
    scheduler.crash(10, holder)
    scheduler.run()
    expect([getOutcome(waiting), waiting.executedMs]).toEqual([[{ n: 10 }], 11.202])
    expect(countBackends()).toBe(1)
  })

  test('follows the end of its wait if its service has crashed, as on a server', () => {
    startWait()
    scheduler.crash(10, waiter)
    scheduler.run(50)
    expect(countBackends()).toBe(2)
    scheduler.run()
    expect(countBackends()).toBe(1)
    expect(readCounter()).toEqual([{ n: 11 }])
  })

  test('releases its memory and its files', () => {
    const { processes } = database.instance!.system
    const useConnections = (count: number) => {
      for (let i = 0; i < count; i++) {
        const session = new DbSession('order', 'order')
        expect(scheduler.query(session, 'select count(*) from t')).toEqual([{ count: 2 }])
        scheduler.crash(scheduler.nowUs() / 1000, session)
        scheduler.run()
      }
      return [processes.state.extents.end, processes.descriptors.size, countBackends()]
    }
    const first = useConnections(1)
    expect(useConnections(200)).toEqual(first)
  })
})

describe('while statements wait', () => {
  test('a crash rolls back all of them and keeps the committed rows', () => {
    scheduler.query(observer, add(5, 2))
    const { commit, waiting } = startWait()
    const asleep = scheduler.send(6, waiter, 'insert into t select 3, 0 from pg_sleep(0.01)')
    scheduler.run(7)
    scheduler.actor.crash()
    expect(countBackends()).toBe(0)
    scheduler.run()
    expect([waiting.isAnswered, asleep.isAnswered]).toEqual([false, false])
    expect(commit.error).not.toBeNull()
    expect(scheduler.query(observer, 'select n from t order by id')).toEqual([{ n: 0 }, { n: 5 }])
    expect(scheduler.query(waiter, add(1))).toEqual([{ n: 1 }])
  })

  test('a crash does not commit a statement whose lock has just been granted', () => {
    const { waiting } = startWait(10)
    scheduler.run(11.1)
    scheduler.actor.crash()
    scheduler.run()
    expect([waiting.isAnswered, readCounter()]).toEqual([false, [{ n: 1 }]])
  })

  test('a lost disk returns to the initial rows', () => {
    scheduler.query(observer, add(5, 2))
    startWait()
    scheduler.actor.crash()
    expect(scheduler.actor.wipe()).not.toEqual([])
    scheduler.run()
    expect(scheduler.query(observer, 'select n from t order by id')).toEqual([{ n: 0 }, { n: 0 }])
    expect(scheduler.query(waiter, add(1))).toEqual([{ n: 1 }])
  })

  test('the final tables contain only committed rows, even if a table is locked', () => {
    scheduler.transaction(holder, 7, [
      [0, 'begin'],
      [1, 'truncate t'],
    ])
    scheduler.send(2, waiter, add(10))
    scheduler.run()
    expect(scheduler.actor.finalTables().tables.order!.t).toEqual([
      { id: 1, n: 0 },
      { id: 2, n: 0 },
    ])
  })
})

test('requests that wait for one row many times all continue, and lose no update', () => {
  startWait()
  const jobs = Array.from({ length: 12 }, (_, index) =>
    scheduler.send(6, new DbSession('order', `writer ${index}`), add(100)),
  )
  scheduler.run()
  expect(jobs.map(({ error }) => error)).toEqual(jobs.map(() => null))
  expect(readCounter()).toEqual([{ n: 1_211 }])
})
