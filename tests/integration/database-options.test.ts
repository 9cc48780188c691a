/** Tests the optional costs, the storage limit, and the read replicas of a lab's databases. */

import { describe, expect, test } from 'vitest'
import { EventKind } from '../../app/model/trace/format.ts'
import { runProgram } from '../libraries/run-program.ts'
import { createDatabaseSpec, type DatabaseLab } from '../support/database-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const migration = `
  create table t (id int primary key, v int);
  insert into t select n, n from generate_series(1, 1000) n;
  create table notes (body text);
  create table users (
    id int generated always as identity primary key, name text unique, token float8 default random(),
    size int generated always as (length(name)) stored);
  insert into users (name) values ('ann'), ('bob');
  create table posts (author int references users on delete cascade, tags text[], body jsonb);
  create function add_many(count int) returns void language plpgsql as $$
  begin for n in 1..count loop update t set v = v + 1 where id = n; end loop; end $$`

type Lab = Partial<DatabaseLab>

const start = (options: string, code: string, lab: Lab = {}) =>
  runProgram(supervisor, createDatabaseSpec({ options, code, migration, ...lab }))

async function run(options: string, code: string, lab: Lab = {}) {
  const outcome = await start(options, code, lab)
  expect(outcome.result.error).toBeNull()
  return outcome
}

test.each([
  ['', '100'],
  ['maxConnections: 7', '7'],
])('max_connections shows the limit with the options "%s"', async (options, limit) => {
  const code = `log((await db.query('show max_connections')).rows[0].max_connections)
    log((await db.query("select setting from pg_settings where name = 'max_connections'")).rows[0].setting)`
  expect((await run(options, code)).texts).toEqual([limit, limit])
})

test('the run ends if a timeout would cancel work that cannot be undone', async () => {
  const code = `await db.query('set statement_timeout = 10')
    await db.query('create index concurrently on t (v)')`
  const { result } = await start('sessions: 1, statementMs: 50', code)
  expect(result.error?.message).toMatch(/Set the timeout to 0 for it/)
})

describe('costs', () => {
  const free = 'linkMs: 0, statementMs: 0, rowMs: 0, commitMs: 0'

  test('statements in a function and examined rows have a cost', async () => {
    const nested = await run(
      `${free}, nestedStatementMs: 1`,
      `await time('update t set v = 0 where id < 10')
      await time('select add_many(10)')
      await time('do $$ begin perform from t; perform from t; perform add_many(3); end $$')`,
    )
    expect(nested.texts).toEqual(['0', '9', '4'])
    const examined = await run(
      `${free}, examinedRowMs: 1`,
      `await time('select * from t where id = 7')
      await time('select * from t order by v desc limit 1')`,
    )
    expect(examined.texts).toEqual(['1', '1000'])
  })

  test('by default, a large scan takes longer than a lookup', async () => {
    const { texts } = await run(
      free,
      `await db.query('insert into t select n, n from generate_series(1001, 51000) n')
      await time('select * from t where id = 7')
      await time('select * from t where v = 7')`,
    )
    expect(texts).toEqual(['0', '5'])
  })

  test('round trips reduce the throughput only of a single session', async () => {
    const code = `const from = performance.now()
      await Promise.all(Array.from({ length: 20 }, () => db.transaction((tx) => tx.query('select 1'))))
      log(String(Math.round(performance.now() - from)))`
    const options = 'linkMs: 1, statementMs: 5, rowMs: 0'
    const single = await run(`${options}, sessions: 1`, code)
    expect(single.texts).toEqual([String(20 * (15 + 4) + 2)])
    // Only the first and the last message travel while the database is idle.
    expect((await run(options, code)).texts).toEqual([String(20 * 15 + 2)])
  })

  test('written rows and control statements have a cost', async () => {
    const { texts } = await run(
      `${free}, statementMs: 100, controlMs: 10, writtenRowMs: 1`,
      `await time('update t set v = 0 where id <= 5')
        await time('select add_many(7)')
        await time('with gone as (delete from t where id <= 3) select 1')
        await time((tx) => tx.query('savepoint s'))`,
    )
    expect(texts).toEqual(['105', '107', '103', '30'])
  })

  test('a database refuses to grow when it is full', async () => {
    const { texts, result } = await run(
      'storageKb: 50',
      `const add = (client) => client.query("insert into notes values (repeat('x', 10000))")
        for (let i = 0; i < 3; i++) log(await outcome(add(db)))
        log(await outcome(db.transaction(async (tx) => { await tx.query('delete from t'); await add(tx) })))
        log(await outcome(db.query('update t set v = 2 where id = 1')))
        log((await db.query('select count(*) || ' + "' ' || (select count(*) from t) as n from notes")).rows[0].n)
        await db.query('delete from notes')
        log(await outcome(add(db)))`,
    )
    expect(texts).toEqual(['ok', 'ok', '53100', '53100', 'ok', '2 1000', 'ok'])
    expect(result.metrics['database/main.storageKb']?.value).toBeCloseTo(46, 0)
  })
})

describe('read replicas', () => {
  const one = 'readReplicas: { main: 1 }, replicationDelayMs: 100'
  const read = `const read = () => db.queryReplica('select v from t where id = 1').then(
    ({ rows, position, lagMs }) => log(rows[0].v + ' ' + position + ' ' + Math.round(lagMs / 100)),
    (error) => log(error.code))
    const write = (v) => db.query('update t set v = $1 where id = 1', [v])\n`

  test('a replica lags, reports its position, and is the target of its statements', async () => {
    const { texts, trace, result } = await run(
      one,
      `${read} await write(2); await sleep(60); await read()
      log(String(await db.currentPosition()))
      await sleep(60); await read()
      log(await outcome(db.queryReplica('delete from t')))
      log(await outcome(db.queryReplica('select add_many(1)')))`,
    )
    expect(texts).toEqual(['1 0 1', '1', '2 1 0', '25006', '25006'])
    const reads: string[] = []
    for (let row = 1; row <= trace.count; row++) {
      if (trace.kind(row) === EventKind.query && trace.peer(row) !== 0)
        reads.push(`${trace.lanes[trace.peer(row)]!.name} ${trace.line(row)}`)
    }
    expect(reads).toEqual([7, 7, 14, 15].map((line) => `database/main-replica-1 ${line}`))
    expect(result.metrics['database/main-replica-1.lagMs']?.max).toBeCloseTo(100, -1)
    expect(result.metrics['database/main-replica-1.busyMs']?.count).toBeGreaterThan(0)
  })

  test('a replica converges to the same rows', async () => {
    const { texts } = await run(
      one,
      `await db.query("insert into users (name) values ('o''neil \\\\ \\"x\\"'), (null)")
        await db.query("insert into posts select id, '{a,\\"b c\\"}', '[1]' from users, generate_series(1, 2)")
        await db.query('delete from users where id = 4')
        await db.query('delete from posts where ctid = (select min(ctid) from posts)')
        await db.transaction(async (tx) => {
          for (const [id, name] of [[1, 'x'], [2, 'ann'], [1, 'bob']])
            await tx.query('update users set name = $2 where id = $1', [id, name])
          await tx.query('savepoint s'); await tx.query('delete from t'); await tx.query('rollback to s')
        })
        await outcome(db.transaction(async (tx) => { await tx.query('delete from users'); throw new Error('no') }))
        await db.query('update t set id = id + 5000 where id < 4')
        await db.query('select add_many(9)')
        await db.query("insert into notes values ('a')"); await db.query('truncate notes')
        await db.query('create table copied as select random() as v')
        await db.migrate('create table late (id serial primary key); insert into late default values; create index by_v on t (v)')
        await sleep(200)
        const tables = ['t', 'notes', 'users', 'posts', 'copied', 'late', "(select indexname from pg_indexes where schemaname = current_schema())"]
        for (const table of tables) {
          const sql = 'select r::text from ' + table + ' r order by 1'
          const [a, b] = [await db.query(sql), await db.queryReplica(sql)]
          log(a.rowCount + ' ' + (JSON.stringify(a.rows) === JSON.stringify(b.rows)))
        }`,
      { hasSchema: true },
    )
    expect(texts).toEqual([1000, 0, 3, 5, 1, 1, 5].map((count) => `${count} true`))
  })

  test.each([
    ["crash('database/main-replica-1').at(200, { restartAfterMs: 600 })", '08001'],
    ["crash('database/main-replica-1').at(200, { restartAfterMs: 600, losesDisk: true })", '08001'],
    ["partition('database/main', 'database/main-replica-1').from(200).until(800)", '2 1 3'],
    ["partition('database/main-replica-1', 'api').from(200).until(800)", '3 2 0'],
    ["pause('database/main-replica-1').from(200).until(800)", '3 2 0'],
  ])('a replica catches up after %s', async (faults, during) => {
    const code = `${read} await write(2); await until(300); await write(3)
      await until(600); await read(); await until(1000); await read()`
    expect((await run(one, code, { faults })).texts).toEqual([during, '3 2 0'])
  })

  test('reads continue while the primary and one of two replicas are down', async () => {
    const { texts } = await run(
      'readReplicas: { main: 2 }',
      `${read} await write(2); await until(300); await read(); await read(); log(await outcome(write(3)))`,
      { faults: "crash('database/main').at(200), crash('database/main-replica-2').at(200)" },
    )
    expect(texts).toEqual(['2 1 0', '2 1 0', '08001'])
  })

  test('a replica keeps its rows, and stops following a primary that has lost its disk', async () => {
    const { texts } = await run(
      one,
      `${read} await write(2); await until(400); await read(); await write(3); await until(600); await read()`,
      { faults: "crash('database/main').at(200, { restartAfterMs: 100, losesDisk: true })" },
    )
    expect(texts).toEqual(['2 1 0', '2 1 2'])
  })

  test('a replica omits a schema change that a savepoint has undone', async () => {
    const code = `await db.transaction(async (tx) => {
        for (const sql of ['savepoint s', 'create table a ()', 'savepoint s', 'create table b ()', 'release s',
          'rollback to s', 'create table c ()', 'savepoint u', 'create table d ()', 'release u']) await tx.query(sql)
      })
      await sleep(200)
      const { rows } = await db.queryReplica("select tablename from pg_tables where tablename in ('a', 'b', 'c', 'd') order by 1")
      log(rows.map((row) => row.tablename).join())`
    const { texts, result } = await run(one, code)
    expect([texts, result.remarks]).toEqual([['c,d'], []])
  })

  test('the lag grows when reads compete with the replay', async () => {
    const measureLag = async (readers: number) => {
      const { result } = await run(
        'readReplicas: { main: 1 }, statementMs: 5, writtenRowMs: 2',
        `const repeat = async (work) => { while (performance.now() < 500) await work() }
        for (let i = 0; i < ${readers}; i++) repeat(() => db.queryReplica('select 1'))
        await repeat(() => db.query('update t set v = v + 1 where id = 1'))`,
      )
      return result.metrics['database/main-replica-1.lagMs']!.max!
    }
    expect(await measureLag(0)).toBeLessThan(10)
    expect(await measureLag(4)).toBeGreaterThan(200)
  })

  test('a replica does not receive what an exception handler has rolled back', async () => {
    const sql = 'do $$ begin delete from t; perform 1/0; exception when others then null; end $$'
    const code = `${read} await write(2); await db.query('${sql}'); await until(300); await read()`
    expect((await run(one, code)).texts).toEqual(['2 1 0'])
  })

  test('a crash empties an unlogged table', async () => {
    const code = `await db.query('create unlogged table fast (v int)'); await db.query('insert into fast values (1)')
      await until(600)
      log((await db.query('table fast')).rowCount + ' ' + (await db.query('table t')).rowCount)`
    const faults = "crash('database/main').at(200, { restartAfterMs: 100 })"
    expect((await run('', code, { faults })).texts).toEqual(['0 1000'])
  })

  test('a row that a replica cannot apply ends the run with an explanation', async () => {
    const { result } = await start(
      one,
      `await db.query("do $$ begin execute 'create ' || 'table hidden (v int)'; end $$")
      await db.query('insert into hidden values (1)')`,
    )
    expect(result.error?.message).toContain('hidden: the table exists only on the primary')
  })

  test('a run with replicas is repeatable', async () => {
    const code = `${read} await db.query("insert into users (name) values ('cy')"); await write(2)
      await sleep(200); await db.queryReplica('select *, random() from users')`
    const [first, second] = [await run(one, code), await run(one, code)]
    expect(first.result.fingerprint).toMatch(/^[0-9a-f]+$/)
    expect(second.result.fingerprint).toBe(first.result.fingerprint)
  })

  test('a read without a replica explains how to add one', async () => {
    const code = "try { await db.queryReplica('select 1') } catch (error) { log(error.message) }"
    expect((await run('', code)).texts[0]).toContain("readReplicas: { 'main': 1 }")
  })
})

test.each([
  ['writtenRowMs: -1', 'database.writtenRowMs must be a finite, non-negative number, but is -1.'],
  ['storageKb: 0', 'database.storageKb must be a finite number greater than 0, but is 0.'],
  ['overlapsRoundTrips: true', 'database.overlapsRoundTrips is not an option'],
  ['maxConnections: 251', 'from 1 to 250, but is 251.'],
  ['readReplicas: 2', 'as in { main: 2 }, but is 2.'],
  ['readReplicas: { mian: 1 }', 'Valid names: main.'],
  ['readReplicas: { main: 9 }', 'must be an integer from 0 to 5, but is 9.'],
])('%s is rejected', async (options, message) => {
  expect((await start(options, '')).result.error?.message).toContain(message)
})
