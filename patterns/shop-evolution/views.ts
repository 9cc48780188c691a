import type { TierPool, TiersData, ViewRun, ViewSpec } from 'orrery'
import { listCustomerRequests } from './checks.ts'
import { getLoadMs, getStartMs, scale, shards, statementMs } from './lab.ts'

const [lists, writes] = ['product lists', 'carts, orders']
const formatRate = (rate: number) => `${Math.round(rate).toLocaleString('en-US')}/s`

/** Reports the share of lists that did not leave the gateway, whatever its code is. */
function describeGateway(run: ViewRun): string {
  const served = run.calls('gateway', 'browse').filter(({ failed }) => !failed)
  const calls = [...run.calls('shop', 'browse'), ...run.calls('catalog', 'browse')]
  const forwarded = new Set(calls.map(({ request }) => request))
  const hits = served.filter(({ request }) => !forwarded.has(request)).length
  return hits > 0 ? `cache: ${Math.floor((100 * hits) / served.length)}% hits` : 'forwards'
}

function listPools(run: ViewRun): TierPool[] {
  const running = new Set(run.events('ready').map(({ instance }) => instance.split('#')[0]))
  const services = ['shop', 'catalog', ...shards].filter((name) => running.has(name))
  const getDatabase = (name: string) => (['shop', 'orders-a'].includes(name) ? 'main' : name)
  return [
    { name: 'gateway', tier: 0, detail: describeGateway(run) },
    ...services.map((name) => ({ name, tier: 1, title: name === 'shop' ? 'server' : name })),
    ...[...new Set(services.map(getDatabase))].map((name) => ({
      name: `database/${name}`,
      tier: 2,
      title: 'database',
      detail: `${scale / statementMs}k queries/s`,
      statementMs,
    })),
  ]
}

function describeShop(run: ViewRun): TiersData {
  const { tier } = run.knobs
  const fromMs = getStartMs(run.knobs)
  return {
    groups: [
      { name: lists, color: 'subject', detail: formatRate(0.75 * tier) },
      { name: writes, color: 'other', detail: formatRate(0.25 * tier) },
    ],
    pools: listPools(run),
    legend: 'Each dot or counted request stands for 1,000 real ones.',
    requests: listCustomerRequests(run).map(({ event, method, endEvent, failed }) => ({
      event,
      group: method === 'browse' ? lists : writes,
      ...(endEvent > 0 && { endEvent, isFailure: failed }),
    })),
    // The figure ends at the peak, because the queues drain once the load stops.
    period: { fromMs, toMs: fromMs + getLoadMs(run.knobs) },
  }
}

const caption = (text: string) => () => [{ event: 0, text }]

export default [
  {
    kind: 'tiers',
    title: 'Tiers',
    exceptions: {
      'exercise cache-the-catalog':
        'The check measures the whole run, so no single request fails it.',
    },

    scenarios: ['small', '12k', '80k', '200k'],
    knob: 'tier',
    knobLabel: 'Load',
    variants: { monolith: 'One server', copies: 'More servers', cached: 'Cache' },
    data: describeShop,
    captions: {
      '12k/monolith': caption(
        'The queue is at the only server, while the database is mostly idle.',
      ),
      '12k/copies': caption('Three servers share the work, and no tier is saturated.'),
      '80k/copies': caption('The servers keep up, but their statements queue at the database.'),
      '80k/copies?busy=35': (run) => [
        { event: 0, text: 'The shop now has 36 servers and the same database.' },
        {
          event: run.eventAt(getStartMs(run.knobs) + 1_500),
          text: 'Twice as many servers only wait for the same saturated database.',
        },
      ],
      '80k/cached': caption(
        'The gateway answers almost all product lists, so the database keeps up.',
      ),
      '200k/cached': caption(
        'Carts and orders cannot be cached, and now they saturate the database.',
      ),
    },
  },
  {
    kind: 'tiers',
    title: 'Services',
    scenarios: ['300k', 'outage'],
    variants: { cached: 'Cached monolith', split: 'Two services', pattern: 'Shards' },
    data: describeShop,
    captions: {
      '300k/split': (run) => [
        { event: 0, text: 'The catalog and the orders each have their own service and database.' },
        {
          event: run.eventAt(getStartMs(run.knobs) + 1_500),
          text: 'Every cart and order still goes to one database, which cannot keep up.',
        },
      ],
      '300k/pattern': caption('Four shards divide the carts and orders by customer.'),
    },
  },
] satisfies ViewSpec[]
