/** A receiver for the lab of `orrery new --template webhook`. */
import { setTimeout as sleep } from 'node:timers/promises'
import { design, pool, serve, transaction } from './connections.mjs'

const createTables = () =>
  pool.query(`
    create table if not exists events (id text primary key);
    create table if not exists credits (event_id text);
    create table if not exists accounts (id text primary key, version int)`)

const claim = async (db, { id }) =>
  (await db.query('insert into events values ($1) on conflict do nothing', [id])).rowCount === 1

async function apply(db, { id, account, version }) {
  await db.query('insert into credits values ($1)', [id])
  const guard = design === 'last-arrival-wins' ? '' : 'where accounts.version < $2'
  const sql = `insert into accounts values ($1, $2) on conflict (id) do update set version = $2`
  await db.query(`${sql} ${guard}`, [account, version])
}

const applyOnce = (event) => transaction(async (db) => (await claim(db, event)) && apply(db, event))

let tables
const designs = {
  'check-first': (event) =>
    transaction(async (db) => {
      if ((await db.query('select from events where id = $1', [event.id])).rowCount > 0) return
      await claim(db, event)
      await apply(db, event)
    }),
  'claim-alone': async (event) => (await claim(pool, event)) && apply(pool, event),
  'respond-first': async (event) => void applyOnce(event),
  'connect-late': async (event) => {
    tables ??= sleep(300).then(createTables)
    void tables.then(() => applyOnce(event))
  },
  'other-database': async ({ id }) => console.log(`received ${id}`),
}

if (!['connect-late', 'other-database'].includes(design)) await createTables()

serve(async (event, request) => {
  if (request.url !== '/webhook') return [404, {}]
  await (designs[design] ?? applyOnce)(event)
  return [200, {}]
})
