import { db, handle } from 'orrery'

await db.migrate(`
  create table shows (id int primary key, seats int not null, sold int not null default 0);
  create table tickets (show int, key text, seat int not null)`)

handle('open', async ({ show, seats }) => {
  await db.query('insert into shows values ($1, $2) on conflict do nothing', [show, seats])
  return {}
})

// This is not idempotent yet: a retry would buy a second seat.
handle('buy', ({ key, show }) =>
  db.transaction(async (tx) => {
    const { rows } = await tx.query(
      'update shows set sold = sold + 1 where id = $1 and sold < seats returning sold',
      [show],
    )
    if (rows.length === 0) return { seat: null }
    await tx.query('insert into tickets values ($1, $2, $3)', [show, key, rows[0].sold])
    return { seat: rows[0].sold }
  }),
)

handle('ticket', async ({ key, show }) => {
  const { rows } = await db.query('select seat from tickets where show = $1 and key = $2', [
    show,
    key,
  ])
  return { seat: rows[0]?.seat ?? null }
})

handle('sales', async ({ show }) => {
  const { rows } = await db.query('select key, seat from tickets where show = $1', [show])
  return rows
})
