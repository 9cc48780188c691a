import type { SplitData, SplitRequest, SplitRoute, ViewRun, ViewSpec } from 'orrery'
import { getAttempts, getChanges, getPages, hasFailed } from './checks.ts'

const formatName = (instance: string) => instance.replace('#', ' ')
const formatNetwork = (network: unknown) => `network ${network}`
const byEvent = (a: { event: number }, b: { event: number }) => a.event - b.event
const listAnswers = (run: ViewRun) =>
  run.calls('dns', 'lookup').filter(({ from, outcome }) => from === 'browser' && outcome === 'ok')

const hasBalancers = (run: ViewRun) =>
  listAnswers(run).some(({ result }) => String(result?.addresses).includes('balancer'))

/** Lists the records of the public name. */
function listRecords(run: ViewRun): SplitRoute[] {
  const toRoute = (event: number, key: string, isListed: boolean) => ({
    event,
    router: 'dns',
    key,
    label: formatName(key),
    targets: isListed ? [key] : [],
  })
  if (hasBalancers(run)) return ['balancer#1', 'balancer#2'].map((name) => toRoute(0, name, true))
  if (!run.hasTable('dns', 'a_records')) return []
  return run
    .rowChanges('dns', 'a_records')
    .map(({ event, op, row }) => toRoute(event, String(row.address), op !== 'delete'))
}

function listCachedAnswers(run: ViewRun): SplitRoute[] {
  return listAnswers(run).map(({ endEvent, sentMs, payload, result }) => {
    const addresses: string[] = Array.isArray(result?.addresses) ? result.addresses : []
    const others = addresses.slice(1).map((name) => String(name).split('#')[1])
    return {
      event: endEvent,
      router: formatNetwork(payload?.network),
      key: 'answer',
      label: formatName(String(addresses[0])),
      detail: others.length > 0 ? `then ${others.join(', ')}` : undefined,
      targets: addresses,
      expiresMs: sentMs + (Number(result?.ttlMs) || 0),
    }
  })
}

function listRequests(run: ViewRun): SplitRequest[] {
  const attemptsByPath = getAttempts(run)
  return getPages(run).flatMap((page): SplitRequest[] => {
    const router = formatNetwork(page.payload.client.network)
    const ending = {
      endEvent: page.endEvent < 0 ? undefined : page.endEvent,
      outcome: hasFailed(page) ? ('failed' as const) : undefined,
    }
    const attempts = attemptsByPath.get(page.payload.path)
    if (!attempts) return [{ event: page.event, router, target: 'no address', ...ending }]
    return attempts.map(({ event, to, lastEvent }, i) => ({
      event,
      router,
      target: to,
      previous: attempts[i - 1]?.to,
      ...(i === attempts.length - 1 ? ending : { endEvent: lastEvent, outcome: 'retried' }),
    }))
  })
}

function describeCaches(run: ViewRun): SplitData {
  const service = hasBalancers(run) ? 'balancer' : 'server'
  const mark = (kind: string, text: string) =>
    run.events(kind).map(({ event }) => ({ event, text }))
  return {
    layout: 'caches',
    tally: 'page requests failed',
    directory: { name: 'dns', title: 'DNS server', detail: 'shop.example' },
    routers: Array.from({ length: 12 }, (_, i) => ({ name: formatNetwork(i + 1) })),
    routes: [...listRecords(run), ...listCachedAnswers(run)].sort(byEvent),
    messages: listAnswers(run).map(({ endEvent, payload }) => ({
      event: endEvent,
      peer: formatNetwork(payload?.network),
    })),
    targets: run
      .events('ready')
      .filter(({ instance }) => instance.startsWith(service))
      .map(({ event, instance }) => ({ event, name: instance })),
    requests: listRequests(run).sort(byEvent),
    marks: [
      ...mark('crash', 'Crash'),
      ...mark('pause', 'Freeze'),
      ...mark('stop', 'Stop'),
      ...getChanges(run).map(({ event, payload }) => ({
        event,
        text: payload?.by?.length > 0 ? 'Record replaced' : 'Record removed',
      })),
    ].sort(byEvent),
  }
}

const findFirst = (run: ViewRun, kind: string) => run.events(kind)[0]!.event
const findChange = (run: ViewRun) => getChanges(run)[0]!.event
const findExpiry = (run: ViewRun) => run.eventAt(getChanges(run)[0]!.endMs! + run.knobs.ttlMs)
const rotation = {
  event: 0,
  text: 'Each network caches one DNS answer and sends every request to its first address.',
}

export default [
  {
    kind: 'split',
    title: 'DNS caches',
    knob: 'ttlMs',
    knobLabel: 'TTL',
    variants: { naive: 'First address only', pattern: 'Try the next address' },
    data: describeCaches,
    captions: {
      'server-dies/naive': (run) => [
        rotation,
        {
          event: findFirst(run, 'crash'),
          text: 'Server 2 has crashed, so requests fail in the networks whose answer starts with it.',
        },
        { event: findChange(run), text: 'The operator removes the record of server 2.' },
        {
          event: run.eventAt(run.timeOf(findChange(run)) + 200),
          text: 'DNS no longer lists server 2, but networks use it until their cached answers expire.',
        },
        { event: findExpiry(run), text: 'One TTL after the removal, no cache lists server 2.' },
      ],
      'server-dies/pattern': (run) => [
        rotation,
        {
          event: findFirst(run, 'crash'),
          text: 'Server 2 refuses connections, so the browsers try the next address in the answer.',
        },
        {
          event: findExpiry(run),
          text: 'The old answers have expired, and no request has failed.',
        },
      ],
      'server-moves/no-drain': (run) => [
        rotation,
        {
          event: findFirst(run, 'stop'),
          text: 'The old server has stopped while cached answers still start with its address.',
        },
      ],
      'server-moves/naive': (run) => [
        rotation,
        {
          event: findChange(run),
          text: 'The record changes, but the old server keeps running until its traffic has ended.',
        },
      ],
    },
  },
] satisfies ViewSpec[]
