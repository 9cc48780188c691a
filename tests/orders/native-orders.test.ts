// @module-tag slow
/** The orders of seeded random files have the same steps here and on a PostgreSQL server. */

import pg from 'pg'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { isolationLevels } from '../../app/model/protocol/order-types.ts'
import { SeededRandom } from '../../app/simulation/engine/random.ts'
import type { ExecutedStep } from '../../app/simulation/postgres/orders/execute-order.ts'
import { OrderExecution } from '../../app/simulation/postgres/orders/execute-order.ts'
import { OrderDatabase } from '../../app/simulation/postgres/orders/order-database.ts'
import { parseOrderFile } from '../../app/simulation/postgres/orders/parse-order-file.ts'
import { bootPostgres, type EmbeddedDatabase } from '../../workers/postgres/embedded/database.ts'
import { loadTestPostgresImage } from '../../workers/postgres/embedded/test-fixtures.ts'
import { toRestorableCluster } from '../../workers/postgres/restorable-cluster.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { startRealPostgres } from '../libraries/real-postgres.ts'
import { requires } from '../support/prerequisites.ts'
import { isDeepTestRun } from '../support/test-scope.ts'

const setupSql = `drop table if exists entries, accounts;
create table accounts (id integer primary key, balance integer not null check (balance >= 0));
create table entries (id integer primary key, account integer references accounts);
insert into accounts values (1, 10), (2, 10);`

const listStatements = (id: number): string[] => [
  `select balance from accounts where id = ${id} \\gset\nupdate accounts set balance = :balance + 1 where id = ${id};`,
  'select sum(balance) from accounts;',
  `select balance from accounts where id = ${id} for update;`,
  `select balance from accounts where id = ${id} for share;`,
  `update accounts set balance = balance - 6 where id = ${id} returning balance;`,
  `update accounts set balance = balance + 1 where id = ${id};`,
  `insert into entries values (${id}, ${id});`,
  `select pg_advisory_xact_lock(${id})::text;`,
  'alter table entries add column if not exists note text;',
  'select count(*) from entries;',
]

function createFile(random: SeededRandom): string {
  const pick = () => {
    const statements = listStatements(1 + random.below(2))
    return statements[random.below(statements.length)]!
  }
  const sessions = Array.from({ length: 2 + random.below(2) }, (_, index) =>
    [`-- session s${index}`, pick(), pick(), pick()].join('\n'),
  )
  return [setupSql, ...sessions].join('\n')
}

const formatEnd = (rows: readonly unknown[], code?: string) => code ?? JSON.stringify(rows)

describe.runIf(requires((installedPostgresBinaries?.major ?? 0) >= 18, 'PostgreSQL 18'))(
  'with a PostgreSQL server',
  () => {
    let server: Awaited<ReturnType<typeof startRealPostgres>>
    let monitor: pg.Client
    let database: EmbeddedDatabase
    const seen = new Set<string>()
    const connect = async () => {
      const types = { getTypeParser: () => (text: string) => text }
      const client = new pg.Client({ ...server.config, types })
      await client.connect()
      return client
    }
    beforeAll(async () => {
      server = await startRealPostgres()
      monitor = await connect()
      database = await bootPostgres(await loadTestPostgresImage())
    }, 120_000)
    afterAll(async () => {
      await monitor.end()
      await server.stop()
      database.close()
    })

    /** The victim of a deadlock depends on real timers, so the comparison ends there. */
    async function repeatOnServer(steps: readonly ExecutedStep[], count: number, level: string) {
      await monitor.query(setupSql)
      const clients = await Promise.all(Array.from({ length: count }, connect))
      const ids: string[] = []
      for (const client of clients) {
        client.on('error', () => {})
        await client.query(
          `set default_transaction_isolation = '${level}'; set deadlock_timeout = 300`,
        )
        ids.push((await client.query('select pg_backend_pid() as id')).rows[0].id)
      }
      const pending: Promise<string>[] = []
      const isInDeadlock = (index: number) =>
        steps.slice(index + 1).find(({ state }) => state !== 'waits')?.error?.code === '40P01'
      for (const [index, { session, sql, continues, wait, result, error }] of steps.entries()) {
        if (!continues)
          pending[session] = clients[session]!.query({ text: sql, rowMode: 'array' }).then(
            ({ rows }) => formatEnd(rows),
            ({ code }) => code,
          )
        if (error?.code === '40P01') {
          await Promise.any(pending.map(async (end) => expect(await end).toBe('40P01')))
          seen.add('40P01')
          break
        }
        if (wait === undefined) {
          expect(await pending[session], sql).toBe(formatEnd(result?.rows ?? [], error?.code))
          seen.add(error?.code ?? '')
        } else if (!isInDeadlock(index) || steps[index + 1]!.state === 'waits') {
          const awaited = `select locktype, mode from pg_locks where pid = ${ids[session]} and not granted`
          const expected = [{ locktype: wait.type, mode: wait.mode }]
          const compare = async () => expect((await monitor.query(awaited)).rows).toEqual(expected)
          await vi.waitFor(compare, { interval: 2, timeout: 20_000 })
          seen.add(wait.type!)
        }
      }
      await monitor.query(
        `select pg_terminate_backend(id, 10000) from unnest('{${ids}}'::int[]) id`,
      )
      await Promise.all(clients.map((client) => client.end()))
    }

    test('agrees on random orders of random files', { timeout: 3_600_000 }, async () => {
      for (let seed = 1; seed <= (isDeepTestRun ? 1_000 : 40); seed++) {
        const random = new SeededRandom(seed, 0)
        const file = parseOrderFile(createFile(random))
        const level = isolationLevels[random.below(3)]!
        database.resetToImage()
        const orders = new OrderDatabase(toRestorableCluster(database), file, level, () => {})
        for (const _ of [1, 2]) {
          const execution = new OrderExecution(orders, { describesWaits: true })
          execution.run((ready) => ({ session: ready[random.below(ready.length)]! }))
          await repeatOnServer(execution.steps, file.sessions.length, level)
        }
      }
      const kinds = ['transactionid', 'relation', 'advisory', '40P01', '40001', '23505']
      expect([...seen]).toEqual(expect.arrayContaining(kinds))
    })
  },
)
