import {
  always,
  atMost,
  type CallView,
  compare,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { services } from './lab.ts'

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

export const requestRules: RequestRules = {
  'POST /orders': {
    isValid: ({ body }) =>
      isName(body.id) &&
      ['lamp', 'mug', 'chair', 'rug'].includes(body.sku) &&
      Number.isInteger(body.quantity) &&
      body.quantity >= 1,
    identify: ({ body }) => body.id,
  },
  'PUT /products/:sku': {
    isValid: ({ body }) =>
      typeof body.name === 'string' &&
      Number.isInteger(body.priceCents) &&
      body.priceCents >= 1 &&
      body.priceCents <= 2 ** 31 - 1,
  },
}

export const getInput = ({ http }: CallView) => http?.request.json
export const getOutput = ({ http }: CallView) => http?.response?.json
export const isAccepted = ({ http }: CallView): boolean => [200, 201].includes(http?.status ?? 0)

/** Lists the calls between services, optionally only those of one request. */
export const listCrossings = (run: Run, request?: CallView): CallView[] =>
  services
    .flatMap((service) => run.calls(service))
    .filter((call) => call.event !== call.request && (!request || call.request === request.request))
    .sort((a, b) => a.event - b.event)

export const listOrderViews = (run: Run, checkout: CallView): CallView[] =>
  run
    .requests('GET /orders/:id')
    .filter(
      ({ http, event }) =>
        http!.path.endsWith(`/orders/${getInput(checkout).id}`) && event > checkout.lastEvent,
    )

const describeOrder = (order?: { description: string; totalCents: number }): string =>
  `"${order?.description}" for ${order?.totalCents} cents`

function findChangedOrders(run: Run): Witness[] {
  return run
    .requests('POST /orders')
    .filter(isAccepted)
    .flatMap((checkout) =>
      listOrderViews(run, checkout).flatMap((view) => {
        const [agreed, shown] = [checkout, view].map(getOutput).map(describeOrder)
        if (view.failed || shown === agreed) return []
        const because = `The order page showed ${shown}. Expected ${agreed}, as at checkout.`
        return { event: view.endEvent, subject: getInput(checkout).id, because }
      }),
    )
}

function findWrongCheckouts(run: Run): Witness[] {
  return run
    .requests('POST /orders')
    .filter(isAccepted)
    .flatMap((checkout, index, checkouts) => {
      const { id, sku, quantity } = getInput(checkout)
      // A repeated checkout can return the order that the first one stored.
      const offers = checkouts
        .slice(0, index + 1)
        .filter((other) => getInput(other).id === id)
        .flatMap((other) => listCrossings(run, other))
        .map(getOutput)
        .filter((product) => product?.sku === sku)
        .map(({ name, priceCents }) =>
          describeOrder({ description: name, totalCents: quantity * priceCents }),
        )
      const shown = describeOrder(getOutput(checkout))
      if (offers.includes(shown)) return []
      const because = `A checkout returned ${shown}. Expected ${offers[0] ?? 'the current offer from the catalog'}.`
      return { event: checkout.endEvent, subject: id, because }
    })
}

function findChattyStories(run: Run): Witness | undefined {
  const count = run.requests().filter((story) => listCrossings(run, story).length === 0).length
  if (count >= 4) return undefined
  const because = `${count} of 6 user stories stay within one service. Expected at least 4.`
  return { event: run.requests().at(-1)!.lastEvent, because }
}

function findCheckoutDependencies(run: Run) {
  const checkout = run.requests('POST /orders')[0]!
  const count = 1 + new Set(listCrossings(run, checkout).map(({ service }) => service)).size
  return atMost('The number of services in a checkout', count, 3, { event: checkout.lastEvent })
}

/** The stories name only products and orders that exist. */
const listFailures = (run: Run): Witness[] =>
  run
    .requests()
    .filter(({ failed, http }) => failed || (http?.status === 404 && !run.hasFaults()))
    .map(({ lastEvent, method }) => ({
      event: lastEvent,
      because: `\`${method}\` failed. Expected it to succeed.`,
    }))

export default [
  always('The description and the total of an order never change', findChangedOrders, {
    id: 'order-total-is-stable',
    role: 'invariant',
  }),
  always('Each checkout uses the current name and price', findWrongCheckouts, {
    id: 'correct-responses',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  always('Most user stories stay within one service', findChattyStories, {
    id: 'most-stories-stay-within',
    role: 'performance',
    scenarios: ['nouns'],
  }),
  always('Checkout needs at most three services', findCheckoutDependencies, {
    id: 'checkout-dependencies',
    role: 'performance',
    scenarios: ['nouns'],
  }),
  always('No request fails while all services are available', listFailures, {
    id: 'no-failed-requests',
    role: 'performance',
    when: (run) => !run.hasFaults(),
  }),
  sometimes(
    'A user story crosses a service boundary',
    (run) =>
      listCrossings(run).map(({ event, from, service }) => ({
        event,
        because: `\`${from}\` calls \`${service}\`.`,
      })),
    {
      id: 'cross-service-call',
      role: 'demonstration',
      never: 'No user story crossed a service boundary',
    },
  ),
  compare('Bounded contexts need at most half as many calls as one service per entity', {
    id: 'lower-coupling',
    runs: { naive: { variant: 'naive', scenario: 'nouns' }, pattern: { scenario: 'nouns' } },
    measure: (run) => listCrossings(run).length,
    unit: 'calls',
    holds: ({ naive, pattern }) => 2 * pattern <= naive,
  }),
  compare('Bounded contexts fail fewer requests when each service restarts once', {
    id: 'fewer-failures',
    runs: { naive: { variant: 'naive', scenario: 'restarts' }, pattern: { scenario: 'restarts' } },
    measure: (run) => listFailures(run).length,
    unit: 'failed requests',
    holds: ({ naive, pattern }) => pattern < naive,
  }),
]
