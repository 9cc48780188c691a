/**
 * Exercises the state of `pg` connections. This file runs unchanged in the simulation and on
 * Node.js.
 */
import { AsyncLocalStorage } from 'node:async_hooks'
import pg from 'pg'

type Query = string | pg.QueryConfig

const describeError = ({ code, message, position }: pg.DatabaseError): unknown => [
  code,
  message,
  position,
]

async function runAll(client: pg.Client, queries: readonly Query[]): Promise<unknown[]> {
  const results: unknown[] = []
  for (const query of queries) {
    const summarize = (result: pg.QueryResult) => [result].flat().map((r) => [r.command, r.rows])
    results.push([query, await client.query(query).then(summarize, describeError)])
  }
  return results
}

/** Runs queries on a new connection, or returns the error that refuses the connection. */
async function runSession(config: pg.ClientConfig, queries: readonly Query[]): Promise<unknown> {
  const client = new pg.Client(config)
  const results = await client.connect().then(
    () => runAll(client, queries),
    ({ severity, code, message }) => [severity, code, message],
  )
  await client.end()
  return results
}

async function probeContext(config: pg.ClientConfig): Promise<unknown> {
  const tenant = new AsyncLocalStorage<string>()
  const pool = new pg.Pool({ ...config, max: 1 })
  const observe = (name: string, start: (callback: (...args: unknown[]) => void) => void) =>
    new Promise((resolve) => tenant.run(name, () => start(() => resolve(tenant.getStore()))))
  const seen = [
    await observe('opener', (done) => pool.query('select 1', done)),
    await observe('b', (done) => pool.query('select 1', done)),
    await observe('c', (done) => pool.query('select 1').then(done)),
  ]
  const client = await pool.connect()
  const waiting = observe('waiter', (done) => pool.connect(done))
  seen.push(await observe('d', (done) => client.query('select nope', done)))
  tenant.run('releaser', () => client.release())
  seen.push(await waiting)
  client.release()
  await pool.end()
  seen.push(await observe('late', (done) => client.query('select 1', done)))
  return seen
}

async function probeSettings(config: pg.ClientConfig): Promise<unknown> {
  const names = ['statement_timeout', 'application_name', 'search_path', 'app.tenant']
  const show = `select ${names.map((name, i) => `current_setting('${name}') as "${i}"`).join()}`
  const change = `set statement_timeout = 0; set application_name = 'x'; set search_path = public;
    set app.tenant = 'y'`
  const options = String.raw`-c statement_timeout=9s --search-path=a,public -capp.tenant=o'\ k
    -c default_transaction_isolation=repeatable\ read`
  const resets = [
    ...['reset all', 'discard all', 'RESET statement_timeout', 'reset app.tenant'],
    ...['set search_path to default', 'set session application_name = default'],
    'begin; set local statement_timeout to default; show statement_timeout; commit',
    'begin; reset statement_timeout; rollback',
  ]
  const results = [
    await runSession({ ...config, options, application_name: 'shop', statement_timeout: 7_000 }, [
      ...[show, 'begin; show transaction_isolation; commit'],
      ...resets.flatMap((reset) => [change, reset, show]),
    ]),
    await runSession({ ...config, fallback_application_name: 'other' }, [
      ...['begin', 'show application_name', 'rollback', 'show application_name'],
    ]),
  ]
  for (const invalid of ['-c nope=1', '-c work_mem=much', '-c work_mem', 'endpoint=a'])
    results.push(await runSession({ ...config, options: invalid }, []))
  pg.defaults.lock_timeout = 1_234
  results.push(await runSession(config, ['show lock_timeout']))
  Object.assign(pg.defaults, { lock_timeout: false })
  return results
}

function probeBuffers(config: pg.ClientConfig): Promise<unknown> {
  const cast = (type: string, bytes: unknown) => ({
    text: `select $1::${type}::text as value, $2::int as next`,
    values: [bytes, 1],
  })
  return runSession(config, [
    ...['text', 'varchar', 'bytea', 'int', 'uuid'].map((type) => cast(type, Buffer.from('héy'))),
    ...['json', 'jsonb'].map((type) => cast(type, Buffer.from('{"a":1}'))),
    cast('text', new Uint8Array([255])),
    cast('text', new Uint8Array()),
    cast('text', { toPostgres: () => Buffer.from('hi') }),
    cast('text[]', [Buffer.from('hi')]),
  ])
}

function probeNamedQueries(config: pg.ClientConfig): Promise<unknown> {
  const insert = { name: 'add', text: 'insert into named values ($1) returning *', values: [1] }
  const count = { name: 'Count', text: 'select count(*) from named' }
  return runSession(config, [
    ...['create table named (id int)', insert, count, 'alter table named add title text'],
    ...[insert, insert, count, 'deallocate "Count"', count, 'deallocate "Count"'],
    ...['alter table named drop title', insert, 'deallocate all', insert, 'table named'],
    ...[{ name: 'a', text: 'selec 1' }, { name: 'a', text: 'select 1' }, { name: 'a' } as Query],
    ...[
      { name: 'b', text: 'select 1 / 0' },
      { name: 'b', text: 'select 2' },
    ],
    ...[
      { name: 'c', text: 'select 1; select 2' },
      { name: 'c', text: 'select 3' },
    ],
  ])
}

const readProcessId = (client: pg.Client): unknown => Reflect.get(client, 'processID')

async function probeIdleTimeout(config: pg.ClientConfig): Promise<unknown> {
  const client = new pg.Client({ ...config, idle_in_transaction_session_timeout: 50 })
  const events: unknown[] = [readProcessId(client)]
  client.on('error', (error) => events.push(error.message))
  await client.connect()
  const ended = new Promise<void>((resolve) => client.on('end', resolve))
  await client.query('begin')
  await ended
  return [events, typeof readProcessId(client)]
}

export async function probe(config: pg.ClientConfig): Promise<unknown> {
  return {
    context: await probeContext(config),
    settings: await probeSettings(config),
    buffers: await probeBuffers(config),
    named: await probeNamedQueries(config),
    idleTimeout: await probeIdleTimeout(config),
  }
}
