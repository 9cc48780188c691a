/** Tests that ordinary code for a hot standby works on a read replica, or else is refused. */

import { expect, test } from 'vitest'
import { runProgram } from '../libraries/run-program.ts'
import { createDatabaseSpec, type DatabaseLab } from '../support/database-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const migration = `create table posts (id serial primary key);
  create materialized view totals as select count(*)::int as n from posts`
const prelude = `const pool = new Pool({ host: 'main-replica-1' })
  pool.on('error', () => log('lost'))
  const write = (to = db) => to.query('insert into posts default values')
  const show = async (from, ...statements) => {
    for (const sql of statements)
      log(await from.query(sql).then(({ rows, command }) => rows[0] ? Object.values(rows[0]).join() : command, (error) => error.code))
  }
  const count = 'select count(*) from posts'\n`

async function run(
  code: string,
  { options = '', imports = '', ...lab }: Partial<DatabaseLab> = {},
) {
  const spec = createDatabaseSpec({
    ...{ ...lab, migration, code: prelude + code },
    options: `readReplicas: { main: 1 }, replicationDelayMs: 200, ${options}`,
    imports: `import { Pool } from 'pg'; ${imports}`,
  })
  const { texts, result } = await runProgram(supervisor, spec)
  expect(result.error).toBeNull()
  return [texts.join(' '), ...result.remarks.map(({ message }) => message)]
}

const refresh = "await tx.query('refresh materialized view totals')"
const cases: readonly (readonly [name: string, code: string, expected: string])[] = [
  [
    'a pool lags',
    `await write(); await show(new Pool({ connectionString: 'postgres://main-replica-1:5432/main' }), count)
    await sleep(300); await show(pool, count, 'select pg_is_in_recovery()')`,
    '0 1 true',
  ],
  [
    'a replica refuses what a standby refuses',
    `await show(await pool.connect(), 'delete from posts', 'select from posts for update', 'create temp table t ()', 'analyze', 'repack posts',
      'begin read write', 'begin isolation level serializable', 'select pg_current_wal_lsn()', 'discard all',
      'begin', 'set transaction read write', count, 'commit')`,
    '25006 25006 25006 25006 25006 0A000 0A000 55000 DISCARD BEGIN 0A000 25P02 ROLLBACK',
  ],
  [
    'the replay reaches the position of a commit',
    `await write(); const { rows: [{ position }] } = await db.query('select pg_current_wal_lsn() as position')
    const text = 'select pg_last_wal_replay_lsn() >= $1 as ok, pg_last_xact_replay_timestamp() < now() as past'
    for (const ms of [0, 300]) {
      await sleep(ms); await show(pool, { name: 'wait', text, values: [position] })
      log(String((await db.queryReplica(text, [position])).rows[0].ok))
    }`,
    'false, false true,true true',
  ],
  [
    'a replica has no notifications',
    `await show(pool, 'listen jobs', "select pg_notify('jobs', '')", 'unlisten *')`,
    '25006 25006 UNLISTEN',
  ],
  [
    'the lag in bytes grows with the rows',
    `for (const [first, last] of [[1, 1], [2, 2000]]) {
      await db.query('insert into posts select generate_series($1::int, $2)', [first, last])
      const { rows: [{ lsn }] } = await db.query('select pg_current_wal_lsn() as lsn')
      await show(pool, { text: 'select floor(log($1::pg_lsn - pg_last_wal_replay_lsn()))', values: [lsn] })
    }`,
    '2 5',
  ],
  [
    'a replica has the values that a schema change computed on the primary',
    `await write(); await write()
    for (const change of [
      () => db.query('alter table posts add token uuid default gen_random_uuid()'),
      () => db.migrate('ALTER TABLE IF EXISTS "posts" ADD created timestamptz DEFAULT clock_timestamp(), ADD n serial'),
      () => db.transaction(async (tx) => {
        await write(tx); await tx.query('alter table only posts alter token type text using random()'); await write(tx)
      }),
      () => db.query('alter table posts drop n').then(() => db.query('truncate posts')),
    ]) {
      await change(); await sleep(300)
      const read = async (from) => JSON.stringify((await from.query('select posts::text from posts order by id')).rows)
      log(await read(db) === await read(pool))
    }`,
    'true true true true',
  ],
  [
    'a materialized view has the writes that preceded its refresh',
    `await db.transaction(async (tx) => { await write(tx); ${refresh} })
    await sleep(300); await show(pool, 'table totals')
    await db.transaction(async (tx) => { ${refresh}; await write(tx) })
    await sleep(300); await show(pool, 'table totals', count)`,
    '1 1 2',
  ],
  [
    'a materialized view lacks a write that commits between its refresh and its commit',
    `await db.query('create unique index on totals (n)'); await write()
    await db.transaction(async (tx) => { ${refresh}; await write() })
    await sleep(300); await show(pool, 'table totals', count)
    await db.query('refresh materialized view concurrently totals')
    await db.query('create materialized view drawn as select random() as v')
    await sleep(300); await show(pool, 'select n from totals where n = 2', 'delete from totals')
    const [a, b] = [await db.query('table drawn'), await pool.query('table drawn')]
    log(String(a.rows[0].v === b.rows[0].v))`,
    '1 2 2 25006 true',
  ],
  [
    'a replica receives each batch that a procedure commits, even if it is then terminated',
    `const client = await new Pool().on('error', () => {}).connect()
    client.on('error', () => {})
    client.query(\`do $$ begin for i in 1..9 loop
      insert into posts default values; commit; insert into posts default values; perform pg_sleep(0.5); rollback;
    end loop; end $$\`).catch(() => {})
    await sleep(300); await show(pool, count); await sleep(500); await show(pool, count)
    await db.query('select pg_terminate_backend($1)', [client.processID])
    await sleep(600); await show(pool, count); await show(db, count)`,
    '1 2 2 2',
  ],
  [
    'transactions have their own snapshots and block nothing',
    `const [a, b] = [await pool.connect(), await pool.connect()]
    await a.query('begin'); await b.query('begin'); await a.query('set transaction isolation level repeatable read')
    for (let i = 0; i < 3; i++) { await write(); await sleep(300); await show(b, count); await show(a, count) }
    await show(a, 'commit', count); await b.query('commit')`,
    '1 1 2 1 3 1 COMMIT 3',
  ],
  [
    'a connection of db.queryReplica keeps its settings',
    `await show({ query: db.queryReplica }, "select set_config('work_mem', '7MB', false)", 'show work_mem')`,
    '7MB 7MB',
  ],
  [
    'settings, savepoints, and errors belong to their session',
    `const a = await pool.connect()
    await a.query('set statement_timeout = 50')
    for (const sql of ['begin', "set local app.tenant = 'x'", 'savepoint s', 'select pg_sleep(1)', count, 'rollback to s', 'show app.tenant', 'commit', 'show statement_timeout']) {
      await show(a, sql); await write(); await pool.query('select pg_sleep(0.1)')
    }`,
    'BEGIN SET SAVEPOINT 57014 25P02 ROLLBACK x COMMIT 50ms',
  ],
]

for (const options of ['', 'pageMs: 0.1']) {
  test.each(cases)(`with { ${options} }, %s`, async (_, code, expected) => {
    expect(await run(code, { options })).toEqual([expected])
  })
}

test('Drizzle misses its own write on a replica and finds it on the primary', async () => {
  const imports =
    "import { drizzle } from 'drizzle-orm/node-postgres'; import { integer, pgTable, withReplicas } from 'drizzle-orm/pg-core';"
  const code = `const posts = pgTable('posts', { id: integer('id') })
    const orm = withReplicas(drizzle(new Pool({ host: 'main' })), [drizzle(pool)])
    await orm.insert(posts).values({ id: 1 })
    for (const from of [orm, orm.$primary]) log(String((await from.select().from(posts)).length))`
  expect(await run(code, { imports })).toEqual(['0 1'])
})

test.each([
  ['main', '0 1 1'],
  ['main-replica-1', '0 lost ECONNREFUSED 1'],
])('a crash of %s breaks only its own connections', async (name, expected) => {
  const faults = `crash('database/${name}').at(400, { restartAfterMs: 300 })`
  const code =
    'await write(); for (const ms of [100, 500, 1000]) { await until(ms); await show(pool, count) }'
  expect(await run(code, { faults })).toEqual([expected])
})

test.each([
  ["await outcome(new Pool({ host: 'reader' }).query(count))", 'main-replica-1'],
  ["await outcome(new Pool({ options: '-B 1' }).query(count))", '-B'],
])('%s causes one warning', async (code, text) => {
  expect(await run(`for (const _ of [1, 2]) { ${code} }`)).toEqual([
    '',
    expect.stringContaining(text),
  ])
})

test.each([
  ["pool.query('select last_value from posts_id_seq')", 'sequences'],
  ["db.query('table pg_stat_replication')", 'pg_stat_replication'],
  ['pool.query("wait for lsn \'0/1\' with (no_throw)")', 'WAIT FOR LSN'],
  ["db.query('set synchronous_commit = remote_apply')", 'asynchronous'],
  ["db.query('do $$ begin refresh materialized view totals; end $$')", 'DO block'],
])('%s is refused', async (query, text) => {
  const code = `for (const _ of [1, 2]) log(await ${query}.then(() => 'ran', (error) => error.code))`
  expect(await run(code)).toEqual(['0A000 0A000', expect.stringContaining(text)])
})

test('only the primary can read an unlogged table', async () => {
  const code = `await db.query('create unlogged table visits (n int)'); await sleep(300)
    for (const client of [db, pool]) log(await client.query('select from visits').then(() => 'ran', (error) => error.message))`
  expect(await run(code)).toEqual([
    'ran cannot access temporary or unlogged relations during recovery',
  ])
})
