/** A hold is a key that expires. The database still decides who gets the seat. */
import { db } from 'orrery'
import { createClient } from 'redis'
import { findTicket, type Order } from './shows.ts'

type SeatRequest = Order & { seat: number }

const cache = createClient({
  url: 'redis://cache',
  // Without rejectInFlight, the timeout does not cover the reply.
  commandOptions: { timeout: 500, rejectInFlight: true },
})
cache.on('error', (error) => console.error('The cache is unavailable:', error.message))
// Without await, the service also starts while the cache is down.
cache.connect().catch(console.error)

await db.migrate('create unique index on tickets (show, seat)')

export async function hold({ key, show, seat }: SeatRequest) {
  const name = `hold:${show}:${seat}`
  const [, holder] = await cache.multi().set(name, key, { NX: true, PX: 2000 }).get(name).exec()
  if (holder !== key) return { held: false }
  const sql = 'select from tickets where show = $1 and seat = $2'
  return { held: (await db.query(sql, [show, seat])).rowCount === 0 }
}

export async function confirm({ key, show, seat }: SeatRequest) {
  if ((await cache.get(`hold:${show}:${seat}`)) === key) {
    const sql = 'insert into tickets values ($1, $2, $3) on conflict do nothing'
    await db.query(sql, [show, key, seat])
  }
  return findTicket({ key, show })
}
