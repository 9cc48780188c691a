import type { TierPool, TiersData, ViewRun, ViewSpec } from 'orrery'
import { listServerCalls, listValidRequests, maxP95Ms } from './checks.ts'
import { spikeIntervalMs } from './lab.ts'

const namesByKey = { shop: ['lamps', 'books', 'shoes'], function: ['browse', 'search', 'checkout'] }
const colors = ['subject', 'other', 'cost'] as const

/** Lists the servers with the shops that they have loaded, so the shards follow edited code. */
function listPools(run: ViewRun, key: 'shop' | 'function'): TierPool[] {
  const states = run.stateChanges('shops')
  const shopsByServer = new Map(states.map(({ instance, payload }) => [instance, String(payload)]))
  const pools = [...shopsByServer].map(([name, text]) => {
    const shops = namesByKey.shop.filter((shop) => text.includes(shop))
    const [service, number] = name.split('#') as [string, string]
    const isShard = service === 'server' && shops.length === 1
    const title =
      service === 'server'
        ? `server ${number} · ${isShard ? `${shops[0]} shard` : 'clone'}`
        : `${service} service ${number}`
    const functions = service === 'server' ? namesByKey.function : [service]
    const rank = isShard ? namesByKey.shop.indexOf(shops[0]!) : namesByKey.function.indexOf(service)
    return { rank, pool: { name, tier: 0, title, contents: key === 'shop' ? shops : functions } }
  })
  const called = new Set(listServerCalls(run).map(({ to }) => to))
  const unknown = [...called].filter((name) => name !== '' && !shopsByServer.has(name)).sort()
  return [
    ...pools.sort((a, b) => a.rank - b.rank).map(({ pool }) => pool),
    ...unknown.map((name) => ({ name, tier: 0 })),
  ]
}

function describeServers(run: ViewRun): TiersData {
  const key = run.scenario === 'hot-function' ? 'function' : 'shop'
  const forwarded = new Set(listServerCalls(run).map(({ request }) => request))
  const visits = ['server', ...namesByKey.function].flatMap((service) => run.visits(service))
  const spikes = run.scenario.startsWith('hot') ? run.knobs.spikes : 1
  return {
    layout: 'lines',
    groups: namesByKey[key].map((name, i) => ({ name, color: colors[i]! })),
    pools: listPools(run, key),
    requests: listValidRequests(run).map(({ event, endEvent, payload, outcome, request }) => {
      const isRejected = outcome === 'failed' && !forwarded.has(request)
      const end = { endEvent, isRejected, isFailure: outcome !== 'ok' && !isRejected }
      return { event, group: payload[key], ...(endEvent > 0 && end) }
    }),
    visits: visits.map(({ event, call, servedMs, endEvent }) => ({
      event,
      pool: call.to,
      group: String(call.payload?.[key]),
      startMs: servedMs,
      endMs: endEvent === undefined ? call.endMs : run.timeOf(endEvent),
    })),
    scale: 30,
    latency: { maxMs: 1_300, limitMs: maxP95Ms },
    period: { fromMs: 0, toMs: (spikes - 1) * spikeIntervalMs + 4_500 },
  }
}

/** The spike starts before 1 s, and its queues are evident half a second later. */
const describeSpike = (before: string, during: string) => (run: ViewRun) => [
  { event: 0, text: before },
  { event: run.eventAt(1_500), text: during },
  { event: run.eventAt(3_100), text: 'The spike has ended, and the queues drain.' },
]
const sharded = 'Each shop has its own two servers, which contain all three functions.'
const decomposed = 'Each function has its own two servers, which serve all three shops.'

export default [
  {
    kind: 'tiers',
    title: 'Queues',
    knob: 'axis',
    knobLabel: 'Divide the servers by',
    variants: { naive: 'No shard map', pattern: 'Shard map' },
    data: describeServers,
    captions: {
      'peak-load/pattern?axis=clones&dataSize=small': () => [
        { event: 0, text: 'Any of the six clones can take any request.' },
      ],
      'peak-load/pattern?axis=clones&dataSize=small&replicas=4': () => [
        { event: 0, text: 'Twice as many clones complete twice as many requests.' },
      ],
      'peak-load/naive': () => [
        { event: 0, text: 'Each clone needs all three catalogs, but its cache holds only one.' },
      ],
      'peak-load/pattern': () => [{ event: 0, text: sharded }],
      'peak-load/pattern?dataSize=large-function-data&axis=function': () => [
        { event: 0, text: decomposed },
      ],
      'hot-shop/naive': describeSpike(
        'Every server is a clone that serves all three shops.',
        'One shop’s spike fills every queue, so the other two shops wait as well.',
      ),
      'hot-shop/pattern': describeSpike(
        sharded,
        'The spike fills only the queues of one shard, so the other shops stay fast.',
      ),
      'hot-shop/pattern?axis=function': describeSpike(
        decomposed,
        'The hot shop uses every function, so it overloads all three services.',
      ),
      'hot-function/pattern?axis=shop': describeSpike(
        sharded,
        'Every shop uses the hot function, so it overloads all three shards.',
      ),
      'hot-function/pattern': describeSpike(
        decomposed,
        'The spike fills only the queues of one service, so the other functions stay fast.',
      ),
    },
  },
] satisfies ViewSpec[]
