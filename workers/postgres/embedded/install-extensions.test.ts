// @module-tag slow
/** A service can create every supported extension, and extensions survive a restore. */
import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { InitialDatabaseState } from '../../../app/simulation/postgres/prepared-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import {
  findPgExtensionBundles,
  pgExtensionBundles,
} from '../../../app/simulation/postgres/sql/supported-extensions.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { hashDatabaseState, loadTestPostgresImage } from './test-fixtures.ts'
import { getOutcome, TestDatabaseScheduler } from './test-scheduler.ts'

const orderSession = new DbSession('order', 'order')
const extensionNames = ['citext', 'pg_trgm', 'pgcrypto', 'uuid-ossp']
const migration = extensionNames.map((name) => `create extension "${name}";`).join('')
const usesExtensions = `encode(digest('a', 'md5'), 'hex') as digest, 'A'::citext = 'a' as citext,
  show_limit()::text as limit`
let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: InitialDatabaseState

/** Boots a database, installs the bundles, and applies a service's migration. */
async function openDatabase(bundles: readonly string[], sql: string) {
  const newDatabase = await bootPostgres(await loadTestPostgresImage())
  for (const bundle of bundles) newDatabase.addExtension(bundle)
  const newScheduler = new TestDatabaseScheduler(newDatabase)
  return {
    newDatabase,
    timeline: newScheduler,
    prepared: newScheduler.prepare({ order: sql }),
  }
}

beforeAll(async () => {
  const {
    newDatabase,
    timeline: newScheduler,
    prepared,
  } = await openDatabase(findPgExtensionBundles(migration), migration)
  database = newDatabase
  scheduler = newScheduler
  state = prepared
})
afterAll(() => database.close())

test('finds CREATE EXTENSION regardless of case, quoting, and escapes', () => {
  const code = `db.migrate('create extension if not exists "uuid-ossp"; CREATE EXTENSION citext')
    db.query("create extension \\"earthdistance\\"") // create extension postgis`
  expect(findPgExtensionBundles(code)).toEqual(['citext', 'cube', 'earthdistance', 'uuid-ossp'])
})

test('returns the same results from extension functions after a restore', () => {
  const query = () => {
    scheduler.restart(state)
    return scheduler.query(
      orderSession,
      `select 'ADA'::citext = 'ada' as citext, similarity('orrery', 'orrerie')::text as trgm,
        encode(digest('a', 'sha256'), 'hex') as digest, crypt('pw', gen_salt('bf', 4)) as salted,
        uuid_generate_v4()::text as uuid`,
    )
  }
  const first = query()
  expect(first).toMatchObject([
    {
      citext: true,
      trgm: '0.5',
      digest: createHash('sha256').update('a').digest('hex'),
    },
  ])
  // Salts and UUIDs depend only on the seed.
  expect(query()).toEqual(first)
})

test.each([
  ['loads an extension and then waits', `select ${usesExtensions}, pg_advisory_xact_lock(1)`],
  ['waits and then loads an extension', `select pg_advisory_xact_lock(1), ${usesExtensions}`],
])('resumes a backend that %s while another uses it', (_name, sql) => {
  scheduler.restart(state)
  const [holder, waiter, third] = [1, 2, 3].map((n) => new DbSession('order', `order#${n}`))
  scheduler.query(holder!, 'select pg_advisory_lock(1)')
  const waiting = scheduler.send(1, waiter!, sql)
  scheduler.send(2, third!, 'select set_limit(0.9)')
  const other = scheduler.send(3, third!, `select ${usesExtensions}`)
  scheduler.crash(10, holder!)
  scheduler.run()
  const common = { digest: createHash('md5').update('a').digest('hex'), citext: true }
  expect(getOutcome(waiting)).toMatchObject([{ ...common, limit: '0.3' }])
  expect(getOutcome(other)).toEqual([{ ...common, limit: '0.9' }])
  expect(waiting.executedMs).toBe(10)
})

test('resumes a backend that is the first to load a library', async () => {
  const { newDatabase, timeline } = await openDatabase(['hstore'], 'select 1')
  const sql = `do $$ begin
    create extension hstore; perform 'a=>1'::hstore -> 'a'; perform pg_sleep(1); end $$`
  const waiting = timeline.send(0, orderSession, sql)
  const other = timeline.send(
    1,
    orderSession,
    "select to_tsvector('english', 'cats')::text as words",
  )
  timeline.run()
  expect([waiting, other].map(getOutcome)).toEqual([[], [{ words: "'cat':1" }]])
  expect(timeline.query(orderSession, "select 'a=>1'::hstore -> 'a' as a")).toEqual([{ a: '1' }])
  newDatabase.close()
})

test('produces byte-identical databases from the same steps', async () => {
  scheduler.restart(state)
  const {
    newDatabase,
    timeline: newScheduler,
    prepared,
  } = await openDatabase(findPgExtensionBundles(migration), migration)
  newScheduler.restart(prepared)
  expect(hashDatabaseState(newDatabase)).toBe(hashDatabaseState(database))
  // A rebuilt database is also identical.
  await newDatabase.rebuild()
  newDatabase.reseed(1)
  expect(hashDatabaseState(newDatabase)).toBe(hashDatabaseState(database))
  newDatabase.close()
})

test('lets a service create every bundled extension', async () => {
  const folder = path.dirname(createRequire(import.meta.url).resolve('@electric-sql/pglite'))
  const shipped = readdirSync(folder).filter((name) => name.endsWith('.tar.gz'))
  const withoutSql = ['auto_explain', 'passwordcheck', 'pg_overexplain']
  const bundles = new Set([...pgExtensionBundles.values()].flat())
  expect([...bundles, ...withoutSql].sort()).toEqual(
    shipped.map((name) => name.slice(0, -'.tar.gz'.length)).sort(),
  )
  const sql = [...pgExtensionBundles.keys()].map((name) => `create extension "${name}"`).join(';')
  const { newDatabase, timeline: newScheduler } = await openDatabase([...bundles].sort(), sql)
  expect(newScheduler.query(orderSession, 'select count(*) from pg_extension')).toEqual([
    { count: pgExtensionBundles.size + 1 },
  ])
  newDatabase.close()
})

test('shares extensions between services that share a database', async () => {
  const newDatabase = await bootPostgres(await loadTestPostgresImage())
  newDatabase.addExtension('citext')
  const newScheduler = new TestDatabaseScheduler(newDatabase, {
    isShared: true,
    services: ['order', 'stock'],
    extensions: ['citext'],
  })
  newScheduler.prepare({})
  const stock = new DbSession('stock', 'stock')
  for (const session of [orderSession, stock]) {
    expect(newScheduler.query(session, 'create extension if not exists citext')).toEqual([])
    expect(newScheduler.query(session, 'create table names (name citext)')).toEqual([])
  }
  newDatabase.close()
})

test('explains why an extension is not available', () => {
  scheduler.restart(state)
  expect(scheduler.query(orderSession, 'create extension postgis')).toBe(
    `0A000 extension "postgis" is not available: only extensions that ship with PostgreSQL are supported, such as pgcrypto, citext, hstore, and pg_trgm`,
  )
  expect(scheduler.query(orderSession, 'create extension hstore')).toContain(
    'write `create extension`',
  )
})
