/** The table of rides, and the requests that only read it. */
import { db, handle } from 'orrery'
import { fareCents, feeCents } from './model.ts'

await db.migrate(`
  create table rides (
    id text primary key, rider text not null, driver int not null,
    status text not null default 'active');
  create index on rides (driver)`)

handle('receipt', async ({ ride }: { ride: string }) => {
  const { rows } = await db.query('select rider, driver, status from rides where id = $1', [ride])
  return rows.length === 0 ? null : { ...rows[0], cents: fareCents }
})

// Earnings are derived from the rides, so no retry can count a
// ride twice.
handle('earnings', async ({ driver }: { driver: number }) => {
  const sql = "select count(*)::int from rides where driver = $1 and status = 'finished'"
  const { rows } = await db.query(sql, [driver])
  return { cents: rows[0].count * (fareCents - feeCents) }
})

export async function readBusyDrivers(drivers: number[]): Promise<number[]> {
  const sql = "select driver from rides where driver = any($1) and status = 'active'"
  const { rows } = await db.query(sql, [drivers])
  return rows.map(({ driver }) => driver)
}
