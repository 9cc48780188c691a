// @module-tag slow
/** Random interleavings of transactions have the same results here and on a PostgreSQL server. */

import * as fc from 'fast-check'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { bootPostgres, type EmbeddedDatabase } from '../../workers/postgres/embedded/database.ts'
import { loadTestPostgresImage } from '../../workers/postgres/embedded/test-fixtures.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { startRealPostgres } from '../libraries/real-postgres.ts'
import { requires } from '../support/prerequisites.ts'
import { isDeepTestRun } from '../support/test-scope.ts'
import {
  blocked,
  createEmbeddedSessions,
  createServerSessions,
  type TestSession,
} from './interleaved-sessions.ts'

const schemaSql = `
  drop table if exists entries, accounts;
  create table accounts (id integer primary key, balance integer not null check (balance >= 0));
  create table entries (id integer primary key, account integer references accounts);
  insert into accounts select n, 10 from generate_series(1, 3) n`

const statements = (id: number): string[] => [
  `select balance from accounts where id = ${id}`,
  'select sum(balance)::integer from accounts',
  `select balance from accounts where id = ${id} for update`,
  `select balance from accounts where id = ${id} for share`,
  `select id from accounts where id = ${id} for update nowait`,
  'select id from accounts order by id limit 1 for update skip locked',
  `update accounts set balance = balance + 1 where id = ${id} returning balance`,
  `update accounts set balance = balance - 6 where id = ${id} returning balance`,
  `update accounts set balance = 0 where id = ${id} and balance = 10`,
  `delete from accounts where id = ${id}`,
  `insert into entries values (${id}, ${id})`,
  `insert into entries values (${id}, 1) on conflict (id) do update set account = 2 returning account`,
  `select pg_advisory_xact_lock(${id})::text`,
  'lock table entries in share mode',
  'savepoint s',
  'rollback to s',
]

const sessionCount = 3
const step = fc.record({
  session: fc.nat(sessionCount - 1),
  action: fc.oneof(
    { weight: 14, arbitrary: fc.constant('statement') },
    { weight: 2, arbitrary: fc.constant('commit') },
    { weight: 1, arbitrary: fc.constantFrom('rollback', 'crash') },
    { weight: 1, arbitrary: fc.constant('timeout') },
  ),
  sql: fc.integer({ min: 1, max: 3 }).chain((id) => fc.constantFrom(...statements(id))),
})
const schedule = fc.record({
  isolation: fc.constantFrom('read committed', 'repeatable read', 'serializable'),
  steps: fc.array(step, { minLength: 20, maxLength: 30 }),
})
type Schedule = typeof schedule extends fc.Arbitrary<infer T> ? T : never

/**
 * Returns what every statement did. A server chooses freely among several sessions that it wakes,
 * so a second one that is blocked is canceled.
 */
async function run(
  { isolation, steps }: Schedule,
  connect: () => Promise<TestSession>,
): Promise<string[]> {
  const log: string[] = []
  const owner = await connect()
  await owner.execute(schemaSql, false)
  const sessions: TestSession[] = []
  let waiter: number | null = null
  const record = async (index: number, sql: string, outcome: string): Promise<void> => {
    log.push(`${index}: ${sql} → ${outcome}`)
    if (outcome === blocked && waiter !== null)
      await record(index, 'cancel', await sessions[index]!.signal('cancel'))
    else if (outcome === blocked) waiter = index
    const next = waiter === null || waiter === index ? blocked : await sessions[waiter]!.poll()
    if (next === blocked) return
    log.push(`${waiter}: continues → ${next}`)
    waiter = null
  }
  const begin = async (index: number): Promise<void> => {
    const sql = `rollback; begin isolation level ${isolation}`
    await record(index, 'begin', await sessions[index]!.execute(sql, false))
  }
  for (let i = 0; i < sessionCount; i++) await begin(sessions.push(await connect()) - 1)
  for (const { session: index, action, sql } of steps) {
    const session = sessions[index]!
    if (action === 'crash') {
      if (index === waiter) waiter = null
      await record(index, action, await session.signal('terminate'))
      sessions[index] = await connect()
      await begin(index)
    } else if (index === waiter) continue
    else if (action === 'statement') {
      await record(index, sql, await session.execute(sql, false))
      if (log.at(-1)!.endsWith('25P02')) await begin(index)
    } else if (action === 'timeout') {
      const limited = `set local lock_timeout = 100; ${sql}`
      await record(index, limited, await session.execute(limited, true))
      await session.execute('set local lock_timeout = 0', false)
    } else {
      await record(index, action, await session.execute(action, false))
      await begin(index)
    }
  }
  if (waiter !== null) await sessions[waiter]!.signal('cancel')
  for (const session of sessions) await session.signal('terminate')
  for (const table of ['accounts', 'entries'])
    log.push(await owner.execute(`select * from ${table} order by id`, false))
  await owner.signal('terminate')
  return log
}

describe.runIf(requires((installedPostgresBinaries?.major ?? 0) >= 18, 'PostgreSQL 18'))(
  'with a PostgreSQL server',
  () => {
    let server: Awaited<ReturnType<typeof startRealPostgres>>
    let monitor: pg.Client
    let database: EmbeddedDatabase
    beforeAll(async () => {
      server = await startRealPostgres()
      monitor = new pg.Client(server.config)
      await monitor.connect()
      database = await bootPostgres(await loadTestPostgresImage())
      database.snapshot()
    }, 120_000)
    afterAll(async () => {
      await monitor.end()
      await server.stop()
      database.close()
    })

    test('agrees on random interleavings', { timeout: 3_600_000 }, async () => {
      const outcomes = new Set<string>()
      const property = fc.property(schedule, async (input) => {
        database.restore()
        const log = await run(input, createEmbeddedSessions(database.port))
        expect(log).toEqual(await run(input, createServerSessions(server.config, monitor)))
        for (const line of log) outcomes.add(line.split(' → ')[1] ?? '')
      })
      await fc.assert(property, {
        seed: 1,
        numRuns: isDeepTestRun ? 2_000 : 60,
        endOnFailure: true,
      })
      // The sample has a deadlock, a serialization failure, both timeouts, and a crash in a wait.
      expect([...outcomes]).toEqual(
        expect.arrayContaining([blocked, '40P01', '40001', '55P03', '57014', '57P01', '23505']),
      )
    })
  },
)
