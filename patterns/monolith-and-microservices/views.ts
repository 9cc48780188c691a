import type { TierGroup, TierPool, TiersData, ViewRun, ViewSpec } from 'orrery'
import { listFailedPurchases } from './checks.ts'

const features: TierGroup[] = [
  { name: 'search', color: 'subject' },
  { name: 'checkout', color: 'cost' },
  { name: 'review', color: 'other' },
]
const tierByService = { catalogue: 1, orders: 1, reviews: 1, payment: 2, warehouse: 2 }

/** The shop's role follows from what it does in the run, so it is also right for edited code. */
function listPools(run: ViewRun): TierPool[] {
  const services = Object.entries(tierByService).filter(([name]) => run.calls(name).length > 0)
  const hasWork = run.events('work').some(({ instance }) => instance.startsWith('shop'))
  const isBus = run.calls('shop', 'pay').length > 0
  const shop: TierPool = isBus
    ? { name: 'shop', tier: 0, title: 'service bus' }
    : hasWork
      ? { name: 'shop', tier: 0, title: 'monolith', detail: 'one application, shared cores' }
      : { name: 'shop', tier: 0, title: 'gateway', detail: 'forwards', isProxy: true }
  const isDirect = (name: string) => run.calls(name).some(({ from }) => from.startsWith('shop'))
  return [shop, ...services.map(([name, tier]) => ({ name, tier: isDirect(name) ? 1 : tier }))]
}

function describeShop(run: ViewRun): TiersData {
  const requests = run.requests()
  const lastMs = Math.max(...requests.map(({ sentMs }) => sentMs))
  const lastFailureMs = Math.max(
    0,
    ...requests.map(({ failed, endMs = 0 }) => (failed ? endMs : 0)),
  )
  return {
    groups: features.filter(({ name }) => requests.some(({ method }) => method === name)),
    pools: listPools(run),
    requests: requests.map(({ event, method, endEvent, failed }) => ({
      event,
      group: method,
      ...(endEvent > 0 && { endEvent, isFailure: failed }),
    })),
    // The slow reviews have the same axis in every variant. Other runs end with their load.
    ...(run.knobs.slowReviews > 0 && ['toaster', 'clones'].includes(run.scenario)
      ? {}
      : { period: { fromMs: 0, toMs: Math.max(lastMs + 50, lastFailureMs) } }),
  }
}

const listSlowReviews = (run: ViewRun) => run.events('work').filter(({ value }) => value > 3e6)

export default [
  {
    kind: 'tiers',
    title: 'Cores',
    exceptions: {
      'exercise side-by-side':
        'The solution saves a few milliseconds, which appear only in the median that the drawing computes.',
    },

    scenarios: ['toaster', 'clones', 'sale', 'partial-failure'],
    knob: 'slowReviews',
    variants: { naive: 'Monolith', pattern: 'Microservices' },
    data: describeShop,
    captions: {
      'toaster/naive': (run) => [
        { event: 0, text: 'All three features share the five cores of one application.' },
        {
          event: listSlowReviews(run)[0]!.event,
          text: 'A slow review takes a core and keeps it for more than 3 s.',
        },
        {
          event: listSlowReviews(run)[4]!.event,
          text: 'Reviews hold all five cores, so searches and checkouts wait behind them.',
        },
        {
          event: listFailedPurchases(run)[0]!.lastEvent,
          text: 'Searches and checkouts time out, although nothing is wrong with their code.',
        },
        {
          event: run.eventAt(
            listSlowReviews(run)[0]!.atMs + listSlowReviews(run)[0]!.value / 1_000,
          ),
          text: 'The monolith recovers when the slow reviews finish, but every feature has had failures.',
        },
      ],
      'toaster/pattern': (run) => [
        { event: 0, text: 'The same five cores now belong to five separate services.' },
        {
          event: listSlowReviews(run)[0]!.event,
          text: 'The first slow review arrives.',
        },
        {
          event: run.eventAt(listSlowReviews(run)[0]!.atMs + 500),
          text: 'Slow reviews block only the reviews service, so search and checkout continue.',
        },
      ],
      'partial-failure/pattern': (run) => [
        { event: 0, text: 'Each service runs in its own process and can be released separately.' },
        { event: run.events('crash')[0]!.event, text: 'The warehouse service has stopped.' },
        {
          event: run.events('restart')[0]!.event,
          text: 'The warehouse is back, and no other service had to restart.',
        },
      ],
      'toaster/naive?slowReviews=0': () => [
        { event: 0, text: 'The steps of a checkout are function calls that run on any free core.' },
      ],
      'toaster/pattern?slowReviews=0': () => [
        {
          event: 0,
          text: 'Each checkout makes network calls to the payment and warehouse services.',
        },
      ],
    },
  },
  {
    kind: 'tiers',
    title: 'Service bus',
    scenarios: ['many-orders'],
    knob: 'busMs',
    knobLabel: 'Bus time',
    variants: { bus: 'Service bus', pattern: 'Direct calls' },
    data: describeShop,
    captions: {
      'many-orders/bus': () => [
        {
          event: 0,
          text: 'Every message passes through the bus, so it saturates before any service does.',
        },
      ],
    },
  },
] satisfies ViewSpec[]
