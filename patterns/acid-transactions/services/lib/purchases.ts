import type { Context } from 'hono'
import { DatabaseError } from 'pg'
import { sampleShows } from '../simulation/sample-data.ts'
import { pool } from './transaction.ts'

export interface Purchase {
  /** The client chooses the ID, which also identifies the ticket. */
  id: string
  show: string
}

/** Resolves with the seats left after the sale, or null if sold out. */
type Sell = (purchase: Purchase) => Promise<number | null>

export const ticketSchema = `
  create table shows (
    id text primary key,
    seats integer not null check (seats >= 0)
  );
  create table tickets (
    id text primary key,
    show text not null references shows,
    price integer not null
  );
  ${sampleShows};
`

export async function fetchPrice(purchase: Purchase): Promise<number> {
  const response = await fetch(`${process.env.PRICING_URL}/quotes`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(purchase),
    signal: AbortSignal.timeout(500),
  })
  const body = await response.text()
  if (!response.ok) throw new Error(`Pricing responded with ${response.status}.`)
  return JSON.parse(body).price
}

/** Runs `sell`. A repeated purchase is confirmed without a second ticket. */
export async function respond(c: Context, sell: Sell): Promise<Response> {
  const { id, show } = (await c.req.json<Purchase>().catch(() => null)) ?? {}
  if (typeof id !== 'string' || typeof show !== 'string') {
    return c.json({ error: 'A purchase needs an id and a show.' }, 400)
  }
  try {
    if ((await sell({ id, show })) !== null) return c.json({ status: 'sold' }, 201)
  } catch (error) {
    // A repeated purchase violates the primary key and rolls back.
    if (!(error instanceof DatabaseError && error.constraint === 'tickets_pkey')) throw error
  }
  // An earlier request with this ID may have bought a seat.
  const { rows } = await pool.query(
    'select (select show from tickets where id = $1) as bought from shows where id = $2',
    [id, show],
  )
  if (rows.length === 0) return c.json({ error: 'The show does not exist.' }, 404)
  if (rows[0].bought === null) return c.json({ status: 'sold out' }, 409)
  if (rows[0].bought === show) return c.json({ status: 'sold' })
  return c.json({ error: 'The ID belongs to a ticket for another show. Use a new ID.' }, 422)
}
