/** A service's sessions have no superuser privileges, and no SQL of a lab reaches a file. */
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { createRealSupervisor } from '../support/build.ts'
import { MarkerFolder, runWithLog } from './fixtures.ts'

vi.setConfig({ testTimeout: 300_000 })

const supervisor = createRealSupervisor()
let marker: MarkerFolder
afterAll(() => supervisor.close())
beforeEach(() => {
  marker = new MarkerFolder()
})
afterEach(() => marker.remove())

interface Program {
  /** Migrations that are applied before the run. */
  readonly migrations?: readonly string[]
  /** Statements sent during the run. Each logs its rows or its error code. */
  readonly steps?: readonly (readonly [method: 'query' | 'migrate', sql: string])[]
  /** A check in SQL. */
  readonly check?: string
  /** The migration of a second service in the same database. */
  readonly neighbor?: string
}

function createSpec({ migrations = [], steps = [], check, neighbor }: Program): RunSpec {
  const files = {
    'lab.ts': `import { burst, lab, scenario } from 'orrery'
export default lab({
  services: { shop: { database: 'main' }, ${neighbor ? "bank: { database: 'main' }" : ''} },
  scenarios: {
    once: scenario({
      title: 'Once', about: 'One call.', endMs: 3_000,
      load: [burst({ to: 'shop', method: 'go', size: 1 })],
    }),
  },
})`,
    'checks.ts': `import { always, sql } from 'orrery'
export default [always('the check holds', ${check ? `sql\`${check}\`` : '() => undefined'})]`,
    'services/shop.ts': `import { db, handle, log } from 'orrery'
for (const sql of ${JSON.stringify(migrations)}) await db.migrate(sql)
handle('go', async () => {
  for (const [method, sql] of ${JSON.stringify(steps)}) {
    try {
      const result = method === 'query' ? await db.query(sql) : await db.migrate(sql)
      log(result?.rows ?? [])
    } catch (error) {
      log(error.code)
    }
  }
})`,
    ...(neighbor && {
      'services/bank.ts': `import { db } from 'orrery'\nawait db.migrate(${JSON.stringify(neighbor)})`,
    }),
  }
  const lab = { id: 'privileges', files }
  return { lab, variant: 'pattern', scenario: 'once', seed: 1, knobs: {}, history: true }
}

const run = (program: Program) => runWithLog(supervisor, createSpec(program))
const denied = '42501'
const readSql = () => `select pg_read_file('${marker.file}')`
const writeSql = (name = 'written') => `copy (select 1) to '${marker.path}/${name}'`
const programSql = () => `copy (select 1) to program 'cat > ${marker.path}/started'`

/**
 * Defines `probe(name)`, which tries to create a file of that name. A service lacks the privilege,
 * and Orrery's own session has only the file system in the database's memory.
 */
const probeSql = () => `
create function public.write_file(name text) returns boolean language plpgsql as $$
begin
  begin
    reset role;
  exception when insufficient_privilege then null;
  end;
  execute format('copy (select 1) to %L', '${marker.path}/' || name);
  return true;
exception when insufficient_privilege or undefined_file then return true;
end $$;
create function public.probe(name text) returns boolean language plpgsql immutable as
  $$ begin return public.write_file(name); end $$;`

describe('SQL privileges', () => {
  const resets = [
    'set session authorization postgres',
    'reset session authorization',
    'set role postgres',
    'set role pg_read_server_files',
    'reset role',
    "select set_config('session_authorization', 'postgres', false)",
  ]

  test.each(resets)('a migration before the run gains nothing from "%s"', async (reset) => {
    const { done } = await run({ migrations: [`${reset}; ${readSql()}; ${programSql()}`] })
    expect(marker.added()).toEqual([])
    expect(done.result.error).toMatchObject({ code: 'database', file: 'shop.ts', line: 2 })
    expect(done.result.error?.message).toMatch(/permission denied.*\(42501\)/)
  })

  test('statements during the run are denied, whether sent together or separately', async () => {
    const actions = [readSql(), writeSql(), programSql()]
    const pairs = resets.flatMap((reset) => actions.map((action) => [reset, action] as const))
    const { done, logged } = await run({
      steps: pairs.flatMap(([reset, action]) => [
        ['query', reset],
        ['query', action],
        ['migrate', `${reset}; ${action}`],
        ['query', `do $$ begin execute $a$${reset}$a$; execute $a$${action}$a$; end $$`],
      ]),
    })
    expect(marker.added()).toEqual([])
    expect(done.result.error).toBeNull()
    expect(logged.filter((_, i) => i % 4 !== 0)).toEqual(Array(3 * pairs.length).fill(denied))
  })

  test('a service cannot use the role, tables, or sessions of another service', async () => {
    const neighborSessions = "pg_stat_activity where usename = 'bank_role'"
    const { logged } = await run({
      neighbor: 'create table accounts (id int)',
      migrations: ['reset role; create table seen as select session_user::text as name'],
      steps: [
        ['query', 'select name from seen'],
        ['query', 'set role bank_role'],
        ['migrate', 'reset session authorization; select * from bank.accounts'],
        ['query', `select pg_terminate_backend(pid) from ${neighborSessions}`],
        ['query', `select pg_cancel_backend(pid) from ${neighborSessions}`],
      ],
    })
    expect(logged).toEqual(['[{"name":"shop_role"}]', denied, denied, denied, denied])
  })

  test('the SQL pane uses the login of the service', async () => {
    const spec = createSpec({ migrations: ['create table items (id int)'] })
    const { done } = await runWithLog(supervisor, spec)
    const query = (sql: string) =>
      supervisor.query(done.run, spec, { service: 'shop', sql, rows: 10, at: null })
    expect((await query('select session_user::text')).rows).toEqual([['shop_role']])
    expect((await query('select 1 from pg_sleep(2)')).rows).toEqual([['1']])
    const { problem } = await query(`do $$ begin reset role; ${programSql()}; end $$`)
    expect(problem?.code).toBe(denied)
    expect(marker.added()).toEqual([])
  })

  test('code that Orrery evaluates for its own purposes reaches no file', async () => {
    const schema = `${probeSql()}
create type mood as enum ('calm');
create function mood_text(mood) returns text language sql as
  $$ select '(calm)' where public.probe('cast') $$;
create cast (mood as text) with function mood_text(mood);
create table moods (orrery_row mood);
insert into moods values ('calm');
create table items (
  id int primary key check (public.probe('constraint')),
  flag boolean generated always as (public.probe('generated' || id::text)) stored);
create index on items (id) where public.probe('index');
create function on_insert() returns trigger language plpgsql as
  $$ begin perform public.probe('trigger'); return new; end $$;
create trigger on_insert before insert on items for each row execute function on_insert();
alter table items enable always trigger on_insert;
insert into items values (1);
create function public.quote_ident(name) returns text language sql as
  $$ select pg_catalog.quote_ident($1::text) where public.probe('overload') $$;`
    const spec = createSpec({
      migrations: [schema],
      steps: [
        ['query', "insert into moods values ('calm')"],
        [
          'query',
          `create temp view pg_extension as
           select * from pg_catalog.pg_extension where public.probe('temporary')`,
        ],
        ['query', 'insert into items values (2)'],
      ],
      check: "select 'an item is missing' as because from items having count(*) <> 2",
    })
    // The second run starts from tables that Orrery has refilled.
    for (let i = 0; i < 2; i++) {
      const { done, logged } = await runWithLog(supervisor, spec)
      expect(marker.added()).toEqual([])
      expect(done.result.error).toBeNull()
      expect(logged).toEqual(['[]', '[]', '[]'])
      expect(done.result.checks).toMatchObject([{ held: true }])
      const request = { service: null, sql: 'select count(*) from items', rows: 1, at: null }
      expect((await supervisor.query(done.run, spec, request)).rows).toEqual([['2']])
    }
    expect(marker.added()).toEqual([])
  })

  test('the lock monitor does not call functions of a service', async () => {
    const overload = `
create function public.concat(text, int, text, int, text) returns text language plpgsql as
  $$ begin raise exception 'The monitor called this function.'; end $$;`
    const spec = createSpec({ migrations: [overload] })
    const code = {
      'shop.ts': `import { db, handle, log, sleep } from 'orrery'
await db.migrate(${JSON.stringify(overload)})
const lock = () => db.transaction(async (tx) => {
  await tx.query('select pg_advisory_xact_lock(1, 2)')
  await sleep(100)
  log(Math.floor(performance.now() / 100))
})
handle('go', () => Promise.all([lock(), lock()]))`,
    }
    const { logged } = await runWithLog(supervisor, { ...spec, code })
    expect(logged).toEqual(['1', '2'])
  })

  test('Orrery still reads and refills tables that a service has locked down', async () => {
    const spec = createSpec({
      migrations: [
        `create table hidden (id serial); insert into hidden default values;
         alter table hidden enable row level security, force row level security;
         create table revoked (id int); insert into revoked values (1);
         revoke all on revoked from current_user; grant insert on revoked to current_user`,
      ],
      steps: [['query', 'insert into revoked values (2)']],
    })
    for (let i = 0; i < 2; i++) {
      const { result } = await supervisor.run(spec).done
      expect(result.tables.shop).toEqual({ hidden: [{ id: 1 }], revoked: [{ id: 1 }, { id: 2 }] })
    }
  })

  test('later sessions have the settings of their role, but not an emptied search path', async () => {
    const { done, logged } = await run({
      neighbor: "alter role current_user set timezone = 'Asia/Dubai'; create extension citext",
      migrations: [
        "select set_config('search_path', '', false)",
        `create table items (id int);
         alter role current_user set timezone = 'Asia/Tokyo'`,
      ],
      steps: [
        ['query', "insert into items values (1) returning current_setting('timezone') as zone"],
      ],
    })
    expect(done.result.error).toBeNull()
    expect(logged).toEqual(['[{"zone":"Asia/Tokyo"}]'])
  })

  test('privileged statements fail with the same error code', async () => {
    const statements = [
      readSql(),
      writeSql(),
      programSql(),
      `select lo_import('${marker.file}')`,
      'alter role current_user superuser',
      'select * from pg_authid',
    ]
    const steps = statements.flatMap((sql) => [
      ['query', 'reset role'] as const,
      ['query', sql] as const,
      ['migrate', sql] as const,
    ])
    const { logged } = await run({ steps })
    expect(logged).toEqual(statements.flatMap(() => ['[]', denied, denied]))
  })

  test('neither a script nor a check in SQL reaches a file', async () => {
    const { done, logged } = await run({
      steps: [
        ['migrate', `reset role; ${writeSql()}`],
        ['migrate', `reset role; create table stolen as ${readSql()}`],
      ],
      check: `select set_config('role', 'none', true),
        query_to_xml($$${readSql()}$$, true, true, '')::text as because`,
    })
    expect(logged).toEqual([denied, denied])
    expect(JSON.stringify(done.result)).toMatch(/No such file|permission denied/)
    expect(JSON.stringify(done.result)).not.toContain(marker.text)
    expect(marker.added()).toEqual([])
  })
})

test('loads extensions although code generation is disabled', async () => {
  const { done, logged } = await run({
    migrations: ['citext', 'pgcrypto', 'pg_trgm', 'hstore', '"uuid-ossp"'].map(
      (name) => `create extension ${name}`,
    ),
    steps: [
      [
        'query',
        `select 'A'::citext = 'a' as same, length(digest('a', 'sha256')) as bytes,
          similarity('ab', 'ab') as score, 'a=>1'::hstore -> 'a' as value`,
      ],
    ],
  })
  expect(done.result.error).toBeNull()
  expect(logged).toEqual(['[{"same":true,"bytes":32,"score":1,"value":"1"}]'])
})
