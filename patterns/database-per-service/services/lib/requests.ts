import type { Context } from 'hono'
import { HTTPException } from 'hono/http-exception'
import type { Order } from './contract.ts'

const isText = (value: unknown): boolean =>
  typeof value === 'string' && value.length > 0 && value.length <= 200

// The length limit keeps each event small enough for the broker.
// A constraint of the table rejects an amount that is not positive.
export async function readOrder(c: Context): Promise<Order> {
  const { id, item, amount } = ((await c.req.json().catch(() => null)) ?? {}) as Order
  if (isText(id) && isText(item) && Number.isInteger(amount)) return { id, item, amount }
  const error = 'Send an ID, an item, and an amount.'
  throw new HTTPException(400, { res: Response.json({ error }) })
}
