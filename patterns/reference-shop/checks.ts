import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  formatMs,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isText = (value: unknown): boolean => typeof value === 'string' && value !== ''
const isBetween = (value: number, min: number, max: number): boolean =>
  Number.isInteger(value) && value >= min && value <= max

export const requestRules: RequestRules = {
  buy: {
    isValid: ({ body }) =>
      [body.customerId, body.paymentMethod, body.key].every(isText) &&
      ['lamp', 'mug', 'chair'].includes(body.productId) &&
      isBetween(body.quantity, 1, 100) &&
      (!body.coupon || (body.productId === 'lamp' && body.coupon in percentOff)),
    identify: ({ body }) => [body.customerId, body.key],
  },
  listOrders: { isValid: ({ body }) => isText(body.customerId) },
  'PUT /products/:id/price': { isValid: ({ body }) => isBetween(body.cents, 1, 1_000_000) },
}

interface Line {
  productId: string
  quantity: number
}

interface OrderRow {
  order_id: string
  customer_id: string
  status: string
  total_cents: number
  payment_method: string
  items: Line[]
}

const formatCents = (cents: number): string => `$${(cents / 100).toFixed(2)}`
const formatLines = (lines: readonly Line[]): string =>
  lines.map(({ productId, quantity }) => `${quantity} × ${productId}`).join(', ') || 'nothing'

const listOrders = (run: Run) => run.table<OrderRow>('ordering', 'orders')
const isConfirmed = ({ status }: OrderRow) => status === 'confirmed' || status === 'shipped'
const isCanceled = ({ status }: OrderRow) => status === 'declined' || status === 'sold-out'
const listRows = (run: Run, service: string, table: string, order: OrderRow) =>
  run.table(service, table).filter((row) => row.order_id === order.order_id)
const findPurchase = (run: Run, id: string): CallView | undefined =>
  run.requests('buy').find(({ result }) => result?.orderId === id)

/** Creates a test from a function that says what is wrong with one order, if anything is. */
function checkOrders(
  findProblem: (order: OrderRow, run: Run) => string | false,
  { showsCharges = false } = {},
) {
  return (run: Run): Witness[] =>
    listOrders(run).flatMap((order) => {
      const problem = findProblem(order, run)
      if (!problem) return []
      const subject = order.order_id
      const purchase = findPurchase(run, subject)
      const event = run
        .events('ack')
        .findLast(({ request }) => request === purchase?.request)?.event
      const because = `${subject} ${problem}`
      const related = run
        .calls('provider')
        .filter(({ request }) => showsCharges && request === purchase?.request)
        .slice(0, 6)
        .map((call) => call.event)
      return {
        event: related.at(-1) ?? event ?? purchase?.lastEvent,
        subject,
        because,
        related,
        isFinal: true,
      }
    })
}

export function findRepeatedOrders(run: Run): Witness[] {
  const purchases = run.requests('buy')
  return [...new Set(purchases.map(({ payload }) => payload.customerId))].flatMap((subject) => {
    const own = purchases.filter(({ payload }) => payload.customerId === subject)
    const orders = listOrders(run).filter((order) => order.customer_id === subject)
    if (orders.length <= own.length) return []
    const because = `${subject} has ${orders.length} orders; expected at most ${own.length}, one for each checkout`
    return { event: own.at(-1)!.lastEvent, subject, because }
  })
}

function findLostOrders(run: Run): Witness[] {
  return run.calls('gateway', 'POST /orders').flatMap(({ http, lastEvent }) => {
    if (http === undefined || Math.floor((http.status ?? 0) / 100) !== 2) return []
    const subject = http.response!.json.orderId
    const { totalCents } = run
      .calls('gateway', 'PUT /cart/:id')
      .map((call) => call.http?.response?.json)
      .find((cart) => cart?.revision === http.request.json.revision)
    const order = listOrders(run).find((row) => row.order_id === subject)
    if (order && order.total_cents === totalCents) return []
    const stored = order ? `costs ${formatCents(order.total_cents)}` : 'does not exist'
    const because = `${subject} ${stored}; expected an order of ${formatCents(totalCents)}`
    return { event: lastEvent, subject, because }
  })
}

export const findWrongCharges = checkOrders(
  (order, run) => {
    const charges = listRows(run, 'provider', 'charges', order)
    const cents = charges.reduce((sum, row) => sum + (row.status === 'charged' ? row.cents : 0), 0)
    const expected = isCanceled(order) ? 0 : order.total_cents
    if (cents === expected || (cents === 0 && !isConfirmed(order))) return false
    return `is ${order.status} and was charged ${formatCents(cents)}; expected ${formatCents(expected)}`
  },
  { showsCharges: true },
)

/** These include the incident's limit. The table is not read, because an answer can change it. */
const percentOff: Record<string, number> = { AGAIN: 75, BRIGHT: 25 }

export function findWrongPrices(run: Run): Witness[] {
  return run.calls('provider').flatMap(({ http, request, event }) => {
    const purchase = run.requests('buy').find((call) => call.request === request)
    if (!purchase || !http) return []
    const { productId, quantity, coupon } = purchase.payload
    const product = run.table('catalog', 'products').find((row) => row.product_id === productId)!
    const expected = (quantity * product.cents * (100 - (percentOff[coupon] ?? 0))) / 100
    const { orderId: subject, cents } = http.request.json
    if (cents === expected) return []
    const discount = percentOff[coupon]
      ? ` with the coupon ${coupon} (${percentOff[coupon]}% off)`
      : ''
    const because = `the charge for ${subject} is ${formatCents(cents)}; expected ${formatCents(expected)}${discount}`
    return { event, subject, because, requirement: coupon ? 'with-coupon' : 'without-coupon' }
  })
}

export const findUnfinishedOrders = checkOrders((order, run) => {
  const events = run.table('inventory', 'stock_events')
  const count = (productId: string, type: string): number =>
    events
      .filter((row) => row.product_id === productId && row.type === type)
      .reduce((sum, row) => sum + row.quantity, 0)
  const isScarce = ({ productId, quantity }: Line) =>
    count(productId, 'reserved') + quantity > count(productId, 'received')
  if (order.status === 'sold-out' && order.items.some(isScarce)) return false
  const expected = order.payment_method === 'card-valid' ? 'shipped' : 'declined'
  if (order.status === expected) return false
  const call = run
    .calls('provider')
    .find(
      ({ outcome, http }) =>
        outcome === 'pending' && http?.request.json?.orderId === order.order_id,
    )
  const waiting = call
    ? `. When the run ended, its call to the provider had waited ${formatMs(call.waitedMs)} without timing out`
    : ''
  return `ends with the status ${order.status}; expected ${expected}${waiting}`
})

export const findWrongReservations = checkOrders((order, run) => {
  if (!isConfirmed(order) && !isCanceled(order)) return false
  const units = new Map<string, number>()
  for (const { product_id, type, quantity } of listRows(run, 'inventory', 'stock_events', order)) {
    units.set(product_id, (units.get(product_id) ?? 0) + (type === 'reserved' ? 1 : -1) * quantity)
  }
  const held = formatLines(
    [...units].flatMap(([productId, quantity]) => (quantity ? { productId, quantity } : [])),
  )
  const expected = formatLines(isConfirmed(order) ? order.items : [])
  return held !== expected && `is ${order.status} and holds ${held}; expected ${expected}`
})

function findOversoldProducts(run: Run): Witness[] {
  const available = new Map<string, number>()
  return run.table('inventory', 'stock_events').flatMap((row) => {
    const change = row.type === 'reserved' ? -row.quantity : row.quantity
    const units = (available.get(row.product_id) ?? 0) + change
    available.set(row.product_id, units)
    if (units >= 0) return []
    const because = `${row.order_id} leaves ${units} × ${row.product_id}; expected at least 0`
    return { event: findPurchase(run, row.order_id)?.lastEvent, subject: row.order_id, because }
  })
}

export const findWrongShipments = checkOrders((order, run) => {
  const shipments = listRows(run, 'shipping', 'shipments', order)
  if (shipments.length > 1) return `was shipped ${shipments.length} times; expected once`
  if (shipments.length === 0 && order.status !== 'shipped') return false
  const sent = formatLines(shipments[0]?.items ?? [])
  const expected = formatLines(isConfirmed(order) ? order.items : [])
  return sent !== expected && `is ${order.status}, and ${sent} was sent; expected ${expected}`
})

export const findWrongInvoices = checkOrders((order, run) => {
  const invoices = listRows(run, 'billing', 'invoices', order)
  const billed = invoices.map((row) => formatCents(row.total_cents)).join(' and ') || 'nothing'
  const expected = isConfirmed(order) ? formatCents(order.total_cents) : 'nothing'
  return billed !== expected && `is invoiced for ${billed}; expected ${expected}`
})

export const findStaleSummaries = checkOrders((order, run) => {
  if (!isConfirmed(order) && !isCanceled(order)) return false
  const [summary] = listRows(run, 'my-orders', 'summaries', order)
  const [invoice] = listRows(run, 'billing', 'invoices', order)
  const format = (row: OrderRow, invoiceId: unknown) =>
    `${row.status} for ${row.customer_id} (${formatCents(row.total_cents)}, invoice ${invoiceId ?? 'none'})`
  const listed = summary?.status ? format(summary, summary.invoice_id) : 'missing'
  const expected = format(order, invoice?.invoice_id)
  return listed !== expected && `is ${listed} in the read model; expected ${expected}`
})

function findStalePrices(run: Run): Witness[] {
  return run.table('catalog', 'products').flatMap(({ product_id: subject, cents }) => {
    const copy = run.table('cart', 'prices').find((row) => row.product_id === subject)
    if (copy?.cents === cents) return []
    const price = copy ? formatCents(copy.cents) : 'missing'
    const because = `the cart's price of the ${subject} is ${price}; expected ${formatCents(cents)}`
    return { subject, because }
  })
}

/** A late confirmation of an earlier order can change the cart just before a checkout. */
function hasCartChanged(run: Run, request: number): boolean {
  const responses = run.calls('cart').filter((call) => call.request === request && !call.failed)
  return new Set(responses.map(({ http }) => http?.response?.json?.revision)).size > 1
}

export function findRefusedPurchases(run: Run): Witness[] {
  return run.requests('buy').flatMap(({ result, request, lastEvent, payload }) => {
    if (result?.orderId) return []
    const placed = run.published('shop').find((it) => it.request === request)
    if (!placed && hasCartChanged(run, request)) return []
    const expected = placed ? `${placed.payload.orderId}, which it had placed` : 'one'
    const because = `the checkout of ${payload.customerId} returned no order; expected ${expected}`
    return { event: lastEvent, because, subject: payload.customerId }
  })
}

const maxPageMs = 40

export function findSlowPages(run: Run): Witness[] {
  const pages = run.requests('GET /products/:id')
  const [slowest] = [...pages].sort((a, b) => b.waitedMs - a.waitedMs)
  if (!slowest || slowest.waitedMs <= maxPageMs) return []
  const because = `a product page took ${formatMs(slowest.waitedMs)}; expected at most ${maxPageMs} ms`
  const latency = evidence.latency('Latency of each product page', pages, { atMost: maxPageMs })
  return [{ event: slowest.lastEvent, because, ...latency }]
}

const maxTimeouts = 8
const listTimeouts = (run: Run) =>
  run.calls('provider').filter(({ outcome }) => outcome === 'timeout')

export function findProviderBacklog(run: Run): Witness[] {
  const calls = listTimeouts(run)
  if (calls.length <= maxTimeouts) return []
  const because = `${calls.length} calls of all orders timed out at the provider; expected at most ${maxTimeouts}`
  const count = evidence.count('Calls that timed out', calls, { atMost: maxTimeouts })
  return [{ event: calls.at(-1)!.lastEvent, because, ...count }]
}

const invariant = (id: string) => ({ id, role: 'invariant' }) as const
const onBadDay = (id: string) => ({ id, role: 'performance', scenarios: ['bad-day'] }) as const

export default [
  always('a checkout creates at most one order', findRepeatedOrders, invariant('one-order')),
  always('an accepted order is stored with its total', findLostOrders, invariant('order-stored')),
  always('a customer pays exactly what an order costs', findWrongCharges, invariant('money')),
  always('the stock is never negative', findOversoldProducts, invariant('no-overselling')),
  always('only confirmed orders are shipped, once', findWrongShipments, invariant('shipments')),
  eventually(
    'every order is shipped, unless it is sold out or declined',
    findUnfinishedOrders,
    invariant('orders-finish'),
  ),
  eventually('only confirmed orders keep their stock', findWrongReservations, invariant('stock')),
  eventually('each confirmed order has one invoice', findWrongInvoices, invariant('invoices')),
  eventually('the read model matches the orders', findStaleSummaries, invariant('read-model')),
  eventually("the cart's prices match the catalog", findStalePrices, {
    ...invariant('prices'),
    cannotJudge: ['messages'],
  }),
  always('every checkout of an unchanged cart is accepted', findRefusedPurchases, {
    id: 'checkouts-accepted',
    role: 'performance',
    cannotJudge: ['repeats'],
    when: (run) => run.outages('browser').length === 0,
  }),
  always(`a product page takes at most ${maxPageMs} ms`, findSlowPages, onBadDay('fast-pages')),
  always(
    `at most ${maxTimeouts} calls time out at the stalled provider`,
    findProviderBacklog,
    onBadDay('provider-backlog'),
  ),
  sometimes(
    'an order finds its product sold out',
    checkOrders(({ status }) => status === 'sold-out' && 'is sold out'),
    { id: 'sold-out', scenarios: ['bad-day'], never: 'No order found its product sold out' },
  ),
  compare('compensation returns the stock of a declined order', {
    id: 'compensation-returns-stock',
    runs: {
      with: { scenario: 'three-orders' },
      without: { scenario: 'three-orders', variant: 'without-compensation' },
    },
    measure: (run) => findWrongReservations(run).length,
    unit: 'orders with the wrong stock',
    holds: (orders) => orders.with === 0 && orders.without > 0,
  }),
  compare('payments resume sooner with the circuit breaker', {
    id: 'breaker-recovers-sooner',
    runs: {
      with: { scenario: 'bad-day' },
      without: { scenario: 'bad-day', variant: 'without-breaker' },
    },
    measure: (run) =>
      run.published('shop').findLast(({ key }) => key === 'payment.charged')?.atMs ?? run.endMs,
    unit: 'ms until the last payment',
    holds: (ms) => ms.with < ms.without,
  }),
]
