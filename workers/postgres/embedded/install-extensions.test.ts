// @module-tag slow
/** A service can create every supported extension, and extensions survive a restore. */
import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { EmbeddedDatabaseActorState } from '../../../app/simulation/postgres/embedded/simulated-database.ts'
import { DbSession } from '../../../app/simulation/postgres/session-types.ts'
import { allowExtensionsSql } from '../../../app/simulation/postgres/sql/roles.ts'
import {
  findPgExtensionBundles,
  pgExtensionBundles,
} from '../../../app/simulation/postgres/sql/supported-extensions.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { hashDatabaseState, loadTestPostgresImage } from './test-fixtures.ts'
import { TestDatabaseScheduler } from './test-scheduler.ts'

const orderSession = new DbSession('order', 'order')
const extensionNames = ['citext', 'pg_trgm', 'pgcrypto', 'uuid-ossp']
const migration = extensionNames.map((name) => `create extension "${name}";`).join('')
let database: EmbeddedDatabase
let scheduler: TestDatabaseScheduler
let state: EmbeddedDatabaseActorState

/** Boots a database, installs the bundles, and applies a service's migration. */
async function openDatabase(bundles: readonly string[], sql: string) {
  const newDatabase = await bootPostgres(await loadTestPostgresImage())
  for (const bundle of bundles) newDatabase.addExtension(bundle)
  const newScheduler = new TestDatabaseScheduler(newDatabase)
  return {
    newDatabase,
    timeline: newScheduler,
    prepared: newScheduler.prepare(newDatabase, { order: sql }),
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
    scheduler.restart(database, state)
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

test('produces byte-identical databases from the same steps', async () => {
  scheduler.restart(database, state)
  const {
    newDatabase,
    timeline: newScheduler,
    prepared,
  } = await openDatabase(findPgExtensionBundles(migration), migration)
  newScheduler.restart(newDatabase, prepared)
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
  })
  newScheduler.actor.createRoles()
  newScheduler.actor.connection.queryAsOwner(allowExtensionsSql)
  const stock = new DbSession('stock', 'stock')
  for (const session of [orderSession, stock]) {
    expect(newScheduler.query(session, 'create extension if not exists citext')).toEqual([])
    expect(newScheduler.query(session, 'create table names (name citext)')).toEqual([])
  }
  newDatabase.close()
})

test('explains why an extension is not available', () => {
  scheduler.restart(database, state)
  expect(scheduler.query(orderSession, 'create extension postgis')).toBe(
    `0A000 extension "postgis" is not available: only extensions that ship with PostgreSQL are supported, such as pgcrypto, citext, hstore, and pg_trgm`,
  )
  expect(scheduler.query(orderSession, 'create extension hstore')).toContain(
    'write `create extension`',
  )
})
