/** A payment provider. It never crashes, and the judge reads the changes to its `state`. */
import { handle, random, sleep, state } from 'orrery'

export interface Charge {
  key: string
  customer: string
  cents: number
}

export interface PaymentResult {
  status: 'charged' | 'refunded'
}

const payments = new Map<string, { charge?: Charge; status: PaymentResult['status'] }>()

function requireKey(key: unknown): void {
  if (typeof key !== 'string' || key === '' || key.length > 100)
    throw new Error('key must be a string of 1 to 100 characters.')
}

handle('charge', async (charge: Charge): Promise<PaymentResult> => {
  const { key, customer, cents } = charge
  requireKey(key)
  if (typeof customer !== 'string') throw new Error('customer must be a string.')
  if (!Number.isSafeInteger(cents) || cents <= 0)
    throw new Error('cents must be a positive integer.')
  await sleep(random.integer(40, 80))
  if (!payments.has(key)) {
    payments.set(key, { charge, status: 'charged' })
    state.charge = { key, customer, cents }
  }
  const payment = payments.get(key)!
  if (payment.charge && (payment.charge.customer !== customer || payment.charge.cents !== cents))
    throw new Error(`The key ${key} was already used for a different charge.`)
  return { status: payment.status }
})

// A refund that overtakes its charge cancels that charge in advance.
handle('refund', async ({ key }: { key: string }): Promise<PaymentResult> => {
  requireKey(key)
  await sleep(random.integer(40, 80))
  payments.set(key, { ...payments.get(key), status: 'refunded' })
  state.refund = { key }
  return { status: 'refunded' }
})

handle('countCharges', ({ customer }: Pick<Charge, 'customer'>, { from }): number => {
  if (from !== 'users') throw new Error('Only the users can read their charges.')
  const own = [...payments.values()].filter(({ charge }) => charge?.customer === customer)
  return own.filter(({ status }) => status === 'charged').length
})
