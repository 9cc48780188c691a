import type { SplitData, SplitRequest, SplitRoute, ViewRun, ViewSpec } from 'orrery'
import { getClient, getOrders, getStockCalls, getStockInstances } from './checks.ts'

const byEvent = (a: { event: number }, b: { event: number }) => a.event - b.event
const listState = (run: ViewRun, owner: string) =>
  run.events('state').filter(({ instance }) => instance === owner)
const toRoute = (event: number, router: string, key: string, isListed: boolean): SplitRoute => ({
  event,
  router,
  key,
  label: key.replace('#', ' '),
  targets: isListed ? [key] : [],
})

/** A crash clears the table of its instance, because the table is only in memory. */
const listLosses = (run: ViewRun, owner: string) =>
  run
    .events('crash')
    .filter(({ instance }) => instance === owner)
    .flatMap(({ event }) =>
      getStockInstances(run).map((name) => toRoute(event, owner, name, false)),
    )

/** A heartbeat renews a lease, and the registry records each removal in `state`. */
function listLeases(run: ViewRun): SplitRoute[] {
  const leaseMs = run.setting('leaseMs')
  const renewals = run
    .visits('registry')
    .filter(({ call }) => call.method === 'heartbeat')
    .map(({ event, call }) => ({
      ...toRoute(event, 'registry', call.from, true),
      expiresMs: leaseMs && run.timeOf(event) + leaseMs,
    }))
  const removals = listState(run, 'registry')
    .filter(({ payload }) => payload === 'expired' || payload === 'deregistered')
    .map(({ event, name }) => toRoute(event, 'registry', name, false))
  // A lookup also reveals the removals that edited code does not record.
  const unlisted = run.visits('registry').flatMap(({ call: { method, result }, endEvent }) => {
    if (method !== 'lookup' || !Array.isArray(result) || endEvent === undefined) return []
    return getStockInstances(run)
      .filter((name) => !result.includes(name))
      .map((name) => toRoute(endEvent, 'registry', name, false))
  })
  return [...renewals, ...removals, ...unlisted, ...listLosses(run, 'registry')]
}

const listCaches = (run: ViewRun) =>
  listState(run, getClient(run)).filter(({ name }) => name === 'cached')

/** Lists the addresses that the client records in `state.cached`, and what confirmed each one. */
function listCachedAddresses(run: ViewRun): SplitRoute[] {
  const client = getClient(run)
  const caches = listCaches(run)
  const confirmations = [
    ...run.calls('registry', 'lookup').map(({ endEvent, result }) => ({
      event: endEvent,
      names: Array.isArray(result) ? result : [],
      detail: 'from the registry',
    })),
    ...run.calls('stock', 'health').map(({ endEvent, to, result }) => ({
      event: endEvent,
      names: result?.healthy ? [to] : [],
      detail: 'health check OK',
    })),
  ]
    .filter(({ names }) => names.length > 0)
    .sort(byEvent)
  return [...caches, ...confirmations].flatMap(({ event }) => {
    const cached = String(caches.findLast((cache) => cache.event <= event)?.payload).split(' ')
    return getStockInstances(run).map((name) => ({
      ...toRoute(event, client, name, cached.includes(name)),
      detail: confirmations.findLast((item) => item.event <= event && item.names.includes(name))
        ?.detail,
    }))
  })
}

function listRequests(run: ViewRun): SplitRequest[] {
  const attemptsByOrder = Map.groupBy(getStockCalls(run), ({ request }) => request)
  return getOrders(run).flatMap(({ request, event, endEvent, failed }): SplitRequest[] => {
    const ending =
      endEvent < 0 ? {} : { endEvent, outcome: failed ? ('failed' as const) : undefined }
    const attempts = attemptsByOrder.get(request)
    if (!attempts) return [{ event, target: 'no address', ...ending }]
    return attempts.map(({ event, to, lastEvent }, i) => ({
      event,
      target: to,
      previous: attempts[i - 1]?.to,
      ...(i === attempts.length - 1 ? ending : { endEvent: lastEvent, outcome: 'retried' }),
    }))
  })
}

function listMessages(run: ViewRun) {
  const ended = run.calls('registry').filter(({ endEvent }) => endEvent > 0)
  return ended.map(({ endEvent, from, method, failed, result }) => {
    const count = result?.length === 1 ? '1 address' : `${result?.length} addresses`
    const text = failed ? 'The last lookup failed.' : `The last lookup returned ${count}.`
    return {
      event: endEvent,
      peer: from,
      isFailure: failed,
      text: method === 'lookup' ? text : undefined,
    }
  })
}

const listExpiries = (run: ViewRun) =>
  listState(run, 'registry').filter(({ payload }) => payload === 'expired')

function describeRegistry(run: ViewRun): SplitData {
  const client = getClient(run)
  const mark = (kind: string, text: string) =>
    run.events(kind).map(({ event, instance }) => ({
      event,
      text: `${instance.replace('#', ' ')} ${text}`,
    }))
  const isRecorded = listCaches(run).some(({ payload }) => String(payload).includes('#'))
  return {
    layout: 'registry',
    tally: 'orders failed',
    directory: { name: 'registry', detail: 'Address' },
    routers: [{ name: client, detail: 'Cached addresses' }],
    routes: [...listLeases(run), ...listCachedAddresses(run), ...listLosses(run, client)].sort(
      byEvent,
    ),
    messages: listMessages(run).sort(byEvent),
    targets: run
      .events('ready')
      .filter(({ instance }) => instance.startsWith('stock'))
      .map(({ event, instance }) => ({ event, name: instance })),
    requests: listRequests(run).sort(byEvent),
    marks: [
      ...mark('crash', 'crashes'),
      ...mark('restart', 'starts'),
      ...mark('stop', 'exits'),
      ...listExpiries(run).map(({ event }) => ({ event, text: 'lease expires' })),
    ].sort(byEvent),
    omissions: isRecorded
      ? []
      : ["The cache is not shown. Assign `addresses.join(' ')` to `state.cached` to show it."],
  }
}

const findFirst = (run: ViewRun, kind: string) => run.events(kind)[0]!.event
const healthy = {
  event: 0,
  text: 'The instances renew their leases, and the shop calls the addresses that it has looked up.',
}
const view = { kind: 'split', data: describeRegistry, knob: 'leaseMs', knobLabel: 'Lease' } as const

export default [
  {
    ...view,
    title: 'Registry outage',
    scenarios: ['registry-dies', 'cut-off'],
    variants: { naive: 'Replace the cache', pattern: 'Keep healthy addresses' },
    captions: {
      'registry-dies/naive': (run) => [
        healthy,
        { event: findFirst(run, 'crash'), text: 'The registry has crashed.' },
        {
          event: run.calls('registry', 'lookup').find(({ failed }) => failed)!.endEvent,
          text: 'A failed lookup has emptied the cache, so orders fail while every instance is healthy.',
        },
        {
          event: findFirst(run, 'restart'),
          text: 'After the restart, heartbeats rebuild the entries, and lookups refill the cache.',
        },
      ],
      'registry-dies/pattern': (run) => [
        healthy,
        {
          event: findFirst(run, 'crash'),
          text: 'The registry is down, but the shop keeps each address that passes a health check.',
        },
        {
          event: findFirst(run, 'restart'),
          text: 'After the restart, heartbeats rebuild the entries. No order has failed.',
        },
      ],
    },
  },
  {
    ...view,
    title: 'Leases',
    scenarios: ['instance-dies', 'short-lease', 'update'],
    variants: { pattern: 'Keep healthy addresses' },
    captions: {
      'instance-dies/pattern': (run) => [
        healthy,
        {
          event: findFirst(run, 'crash'),
          text: 'The crashed instance sends no heartbeats, but it is listed until its lease expires.',
        },
        {
          event: listExpiries(run)[0]!.event,
          text: 'The lease has expired, so the shop drops the address at its next lookup.',
        },
        {
          event: run.events('ready').at(-1)!.event,
          text: 'A new instance registers itself, and the shop finds it at its next lookup.',
        },
      ],
    },
  },
] satisfies ViewSpec[]
