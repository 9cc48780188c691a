/** An API for the lab of `orrery new --template api`. */
import { design, pool, serve, transaction } from './connections.mjs'

await pool.query(`
  create table if not exists accounts (id text primary key, cents int);
  create table if not exists transfers (request_id text, source text, target text, cents int);
  create table if not exists requests (id text primary key);
  insert into accounts select 'acct_' || n, 100 from generate_series(1, 3) n
  on conflict do nothing`)

async function transfer(db, id, { source, target, cents }) {
  const claim = await db.query('insert into requests values ($1) on conflict do nothing', [id])
  if (claim.rowCount === 0 && design !== 'no-deduplication') return
  await db.query('insert into transfers values ($1, $2, $3, $4)', [id, source, target, cents])
  const lock = design === 'no-lock' ? '' : 'for update'
  const { rows } = await db.query(`select * from accounts order by id ${lock}`)
  if (rows.find((account) => account.id === source).cents < cents) {
    if (design === 'commit-refusal') await db.query('commit')
    throw Object.assign(new Error('The balance is too low.'), { status: 422 })
  }
  for (const account of rows.filter((it) => [source, target].includes(it.id))) {
    const balance = account.cents + (account.id === source ? -cents : cents)
    await db.query('update accounts set cents = $2 where id = $1', [account.id, balance])
  }
}

serve(async (body, request) => {
  await transaction((db) => transfer(db, request.headers['idempotency-key'], body))
  return [201, {}]
})
