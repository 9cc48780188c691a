import { always, type RequestRules, type Run, sometimes, type Witness } from 'orrery'

/** The checks ignore a request that you add with Send unless it is valid. */
export const requestRules: RequestRules = {
  placeOrder: {
    isValid: ({ body: { id, amountCents } }) =>
      typeof id === 'string' &&
      id !== '' &&
      Number.isInteger(amountCents) &&
      amountCents >= 1 &&
      amountCents <= 100_000_000,
    identify: ({ body }) => body.id,
  },
}

function listCharges(run: Run, orderId: string) {
  return run.table('payments', 'charges').filter((row) => row.order_id === orderId)
}

function findDuplicateCharges(run: Run): Witness[] {
  return run.requests().flatMap(({ event, payload }) => {
    const count = listCharges(run, payload.id).length
    if (count <= 1) return []
    return { event, subject: payload.id, because: `${payload.id} was charged ${count} times` }
  })
}

function findMissingCharges(run: Run): Witness[] {
  return run.requests().flatMap(({ event, outcome, payload: { id, amountCents } }) => {
    const amounts = listCharges(run, id).map((row) => row.amount_cents)
    if (outcome !== 'ok' || amounts.includes(amountCents)) return []
    const because = `${id} was charged ${amounts[0] ?? 0} cents, not ${amountCents}`
    return { event, subject: id, because }
  })
}

function findFailedOrders(run: Run): Witness[] {
  return run
    .requests()
    .filter(({ outcome }) => outcome !== 'ok')
    .map(({ event, outcome, payload }) => ({
      event,
      subject: payload.id,
      because: `the outcome of ${payload.id} is "${outcome}" instead of "ok"`,
    }))
}

function findTimeouts(run: Run): Witness[] {
  return run
    .calls('payments', 'charge')
    .filter(({ outcome }) => outcome === 'timeout')
    .map(({ event, payload }) => ({ event, because: `the call for ${payload.orderId} timed out` }))
}

/** An outage can outlast the retries of checkout, and the customers do not retry at all. */
function canRetriesHideFaults(run: Run): boolean {
  const hasOutage = ['crash', 'pause', 'partition'].some((kind) => run.events(kind).length > 0)
  const affectedByDrops = run.events('drop').flatMap(({ instance, peer }) => [instance, peer])
  return !hasOutage && !affectedByDrops.includes('customers')
}

export default [
  // An `always` check returns its violations, so it passes if the list is empty. An invariant
  // must also hold under every fault that `orrery verify` adds.
  always('no order is charged twice', findDuplicateCharges, {
    id: 'no-duplicate-charge',
    role: 'invariant',
  }),
  always('every confirmed order is charged its amount', findMissingCharges, {
    id: 'confirmed-orders-charged',
    role: 'invariant',
  }),

  // Without this check, a design that rejects every order would pass.
  always('every order succeeds', findFailedOrders, {
    id: 'no-failed-orders',
    role: 'performance',
    cannotJudge: ['repeats'],
    when: canRetriesHideFaults,
  }),

  // A `sometimes` check confirms that the scenario reaches the case that you want to test.
  sometimes('a charge times out', findTimeouts, { id: 'charge-timeout', role: 'demonstration' }),
]
