// @module-tag slow
/**
 * A restored database must be indistinguishable from a new one. Snapshots depend on PGlite's
 * internals, so these tests compare everything that SQL can observe, as well as memory and files.
 */
import { createHash } from 'node:crypto'
import { createRequire } from 'node:module'
import { beforeAll, expect, test } from 'vitest'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { webAssemblyApi } from './pglite-types.ts'
import {
  hashDatabaseState,
  loadTestPostgresImage,
  queryPrintableText,
  queryRawBytes,
} from './test-fixtures.ts'

/**
 * Statements that create or expose state: row locations, IDs, time, randomness, settings, and
 * files.
 */
const probe = [
  `create table p (id serial primary key, n int generated always as identity,
     u uuid default gen_random_uuid(), at timestamptz default now(),
     c timestamptz default clock_timestamp(), v text, r float8 default random())`,
  'create index on p (v); create table q (id bigserial, p int references p on delete cascade, j jsonb)',
  "insert into p (v) select 'v' || i from generate_series(1, 200) i",
  "insert into q (p, j) select id, jsonb_build_object('u', u, 'r', r) from p",
  "update p set v = v || 'x' where id % 3 = 0",
  'delete from p where id % 7 = 0',
  "update p set v = 'y' || v where id % 5 = 0",
  'select * from p',
  'select * from q',
  'select ctid, xmin, xmax, cmin, tableoid, id from p',
  'select txid_current(), pg_current_wal_lsn(), pg_current_wal_insert_lsn()',
  'select random(), gen_random_uuid(), uuidv7(), clock_timestamp(), now(), statement_timestamp()',
  "listen channel; notify channel, 'hello'; select pg_notify('channel', random()::text)",
  'prepare st (int) as select id, v from p where id = $1',
  'execute st (5); select * from pg_prepared_statements',
  'select 1/0',
  'select * from missing',
  "begin; insert into p (v) values ('a'); savepoint s; insert into p (id) values (1)",
  "rollback to s; insert into p (v) values ('b'); commit",
  'begin; delete from p where id < 50; select 1/0',
  'select 1',
  'rollback',
  `create temp table tt (a serial, b text);
     insert into tt (b) select md5(random()::text) from generate_series(1, 20) i; select * from tt`,
  "select set_config('app.x', '1', false), set_config('work_mem', '1MB', false); show work_mem",
  `create schema sv; create role sv_role; grant all on schema sv to sv_role; set role sv_role;
     set search_path to sv; create table t (id uuid primary key default gen_random_uuid(), n int);
     insert into t (n) select generate_series(1, 30); select * from t;
     reset role; set search_path to public`,
  `do $$ begin for i in 1..20 loop insert into p (v) values ('l' || i || random()); end loop;
     raise notice '% %', now(), random(); end $$`,
  `create function f(a int) returns int language plpgsql as $$ begin
     if a > 5 then raise exception 'big % %', a, clock_timestamp(); end if; return a * 2; end $$`,
  'select f(3)',
  'select f(9)',
  'vacuum p',
  "insert into p (v) select 'again' || i from generate_series(1, 40) i",
  'select ctid, xmin, * from p',
  'analyze p',
  "explain (analyze, buffers) select * from p where v = 'v5'",
  'select relname, oid, relfilenode, relpages, reltuples from pg_class where oid > 16383 order by oid',
  'select last_value, is_called, log_cnt from p_id_seq',
  'select pg_advisory_lock(7); select locktype, objid, mode, pid, virtualtransaction from pg_locks',
  'declare cur cursor with hold for select id from p; fetch 5 from cur',
  'truncate q; alter table p add column extra int default 5; create index on p (extra)',
  'copy (select * from p order by id limit 3) to stdout',
  'checkpoint',
  'select pg_backend_pid(), pg_postmaster_start_time()',
  'select sum(n_tup_ins) from pg_stat_all_tables',
  "select name, setting from pg_settings where source <> 'default'",
  "select lo_create(0), (pg_stat_file('postgresql.conf')).modification",
  `create table big as select i, repeat(md5(i::text), 20) t from generate_series(1, 5000) i;
     select count(*) from big; drop table big`,
  "select to_tsvector('english', 'The cats were running')",
  'select * from pg_control_checkpoint(), pg_control_system()',
  "begin; insert into p (v) values ('left open')",
]

/** Returns a hash of all responses to the probe, which ends inside a transaction. */
function runProbe(database: EmbeddedDatabase): string {
  const hash = createHash('sha256')
  probe.forEach((sql, i) => {
    database.port.clock(1_000 * i)
    hash.update(queryRawBytes(database, sql))
  })
  return hash.digest('hex')
}

let image: Uint8Array
let fresh: { before: string; said: string; after: string }
let restored: EmbeddedDatabase

/** Returns hashes of the state before the probe, the responses, and the state after it. */
function fingerprintProbe(database: EmbeddedDatabase) {
  database.reseed(7)
  return {
    before: hashDatabaseState(database),
    said: runProbe(database),
    after: hashDatabaseState(database),
  }
}

const seedSql =
  "create table seeded (id int primary key, v text); insert into seeded values (1, 'a')"

async function createDatabase(): Promise<EmbeddedDatabase> {
  const database = await bootPostgres(image)
  queryRawBytes(database, seedSql)
  database.snapshot()
  return database
}

beforeAll(async () => {
  image = await loadTestPostgresImage()
  const first = await createDatabase()
  fresh = fingerprintProbe(first)
  first.close()
  restored = await createDatabase()
})

test('creates byte-identical databases, before and after the probe', async () => {
  const second = await createDatabase()
  expect(fingerprintProbe(second)).toEqual(fresh)
  second.close()
})

test('matches a new database after each of twenty restores', () => {
  for (let i = 0; i < 20; i++) {
    expect(restored.restore()).toBe(true)
    expect(fingerprintProbe(restored)).toEqual(fresh)
  }
})

test('matches a new database after a reset to the image', async () => {
  const database = await bootPostgres(image)
  const first = hashDatabaseState(database)
  queryRawBytes(database, 'create table seeded (other text)')
  database.snapshot()
  database.reseed(3)
  runProbe(database)
  expect(database.resetToImage()).toBe(true)
  expect(hashDatabaseState(database)).toBe(first)
  queryRawBytes(database, seedSql)
  database.snapshot()
  expect(fingerprintProbe(database)).toEqual(fresh)
  expect(database.restore()).toBe(true)
  expect(fingerprintProbe(database)).toEqual(fresh)
  database.close()
})

test('gives different probe responses for a different seed', () => {
  restored.restore()
  restored.reseed(8)
  expect(queryPrintableText(restored, 'select 1 as one')).toContain('one')
  expect(runProbe(restored)).not.toBe(fresh.said)
})

test('restores a backend that has terminated', () => {
  restored.restore()
  queryRawBytes(restored, 'create table t (a int)')
  expect(() => queryRawBytes(restored, 'copy t from stdin')).toThrow()
  expect(restored.fatal).toContain('exit')
  expect(() => queryRawBytes(restored, 'select 1')).toThrow()
  expect(restored.restore()).toBe(true)
  expect(restored.fatal).toBeNull()
  expect(fingerprintProbe(restored)).toEqual(fresh)
})

test('restores an instance in which a library was loaded after the snapshot', async () => {
  const database = await createDatabase()
  database.port.clock(5_000)
  expect(queryPrintableText(database, "load 'pgoutput'")).not.toContain('ERROR')
  expect(database.restore()).toBe(true)
  // The libraries that the probe loads now have other addresses, which SQL cannot observe.
  expect(fingerprintProbe(database)).toMatchObject({ before: fresh.before, said: fresh.said })
  database.close()
})

test('restores moderate memory growth and rebuilds after excessive growth', async () => {
  const database = await createDatabase()
  const sizeBytes = () => database.instance!.module.HEAPU8.length
  const grow = (times: number) =>
    queryPrintableText(
      database,
      `select length(string_agg(repeat('x', 1000000), '')) from generate_series(1, ${times})`,
    )
  const initialBytes = sizeBytes()
  expect(grow(60)).toContain('60000000')
  expect(sizeBytes()).toBeGreaterThan(initialBytes)
  expect(database.restore()).toBe(true)
  expect(fingerprintProbe(database)).toEqual(fresh)
  database.restore()
  expect(grow(150)).toContain('150000000')
  expect(database.restore()).toBe(false)
  await database.rebuild()
  expect(sizeBytes()).toBe(initialBytes)
  expect(fingerprintProbe(database)).toEqual(fresh)
  database.close()
})

test('gives each database in a thread its own clock and randomness', async () => {
  const other = await createDatabase()
  restored.restore()
  restored.reseed(1)
  other.reseed(2)
  const query = (database: EmbeddedDatabase, timeUs: number) => {
    database.port.clock(timeUs)
    return queryPrintableText(database, 'select clock_timestamp(), random(), gen_random_uuid()')
  }
  const interleaved = [
    query(restored, 1),
    query(other, 2_000_001),
    query(restored, 3),
    query(other, 4),
  ]
  restored.restore()
  restored.reseed(1)
  other.restore()
  other.reseed(2)
  const sequential = [
    query(restored, 1),
    query(restored, 3),
    query(other, 2_000_001),
    query(other, 4),
  ]
  expect([interleaved[0], interleaved[2], interleaved[1], interleaved[3]]).toEqual(sequential)
  expect(interleaved[1]).toContain('2026-01-01 00:00:02.000001+00')
  other.close()
})

test('leaves globals unchanged', async () => {
  const crypto = createRequire(import.meta.url)('node:crypto') as Record<string, unknown>
  const before = [
    Date.now,
    webAssemblyApi.instantiate,
    crypto.randomFillSync,
    performance.now,
    Math.random,
  ]
  const booting = bootPostgres(image)
  // This also holds during boot, because other code runs concurrently.
  expect([Date.now, webAssemblyApi.instantiate, crypto.randomFillSync]).toEqual(before.slice(0, 3))
  ;(await booting).close()
  expect([
    Date.now,
    webAssemblyApi.instantiate,
    crypto.randomFillSync,
    performance.now,
    Math.random,
  ]).toEqual(before)
})

test("contains Orrery's functions and no template databases", () => {
  restored.restore()
  expect(
    queryPrintableText(restored, 'select string_agg(datname, $$,$$) from pg_database'),
  ).toContain('|postgresC')
  expect(queryPrintableText(restored, "select 'orrery.install()'::regprocedure")).toContain(
    '|orrery.install()C',
  )
})
