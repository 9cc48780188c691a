/** Finishes rides and charges them in the background. */
import { call, db, every, log } from 'orrery'
import { fareCents } from './model.ts'
import './rides.ts'

// The finished rides that are not paid yet serve as the outbox.
await db.migrate(`
  alter table rides add column paid boolean not null default false;
  create index on rides (id) where status = 'finished' and not paid`)

/** One commit frees the driver and makes the fare due. */
export async function finishRide(ride: string): Promise<void> {
  await db.query("update rides set status = 'finished' where id = $1 and status = 'active'", [ride])
}

// Every instance runs this loop, and a crash can interrupt it.
// The ride ID is the payment key, so a repeated charge is ignored.
every(1000, async () => {
  try {
    const { rows } = await db.query(
      "select id, rider from rides where status = 'finished' and not paid limit 40",
    )
    if (rows.length === 0) return
    await Promise.all(
      rows.map(({ id, rider }) => {
        const charge = { key: id, customer: rider, cents: fareCents }
        return call('payments', 'charge', charge, { timeoutMs: 800 })
      }),
    )
    const ids = rows.map(({ id }) => id)
    await db.query('update rides set paid = true where id = any($1) and not paid', [ids])
  } catch (error) {
    log('Billing will retry:', (error as Error).message)
  }
})
