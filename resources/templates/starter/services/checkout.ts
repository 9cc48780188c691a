import { CallError, call, handle, sleep } from 'orrery'

interface Order {
  id: string
  amountCents: number
}

const maxAttempts = 4

handle('placeOrder', async (order: Order) => {
  for (let attempt = 1; ; attempt++) {
    // A call that times out might have succeeded, so every attempt must send the same key.
    const idempotencyKey = order.id
    const charge = { idempotencyKey, orderId: order.id, amountCents: order.amountCents }
    try {
      const { rejected } = await call('payments', 'charge', charge, { timeoutMs: 200 })
      // A rejection is permanent. This error is not a CallError, so it is not retried.
      if (rejected) throw new Error(rejected)
      return { confirmed: order.id }
    } catch (error) {
      // After the last attempt, the order might still have been charged. The customer can send
      // the same order again without paying twice.
      if (!(error instanceof CallError) || attempt === maxAttempts) throw error
      // The delay doubles after each attempt, and jitter keeps clients from retrying together.
      await sleep(50 * 2 ** attempt * (0.5 + Math.random() / 2))
    }
  }
})
