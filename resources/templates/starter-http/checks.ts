import { always, type RequestRules, type Run, sometimes, type Witness } from 'orrery'

/** The checks ignore a request that you add with Send unless it is valid. */
export const requestRules: RequestRules = {
  'POST /orders': {
    isValid: ({ body: { id, amountCents } }) =>
      typeof id === 'string' &&
      id !== '' &&
      Number.isInteger(amountCents) &&
      amountCents >= 1 &&
      amountCents <= 100_000_000,
    identify: ({ body }) => body.id,
  },
}

/** Returns each order with the status of its response and the amounts that it was charged. */
function listOrders(run: Run) {
  const charges = run.table('payments', 'charges')
  return run.requests().map(({ event, http }) => {
    const { id, amountCents } = http!.request.json
    const amounts = charges.filter((row) => row.order_id === id).map((row) => row.amount_cents)
    const { status } = http!
    const isConfirmed = status !== undefined && status >= 200 && status < 300
    return { event, id, amountCents, amounts, status, isConfirmed }
  })
}

function findDuplicateCharges(run: Run): Witness[] {
  return listOrders(run)
    .filter(({ amounts }) => amounts.length > 1)
    .map(({ event, id, amounts }) => ({
      event,
      subject: id,
      because: `${id} was charged ${amounts.length} times`,
    }))
}

function findMissingCharges(run: Run): Witness[] {
  return listOrders(run)
    .filter(
      ({ isConfirmed, amounts, amountCents }) => isConfirmed && !amounts.includes(amountCents),
    )
    .map(({ event, id, amounts, amountCents }) => ({
      event,
      subject: id,
      because: `${id} was charged ${amounts[0] ?? 0} cents, not ${amountCents}`,
    }))
}

function findFailedOrders(run: Run): Witness[] {
  return listOrders(run)
    .filter(({ isConfirmed }) => !isConfirmed)
    .map(({ event, id, status }) => ({
      event,
      subject: id,
      because: `${id} got ${status ?? 'no response'} instead of a 2xx status`,
    }))
}

function findTimeouts(run: Run): Witness[] {
  return run
    .calls('payments', 'POST /charges')
    .filter(({ outcome }) => outcome === 'timeout')
    .map(({ event, http }) => ({
      event,
      because: `the request for ${http!.request.json.orderId} timed out`,
    }))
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
