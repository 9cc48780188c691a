/** The tables, and the handlers other than `buy`. */
import { db, handle } from 'orrery'

export interface Order {
  key: string
  show: number
}

await db.migrate(`
  create table shows (id int primary key, seats int not null, sold int not null default 0);
  create table tickets (show int, key text, seat int not null, primary key (show, key))`)

export async function findTicket({ key, show }: Order): Promise<{ seat: number | null }> {
  const sql = 'select seat from tickets where show = $1 and key = $2'
  const { rows } = await db.query(sql, [show, key])
  return { seat: rows[0]?.seat ?? null }
}

handle('open', async ({ show, seats }) => {
  await db.query('insert into shows values ($1, $2) on conflict do nothing', [show, seats])
  return {}
})

handle('ticket', findTicket)

handle('sales', async ({ show }) => {
  const { rows } = await db.query('select key, seat from tickets where show = $1', [show])
  return rows
})
