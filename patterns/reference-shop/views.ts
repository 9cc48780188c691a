import type {
  ArchitectureData,
  ArchitectureNode,
  ArchitectureRoute,
  CallView,
  RowChange,
  ViewAnnotation,
  ViewRun,
  ViewSpec,
} from 'orrery'
import {
  findProviderBacklog,
  findRefusedPurchases,
  findRepeatedOrders,
  findSlowPages,
  findStaleSummaries,
  findUnfinishedOrders,
  findWrongCharges,
  findWrongInvoices,
  findWrongReservations,
  findWrongShipments,
} from './checks.ts'

type Row = ArchitectureRoute['rows'][number]

const placeRow = (top: number, services: Record<string, string>): ArchitectureNode[] =>
  Object.entries(services).map(([name, about], column) => ({
    name,
    about,
    box: [20.5 * column, top, 18, 24],
  }))

const nodes: ArchitectureNode[] = [
  { name: 'browser', box: [0, 0, 18, 13.5] },
  { name: 'gateway', box: [20.5, 0, 64, 13.5], about: 'Checks the login and routes each request' },
  { name: 'cache', box: [88.5, 0, 11.5, 13.5], about: 'Redis' },
  ...placeRow(22, {
    discounts: 'Coupons',
    cart: 'Carts and prices',
    ordering: 'Orders and sagas',
    'my-orders': 'Read model',
    catalog: 'Products',
  }),
  { name: 'broker', box: [0, 57.3, 100, 7.4] },
  ...placeRow(76, {
    inventory: 'Stock events',
    payment: 'Payments',
    provider: 'Another company',
    shipping: 'Parcels',
    billing: 'Invoices',
  }),
]

const formatCents = (cents: unknown): string => `$${Number(cents) / 100}`

/** The tables to show, each with a function that returns the key and the text of a row. */
const tables: [string, string, (row: RowChange['row']) => [unknown, string]][] = [
  ['cart', 'lines', (row) => [row.product_id, `${row.quantity} × ${row.product_id}`]],
  ['ordering', 'orders', (row) => [row.order_id, `${row.order_id} ${row.status}`]],
  [
    'inventory',
    'stock_events',
    (row) => [[row.product_id, row.version], `${row.quantity} × ${row.product_id} ${row.type}`],
  ],
  ['payment', 'payments', (row) => [row.order_id, `${row.order_id} ${row.status}`]],
  ['provider', 'charges', (row) => [row.charge_id, `${formatCents(row.cents)} ${row.status}`]],
  ['shipping', 'shipments', (row) => [row.shipment_id, `Parcel for ${row.order_id}`]],
  ['billing', 'invoices', (row) => [row.invoice_id, `Invoice for ${formatCents(row.total_cents)}`]],
  ['my-orders', 'summaries', (row) => [row.order_id, `${row.order_id} ${row.status ?? ''}`]],
]

function listStoredRows(run: ViewRun): Row[] {
  return tables.flatMap(([node, table, format]) =>
    (run.hasTable(node, table) ? run.rowChanges(node, table) : []).map(({ event, op, row }) => {
      const [key, text] = format(row)
      const shown = op === 'delete' ? 'Removed' : text
      return { event, node, key: String(key), text: shown }
    }),
  )
}

/** Counts a request's messages in the outbox of the ordering service. */
function countUnsent(run: ViewRun, request: number): Row[] {
  const unsent = new Set<unknown>()
  const changes = run.hasTable('ordering', 'outbox') ? run.rowChanges('ordering', 'outbox') : []
  return changes.flatMap(({ event, op, row }) => {
    if (op === 'insert' && run.requestOf(event) === request) unsent.add(row.position)
    else if (op !== 'delete' || !unsent.delete(row.position)) return []
    return { event, node: 'ordering', key: 'outbox', text: `${unsent.size} in the outbox` }
  })
}

/** Returns what a call's response shows in a service that stores nothing for the order. */
function describeResponse({ service, method, http, result, failed }: CallView) {
  const json = http?.response?.json
  if (service === 'gateway' && method === 'POST /orders') {
    return {
      node: 'browser',
      text: json?.orderId ? `${json.orderId} accepted` : `Error ${http?.status ?? ''}`,
    }
  }
  if (failed) return undefined
  if (service === 'cache' && method === 'GET')
    return { node: service, text: result ? 'Hit' : 'Miss' }
  if (json?.percentOff) return { node: service, text: `${json.percentOff}% off` }
  if (service !== 'catalog' || !json?.name) return undefined
  return { node: service, text: `${json.name} ${formatCents(json.cents)}` }
}

function listResponses(calls: readonly CallView[]): Row[] {
  const timeouts = calls.filter((call) => call.service === 'provider' && call.outcome === 'timeout')
  return [
    ...calls.flatMap((call) => {
      const row = describeResponse(call)
      return row ? { ...row, event: call.lastEvent, key: 'response' } : []
    }),
    ...timeouts.map(({ lastEvent }, index) => {
      const text = index === 0 ? '1 call timed out' : `${index + 1} calls timed out`
      return { event: lastEvent, node: 'payment', key: 'measurement', text }
    }),
  ]
}

/** A delivery is named after its queue, which consists of the service and the topic. */
const getTopic = (queue: string): string => queue.slice(queue.indexOf('.') + 1)

const listDeliveries = (run: ViewRun, topic: string) =>
  run.events('deliver').filter(({ name }) => getTopic(name) === topic)

/** Returns a hop for each message that reaches the queue of a service while it is down. */
function listWaitingMessages(run: ViewRun): ArchitectureRoute['hops'] {
  const changes = [...run.events('crash'), ...run.events('ready')].sort((a, b) => a.event - b.event)
  return run.events('route').flatMap(({ event, name: queue }) => {
    const service = queue.split('.')[0]!
    const latest = changes.findLast((it) => it.instance === service && it.event < event)
    if (latest?.kind !== 'crash') return []
    // A link has no room for the whole topic as well.
    const label = `Queued: ${queue.split('.').at(-1)}`
    return {
      event,
      from: 'broker',
      to: service,
      label,
      isFailure: true,
    }
  })
}

function listHops(run: ViewRun, calls: readonly CallView[]): ArchitectureRoute['hops'] {
  const requests = calls.map(({ event, from, service, method, outcome }) => {
    // The link to the catalog has room for only a short label.
    const label = service === 'catalog' ? method.split(' ')[0]! : method.replace('/:id', '')
    return {
      event,
      from: from === 'you' && service === 'gateway' ? 'browser' : from,
      to: service,
      label,
      isFailure: outcome === 'refused',
    }
  })
  const published = run.published('shop').map(({ event, from, to, key = '' }) => {
    return { event, from, to, label: key }
  })
  const delivered = run.events('deliver').map(({ event, peer, instance, name }) => {
    return { event, from: peer, to: instance, label: getTopic(name) }
  })
  return [...requests, ...published, ...listWaitingMessages(run), ...delivered].sort(
    (a, b) => a.event - b.event,
  )
}

/** Returns the failures of the checks, each with the service whose rows are wrong. */
function listProblems(run: ViewRun) {
  const isFailed = (id: string) => run.failures.some(({ check }) => check === id)
  return (
    [
      ['one-order', 'ordering', findRepeatedOrders],
      ['checkouts-accepted', 'browser', findRefusedPurchases],
      ['orders-finish', 'ordering', findUnfinishedOrders],
      ['money', 'provider', findWrongCharges],
      ['stock', 'inventory', findWrongReservations],
      ['shipments', 'shipping', findWrongShipments],
      ['invoices', 'billing', findWrongInvoices],
      ['read-model', 'my-orders', findStaleSummaries],
      ['provider-backlog', 'payment', findProviderBacklog],
      ['fast-pages', 'catalog', findSlowPages],
    ] as const
  ).flatMap(([id, node, find]) => (isFailed(id) ? find(run).map((it) => ({ ...it, node })) : []))
}

function describeShop(run: ViewRun): ArchitectureData {
  const calls = nodes.flatMap(({ name }) => (name === 'broker' ? [] : run.calls(name)))
  const [allHops, stored, problems] = [listHops(run, calls), listStoredRows(run), listProblems(run)]
  const annotations: ViewAnnotation[] = []

  function follow(request: CallView, title: string, extraRows: Row[] = []): ArchitectureRoute {
    const isOwn = ({ event = 0 }: { event?: number }) => run.requestOf(event) === request.request
    const hops = allHops.filter(isOwn)
    const rows = [...stored.filter(isOwn), ...listResponses(calls.filter(isOwn)), ...extraRows]
    rows.sort((a, b) => a.event - b.event)
    // A row is wrong only if nothing corrects it, so it turns red when the request has ended.
    const event = Math.max(request.lastEvent, ...[...hops, ...rows].map((record) => record.event))
    const wrongRows = problems.filter(isOwn).flatMap(({ node, because, curve }) => {
      annotations.push({ event, text: `Failed check: ${because}.`, isFailure: true })
      return rows
        .filter((row) => row.node === node && (!curve || row.key === 'measurement'))
        .map((row) => ({ ...row, event, isWrong: true }))
    })
    return {
      event: request.event,
      title,
      hops,
      rows: [...rows, ...countUnsent(run, request.request), ...wrongRows].sort(
        (a, b) => a.event - b.event,
      ),
    }
  }

  const routes = run.requests('buy').map((request) => {
    const { customerId, quantity, productId } = request.payload
    return follow(request, `Customer ${customerId} buys ${quantity} × ${productId}`)
  })
  for (const request of run.requests('PUT /cart/:id'))
    routes.push(follow(request, 'You change your cart'))
  for (const request of run.requests('POST /orders'))
    routes.push(follow(request, 'You place an order'))
  for (const request of run.requests('listOrders')) {
    routes.push(follow(request, `Customer ${request.payload.customerId} opens the list of orders`))
  }
  for (const request of run.requests('PUT /products/:id/price')) {
    routes.push(follow(request, 'The price of a product changes'))
  }
  const pages = [...run.requests('GET /products/:id')].sort((a, b) => b.waitedMs - a.waitedMs)
  if (pages[0]) {
    const { lastEvent: event, waitedMs } = pages[0]
    const latency = {
      event,
      node: 'catalog',
      key: 'measurement',
      text: `Page in ${Math.round(waitedMs)} ms`,
    }
    routes.push(follow(pages[0], `The slowest of ${pages.length} product pages`, [latency]))
  }
  return { nodes, routes, annotations }
}

function explainOrder(run: ViewRun): ViewAnnotation[] {
  const at = (topic: string, text: string) => ({
    event: listDeliveries(run, topic)[0]!.event,
    text,
  })
  return [
    { event: 0, text: 'The browser reads the product and puts it into the cart.' },
    {
      event: run.rowChanges('ordering', 'orders')[0]!.event,
      text: 'The ordering service stores the order and responds. Nothing has been paid yet.',
    },
    {
      event: run.published('shop').find(({ key }) => key === 'stock.reserved')!.event,
      text: 'The inventory service has reserved the lamp.',
    },
    at('payment.charge', 'The payment service asks the provider to charge the card.'),
    at('order.confirmed', 'The order is confirmed, and four services receive that event.'),
    at('order.shipped', 'Each service now has its own record of the order.'),
  ]
}

function explainBadDay(run: ViewRun): ViewAnnotation[] {
  const [ordering, shipping] = run.events('crash')
  const at = (topic: string, text: string, index = 0) => ({
    event: listDeliveries(run, topic)[index]!.event,
    text,
  })
  return [
    { event: ordering!.event, text: 'The ordering service crashes directly after its commit.' },
    at('stock.reserve', 'The restarted service publishes the messages from its outbox.'),
    {
      event: shipping!.event,
      text: 'The shipping service crashes before it acknowledges the event.',
    },
    at('shipment.created', 'After two crashes, there is one order, one charge, and one parcel.'),
    at('payment.declined', 'The card is declined, but the lamp is already reserved.'),
    at('stock.release', 'The saga releases the lamp and cancels the order.'),
    at('stock.refused', 'Another order has reserved the last chair.'),
    at('payment.charged', 'The provider has recovered, and the waiting order continues.', 1),
  ]
}

export default [
  {
    kind: 'architecture',
    title: 'The shop',
    variants: {
      pattern: 'Whole shop',
      'without-key': 'No key',
      'without-outbox': 'No outbox',
      'without-inbox': 'No inbox',
      'without-compensation': 'No compensation',
      'without-breaker': 'No breaker',
      'without-cache': 'No cache',
    },
    captions: { 'one-order/pattern': explainOrder, 'bad-day/pattern': explainBadDay },
    data: describeShop,
  },
] satisfies ViewSpec[]
