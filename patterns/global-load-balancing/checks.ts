import {
  always,
  type CallView,
  compare,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

export const requestRules: RequestRules = {
  open: { isValid: ({ body }) => Number.isInteger(body.network) && isName(body.page) },
}

export const cities = ['berlin', 'boston', 'tokyo']
export const regions = ['europe', 'america', 'asia']
export const regionsByDistance: Record<string, string[]> = {
  berlin: ['europe', 'america', 'asia'],
  boston: ['america', 'europe', 'asia'],
  tokyo: ['asia', 'america', 'europe'],
}

export const capitalize = (name: string) => name.charAt(0).toUpperCase() + name.slice(1)
export const formatSeconds = (ms: number) => `${(ms / 1_000).toFixed(2)} s`

/** Instances are assigned to regions round robin, so `gate#2` and `server#5` are in America. */
export const getRegion = (instance: string) => regions[(Number(instance.split('#')[1]) - 1) % 3]
export const listServers = (region: string) =>
  [1, 4].map((first) => `server#${first + regions.indexOf(region)}`)

/** Two health checks, one TTL, and a margin for the timeout of a check and for network latency. */
export const getFailoverMs = ({ knobs }: Run): number => 2 * knobs.checkMs + knobs.ttlMs + 500

/** An interruption of the health checks that lasts at most this long must not cause a failover. */
const briefOutageMs = 300

interface Period {
  fromMs: number
  untilMs: number
}
interface Outage extends Period {
  /** The failed instance and `*`, or the two ends of the failed link. */
  ends: string[]
}

/** Reads the injected faults from the trace. */
export function listOutages(run: Run): Outage[] {
  const pairs = [
    ['crash', 'restart'],
    ['pause', 'unpause'],
    ['partition', 'heal'],
  ] as const
  const outages = pairs.flatMap(([startKind, endKind]) =>
    run.events(startKind).map(({ atMs, instance, payload }) => {
      const isPartition = startKind === 'partition'
      const end = run.events(endKind).find((event) => {
        const isSame = isPartition ? event.payload === payload : event.instance === instance
        return isSame && event.atMs >= atMs
      })
      const ends = isPartition ? String(payload).split(' – ') : [instance, '*']
      return { ends, fromMs: atMs, untilMs: end?.atMs ?? run.endMs }
    }),
  )
  const messages = [...run.events('drop'), ...run.events('delay')]
    .map(({ atMs, instance, peer }) => ({ ends: [instance, peer], fromMs: atMs, untilMs: atMs }))
    // The trace also records each message that a partition holds back.
    .filter(({ ends, fromMs }) => {
      const isActive = (outage: Outage) => outage.fromMs <= fromMs && fromMs <= outage.untilMs
      return !outages.some((outage) => isActive(outage) && separates(outage, ends[0]!, ends[1]!))
    })
  return [...outages, ...messages].sort((a, b) => a.fromMs - b.fromMs)
}

function matches(target: string, instance: string): boolean {
  const service = instance.split('#')[0]
  if (target === '*' || target === instance || target === service) return true
  return (service === 'gate' || service === 'server') && target === `place:${getRegion(instance)}`
}

function separates({ ends: [a = '', b = ''] }: Outage, from: string, to: string): boolean {
  if (b === '*') return matches(a, from) !== matches(a, to)
  return (matches(a, from) && matches(b, to)) || (matches(a, to) && matches(b, from))
}

const getGate = (region: string) => `gate#${regions.indexOf(region) + 1}`

/** Returns the periods in which a server's load balancer cannot reach it. */
export const listServerOutages = (outages: Outage[], server: string): Period[] =>
  outages.filter((outage) => separates(outage, getGate(getRegion(server)!), server))

/** Returns the periods in which a region has no working server. */
function listPeriodsWithoutServers(outages: Outage[], region: string): Period[] {
  const [first, second] = listServers(region).map((server) => listServerOutages(outages, server))
  return first!
    .flatMap((a) =>
      second!.map((b) => ({
        fromMs: Math.max(a.fromMs, b.fromMs),
        untilMs: Math.min(a.untilMs, b.untilMs),
      })),
    )
    .filter(({ fromMs, untilMs }) => fromMs <= untilMs)
}

/** Returns the periods in which the DNS server has reason to consider a region unhealthy. */
function listUnhealthyPeriods(run: Run, outages: Outage[], region: string): Period[] {
  const unreachable = outages.filter((outage) => separates(outage, 'names', getGate(region)))
  const withoutServers = listPeriodsWithoutServers(outages, region).filter(
    ({ fromMs }) => !unreachable.some((outage) => outage.fromMs === fromMs),
  )
  const periods: Period[] = [...unreachable, ...withoutServers]
  // Two brief faults in quick succession can fail two consecutive checks.
  const gapMs = run.knobs.checkMs + 300
  const isNear = (a: Period, b: Period) =>
    a !== b && a.fromMs <= b.untilMs + gapMs && b.fromMs <= a.untilMs + gapMs
  return periods.filter(
    (period) =>
      period.untilMs - period.fromMs > briefOutageMs + 1 ||
      periods.some((other) => isNear(period, other)),
  )
}

/**
 * Returns the times from which the failover time is measured for a city. The failure of one server
 * is not among them, because the regional load balancer must hide it, and neither is a fault that
 * affects only health checks or other cities. A DNS server cannot detect an outage while it is
 * unavailable itself, so the time starts again when that server recovers.
 */
function listFailoverStarts(run: Run, city: string): number[] {
  const outages = listOutages(run)
  const browser = `browser#${cities.indexOf(city) + 1}`
  const nearest = regionsByDistance[city]![0]!
  const usedRegions = listUnhealthyPeriods(run, outages, nearest).length > 0 ? regions : [nearest]
  const peers = [city, ...usedRegions.map(getGate)]
  return [
    ...outages
      .filter((outage) => peers.some((peer) => separates(outage, browser, peer)))
      .map(({ fromMs }) => fromMs),
    ...outages
      .filter((outage) => separates(outage, browser, 'names'))
      .flatMap(({ fromMs, untilMs }) => (untilMs < run.endMs ? [fromMs, untilMs] : [fromMs])),
    ...usedRegions
      .flatMap((region) => listPeriodsWithoutServers(outages, region))
      .map(({ fromMs }) => fromMs),
  ].sort((a, b) => a - b)
}

function listRequestsOutside(run: Run, starts: readonly number[]): CallView[] {
  const failoverMs = getFailoverMs(run)
  return run
    .requests()
    .filter(
      ({ sentMs, endMs = run.endMs }) =>
        !starts.some((startMs) => startMs <= endMs && sentMs <= startMs + failoverMs),
    )
}

/** Returns the requests that do not overlap the failover of any city. */
export function listSettledRequests(run: Run): CallView[] {
  const starts = cities.flatMap((city) => listFailoverStarts(run, city))
  return listRequestsOutside(run, starts)
}

const getWitnessEvent = ({ event, endEvent }: CallView) => (endEvent < 0 ? event : endEvent)
const isFailed = ({ outcome }: CallView) => outcome !== 'ok'

function findLateFailure(run: Run): Witness | undefined {
  const failed = cities
    .flatMap((city) =>
      listRequestsOutside(run, listFailoverStarts(run, city)).filter(({ from }) => from === city),
    )
    .filter(isFailed)
    .sort((a, b) => a.sentMs - b.sentMs)
  const [first] = failed
  if (!first) return undefined
  const { from, sentMs, endMs = run.endMs } = first
  const startMs = listFailoverStarts(run, from).findLast((atMs) => atMs <= sentMs)
  const context =
    startMs === undefined
      ? 'although its nearest region had a working server. Expected no such failures'
      : `${formatSeconds(endMs - startMs)} after the outage began. Expected no failures among requests sent after the ${formatSeconds(getFailoverMs(run))} failover time`
  return {
    event: getWitnessEvent(first),
    ...evidence.count('Failed requests outside the failover time', failed, { atMost: 0 }),
    because: `A request from ${capitalize(from)} failed at ${formatSeconds(endMs)}, ${context}, but ${failed.length} failed.`,
    requirement: startMs === undefined ? undefined : 'region-fails-over',
  }
}

/**
 * Finds a request that passed over a healthy region. `limit` is the number of regions, from the
 * nearest, that a request must not pass over.
 */
export function findDetour(run: Run, limit = regions.length): Witness | undefined {
  const outages = listOutages(run)
  const failoverMs = getFailoverMs(run)
  const unhealthy = new Map(
    regions.map((region) => [region, listUnhealthyPeriods(run, outages, region)]),
  )
  for (const request of run.requests()) {
    const { from, result, sentMs, endMs = run.endMs } = request
    const candidates = regionsByDistance[from] ?? []
    const rank = candidates.indexOf(result?.region)
    const wasUnhealthy = ({ fromMs, untilMs }: Period) =>
      fromMs <= endMs && sentMs <= untilMs + failoverMs
    const nearer = candidates
      .slice(0, Math.min(Math.max(rank, 0), limit))
      .find((region) => !unhealthy.get(region)!.some(wasUnhealthy))
    if (nearer === undefined) continue
    return {
      event: getWitnessEvent(request),
      because: `${capitalize(result.region)} served a request from ${capitalize(from)} at ${formatSeconds(endMs)}. Expected ${capitalize(nearer)}, which is nearer and healthy.`,
      requirement: 'nearest-healthy-region',
    }
  }
  return undefined
}

/** Serializes all fields of a response, regardless of their order. */
const serialize = (response: object) => JSON.stringify(Object.entries(response).sort())

function findWrongPage(run: Run): Witness | undefined {
  const rendered = new Set(
    run
      .calls('server', 'get')
      .filter(({ outcome }) => outcome === 'ok')
      .map(({ result }) => serialize(result)),
  )
  for (const request of run.requests()) {
    const { outcome, payload, result } = request
    const html = `<h1>${payload.page}</h1>`
    if (outcome !== 'ok') continue
    if (result?.html === html && rendered.has(serialize(result))) continue
    return {
      event: request.endEvent,
      because: `A client received \`${JSON.stringify(result)}\`. Expected a server's unchanged response for \`${payload.page}\`.`,
      subject: payload.page,
    }
  }
  return undefined
}

/** A failed request counts as at least the browser's timeout, so that fast errors do not help. */
export function measureLatencyMs(
  run: Run,
  requests: readonly CallView[],
  city: string,
  percentile: number,
): number {
  const latencies = requests.filter(({ from }) => from === city).map(getLatencyMs)
  return run.percentile(latencies, percentile)
}

const getLatencyMs = (call: CallView) => Math.max(call.latencyMs ?? 0, isFailed(call) ? 1_000 : 0)

function findHighMedian(run: Run): Witness | undefined {
  // The margin covers a DNS lookup and the round trip to the nearest region.
  const limitMs = run.knobs.pageMs + 30
  for (const city of cities.toReversed()) {
    const medianMs = measureLatencyMs(run, run.requests(), city, 0.5)
    if (medianMs <= limitMs) continue
    const slow = run.requests().find((call) => call.from === city && call.latencyMs === medianMs)
    return {
      ...(slow && { event: slow.endEvent }),
      ...evidence.values(
        `Latency in ${capitalize(city)} (at least 1 s for a failure)`,
        run.requests().filter(({ from }) => from === city),
        getLatencyMs,
        { statistic: 0.5, atMost: limitMs, unit: 'ms' },
      ),
      because: `Median latency in ${capitalize(city)} is ${Math.round(medianMs)} ms. Expected at most ${limitMs} ms.`,
    }
  }
  return undefined
}

/** Returns the calls that ask a server for a client's page, as opposed to a test page. */
export function listForwardedCalls(run: Run): CallView[] {
  const pages = new Set(run.requests().map(({ payload }) => payload.page))
  return run.calls('server', 'get').filter(({ payload }) => pages.has(payload?.page))
}

/** A load balancer must use a recovered server again within this time. */
export const readmissionMs = 3_000

function findIdleServer(run: Run): Witness | undefined {
  const outages = listOutages(run)
  for (const region of regions) {
    const servers = listServers(region)
    const periods = servers.flatMap((server) => listServerOutages(outages, server))
    const areBothWorking = (atMs: number) =>
      periods.every(({ fromMs, untilMs }) => atMs < fromMs || untilMs + readmissionMs < atMs)
    const calls = listForwardedCalls(run).filter(
      ({ to, sentMs }) => servers.includes(to) && areBothWorking(sentMs),
    )
    for (const server of calls.length < 30 ? [] : servers) {
      const count = calls.filter(({ to }) => to === server).length
      if (count >= 0.15 * calls.length) continue
      return {
        event: calls.at(-1)!.event,
        because: `\`${server}\` received ${count} of ${calls.length} requests in ${capitalize(region)} while both servers were working. Expected at least 15%.`,
        subject: server,
      }
    }
  }
  return undefined
}

const countFailures = (run: Run) => run.requests().filter(isFailed).length
const heavyLoad = { pageMs: 100, durationMs: 10_000 }

export default [
  always('requests fail only while their city is failing over', findLateFailure, {
    id: 'once-region-gone-visitors',
    role: 'invariant',
  }),

  always('the nearest healthy region serves each request', (run) => findDetour(run), {
    id: 'everybody-served-nearest-region',
    role: 'invariant',
  }),

  always('each client receives the page that a server rendered for it', findWrongPage, {
    id: 'correct-page',
    role: 'invariant',
  }),

  always('median latency in each city is at most 30 ms above the CPU time', findHighMedian, {
    id: 'half-all-pages-take',
    role: 'performance',
    when: (run) => listOutages(run).length === 0,
  }),

  always('each regional load balancer uses both of its servers', findIdleServer, {
    id: 'regional-balancing',
    role: 'performance',
  }),

  sometimes(
    'another region serves a request from Berlin',
    (run) => {
      const request = run
        .requests()
        .find(
          ({ from, result }) => from === 'berlin' && result?.region && result.region !== 'europe',
        )
      if (!request) return undefined
      return {
        event: request.endEvent,
        because: `${capitalize(request.result.region)} served the request in ${Math.round(request.latencyMs ?? 0)} ms.`,
      }
    },
    {
      id: 'berlin-page-another-region',
      scenarios: ['region-burns'],
      when: ({ knobs }) => knobs.outage !== 'one-server',
      never: 'No other region served a request from Berlin',
    },
  ),

  compare('health checks reduce the number of failed requests in a regional outage', {
    id: 'failover-reduces-errors',
    runs: { naive: { variant: 'naive' }, pattern: {} },
    measure: countFailures,
    unit: 'failed requests',
    holds: ({ naive, pattern }) => pattern < 0.7 * naive,
  }),

  compare('a longer TTL causes more failed requests', {
    id: 'ttl-delays-failover',
    runs: { short: { knobs: { ttlMs: 250 } }, long: { knobs: { ttlMs: 3_000 } } },
    measure: countFailures,
    unit: 'failed requests',
    seeds: 3,
    holds: ({ short, long }) => short < long,
  }),

  compare('a region in Asia reduces median latency in Tokyo by about the round trip to Europe', {
    id: 'distance-adds-latency',
    runs: {
      oneRegion: { scenario: 'one-region', variant: 'one-region' },
      threeRegions: { scenario: 'one-region' },
    },
    measure: (run) => measureLatencyMs(run, run.requests(), 'tokyo', 0.5),
    unit: 'ms',
    holds: ({ oneRegion, threeRegions }) => Math.abs(oneRegion - threeRegions - 216) < 30,
  }),

  compare('failover overloads America at 55% utilization but not at 40%', {
    id: 'failover-needs-capacity',
    runs: {
      at40: { knobs: { ...heavyLoad, visitors: 8 } },
      at55: { knobs: { ...heavyLoad, visitors: 11 } },
    },
    measure: (run) => measureLatencyMs(run, listSettledRequests(run), 'boston', 0.95),
    unit: 'ms (P95 in Boston)',
    holds: ({ at40, at55 }) => at40 < 300 && at55 > 600,
  }),
]
