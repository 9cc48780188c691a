/** Extensions: each that is promised can be created, by a service, and is there after a restore. */
import { createHash } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { ActorState } from '../../../app/postgres/embedded/actor.ts'
import { bundlesIn, extensionBundles } from '../../../app/postgres/embedded/extensions.ts'
import { Session } from '../../../app/postgres/job.ts'
import { allowExtensionsSql } from '../../../app/postgres/sql/roles.ts'
import { bootPostgres, type Database } from './database.ts'
import { stateHash, testImage } from './test-fixtures.ts'
import { Timeline } from './test-scheduler.ts'

const one = new Session('order', 'order')
const used = ['citext', 'pg_trgm', 'pgcrypto', 'uuid-ossp']
const migration = used.map((name) => `create extension "${name}";`).join('')
let database: Database
let time: Timeline
let state: ActorState

/** A Postgres with bundles ready, and a service's migration executed. */
async function opened(bundles: readonly string[], sql: string) {
  const made = await bootPostgres(await testImage())
  for (const bundle of bundles) made.addExtension(bundle)
  const timeline = new Timeline(made)
  return { made, timeline, prepared: timeline.prepared(made, { order: sql }) }
}

beforeAll(async () => {
  const { made, timeline, prepared } = await opened(bundlesIn(migration), migration)
  database = made
  time = timeline
  state = prepared
})
afterAll(() => database.close())

test('extensions: what code creates is found, however it is written', () => {
  const code = `db.migrate('create extension if not exists "uuid-ossp"; CREATE EXTENSION citext')
    db.query("create extension \\"earthdistance\\"") // create extension postgis`
  expect(bundlesIn(code)).toEqual(['citext', 'cube', 'earthdistance', 'uuid-ossp'])
})

test('extensions: they do their work, and the same after a restore', () => {
  const ask = () => {
    time.restart(database, state)
    return time.ask(
      one,
      `select 'ADA'::citext = 'ada' as citext, similarity('orrery', 'orrerie')::text as trgm,
        encode(digest('a', 'sha256'), 'hex') as digest, crypt('pw', gen_salt('bf', 4)) as salted,
        uuid_generate_v4()::text as uuid`,
    )
  }
  const first = ask()
  expect(first).toMatchObject([
    {
      citext: true,
      trgm: '0.5',
      digest: createHash('sha256').update('a').digest('hex'),
    },
  ])
  // Salts and UUIDs follow the seed.
  expect(ask()).toEqual(first)
})

test('extensions: two databases made alike are the same to the byte', async () => {
  time.restart(database, state)
  const { made, timeline, prepared } = await opened(bundlesIn(migration), migration)
  timeline.restart(made, prepared)
  expect(stateHash(made)).toBe(stateHash(database))
  // As is one that had to be made anew.
  await made.rebuild()
  made.reseed(1)
  expect(stateHash(made)).toBe(stateHash(database))
  made.close()
})

test('extensions: all that Postgres brings can be created by a service', async () => {
  const folder = path.dirname(createRequire(import.meta.url).resolve('@electric-sql/pglite'))
  const shipped = readdirSync(folder).filter((name) => name.endsWith('.tar.gz'))
  const withoutSql = ['auto_explain', 'passwordcheck', 'pg_overexplain']
  const bundles = new Set([...extensionBundles.values()].flat())
  expect([...bundles, ...withoutSql].sort()).toEqual(
    shipped.map((name) => name.slice(0, -'.tar.gz'.length)).sort(),
  )
  const sql = [...extensionBundles.keys()].map((name) => `create extension "${name}"`).join(';')
  const { made, timeline } = await opened([...bundles].sort(), sql)
  expect(timeline.ask(one, 'select count(*) from pg_extension')).toEqual([
    { count: extensionBundles.size + 1 },
  ])
  made.close()
})

test('extensions: services that share a database share them', async () => {
  const made = await bootPostgres(await testImage())
  made.addExtension('citext')
  const timeline = new Timeline(made, { isShared: true, services: ['order', 'stock'] })
  timeline.actor.admit()
  timeline.actor.connection.ask(allowExtensionsSql)
  const stock = new Session('stock', 'stock')
  for (const session of [one, stock]) {
    expect(timeline.ask(session, 'create extension if not exists citext')).toEqual([])
    expect(timeline.ask(session, 'create table names (name citext)')).toEqual([])
  }
  made.close()
})

test('extensions: what is not there is said, with what is', () => {
  time.restart(database, state)
  expect(time.ask(one, 'create extension postgis')).toBe(
    `0A000 extension "postgis" is not available: only Postgres' own extensions are here, such as pgcrypto, citext, hstore and pg_trgm`,
  )
  expect(time.ask(one, 'create extension hstore')).toContain('write out `create extension`')
})
