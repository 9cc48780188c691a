/** Compares what is read from the lock table's memory with what PostgreSQL reports. */
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import { SeededRandom } from '../../../app/simulation/engine/random.ts'
import { OwnerConnection } from '../../../app/simulation/postgres/tables/owner-connection.ts'
import { PgMessageWriter } from '../../../app/simulation/postgres/wire/message-writer.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'

let database: EmbeddedDatabase
let owner: OwnerConnection
let sessions: number[]

function send(processId: number, sql: string): string {
  const wire = new PgMessageWriter(database.port)
  wire.query(sql)
  return database.port.send(processId, wire.take()).state
}

const queryValue = (sql: string) => Object.values(owner.query(sql)[0] as object)[0]
const listBlockers = (id: number) => queryValue(`select pg_blocking_pids(${id})`) as number[]

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  owner = new OwnerConnection(database.port, false)
  owner.query(`create table a (id int primary key, n int); create table b (like a including all);
    insert into a values (1, 0); insert into b table a`)
  sessions = Array.from({ length: 6 }, () => database.port.connect('postgres', []).processId)
  for (const id of sessions) send(id, 'begin')
  database.snapshot()
})
beforeEach(() => void database.restore())
afterAll(() => database.close())

const statements = [
  ...['access share', 'row exclusive', 'share', 'exclusive', 'access exclusive'].map(
    (mode) => `lock table b in ${mode} mode`,
  ),
  'select pg_advisory_xact_lock(-5000000000)',
  'select pg_advisory_xact_lock_shared(-5000000000)',
  'select pg_advisory_xact_lock(1, -2)',
  'update a set n = n + 1',
  'select from a for share',
]

test('agrees with pg_locks and pg_blocking_pids on random waits', () => {
  const seen = new Set<string>()
  for (let seed = 1; seed <= 25; seed++) {
    database.restore()
    const random = new SeededRandom(seed, 0)
    const running = [...sessions]
    for (let step = 0; step < 12 && running.length > 0; step++) {
      const at = random.below(running.length)
      const id = running[at]!
      if (send(id, statements[random.below(statements.length)]!) !== 'waiting') continue
      running.splice(at, 1)
      const { type, mode, key, blockerIds, isQueued } = database.port.findAwaitedLock(id)!
      seen.add(`${type}${isQueued ? ' queue' : ''}`)
      expect(type + mode).toBe(
        queryValue(`select locktype || mode from pg_locks where pid = ${id} and not granted`),
      )
      if (type === 'advisory') expect(['-5000000000', '(1, -2)']).toContain(key)
      const blockers = listBlockers(id)
      const holders = queryValue(`select array(select distinct held.pid from pg_locks held
        join pg_locks awaited on (held.locktype, held.relation, held.transactionid::text, held.objid)
          is not distinct from (awaited.locktype, awaited.relation, awaited.transactionid::text, awaited.objid)
        where held.granted and awaited.pid = ${id} and not awaited.granted
          and held.pid = any (pg_blocking_pids(${id})))`) as number[]
      const expected = type === 'tuple' ? holders.flatMap(listBlockers) : holders
      // A holder of a weaker mode also blocks if it awaits a stronger one, but it is no holder.
      if (isQueued) expect(new Set(blockerIds), `${seed}`).toEqual(new Set(blockers))
      else expect(expected, `${seed}`).toEqual(expect.arrayContaining([...blockerIds]))
    }
  }
  expect([...seen]).toEqual(
    expect.arrayContaining(['advisory', 'relation', 'relation queue', 'transactionid', 'tuple']),
  )
})

test('names the table of a row, and not that of a predicate lock', () => {
  const [holder, waiter] = sessions as [number, number]
  send(holder, 'update a set n = 1')
  send(waiter, 'set transaction isolation level serializable; select from b where id = 1')
  expect(send(waiter, 'update a set n = 2')).toBe('waiting')
  expect(database.port.findAwaitedLock(waiter)).toMatchObject({
    relationIds: [Number(queryValue("select 'a'::regclass::oid"))],
    blockerIds: [holder],
  })
})
