/** Transactions overlap in a lab that sets no database option. */

import { describe, expect, test } from 'vitest'
import { runProgram } from '../libraries/run-program.ts'
import { createDatabaseSpec, type DatabaseLab } from '../support/database-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const migration = `create table accounts (id int primary key, balance int);
  insert into accounts select id, 0 from generate_series(1, 4) id`

async function run(
  code: string,
  lab: Partial<DatabaseLab> = {},
  host: 'simulation' | 'threads' = 'simulation',
): Promise<readonly string[]> {
  const spec = createDatabaseSpec({ options: '', migration, code, ...lab })
  const { result, texts } = await runProgram(supervisor, { ...spec, host })
  expect(result).toMatchObject({ error: null, uncaught: [] })
  return texts
}

/** Deposits 10 into each account at the same time, and logs the total and the duration. */
const deposit = (accounts: readonly number[], lockClause: string): string => `
  const start = performance.now()
  await Promise.all([${accounts}].map((id) => db.transaction(async (tx) => {
    const { rows } = await tx.query('select balance from accounts where id = $1 ${lockClause}', [id])
    await sleep(100)
    await tx.query('update accounts set balance = $2 where id = $1', [id, rows[0].balance + 10])
  })))
  log((await db.query('select sum(balance) from accounts')).rows[0].sum)
  log(Math.floor((performance.now() - start) / 100) * 100)`

test('a read followed by a write loses deposits, and a row lock keeps them', async () => {
  expect(await run(deposit([1, 1, 1, 1], ''))).toEqual(['10', '100'])
  expect(await run(deposit([1, 1, 1, 1], 'for update'))).toEqual(['40', '400'])
})

test('transactions on different rows wait only if all four connections are in use', async () => {
  expect(await run(deposit([1, 2, 3, 4], 'for update'))).toEqual(['40', '100'])
  expect(await run(deposit([1, 2, 3, 4, 4], 'for update'))).toEqual(['50', '200'])
})

test('a consumer misses the row of a message that is published before its commit', async () => {
  const code = `consume('opened', async (id) => {
      const { rowCount } = await db.query('select from accounts where id = $1', [id])
      log(id, rowCount === 1 ? 'found' : 'missing')
    })
    await db.transaction(async (tx) => {
      await tx.query('insert into accounts values (5, 0)')
      await enqueue('opened', 5)
      await sleep(100)
    })
    await db.query('insert into accounts values (6, 0)')
    await enqueue('opened', 6)`
  const imports = "import { consume, enqueue } from 'orrery';"
  expect(await run(code, { imports })).toEqual(['5 missing', '6 found'])
})

test('a session does not inherit the state of a migration', async () => {
  const code = `log((await db.query('show work_mem')).rows[0].work_mem)
    log(await outcome(db.query('table scratch')))`
  const lab = { migration: "set work_mem = '7MB'; create temp table scratch ()" }
  expect(await run(code, lab)).toEqual(['4MB', '42P01'])
  expect(await run(code, { ...lab, options: 'sessions: 1' })).toEqual(['4MB', '42P01'])
})

test('a migration that waits for a lock is still applied only once', async () => {
  const code = `const reader = db.transaction(async (tx) => {
      await tx.query('table accounts')
      await sleep(100)
    })
    await sleep(10)
    const migrate = () => outcome(db.migrate('alter table accounts add owner text'))
    log(...await Promise.all([migrate(), migrate()]))
    await reader
    log((await db.query("select from pg_locks where locktype = 'advisory'")).rowCount)`
  expect(await run(code)).toEqual(['ok ok', '0'])
})

test('deadlock_timeout ends a deadlock after one second', async () => {
  const code = `const start = performance.now()
    const lock = (first, second) => outcome(db.transaction(async (tx) => {
      await tx.query('select from accounts where id = $1 for update', [first])
      await sleep(first * 100)
      await tx.query('select from accounts where id = $1 for update', [second])
    }))
    log(...await Promise.all([lock(1, 2), lock(2, 1)]))
    log(Math.floor((performance.now() - start) / 100) * 100)`
  expect(await run(code)).toEqual(['40P01 ok', '1100'])
})

test.each([
  ['', '100'],
  ['sessions: 1', '400'],
])('db.queryReplica has a pool of the same size with { %s }', async (options, durationMs) => {
  const code = `const start = performance.now()
    await Promise.all([1, 2, 3, 4].map(() => db.queryReplica('select pg_sleep(0.1)')))
    log(Math.floor((performance.now() - start) / 100) * 100)`
  const lab = { options: `readReplicas: { main: 1 }, ${options}` }
  expect(await run(code, lab)).toEqual([durationMs])
})

describe.each(['simulation', 'threads'] as const)('on the %s host', (host) => {
  const countSessions = `const readId = async (tx) => {
      await sleep(100)
      return (await tx.query('select pg_backend_pid() as id')).rows[0].id
    }
    const ids = await Promise.all([1, 2, 3, 4, 5, 6].map(() => db.transaction(readId)))
    log(new Set(ids).size)`

  test('db has four sessions, and db.query in a transaction uses another one', async () => {
    const code = `${countSessions}
      await db.transaction(async (tx) => {
        await tx.query('delete from accounts')
        for (const from of [tx, db]) log((await from.query('table accounts')).rowCount)
      })`
    expect(await run(code, { endMs: 5_000 }, host)).toEqual(['4', '0', '4'])
  })

  test('with sessions: 1, all statements share one session', async () => {
    const code = `await db.query("set work_mem = '7MB'")
      ${countSessions}
      const results = await Promise.all([1, 2].map(() => db.query('show work_mem')))
      log(...results.map(({ rows }) => rows[0].work_mem))`
    const lab = { options: 'sessions: 1', endMs: 5_000 }
    expect(await run(code, lab, host)).toEqual(['1', '7MB 7MB'])
  })
})
