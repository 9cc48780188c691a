// This file stands for the customers' browsers and their login.
import { sign } from 'hono/jwt'
import { handle, sleep } from 'orrery'
import { tokenSecret } from '../lib/secrets.ts'

interface Purchase {
  customerId: string
  productId: string
  quantity: number
  coupon?: string
  paymentMethod: string
  /** The checkout page keeps this random value until it gets an answer other than 5xx. */
  key: string
}

async function signIn(customerId: string): Promise<Record<string, string>> {
  const claims = { sub: customerId, aud: 'shop', exp: Math.floor(Date.now() / 1_000) + 900 }
  return { authorization: `Bearer ${await sign(claims, tokenSecret, 'HS256')}` }
}

async function send(method: string, path: string, headers: Record<string, string>, json?: object) {
  const request = { method, headers, body: json && JSON.stringify(json) }
  for (let attempt = 1; attempt <= 3; attempt++) {
    if (attempt > 1) await sleep(100 * 2 ** attempt + Math.random() * 100)
    try {
      const signal = AbortSignal.timeout(1_200)
      const response = await fetch(`${process.env.GATEWAY_URL}${path}`, { ...request, signal })
      const body = await response.json()
      if (response.status < 500) return body
    } catch (error) {
      console.warn(`${method} ${path} got no response: ${error}`)
    }
  }
  throw new Error(`${method} ${path} failed three times.`)
}

handle('buy', async ({ customerId, productId, quantity, coupon, paymentMethod, key }: Purchase) => {
  const session = await signIn(customerId)
  await send('GET', `/products/${productId}`, {})
  const cart = await send('PUT', `/cart/${productId}`, session, { quantity, coupon })
  if (cart.error) return cart
  const checkout = { revision: cart.revision, paymentMethod, address: `Locker ${customerId}` }
  return send('POST', '/orders', { ...session, 'idempotency-key': key }, checkout)
})

handle('listOrders', async ({ customerId }: { customerId: string }) => {
  return send('GET', '/orders', await signIn(customerId))
})
