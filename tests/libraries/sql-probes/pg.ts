/** Exercises `pg`. This file runs unchanged in the simulation and on Node.js. */
import pg from 'pg'

const describeError = (error: unknown): unknown => {
  if (!(error instanceof pg.DatabaseError)) return String(error)
  const { name, message, severity, code, detail, position, schema, table, column } = error
  const fields = { name, message, severity, code, detail, position, schema, table, column }
  return { ...fields, constraint: error.constraint }
}
const summarize = (result: pg.QueryResult | pg.QueryResult[]): unknown =>
  Array.isArray(result)
    ? result.map(summarize)
    : [result.command, result.rowCount, result.oid, result.rows]
const run = (client: pg.Pool | pg.ClientBase, text: string, values?: unknown[]): Promise<unknown> =>
  client.query(text, values).then(summarize, describeError)

const createTypes = (getTypeParser: (oid: number) => (text: string) => unknown) =>
  ({ getTypeParser }) as pg.CustomTypesConfig

async function runAll(client: pg.Client | pg.PoolClient, texts: string[]): Promise<unknown[]> {
  const results: unknown[] = []
  for (const text of texts) results.push([text, await run(client, text)])
  return results
}

async function probeValues(pool: pg.Pool): Promise<unknown> {
  const point = { toPostgres: (prepare: (value: unknown) => unknown) => prepare('(1,2)') }
  const { rows, fields } = await pool.query(
    `select 1::int8 as big, 1.5::numeric(4, 2) as exact, '1 day 2 hours'::interval as span,
       $1::bytea as bytes, $2::text[] as tags, $3::jsonb as doc, $4::timestamptz as at,
       $5::point as point, $6::int[] as grid, $7::bytea[] as blobs, $8::text as nothing,
       $9::bool as flag, $10::int8 as huge, $11::timestamptz::text as ancient, '' as empty`,
    [
      ...[Buffer.from('hi'), ['a"b\\', null, 'é'], { a: [1] }, new Date(1e12), point],
      ...[[[1], [2]], [new Uint8Array([1, 255])], undefined, true, 2n ** 60n, new Date(-1e14)],
    ],
  )
  const types = createTypes((oid) => (text) => `${oid}:${text}`)
  const broken = createTypes(() => () => JSON.parse('null').cell)
  return [
    rows,
    fields.map((field) => ({ ...field })),
    summarize(await pool.query({ text: 'select 1 as id, 2 as id', rowMode: 'array' })),
    summarize(await pool.query({ text: 'select $1::int as n', values: [7], types })),
    await pool.query({ text: 'select 1', types: broken }).catch(describeError),
    await run(pool, 'select $1::jsonb', [[1, 2]]).then((error) => (error as { code: string }).code),
    // The other fields of a plan depend on the version of PostgreSQL.
    await pool
      .query('explain (costs off, format json) select 1')
      .then(({ command, rowCount, rows }) => [
        command,
        rowCount,
        rows[0]['QUERY PLAN'][0].Plan['Node Type'],
      ]),
    await run(pool, 'select $1', 5 as never),
    [pg.escapeIdentifier('a"b'), pg.escapeLiteral("it's"), pg.escapeLiteral('a\\b')],
  ]
}

async function probeTransactions(client: pg.Client): Promise<unknown> {
  return runAll(client, [
    ...['commit', 'begin isolation level serializable', 'show transaction_isolation', 'begin'],
    ...['insert into items values (1, 0)', 'select 1', 'begin', 'commit'],
    ...['START TRANSACTION READ ONLY;', 'delete from items', 'abort'],
    ...['/* a */ begin work', 'savepoint "A"', 'insert into items values (2, -1)'],
    ...['rollback to savepoint "A"', 'insert into items values (2, 5) returning *', 'end'],
    ...['begin', 'insert into links values (99)', 'commit', 'select * from items order by id'],
    ...['insert into items values (3, null)', 'select nope from items', '', '-- nothing'],
  ])
}

async function probeScripts(client: pg.Client): Promise<unknown> {
  const count = 'select count(*) from items'
  const results = await runAll(client, [
    `select ';' as a, E'\\';' as b; do $x$ begin perform 1; end $x$; -- c;\n select 2 as "d;";`,
    ...['insert into items values (10, 1); select nope', count],
    ...['insert into items values (10, 1); commit; insert into items values (10, 1)', count],
    ...['insert into items values (11, 1); begin; select 1', 'rollback', count],
    ...['BEGIN; SET LOCAL lock_timeout = 50; select 1 / 0; COMMIT;', count, 'rollback'],
    `create function sign_of(n int) returns int language sql
       begin atomic select 1; select case when n < 0 then -1 else 1 end; end; select sign_of(-3)`,
  ])
  return [results, await run(client, 'select $1; select 2', [1])]
}

async function probeClient(config: pg.ClientConfig): Promise<unknown> {
  const client = new pg.Client({ ...config, statement_timeout: 30_000 })
  const events: string[] = []
  client.on('end', () => events.push('end'))
  client.setTypeParser(pg.types.builtins.INT8, Number)
  const early = run(client, 'select 5::int8 as n')
  await new Promise((resolve) => client.connect(resolve))
  const results = [
    await early,
    await new Promise((resolve) =>
      client.query('select $1::int', [1], (error, { rows }) => resolve([error, rows])),
    ),
    await new Promise((resolve) => client.query('nope', (error) => resolve(describeError(error)))),
    summarize(await client.query({ name: 'one', text: 'select 1' })),
    await client.query({ name: 'one', text: 'select 2' }).catch(describeError),
    await run(client, 'show statement_timeout'),
    await client.connect().catch(describeError),
    await probeTransactions(client),
    await probeScripts(client),
  ]
  await client.end()
  return [results, await run(client, 'select 1'), events]
}

async function probeSessions(config: pg.ClientConfig): Promise<unknown> {
  const [first, second] = [new pg.Client(config), new pg.Client(config)]
  await Promise.all([first.connect(), second.connect()])
  await first.query("set application_name = 'first'")
  await first.query('select pg_advisory_lock(7)')
  const results = await runAll(second, ['show application_name', 'select pg_try_advisory_lock(7)'])
  await first.query('begin; insert into items values (20, 1)')
  await first.end()
  results.push(await runAll(second, ['select pg_advisory_lock(7)', 'table items order by id']))
  await second.end()
  return results
}

async function probePool(config: pg.ClientConfig): Promise<unknown> {
  const pool = new pg.Pool({ ...config, max: 1 })
  const client = await pool.connect()
  const waiting = run(pool, 'select * from items where id = 30')
  await client.query('begin')
  await client.query('insert into items values (30, 1)')
  const counts = [pool.totalCount, pool.idleCount, pool.waitingCount]
  // The next user of the client continues its transaction.
  client.release()
  const results = [counts, await waiting]
  // The pool discards a client after an error, which rolls the transaction back.
  results.push(
    await run(pool, 'select 1 / 0'),
    await run(pool, 'select * from items where id = 30'),
  )
  await pool.end()
  return results
}

export async function probe(config: pg.ClientConfig): Promise<unknown> {
  const pool = new pg.Pool(config)
  const schema = await run(
    pool,
    `create table items (id int primary key, stock int not null check (stock >= 0));
     create table links (item int references items deferrable initially deferred);
     insert into items values (1, 100)`,
  )
  const values = await probeValues(pool)
  await pool.end()
  const client = await probeClient(config)
  return {
    schema,
    values,
    client,
    sessions: await probeSessions(config),
    pool: await probePool(config),
  }
}
