// @module-tag slow
/** Tests the row history, and that enabling it has no other observable effect. */
import * as fc from 'fast-check'
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler, useMeanCommitTimes } from './test-scheduler.ts'

const tables = `
create table items (id int primary key, name text, price numeric(8, 2), tags text[], at timestamptz default now());
create table parts (id serial primary key, item int references items on delete cascade, j jsonb);
insert into items (id, name) values (1, 'first'), (2, null);
insert into parts (item) values (1), (1), (2)`

let database: EmbeddedDatabase
let withoutHistory: TestDatabaseScheduler
let withHistory: TestDatabaseScheduler
let state: InitialDatabaseState
let orderSession: DbSession

beforeEach(useMeanCommitTimes)
beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  withoutHistory = new TestDatabaseScheduler(database)
  state = withoutHistory.prepare({ order: tables })
  withHistory = new TestDatabaseScheduler(database, { history: true })
})
beforeEach(() => {
  withHistory.restart(state)
  orderSession = new DbSession('order', 'order')
})
afterAll(() => database.close())

const takeChanges = () =>
  withHistory.changes.splice(0).map(({ table, op, before, after }) => {
    const formatCells = (row: readonly (string | null)[] | null) =>
      row === null ? '·' : row.map((cell) => cell ?? 'null').join('|')
    return `${table} ${op} ${formatCells(before)} → ${formatCells(after)}`
  })

test('includes the initial rows in the table shapes', () => {
  expect(state.tableDefinitions.map(({ table, key, rows }) => ({ table, key, rows }))).toEqual([
    {
      table: 'items',
      key: [0],
      rows: [
        ['1', 'first', null, null, '2026-01-01 00:00:00.000001+00'],
        ['2', null, null, null, '2026-01-01 00:00:00.000001+00'],
      ],
    },
    {
      table: 'parts',
      key: [0],
      rows: [
        ['1', '1', null],
        ['2', '1', null],
        ['3', '2', null],
      ],
    },
  ])
})

test('records inserts, updates, upserts, cascades, merges, and truncations', () => {
  withHistory.query(
    orderSession,
    "insert into items (id, name, price, tags) values (3, 'a, \"b\" \\ (c)', 1.50, array['x y', null])",
  )
  withHistory.query(orderSession, "update items set name = name || '!' where id < 3")
  withHistory.query(
    orderSession,
    "insert into items (id, name) values (3, 'new'), (4, '') on conflict (id) do update set name = excluded.name",
  )
  withHistory.query(orderSession, 'delete from items where id = 1')
  withHistory.query(
    orderSession,
    `merge into items i using (values (3), (9)) v (id) on i.id = v.id
    when matched then delete when not matched then insert (id) values (v.id)`,
  )
  withHistory.query(orderSession, 'truncate items, parts')
  expect(takeChanges()).toMatchInlineSnapshot(`
    [
      "items insert · → 3|a, "b" \\ (c)|1.50|{"x y",NULL}|2026-01-01 00:00:00+00",
      "items update 1|first|null|null|2026-01-01 00:00:00.000001+00 → 1|first!|null|null|2026-01-01 00:00:00.000001+00",
      "items update 2|null|null|null|2026-01-01 00:00:00.000001+00 → 2|null|null|null|2026-01-01 00:00:00.000001+00",
      "items update 3|a, "b" \\ (c)|1.50|{"x y",NULL}|2026-01-01 00:00:00+00 → 3|new|1.50|{"x y",NULL}|2026-01-01 00:00:00+00",
      "items insert · → 4||null|null|2026-01-01 00:00:00.002008+00",
      "items delete 1|first!|null|null|2026-01-01 00:00:00.000001+00 → ·",
      "parts delete 1|1|null → ·",
      "parts delete 2|1|null → ·",
      "items delete 3|new|1.50|{"x y",NULL}|2026-01-01 00:00:00+00 → ·",
      "items insert · → 9|null|null|null|2026-01-01 00:00:00.004016+00",
      "items delete 2|null|null|null|2026-01-01 00:00:00.000001+00 → ·",
      "items delete 4||null|null|2026-01-01 00:00:00.002008+00 → ·",
      "items delete 9|null|null|null|2026-01-01 00:00:00.004016+00 → ·",
      "parts delete 3|2|null → ·",
    ]
  `)
})

test('records only committed changes', () => {
  const { jobs } = withHistory.transaction(orderSession, 12, [
    [1, 'begin'],
    [2, "insert into items (id, name) values (10, 'kept')"],
    [3, 'savepoint a'],
    [4, "insert into items (id, name) values (11, 'undone')"],
    [5, 'select 1/0'],
    [6, 'rollback to a'],
    [7, "insert into items (id, name) values (12, 'kept too')"],
    [8, 'commit'],
  ])
  withHistory.transaction(orderSession, 13, [
    [20, 'begin'],
    [21, "insert into items (id, name) values (13, 'rolled back')"],
    [22, 'rollback'],
  ])
  withHistory.query(
    orderSession,
    "insert into items (id, name) values (14, 'alone'), (14, 'twice')",
  )
  withHistory.run()
  expect(jobs.at(-1)!.error).toBeNull()
  expect(takeChanges().map((line) => line.split('|').slice(0, 2).join('|'))).toEqual([
    'items insert · → 10|kept',
    'items insert · → 12|kept too',
  ])
})

test.each([
  ['begin ADD(10); begin ADD(11); FAIL; exception when others then ADD(12); end; end', [10, 12]],
  ['begin begin ADD(10); exception when others then null; end; end', [10]],
  [
    `begin begin ADD(10); begin ADD(11); exception when others then null; end; FAIL;
     exception when others then null; end; ADD(12); end`,
    [12],
  ],
  [
    'begin ADD(10); commit; perform pg_sleep(1); ADD(11); commit; perform pg_sleep(1); ADD(12); end',
    [10, 11, 12],
  ],
  ['begin ADD(10); rollback; ADD(11); end', [11]],
  ['begin ADD(10); commit; ADD(11); FAIL; end', [10]],
  [
    'begin ADD(10); begin ADD(11); perform pg_sleep(1); FAIL; exception when others then end; end',
    [10],
  ],
  ['begin ADD(10); perform pg_terminate_backend(pg_backend_pid()); perform pg_sleep(1); end', []],
])('records only the rows that remain after %s', (body, ids) => {
  const code = body.replace(/ADD/g, 'insert into items (id) values ').replace('FAIL', 'perform 1/0')
  withHistory.query(orderSession, `do $$ ${code} $$`)
  expect(takeChanges().map((line) => Number(/\d+/.exec(line)))).toEqual(ids)
  expect(
    withHistory.query(orderSession, 'select id from items where id >= 10 order by id'),
  ).toEqual(ids.map((id) => ({ id })))
})

test('records overlapping transactions in the order of their commits', () => {
  const update = (id: number, name: string) => `update parts set j = '"${name}"' where id = ${id}`
  withHistory.transaction(orderSession, 12, [
    [1, 'begin'],
    [2, update(1, 'first')],
    [9, 'commit'],
  ])
  withHistory.send(3, orderSession, update(1, 'waited'))
  withHistory.send(4, orderSession, update(2, 'other'))
  withHistory.run()
  expect(takeChanges()).toEqual([
    'parts update 2|1|null → 2|1|"other"',
    'parts update 1|1|null → 1|1|"first"',
    'parts update 1|1|"first" → 1|1|"waited"',
  ])
})

test('discards uncommitted changes after a crash', () => {
  withHistory.transaction(orderSession, 12, [
    [1, 'begin'],
    [2, 'delete from items'],
  ])
  withHistory.crash(3, orderSession)
  withHistory.run()
  withHistory.query(new DbSession('order', 'order#2'), 'delete from parts where id = 1')
  expect(takeChanges()).toEqual(['parts delete 1|1|null → ·'])
})

test('tracks tables that are created or altered during the run', () => {
  withHistory.query(orderSession, 'create table more (a int, b int)')
  withHistory.query(orderSession, 'insert into more values (1, 2)')
  withHistory.query(orderSession, 'alter table more drop column a')
  withHistory.query(orderSession, 'insert into more values (3)')
  withHistory.query(orderSession, 'alter table more rename to other')
  withHistory.query(orderSession, 'update other set b = 4 where b = 3')
  withHistory.query(orderSession, 'select * into third from other')
  withHistory.query(orderSession, 'delete from third where b = 4')
  withHistory.query(orderSession, 'create temp table passing (a int)')
  withHistory.query(orderSession, 'insert into passing values (1)')
  withHistory.query(orderSession, 'create schema apart')
  withHistory.query(orderSession, 'create table apart.t (a int)')
  withHistory.query(orderSession, 'insert into apart.t values (7)')
  withHistory.send(
    500,
    orderSession,
    'create table fifth (a text); insert into fifth values (null)',
    [],
    {
      control: 'migrate',
    },
  )
  withHistory.run()
  withHistory.query(orderSession, "insert into fifth values ('')")
  expect(takeChanges()).toEqual([
    'more insert · → 1|2',
    'more insert · → 3',
    'other update 3 → 4',
    'third insert · → 2',
    'third insert · → 4',
    'third delete 4 → ·',
    'apart.t insert · → 7',
    'fifth insert · → null',
    'fifth insert · → ',
  ])
})

test('continues recording after a session reset', () => {
  for (const sql of [
    'discard all',
    'reset all',
    'reset role',
    'set session authorization default',
  ]) {
    withHistory.query(orderSession, sql)
    expect(withHistory.query(orderSession, 'select current_user')).toEqual([
      { current_user: 'order_role' },
    ])
    withHistory.query(orderSession, 'insert into parts (item) values (2)')
    expect(takeChanges().length).toBe(1)
  }
})

test('preserves arbitrary cell contents', async () => {
  const text = fc.option(fc.string({ unit: fc.constantFrom(...'ab"\\,() \n\t{}é日\'') }))
  let id = 100
  await fc.assert(
    fc.property(text, fc.array(text, { maxLength: 4 }), (name, tags) => {
      withHistory.query(orderSession, 'insert into items (id, name, tags) values ($1, $2, $3)', [
        ++id,
        name,
        tags,
      ])
      const [change] = withHistory.changes.splice(0)
      expect(change!.after!.slice(0, 3)).toEqual([String(id), name, null])
      const [row] = withHistory.query(orderSession, 'select name, tags from items where id = $1', [
        id,
      ]) as [unknown]
      expect(row).toEqual({ name, tags })
    }),
    { numRuns: 60 },
  )
})

/**
 * Statements that would expose side effects in row locations, IDs, sizes, time, randomness, or
 * plans.
 */
const program = [
  "insert into items (id, name, tags) select i, repeat('x', i), array['a', i::text] from generate_series(10, 60) i",
  "update items set name = name || 'y' where id % 3 = 0 returning ctid, xmin, *",
  "insert into items (id, name) values (11, 'c'), (99, 'd') on conflict (id) do update set name = excluded.name returning ctid, xmax",
  'delete from items where id % 7 = 0 returning *',
  'insert into parts (item, j) select id, to_jsonb(items) from items returning ctid, *',
  "insert into parts (item, j) values (10, jsonb_build_object('big', repeat(md5('1'), 4000)))",
  'select ctid, xmin, xmax, cmin, cmax, tableoid, id from items',
  'select pg_current_wal_insert_lsn(), pg_current_xact_id(), txid_current_snapshot()',
  'select random(), gen_random_uuid(), uuidv7(), clock_timestamp(), now()',
  `do $$ begin insert into parts (item) values (10); raise notice '%', clock_timestamp();
     begin insert into items (id) values (10); exception when unique_violation then null; end;
     update parts set item = 11 where item = 10 and j is null; end $$`,
  'create table made (id bigserial primary key, c timestamptz default clock_timestamp())',
  'insert into made default values returning *, ctid, tableoid',
  'truncate made restart identity',
  'insert into made default values returning *, ctid',
  'select relname, oid, relfilenode, relpages from pg_class where oid > 16384 order by oid',
  'select pg_relation_size($$items$$), pg_total_relation_size($$parts$$)',
  'explain (analyze, buffers, timing off) update items set name = name where id < 20',
  'explain (analyze, buffers, timing off, summary off, format json) delete from parts where id > 20',
  'vacuum items',
  'insert into items (id) values (500) returning ctid',
  'select count(*), sum(n_tup_ins), sum(n_tup_upd), sum(n_tup_hot_upd) from pg_stat_all_tables',
  'with gone as (delete from parts where id < 5 returning *) select count(*), clock_timestamp() from gone',
  'select 1/0',
]

/**
 * Runs the statements, repeats some of them in a transaction, and returns every response except the
 * history notices.
 */
function recordResponses(scheduler: TestDatabaseScheduler, seed: number) {
  scheduler.restart(state, seed)
  const session = new DbSession('order', 'order')
  session.asynchronousMessages = []
  const responses: string[] = []
  const { port } = database
  const { send } = port
  port.send = (processId, length) => {
    const reply = send.call(port, processId, length)
    for (let at = 0; at < reply.length;) {
      const end = at + 1 + port.responseBuffer.readInt32BE(at + 1)
      const response = port.responseBuffer.toString('latin1', at, end)
      // A plan lists the triggers that ran, and the actor removes those lines.
      // Reported settings are compared as the client receives them.
      const isHistory = /^S|^N.*HIST|Trigger orrery_|"Triggers":/s.test(response)
      if (!isHistory) responses.push(response)
      at = end
    }
    return reply
  }
  try {
    const jobs = program.map((sql, i) => scheduler.send(10 * i, session, sql))
    const transactional = program.filter(
      (sql) => !sql.startsWith('vacuum') && !sql.startsWith('create'),
    )
    scheduler.transaction(session, 1, [
      [1000, 'begin'],
      ...transactional
        .slice(0, 8)
        .map((sql, i): [number, string] => [
          1001 + i,
          sql.replaceAll('generate_series(10, 60)', 'generate_series(1010, 1060)'),
        ]),
      [1050, 'commit'],
    ])
    scheduler.run()
    expect(jobs.at(-1)!.error?.code).toBe('22012')
    return {
      answers: responses,
      messages: session.asynchronousMessages,
      jobs: jobs.map(({ costUs, result, error }) => ({ costUs, result, error })),
    }
  } finally {
    port.send = send
  }
}

test.each([1, 2, 3])(
  'gives the same responses with history enabled and disabled (seed %i)',
  (seed) => {
    const off = recordResponses(withoutHistory, seed)
    const on = recordResponses(withHistory, seed)
    expect(withHistory.changes.length).toBeGreaterThan(150)
    expect(on).toEqual(off)
    expect(recordResponses(withoutHistory, seed)).toEqual(off)
  },
)
