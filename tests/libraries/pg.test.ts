/** Verifies how `pg` interacts with the trace, with faults, and with the rest of the engine. */

import { describe, expect, test } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import { CommitTimes } from '../../app/simulation/postgres/backends/commit-times.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { runProgram } from './run-program.ts'
import { createDatabaseSpec, type DatabaseLabOptions } from './sql-probe-specs.ts'

type Options = DatabaseLabOptions & Pick<RunSpec, 'faults' | 'host'>

/** The prelude shares line 1 with the source. */
const prelude = [
  "import { db, handle, log, sleep } from 'orrery'",
  "import pg from 'pg'",
  "await db.migrate('create table t (n int primary key)')",
  'const report = (error) => log(error.code ?? error.message);',
].join('; ')

function createSpec(
  source: string,
  { faults = [], host = 'simulation', ...lab }: Options = {},
): RunSpec {
  return { ...createDatabaseSpec({ 'app.ts': prelude + source }, lab), faults, host }
}
async function run(source: string, options: Options = {}, errorCode?: string) {
  const outcome = await runProgram(supervisor, createSpec(source, options))
  expect(outcome.result.error?.code, outcome.result.error?.message).toBe(errorCode)
  return outcome
}
const listRows = (trace: TraceReader, kind: number): number[] =>
  Array.from({ length: trace.count }, (_, i) => i + 1).filter((row) => trace.kind(row) === kind)
const crashDatabase = (atMs: number, restartAfterMs: number, losesDisk = false): Fault => ({
  kind: 'crash',
  target: 'database/app',
  when: { atMs },
  restartAfterMs,
  losesDisk,
})

describe.each<[string, Options]>([
  ['simulation', {}],
  ['threads', { host: 'threads', endMs: 2_500 }],
])('transactions (%s)', (_name, options) => {
  test('roll back if the instance crashes before COMMIT', async () => {
    const when = { side: 'before', point: 'commit', nth: 1 } as const
    const { result, texts } = await run(
      `const pool = new pg.Pool()
        log('start')
        handle('go', () => {})
        const client = await pool.connect()
        await client.query('begin')
        await client.query('insert into t values (1)')
        await client.query('commit')`,
      { ...options, faults: [{ kind: 'crash', target: 'app', when, restartAfterMs: 10 }] },
    )
    expect(texts).toEqual(['start', 'start'])
    expect(result.tables.app!.t).toEqual([{ n: 1 }])
  })

  test('fail with the origin of the error, which is not logged', async () => {
    const { result, texts } = await run(
      `const pool = new pg.Pool()
        handle('go', () => {})
        const fail = (text, values) => pool.query(text, values).catch((error) => error)
        const error = await fail('select $1::bigint', [1.5])
        log(error.where, error.file, /^\\d+$/.test(error.line), error.routine)
        log(JSON.stringify(error).includes('numutils'))
        log(String((await fail("select set_config('work_mem', 'x', false)")).where))
        log((await fail("do $$ begin perform set_config('work_mem', 'x', false); end $$")).where)
        await pool.query('select 1 / 0')`,
      options,
      'boot',
    )
    expect(texts).toEqual([
      "unnamed portal parameter $1 = '...' numutils.c true pg_strtoint64_safe",
      'false',
      'undefined',
      `SQL statement "SELECT set_config('work_mem', 'x', false)"\nPL/pgSQL function inline_code_block line 1 at PERFORM`,
    ])
    expect(result.error).toMatchObject({ file: 'app.ts', line: 9 })
  })

  test('lose their connection, and no other, if they are idle for too long', async () => {
    const { result, texts } = await run(
      `const client = new pg.Client({ idle_in_transaction_session_timeout: 200 })
        const other = new pg.Client()
        handle('go', () => {})
        await Promise.all([client.connect(), other.connect()])
        await client.query('begin; insert into t values (1)')
        report(await new Promise((resolve) => client.on('error', resolve)))
        await client.query('commit').catch(report)
        await other.query('insert into t values (2)')`,
      options,
    )
    expect(texts).toEqual([
      '25P03',
      'Client has encountered a connection error and is not queryable',
    ])
    expect(result.tables.app!.t).toEqual([{ n: 2 }])
  })
})

describe('the engine', () => {
  test('breaks idle and busy connections when the database crashes', async () => {
    const { result, texts } = await run(
      `const pool = new pg.Pool()
      pool.on('error', (error) => log('idle', error.message))
      await Promise.all([pool.query('select 1'), pool.query('select 1')])
      handle('go', (n) =>
        pool.query(n === 1 ? 'select pg_sleep(1)' : 'select 1').then(() => log('ok'), report))`,
      { faults: [crashDatabase(250, 100)] },
    )
    const lost = 'Connection terminated unexpectedly'
    expect(texts).toEqual([lost, `idle ${lost}`, 'ECONNREFUSED', 'ok'])
    expect(result.uncaught).toEqual([])
  })

  test('charges the same time as for db.transaction', async () => {
    const { texts } = await run(
      `const client = new pg.Client()
      await client.connect()
      handle('go', async (n) => {
        const start = performance.now()
        const insert = 'insert into t values (' + n + ')'
        if (n === 1) await db.transaction((tx) => tx.query(insert))
        else for (const sql of ['begin', n === 2 ? insert : 'select 1', 'commit']) await client.query(sql)
        log((performance.now() - start).toFixed(2))
      })`,
    )
    const commits = new CommitTimes(800, 1)
    const addCommit = (ms: number) => expect.closeTo(ms + commits.next(1).durationUs / 1000, 1)
    expect(texts.map(Number)).toEqual([addCommit(1.2), addCommit(1.2), expect.closeTo(1.2, 1)])
  })

  test('records committed changes, and answers SQL at an event', async () => {
    const spec = createSpec(
      `const pool = new pg.Pool()
      handle('go', (n) => pool.query(\`begin; insert into t values (\${n}); savepoint "A";
        insert into t values (-1); rollback to "A"; commit\`).then(() => {}))`,
    )
    const done = await supervisor.run({ ...spec, history: true }).done
    expect(done.changes.map(({ after }) => after)).toEqual([['1'], ['2'], ['3']])
    const question = { service: 'app', at: done.changes[1]!.event, sql: 'table t', rows: 9 }
    expect((await supervisor.query(done.run, spec, question)).rows).toEqual([['1'], ['2']])
  })

  test('records the rows that a table has when it is created', async () => {
    const spec = createSpec(
      `handle('go', async (n) => {
        if (n === 1) await db.query('create table a as select generate_series(1, 2) as n')
        if (n === 2) await db.migrate('create table b (n int); insert into b values (3)')
        if (n === 3) await new pg.Pool().query('begin; select 4 into c; rollback; select 5 into d')
      })`,
    )
    const { changes } = await supervisor.run({ ...spec, history: true }).done
    expect(changes.map(({ table, after }) => table + after)).toEqual(['a1', 'a2', 'b3', 'd5'])
  })

  test('applies the timeouts in the options', async () => {
    const pause = { kind: 'pause', target: 'database/app', fromMs: 350, untilMs: 600 } as const
    const { texts } = await run(
      `const options = [{ statement_timeout: 10 }, { query_timeout: 10 }, { connectionTimeoutMillis: 10 }]
      handle('go', (n) => new pg.Pool(options[n - 1]).query('select pg_sleep(0.02)').catch(report))`,
      { faults: [pause] },
    )
    const connectionTimeout = 'Connection terminated due to connection timeout'
    expect(texts).toEqual(['57014', 'Query read timeout', connectionTimeout])
  })

  test('accepts 100 connections from all instances together', async () => {
    const { texts } = await run(
      `const pool = new pg.Pool({ max: 60 })
      const connect = () => pool.connect().catch(report)
      const [client] = await Promise.all(Array.from({ length: 50 }, connect))
      handle('go', async (n) => {
        if (n === 2) client.release(true)
        if (await connect()) log('connected')
      })`,
      { services: '{ app: { database: true, replicas: 2 } }' },
    )
    expect(texts).toEqual(['53300', 'connected', '53300'])
  })

  test('restarts an instance, and those that call it, until its database is up', async () => {
    const files = {
      'app.ts': `import { db, handle, log } from 'orrery'
        import pg from 'pg'
        await new pg.Pool().query('select 1').catch((cause) => { throw new Error('no', { cause }) })
        await db.migrate('create table t (n int)')
        handle('go', () => {})
        log(Math.floor(Date.now() % 10_000 / 100))`,
      'web.ts': "import { call, log } from 'orrery'\nawait call('app', 'go')\nlog('web')",
    }
    const services = '{ app: { database: true }, web: {} }'
    const spec = createDatabaseSpec(files, { services, endMs: 3_000 })
    const outcome = await runProgram(supervisor, { ...spec, faults: [crashDatabase(0, 500)] })
    expect(outcome.result).toMatchObject({ error: null, uncaught: [] })
    // The delays are 100, 200, and 400 ms.
    expect(outcome.texts).toEqual(['7', 'web'])
  })

  test('reports a bug in the top-level code after the database has returned', async () => {
    const faults = [crashDatabase(0, 50)]
    const { result } = await run("await db.query('select nope')", { faults }, 'uncaught')
    expect(result.uncaught).toMatchObject([{ message: expect.stringContaining('"nope"') }])
  })

  test('finds no database at a wrong host or port', async () => {
    const { texts } = await run(
      `for (const config of [{ host: 'localhost' }, { host: 'ap' }, { connectionString: 'postgres://app:5433' }])
        log(await new pg.Pool(config).query('select').then(() => 'connected', (error) => error.message))
      handle('go', () => {})`,
    )
    expect(texts).toEqual([
      'connected',
      'getaddrinfo ENOTFOUND ap',
      'connect ECONNREFUSED app:5433',
    ])
  })

  test('finds no database with another name, and needs no password', async () => {
    const { texts } = await run(
      `for (const config of [{ user: 'a', password: 'b', ssl: true }, { database: 'analytics' }, { keepAliveInitialDelayMillis: 5000 }])
        log(await new pg.Pool(config).query('select').then(() => 'connected', (error) => error.code ?? error.message))
      handle('go', () => {})`,
    )
    expect(texts).toEqual(['connected', '3D000', expect.stringContaining('does not support')])
  })

  test('reads settings from the connection string and the environment', async () => {
    const { texts } = await run(
      `import process from 'node:process'
      process.env.PGAPPNAME = 'shop'
      const client = new pg.Client('postgres://app/app?options=-c%20work_mem%3D5MB&lock_timeout=70')
      await client.connect()
      const results = await client.query('show application_name; show work_mem; show lock_timeout')
      log(results.map(({ rows }) => Object.values(rows[0])).join())
      handle('go', () => {})`,
    )
    expect(texts).toEqual(['shop,5MB,70ms'])
  })

  test('applies migrations that follow queries of a client', async () => {
    const { result } = await run(
      `const client = new pg.Client()
      await client.connect()
      await db.migrate('insert into t values (1)')
      await client.query('create table if not exists u as select n + 1 as n from t')
      await db.migrate('insert into t select n from u')
      handle('go', () => {})`,
      {
        faults: [{ kind: 'crash', target: 'app', when: { atMs: 50 }, restartAfterMs: 1 }],
      },
    )
    expect(result.tables.app).toEqual({ t: [{ n: 1 }, { n: 2 }], u: [{ n: 2 }] })
  })
})

test('statements carry their line and request after they wait for a client', async () => {
  const { trace, logs } = await run(`import { Kysely, PostgresDialect } from 'kysely'
    import { sql } from 'drizzle-orm'; import { drizzle } from 'drizzle-orm/node-postgres'
    const pool = new pg.Pool({ max: 1, maxUses: 2 })
    const kysely = new Kysely({ dialect: new PostgresDialect({ pool }) })
    const gate = sleep(400)
    handle('go', async (n) => {
      log(n); await gate
      await pool.query('select $1::int', [n])
      await kysely.selectFrom('t').selectAll().where('n', '=', n).execute()
      await drizzle(pool).execute(sql\`select \${n}::int\`)
      const client = await pool.connect()
      await Promise.all([client.query('select $1::int', [n]),
        client.query('select $1::int', [n])])
      client.release()
    })`)
  const queries = listRows(trace, EventKind.query).slice(1)
  for (const { text, request } of logs) {
    const rows = queries.filter((row) => trace.request(row) === request)
    const statements = rows.filter((row) => trace.name(row) !== 'connect')
    expect(statements.map((row) => [trace.line(row), trace.payload(row)])).toEqual(
      [8, 9, 10, 12, 13].map((line) => [line, [Number(text)]]),
    )
    // Each connection is opened for the request that uses it first.
    for (const row of rows.filter((candidate) => !statements.includes(candidate))) {
      expect(trace.request(queries[queries.indexOf(row) + 1]!)).toBe(request)
    }
  }
  expect(logs).toHaveLength(3)
})

test('a pool without an error listener crashes its instance when the disk is lost', async () => {
  const { result } = await run(
    `const pool = new pg.Pool()
    handle('go', (n) => pool.query('insert into t values ($1)', [n]).then(() => {}))`,
    { faults: [crashDatabase(250, 10, true)] },
    'uncaught',
  )
  expect(result.uncaught.map(({ message }) => message)).toEqual([
    expect.stringMatching(/Connection terminated unexpectedly.*crashed the instance/),
  ])
  expect(result.tables.app!.t).toEqual([])
})

test('an unhandled error names the line of the call', async () => {
  const source = `const pool = new pg.Pool()
    handle('go', () => void pool.query('select nope'))`
  const { result } = await run(source, {}, 'uncaught')
  expect(result.uncaught).toMatchObject([{ file: 'app.ts', line: 2 }])
})

test('warnings name the line of the call', async () => {
  const { result, texts } = await run(
    `const pool = new pg.Pool()
    await pool.query('prepare transaction $$a$$').catch(() => {})
    const client = await pool.connect()
    handle('go', async (n) => {
      if (n > 1) return
      await client.query('begin')
      await pool.query('select 1').then(() => log('ok'))
    })`,
    { endMs: 7_000 },
  )
  expect(texts).toEqual(['ok'])
  expect(result.remarks).toMatchObject([
    { line: 2, message: expect.stringContaining('Prepared transactions') },
    { line: 6, message: expect.stringContaining('sends COMMIT or ROLLBACK') },
  ])
})

test('unsupported features fail with an explanation and leave the client usable', async () => {
  const { result, texts } = await run(`const client = new pg.Client()
    await client.connect()
    const queries = ['copy t from stdin', 'copy t to stdout', { submit() {} },
      'commit and chain', "prepare transaction 'a'"]
    for (const query of queries) {
      try { await client.query(query) } catch (error) { log(error.message.split(/[,.] /)[0]) }
    }
    log((await client.query('table t')).command, Object.keys(await db.query('table t')).join())
    handle('go', () => {})`)
  expect(texts).toEqual([
    'COPY is not available in the simulation',
    'COPY is not available in the simulation',
    'Cursors',
    'COMMIT AND CHAIN is not available in the simulation',
    'Prepared transactions are not available in the simulation',
    'SELECT rows,rowCount',
  ])
  expect(result.remarks).toHaveLength(4)
})

test('a service without a database gets an error that says how to add one', async () => {
  const source = "import pg from 'pg'\nawait new pg.Pool().query('select 1')"
  const spec = createDatabaseSpec({ 'app.ts': source }, { services: '{ app: {} }' })
  expect((await runProgram(supervisor, spec)).result.error).toMatchObject({
    line: 2,
    message: expect.stringContaining("'app' has no database. Add `database: true`"),
  })
})

test.each(['true', "{ each: 'instance' }"])(
  'too many replicas are refused (%s)',
  async (database) => {
    const services = `{ app: { database: ${database}, replicas: 100_000 } }`
    const { result } = await runProgram(supervisor, createSpec('', { services }))
    expect(result.error?.message).toContain(
      "'app' has 100000 replicas, but a service can have at most",
    )
  },
)

test.each(['simulation', 'threads'] as const)(
  'a lab can set the connection limit (%s)',
  async (host) => {
    const { texts } = await run(
      `const pool = new pg.Pool()
    await pool.connect()
    await pool.connect().catch(report)
    handle('go', () => {})`,
      { host, database: '{ maxConnections: 1 }' },
    )
    expect(texts).toEqual(['53300'])
  },
)

test('type parsers belong to one instance', async () => {
  const { texts } = await run(
    `const pool = new pg.Pool()
    handle('go', async () => {
      log(typeof (await pool.query('select 1::int8 as n')).rows[0].n)
      pg.types.setTypeParser(20, Number)
    })`,
    { services: '{ app: { database: true, replicas: 2 } }' },
  )
  expect(texts).toEqual(['string', 'string', 'number'])
})

describe('pg-boss', () => {
  const start = (options: string): string => `import { PgBoss } from 'pg-boss'
    const boss = new PgBoss(${options})
    boss.on('error', report)
    await boss.start()
    await boss.createQueue('mail')
    await boss.work('mail', { pollingIntervalSeconds: 5 }, ([job]) => log(job.data.n))`

  test('runs schedules in UTC, and names other time zones as unsupported', async () => {
    const { texts, result } = await run(
      `${start("'postgres://app'")}
      await boss.schedule('mail', '1 0 * * *', { n: 'due' })
      handle('go', () => {})
      await sleep(100_000)
      await boss.schedule('mail', '* * * * *', {}, { tz: 'Europe/Berlin' }).catch(({ message }) => log(message))`,
      { endMs: 101_000 },
    )
    const warning = expect.stringContaining("time zone 'Europe/Berlin' is not available")
    expect(texts).toEqual(['due', 'Unknown or unsupported time zone: "Europe/Berlin"'])
    expect(result.remarks.map(({ message }) => message)).toContainEqual(warning)
  })

  test('delivers each job once with two replicas', async () => {
    const { result, texts } = await run(
      `${start('{ schedule: false }')}
      handle('go', (n) => boss.send('mail', { n }))`,
      { services: '{ app: { database: true, replicas: 2 } }', endMs: 12_000 },
    )
    expect(texts.toSorted()).toEqual(['1', '2', '3'])
    expect(result.uncaught).toEqual([])
  })
})

test('a client emits the notices of its queries', async () => {
  const { texts } = await run(`const client = new pg.Client(); await client.connect()
    client.on('notice', ({ severity, message }) => log(severity + ' ' + message))
    await client.query("do $$ begin insert into t values (1); raise notice 'done'; end $$")
    await client.query('commit')
    await client.query({ text: 'select 1', binary: true }).catch(report)
    handle('go', () => {})`)
  expect(texts).toEqual([
    'NOTICE done',
    'WARNING there is no transaction in progress',
    'ERR_FEATURE_UNAVAILABLE_ON_PLATFORM',
  ])
})
