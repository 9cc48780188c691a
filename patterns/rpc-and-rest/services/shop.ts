import { Code, ConnectError, createClient } from '@connectrpc/connect'
import { createConnectTransport } from '@connectrpc/connect-node'
import { serve } from '@hono/node-server'
import { type Context, Hono } from 'hono'
import { bodyLimit } from 'hono/body-limit'
import { HTTPException } from 'hono/http-exception'
import { Bank } from './proto/bank_pb.ts'

type Order = { id: string; account: number; cents: number }

// The stub looks like a local object, but each method encodes
// its argument and waits for a remote response until a deadline.
const transport = createConnectTransport({
  baseUrl: process.env.BANK_URL!,
  httpVersion: '1.1',
  defaultTimeoutMs: 300,
})
const bank = createClient(Bank, transport)

const app = new Hono()
app.use(bodyLimit({ maxSize: 16_384 }))

// After a timeout, the bank may or may not have moved the money.
app.post('/checkout', async (c) => {
  const { id, account, cents } = await readOrder(c)
  await bank.transfer({ from: account, to: 1, cents, id })
  return c.body(null, 204)
})

// The loop runs as the messages arrive. It throws if the stream
// breaks, so a partial sum never looks complete.
app.get('/revenue', async (c) => {
  const credits = bank.listCredits({ account: 1 }, { timeoutMs: 500 })
  let cents = 0
  for await (const credit of credits) cents += credit.cents
  return c.json({ cents })
})

// The status code says whose fault a failed call is.
app.onError((error, c) => {
  if (error instanceof HTTPException) return error.getResponse()
  const { code, rawMessage } = ConnectError.from(error)
  if (code === Code.InvalidArgument || code === Code.NotFound) return c.text(rawMessage, 422)
  if (code === Code.AlreadyExists) return c.text(rawMessage, 409)
  console.error(error)
  if (code === Code.DeadlineExceeded) return c.text('The bank did not answer in time.', 504)
  return c.text('The request failed.', error instanceof ConnectError ? 502 : 500)
})

// In production, take the account from the user's session and the
// amount from the cart, and show the revenue only to the staff.
async function readOrder(c: Context): Promise<Order> {
  const { id, account, cents } = ((await c.req.json().catch(() => null)) ?? {}) as Order
  const hasNumbers = [account, cents].every((it) => Number.isInteger(it) && it > 0 && it < 2 ** 32)
  if (typeof id === 'string' && hasNumbers) return { id, account, cents }
  throw new HTTPException(400, { message: 'Send an ID, an account, and an amount in cents.' })
}

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
