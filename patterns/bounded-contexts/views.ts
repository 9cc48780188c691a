import type {
  BoundariesData,
  BoundaryCard,
  BoundaryRequest,
  CallView,
  ViewRun,
  ViewSpec,
} from 'orrery'
import { entities, listOwners, listStories } from './checks.ts'

interface Line {
  productId: string
  quantity: number
  priceCents?: number
}

const formatCents = (cents: unknown): string => `$${(Number(cents) / 100).toFixed(2)}`
const createLanes = (...names: string[]) =>
  names.map((name, row) => ({ name, row, column: 0, isClient: true }))

function describeRequest(lane: string, call: CallView): BoundaryRequest {
  const request = {
    event: call.event,
    endEvent: call.lastEvent,
    path: [lane, 'shop'],
    label: call.method,
  }
  return call.failed ? { ...request, verdict: 'failed' } : request
}

/** Each service keeps its position in all variants. */
const boxes: Record<string, number[]> = {
  stock: [0, 0, 16, 28],
  address: [0, 36, 16, 28],
  payment: [0, 72, 16, 28],
  order: [28, 34, 16, 32],
  product: [54, 0, 16, 32],
  cart: [54, 68, 16, 32],
  price: [84, 18, 16, 32],
  coupon: [84, 70, 16, 28],
}

function describeServices(run: ViewRun): BoundariesData {
  const owners = new Map(entities.map((entity) => [entity, listOwners(run, entity)]))
  const cards = entities.flatMap((id): BoundaryCard[] => {
    const lines = entities.filter((key) => owners.get(key)!.includes(id)).map((key) => ({ key }))
    return lines.length === 0
      ? []
      : [{ event: 0, id, shape: 'service', title: id, box: boxes[id]!, lines }]
  })
  const stories = listStories(run)
  const [local, remote] = ['One service', 'Several services']
  const toMs = Math.max(700, ...stories.map(({ request }) => request.endMs ?? run.endMs)) + 50
  return {
    nodes: createLanes(local, remote),
    requests: stories.map(({ request, calls }) =>
      describeRequest(calls.length > 0 ? remote : local, request),
    ),
    tally: { label: 'calls between services' },
    map: {
      cards,
      crossings: stories.flatMap(({ calls }) =>
        calls.map(({ event, from, service, failed }) => ({
          event,
          from,
          to: service,
          isFailure: failed,
        })),
      ),
      countsCrossings: true,
    },
    period: { fromMs: 550, toMs },
  }
}

function listChanges(run: ViewRun, entity: string) {
  const owner = listOwners(run, entity)[0]
  return owner !== undefined && run.hasTable(owner, entity) ? run.rowChanges(owner, entity) : []
}

/** Returns the requests for the order that a failed check points to, or else for the first one. */
function listOrderRequests(run: ViewRun): CallView[] {
  const all = run.requests().filter(({ method }) => ['checkout', 'viewOrder'].includes(method))
  const chosen = all.find(({ endEvent }) => endEvent === run.failures[0]?.event) ?? all[0]
  return all.filter(({ payload }) => payload.orderId === chosen?.payload.orderId)
}

function describePrices(run: ViewRun): BoundariesData {
  const calls = listOrderRequests(run)
  const answered = calls.filter(({ result }) => typeof result?.totalCents === 'number')
  const checkout = answered.find(({ method }) => method === 'checkout')
  const views = answered.filter(({ method }) => method === 'viewOrder')
  const isWrong = ({ result }: CallView) =>
    checkout !== undefined && result?.totalCents !== checkout.result.totalCents
  const stored = listChanges(run, 'order').find(({ row }) => row.id === calls[0]?.payload.orderId)
  const details = JSON.parse(stored?.row.details ?? 'null')
  const items: Line[] = [details?.lines, details?.items].find(Array.isArray) ?? []
  const products: string[] = items.map(({ productId }) => productId)
  const changes = listChanges(run, 'price').filter(({ row }) => products.includes(row.id!))
  const later = changes.filter(({ event }) => event > (checkout?.endEvent ?? Infinity))
  const prices = changes.map(
    ({ event }): BoundaryCard => ({
      event,
      id: 'prices',
      shape: 'table',
      title: 'Current prices',
      box: [3, 6, 31, 44],
      lines: products.map((key) => {
        const change = changes.findLast((other) => other.row.id === key && other.event <= event)
        const line = { key, value: formatCents(change?.row.cents) }
        return change && later.includes(change) ? { ...line, state: 'changed' } : line
      }),
    }),
  )
  const order = {
    id: 'order',
    shape: 'table',
    title: 'The stored order',
    box: [66, 6, 31, 44],
  } as const
  const lines = items.map(({ productId, quantity, priceCents, ...others }) => ({
    key: `${quantity} × ${productId}`,
    value:
      priceCents === undefined
        ? Object.values(others).join(', ') || 'no price'
        : formatCents(priceCents),
  }))
  if (details?.discountPercent > 0)
    lines.push({ key: 'discount', value: `${details.discountPercent}%` })
  const total = (id: string, title: string, x: number, call: CallView): BoundaryCard => ({
    event: call.endEvent,
    id,
    shape: 'value',
    title,
    box: [x, 74, 31, 26],
    lines: [
      {
        key: formatCents(call.result.totalCents),
        ...(isWrong(call) && { state: 'wrong' as const }),
      },
    ],
  })
  const crossings = entities
    .flatMap((service) => run.calls(service))
    .filter(({ from, payload }) => from === 'order' && payload?.entity === 'price')
    .flatMap(({ event, request }) => {
      const call = calls.find((other) => other.request === request)
      return call
        ? { event, from: 'order', to: 'prices', label: 'read prices', isFailure: isWrong(call) }
        : []
    })
  const startMs = calls[0]?.sentMs ?? 600
  const period = { fromMs: startMs - 60, toMs: startMs + 360 }
  return {
    nodes: createLanes('Checkout', 'Order page'),
    requests: calls
      .filter(({ sentMs }) => sentMs < period.toMs)
      .map((call) => {
        const request = describeRequest(
          call.method === 'checkout' ? 'Checkout' : 'Order page',
          call,
        )
        return views.includes(call) && isWrong(call)
          ? { ...request, verdict: 'violation' }
          : request
      }),
    tally: { label: 'with a wrong total', verdict: 'violation' },
    map: {
      cards: [
        { event: 0, id: 'catalog', shape: 'frame', title: 'Catalog', box: [0, 0, 37, 64] },
        { event: 0, id: 'ordering', shape: 'frame', title: 'Ordering', box: [63, 0, 37, 64] },
        ...prices,
        ...(stored ? [{ ...order, event: stored.event, lines }] : []),
        ...(checkout ? [total('agreed', 'Total at checkout', 17, checkout)] : []),
        ...views.map((call) => total('shown', 'Total on the order page', 52, call)),
      ],
      crossings,
      marks: later
        .filter(({ event }) => run.timeOf(event) < period.toMs)
        .map(({ event }) => ({ event, text: 'catalog price changed' })),
    },
    period,
    omissions:
      items.length > 0 ? [] : ['The stored order has no list named lines or items to show.'],
  }
}

function describeOrder(run: ViewRun, stored: string, shown: string, isFailure: boolean) {
  const [checkout, view] = listOrderRequests(run)
  const change = run.requests('changePrice').find(({ event }) => event > checkout!.endEvent)!
  return [
    { event: 0, text: stored },
    {
      event: change.endEvent,
      text: 'After checkout, one of the products gets a new price in the catalog.',
    },
    { event: view!.endEvent, text: shown, isFailure },
  ]
}

export default [
  {
    kind: 'boundaries',
    title: 'Two prices',
    scenarios: ['price-change'],
    variants: { 'shared-model': 'One shared model', pattern: 'A model per context' },
    data: describePrices,
    captions: {
      'price-change/shared-model': (run) =>
        describeOrder(
          run,
          'The order stores its products, and only the catalog stores prices.',
          "The order page uses today's price, so it shows a total that the customer never agreed to.",
          true,
        ),
      'price-change/pattern': (run) =>
        describeOrder(
          run,
          'The order stores the prices that the customer agrees to at checkout.',
          'The order page uses the agreed prices and does not call the catalog.',
          false,
        ),
    },
  },
  {
    kind: 'boundaries',
    title: 'Services',
    variants: { naive: 'One per entity', likeness: 'By kind of data', pattern: 'Bounded contexts' },
    data: describeServices,
    captions: {
      'nouns/naive': () => [
        {
          event: 0,
          text: 'Each service owns one entity, and each arrow counts the calls to another service.',
        },
      ],
      'likeness/likeness': () => [{ event: 0, text: 'Each service owns similar kinds of data.' }],
      'nouns/pattern': () => [
        {
          event: 0,
          text: 'Entities that are used together share a service, so most user stories need only one.',
        },
      ],
    },
  },
] satisfies ViewSpec[]
