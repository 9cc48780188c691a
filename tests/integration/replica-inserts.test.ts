/** Tests that a read replica behaves the same whether it queues inserts or writes each at once. */

import { expect, test } from 'vitest'
import { runProgram } from '../libraries/run-program.ts'
import { createDatabaseSpec } from '../support/database-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const migration = `create table t (id serial primary key, k int, v text); create index on t (k);
  create table events (name text)`

function run(code: string, seed = 1) {
  const options = 'readReplicas: { main: 2 }, replicationDelayMs: 2, pageMs: 0.01'
  const spec = createDatabaseSpec({
    migration,
    code,
    options,
    imports: "import { Pool } from 'pg';",
  })
  return runProgram(supervisor, { ...spec, seed })
}

/** Code that mentions a transaction ID makes the replicas write every commit at once. */
const disableQueue = (code: string): string => `${code}; void 'xmin'`

const mixedWrites = `
  const add = "insert into t (k, v) values (7, repeat('x', 1500))"
  const writes = [
    ...Array(12).fill(add),
    "insert into events values ('it''s'), ('it''s')",
    'insert into t (k, v) select n, md5(n::text) from generate_series(1, 300) n',
    "with e as (insert into events values ('both')) " + add,
    'update t set k = k + 1 where k < 4',
    'delete from t where k > 30',
  ]
  const read = \`select count(*), md5(string_agg(ctid || t::text, '')),
    (select count(*) from t where k = 7) as sevens, (select count(*) from events) as events from t\`
  const client = await new Pool({ host: 'main-replica-1' }).connect()
  for (let i = 1; i <= 160; i++) {
    await db.query(writes[Math.floor(Math.random() * writes.length)])
    if (i % 13 === 0) log((await db.queryReplica(read)).rows)
    if (i === 50) await client.query('begin isolation level repeatable read')
    if (i % 25 === 0) log((await client.query(read)).rows)
    if (i === 100) await client.query('commit')
    if (i === 140) await db.query('alter table t add extra int default 1')
  }`

test.each([1, 2])('reads the same rows at the same cost on seed %i', async (seed) => {
  const queued = await run(mixedWrites, seed)
  const immediate = await run(disableQueue(mixedWrites), seed)
  expect(queued.texts).toHaveLength(18)
  expect(queued.texts).toEqual(immediate.texts)
  expect(queued.result).toMatchObject({ error: null, fingerprint: immediate.result.fingerprint })
})

test('writes consecutive inserts together, unless the code reads transaction IDs', async () => {
  // The column's name has an escape, because a replica refuses to read it.
  const code = `for (let i = 0; i < 5; i++) await db.query('insert into t default values')
    await sleep(50)
    log((await db.queryReplica('select count(distinct U&"xm\\\\0069n"::text) from t')).rows[0].count)`
  expect((await run(code)).texts).toEqual(['1'])
  expect((await run(disableQueue(code))).texts).toEqual(['5'])
})

test('refuses a schema change that a replica would miss, even if nothing reads it', async () => {
  const { result, texts } = await run(`await db.query('do $$ begin alter table t add n int; end $$')
    await db.query('insert into t default values'); await sleep(50); log('too late')`)
  expect(result.error?.message).toContain('A read replica does not repeat a schema change')
  expect(texts).toEqual([])
})
