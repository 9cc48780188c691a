import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

/** The balancer must also forward the requests that a server rejects. */
export const requestRules: RequestRules = {}

export const requestTimeoutMs = 1_000
export const initialServers = ['server#1', 'server#2', 'server#3', 'server#4']

export const formatMs = (ms: number) => `${Math.round(ms)} ms`
export const getWeight = (run: Run, server: string): number =>
  server === 'server#4' ? run.knobs.oldSpeed : 100

/** Allows for two health check intervals, the health check timeout, and the network. */
export const getDetectionMs = (run: Run): number => 2 * run.knobs.checkEveryMs + 250

/** Computes a value once per run, because several checks need it. */
function cachePerRun<T>(compute: (run: Run) => T): (run: Run) => T {
  const values = new WeakMap<Run, T>()
  return (run) => {
    if (!values.has(run)) values.set(run, compute(run))
    return values.get(run)!
  }
}

const pageRoute = 'GET /pages/:id'

export const getSession = (call: CallView) =>
  /(?:^|; *)session=([^;]+)/.exec(call.http?.request.headers.cookie ?? '')?.[1]

/** Lists the requests for pages, except those that a learner sends directly to a server. */
const listRequests = cachePerRun((run) =>
  run.requests(pageRoute).filter(({ service }) => service !== 'server'),
)

const listRequestIds = cachePerRun((run) => new Set(run.requests().map(({ request }) => request)))

const listBalancerCalls = cachePerRun((run) =>
  run.calls('server').filter(({ from }) => from.startsWith('balancer')),
)

/** Lists the calls that forward a request. Each takes a turn, even if it is not for a page. */
export const listPageCalls = cachePerRun((run) =>
  listBalancerCalls(run).filter(({ request }) => listRequestIds(run).has(request)),
)

export const listHealthChecks = (run: Run) =>
  listBalancerCalls(run).filter(({ request }) => !listRequestIds(run).has(request))

/** Pairs each client request with the calls that forwarded it, in order. */
export const listForwardedRequests = cachePerRun((run) => {
  const calls = Map.groupBy(listPageCalls(run), ({ request }) => request)
  return listRequests(run).map((request) => ({
    request,
    attempts: calls.get(request.request) ?? [],
  }))
})

/** Lists the starts of draining. The trace records the draining instance as the event's peer. */
export const listDrains = (run: Run) =>
  run.events('drain').map((drain) => ({ ...drain, instance: drain.peer }))

/** Lists the events that can take an instance out of rotation or put it back. */
export const listDisruptions = cachePerRun((run) =>
  ['crash', 'restart', 'pause', 'unpause', 'partition', 'heal']
    .flatMap((kind) => run.events(kind))
    .concat(listDrains(run))
    .map(({ kind, instance, payload, atMs, event }) => {
      const isLink = kind === 'partition' || kind === 'heal'
      const sides: string[] = isLink ? payload.split(' – ') : [instance]
      // A partition between the balancer and one server affects only that server.
      const target = sides.find((side) => side.startsWith('server#')) ?? 'balancer'
      return { kind, target, atMs, event }
    })
    .sort((a, b) => a.event - b.event)
    // The first start of an added server is also recorded as a restart.
    .filter(
      ({ kind, target }, index, all) =>
        kind !== 'restart' || all.findIndex((other) => other.target === target) < index,
    ),
)

/** Lists the first `ready` event of each server that joined during the run. */
export const listAddedServers = (run: Run) =>
  run
    .events('ready')
    .filter(({ instance }) => instance.startsWith('server') && !initialServers.includes(instance))
    .filter(({ instance }, index, all) => all.findIndex((e) => e.instance === instance) === index)

/** Lists the periods in which the set of healthy servers has had time to settle. */
const listStablePeriods = cachePerRun((run) => {
  const disruptions = listDisruptions(run)
  const changesMs = [...disruptions, ...listAddedServers(run)]
    .map(({ atMs }) => atMs)
    .sort((a, b) => a - b)
  return [...changesMs, run.endMs].flatMap((untilMs, index) => {
    const fromMs = index === 0 ? 0 : changesMs[index - 1]! + getDetectionMs(run)
    const calls = listPageCalls(run).filter(({ sentMs }) => fromMs <= sentMs && sentMs < untilMs)
    const undisturbed = initialServers.filter(
      (server) => !disruptions.some(({ target, atMs }) => target === server && atMs < untilMs),
    )
    const servers = [...new Set([...undisturbed, ...calls.map(({ to }) => to)])]
    return calls.length > 0 ? [{ servers, calls }] : []
  })
})

/** Finds a server whose number of requests differs from its share by more than `tolerance`. */
export function findUnevenShare(
  run: Run,
  getShare: (server: string) => number,
  tolerance: number,
  isCounted: (call: CallView) => boolean = () => true,
): Witness | undefined {
  for (const period of listStablePeriods(run)) {
    const calls = period.calls.filter(isCounted)
    const total = period.servers.reduce((sum, server) => sum + getShare(server), 0)
    for (const server of period.servers) {
      const received = calls.filter(({ to }) => to === server).length
      const expected = (calls.length * getShare(server)) / total
      if (Math.abs(received - expected) <= tolerance) continue
      const because = `${server} received ${received} of ${calls.length} requests. Expected ${expected.toFixed(1)} ± ${tolerance}.`
      return {
        event: calls.at(-1)!.event,
        because,
        ...evidence.count(
          `Requests to ${server}`,
          calls.filter(({ to }) => to === server),
          received > expected
            ? { atMost: expected + tolerance }
            : { atLeast: expected - tolerance },
        ),
      }
    }
  }
  return undefined
}

/** Finds a request for which another healthy server had a lower score than the chosen one. */
export function findWorseChoice(
  run: Run,
  getScore: (server: string, inFlight: number) => number,
): Witness | undefined {
  const restarts = run.events('restart').filter(({ instance }) => instance === 'balancer')
  const serversByCall = new Map(
    listStablePeriods(run).flatMap(({ servers, calls }) => calls.map((call) => [call, servers])),
  )
  let open: { to: string; endEvent: number }[] = []
  for (const call of listPageCalls(run)) {
    const { event, to, endEvent } = call
    // A restarted balancer does not know about the requests that it forwarded before.
    const restart = restarts.find((other) => other.event > event)
    open = open.filter((other) => other.endEvent > event)
    const count = (server: string) => open.filter((other) => other.to === server).length
    const score = (server: string) => getScore(server, count(server))
    const chosenScore = score(to)
    const better = serversByCall.get(call)?.find((server) => score(server) < chosenScore - 1e-9)
    if (better) {
      const describe = (server: string) =>
        `${server} (${count(server)} in flight, weight ${getWeight(run, server)})`
      const because = `The balancer chose ${describe(to)}. Expected a less loaded server, such as ${describe(better)}.`
      return { event, because, subject: [better, to] }
    }
    open.push({
      to,
      endEvent: Math.min(endEvent < 0 ? Infinity : endEvent, restart?.event ?? Infinity),
    })
  }
  return undefined
}

/** Finds a session that moves although its server is healthy and the other server is not new. */
export function findSessionMove(run: Run): Witness | undefined {
  const lateMessages = [...run.events('delay'), ...run.events('drop')]
  const faults = [
    // A paused or partitioned balancer can misjudge any server, but a restart is no excuse.
    ...listDisruptions(run).filter(
      ({ target, kind }) => target !== 'balancer' || (kind !== 'crash' && kind !== 'restart'),
    ),
    ...lateMessages.flatMap(({ instance, peer, atMs }) =>
      [instance, peer]
        .filter((side) => side.startsWith('server'))
        .map((target) => ({ target, atMs })),
    ),
  ]
  const added = listAddedServers(run)
  const lastCalls = new Map<string, CallView>()
  for (const call of listPageCalls(run)) {
    const session = getSession(call)
    if (typeof session !== 'string') continue
    const last = lastCalls.get(session)
    lastCalls.set(session, call)
    if (last === undefined || last.to === call.to) continue
    const involved = [last.to, call.to, 'balancer']
    if (faults.some(({ target, atMs }) => involved.includes(target) && atMs <= call.sentMs))
      continue
    const joined = added.find(({ instance }) => instance === call.to)
    if (joined && last.sentMs <= joined.atMs + run.knobs.checkEveryMs + 250) continue
    const because = `A session moved from ${last.to} to ${call.to}. Expected it to stay, because ${last.to} was healthy and ${call.to} had not just joined.`
    return { event: call.event, because, subject: [call.to, last.to], related: [last.event] }
  }
  return undefined
}

function findWrongResponse(run: Run): Witness | undefined {
  const formatRequest = (call: CallView) =>
    `${call.http?.path} with the session ${getSession(call) ?? 'missing'}`
  const formatResponse = ({ http }: CallView) => `${http?.status} ${http?.response?.body}`
  for (const { request, attempts } of listForwardedRequests(run)) {
    const changed = attempts.find((call) => formatRequest(call) !== formatRequest(request))
    if (changed) {
      const because = `${changed.to} received ${formatRequest(changed)}. Expected the client's request, ${formatRequest(request)}.`
      return { event: changed.event, because }
    }
    if (request.outcome !== 'ok') continue
    const served = attempts.filter(({ outcome }) => outcome === 'ok')
    if (served.some((call) => formatResponse(call) === formatResponse(request))) continue
    const expected = served[0]
      ? `the server's response, ${formatResponse(served[0])}`
      : 'an error, because no server had responded to the request'
    const because = `A client received ${formatResponse(request)}. Expected ${expected}.`
    return { event: request.endEvent, because }
  }
  return undefined
}

/** Lists the requests that the network delivered twice, which the balancer forwards twice. */
export const listDuplicatedRequests = (run: Run) =>
  run
    .events('duplicate')
    .filter(({ peer }) => peer === 'balancer')
    .map(({ request }) => request)

export function findUnsafeRetry(run: Run): Witness | undefined {
  const duplicated = listDuplicatedRequests(run)
  for (const { request, attempts } of listForwardedRequests(run)) {
    if (attempts.length < 2 || duplicated.includes(request.request)) continue
    const index = attempts.findIndex(({ outcome }) => outcome !== 'refused')
    const [first, second] = [attempts[index], attempts[index + 1]]
    if (first === undefined || second === undefined) continue
    const because = `The balancer sent a request to ${second.to} although ${first.to} may have processed it (outcome: ${first.outcome}). Expected a retry only after a refused connection.`
    return {
      event: second.event,
      because,
      requirement: 'other-errors-returned',
      related: [first.event],
    }
  }
  return undefined
}

export function findAvoidableFailure(run: Run): Witness | undefined {
  for (const { request, attempts } of listForwardedRequests(run)) {
    // Any other outcome means that the balancer itself was unreachable.
    if (request.outcome !== 'failed') continue
    if (attempts.some(({ outcome }) => outcome !== 'ok' && outcome !== 'refused')) continue
    const refusing = attempts.filter(({ outcome }) => outcome === 'refused').map(({ to }) => to)
    const drained = listDrains(run).filter(({ event }) => event < request.endEvent)
    const added = listAddedServers(run).filter(({ atMs }) => atMs < request.sentMs)
    const available = [...initialServers, ...added.map(({ instance }) => instance)].find(
      (server) => !refusing.includes(server) && !drained.some((e) => e.instance === server),
    )
    if (available === undefined) continue
    const because = `A request failed with the status ${request.http?.status}. Expected a response, because ${available} had neither refused nor failed the request.`
    return { event: request.endEvent, because, requirement: 'retries-refusal', subject: available }
  }
  return undefined
}

/** Finds the valid requests that failed but were not sent around the start of an outage. */
function findUnexpectedFailures(run: Run): Witness | undefined {
  const outages = listDisruptions(run).filter(({ kind }) =>
    ['crash', 'pause', 'partition'].includes(kind),
  )
  const detectionMs = getDetectionMs(run)
  const failed = listRequests(run).filter(({ outcome, sentMs, endMs = run.endMs }) => {
    if (outcome === 'ok') return false
    return !outages.some(({ atMs }) => endMs >= atMs && sentMs <= atMs + detectionMs)
  })
  const [first] = failed
  if (first === undefined) return undefined
  const outage = outages.findLast(({ atMs }) => atMs < first.sentMs)
  const because = outage
    ? `A request still failed ${formatMs(first.sentMs - outage.atMs)} after ${outage.target} became unavailable, although two health checks take at most ${formatMs(detectionMs)} to detect that.`
    : `${failed.length} valid requests failed. Expected 0, because every server was reachable.`
  return { event: first.endEvent < 0 ? first.event : first.endEvent, because }
}

/** Finds a server that round robin skipped between one failed health check and the next success. */
function findHastyRemoval(run: Run): Witness | undefined {
  const hasPassed = (check?: CallView) => check?.outcome === 'ok' && (check.http?.status ?? 0) < 400
  const checksByServer = Map.groupBy(listHealthChecks(run), ({ to }) => to)
  for (const [server, checks] of checksByServer) {
    for (const [index, missed] of checks.entries()) {
      const previous = checks[index - 1]
      const next = checks[index + 1]
      if (hasPassed(missed) || !hasPassed(previous) || !hasPassed(next)) continue
      const calls = listPageCalls(run).filter(
        ({ event }) => previous!.event < event && event < next!.event,
      )
      // A refused connection is another reason to remove a server.
      if (calls.some(({ to, outcome }) => to === server && outcome === 'refused')) continue
      const later = calls.filter(({ event }) => event > missed.endEvent)
      if (later.length <= checksByServer.size || later.some(({ to }) => to === server)) continue
      const because = `${server} missed one health check and then received none of ${later.length} requests. Expected it to stay in rotation.`
      return { event: later[checksByServer.size]!.event, because, subject: server }
    }
  }
  return undefined
}

const uses = (algorithm: string) => (run: Run) => run.knobs.algorithm === algorithm
const findServerCrash = (run: Run) =>
  run.events('crash').find(({ instance }) => instance.startsWith('server'))
const findSlowdown = (run: Run) => run.events('slow').find(({ atMs }) => atMs > 0)

/** Returns whether three servers can carry the load. No algorithm prevents errors otherwise. */
function hasSpareCapacity(run: Run): boolean {
  const { rate, pageMs, oldSpeed, algorithm } = run.knobs
  if (findSlowdown(run) && algorithm !== 'least-connections') return false
  const adapts = algorithm === 'weighted' || algorithm === 'least-connections'
  const capacity = adapts ? 2 + oldSpeed / 100 : (3 * oldSpeed) / 100
  return (rate * pageMs) / 1_000 <= 0.85 * capacity
}

const hasDefaultLoad = ({ knobs }: Run) =>
  knobs.rate === 40 && knobs.pageMs === 50 && knobs.oldSpeed === 100

/** Includes failed requests, so that a timeout counts with its full duration. */
const measureP95Ms = (run: Run) =>
  run.percentile(
    listRequests(run).map(({ latencyMs, sentMs }) => latencyMs ?? run.endMs - sentMs),
    0.95,
  )

const listFailedRequests = (run: Run) => listRequests(run).filter(({ outcome }) => outcome !== 'ok')

export default [
  always(
    'Requests succeed if sent more than two health check intervals plus 250 ms after a server fails',
    findUnexpectedFailures,
    {
      id: 'errors-stop-after-detection',
      role: 'performance',
      when: (run) => findServerCrash(run) !== undefined && hasSpareCapacity(run),
    },
  ),

  always('No valid request fails while all instances are reachable', findUnexpectedFailures, {
    id: 'no-failed-requests',
    role: 'performance',
    when: (run) => findServerCrash(run) === undefined && hasSpareCapacity(run),
  }),

  always('A server that misses only one health check stays in rotation', findHastyRemoval, {
    id: 'one-missed-check-is-tolerated',
    role: 'performance',
    scenarios: ['long-pause'],
    when: uses('round-robin'),
  }),

  always('The balancer forwards requests and responses unchanged', findWrongResponse, {
    id: 'responses-are-unchanged',
    role: 'invariant',
  }),

  always('The balancer retries a request only after a refused connection', findUnsafeRetry, {
    id: 'no-unsafe-retry',
    role: 'invariant',
  }),

  always(
    'The balancer returns an error only if a server fails the request or all servers refuse it',
    findAvoidableFailure,
    { id: 'no-avoidable-failure', role: 'invariant' },
  ),

  always(
    'A draining server receives no new requests',
    (run) =>
      listDrains(run).flatMap(({ instance, event, atMs }) => {
        const restart = run.events('ready').find((e) => e.instance === instance && e.event > event)
        const call = listPageCalls(run).find(
          (other) =>
            other.to === instance &&
            other.event > event &&
            other.event < (restart?.event ?? Infinity),
        )
        if (call === undefined) return []
        const because = `${instance} received a request ${formatMs(call.sentMs - atMs)} after it began to drain. Expected no new requests.`
        return { event: call.event, because }
      }),
    { id: 'draining-gets-no-requests', role: 'performance', scenarios: ['server-drains'] },
  ),

  always(
    'Round robin sends each healthy server the same number of requests, ±1',
    (run) => findUnevenShare(run, () => 1, 1),
    { id: 'round-robin-is-even', role: 'performance', when: uses('round-robin') },
  ),

  always(
    'Weighted round robin sends each healthy server its share of the requests, ±2',
    (run) => findUnevenShare(run, (server) => getWeight(run, server), 2),
    { id: 'shares-follow-weights', role: 'performance', when: uses('weighted') },
  ),

  always(
    'Least connections chooses a server with the fewest requests in flight',
    (run) => findWorseChoice(run, (_server, inFlight) => inFlight),
    { id: 'fewest-in-flight', role: 'performance', when: uses('least-connections') },
  ),

  always(
    'With a slow server, least connections keeps P95 latency below 750 ms',
    (run) => {
      const p95Ms = measureP95Ms(run)
      if (p95Ms < 750) return undefined
      return {
        ...evidence.latency('Latency of requests', listRequests(run), {
          statistic: 0.95,
          atMost: 750,
        }),
        because: `P95 latency was ${formatMs(p95Ms)}. Expected less than 750 ms.`,
      }
    },
    {
      id: 'slow-server-p95-under',
      role: 'performance',
      when: (run) => uses('least-connections')(run) && !!findSlowdown(run) && hasDefaultLoad(run),
    },
  ),

  always(
    'A session moves only after a fault or to a server that has just joined',
    findSessionMove,
    { id: 'session-stays-on-server', role: 'invariant', when: uses('session-affinity') },
  ),

  eventually(
    'A replacement server receives requests and fails none of them',
    (run) =>
      listAddedServers(run).flatMap(({ instance, event, atMs }): Witness[] => {
        const calls = listPageCalls(run).filter(({ to }) => to === instance)
        const lastSentMs = listRequests(run).at(-1)?.sentMs ?? 0
        if (calls.length === 0 && lastSentMs > atMs + getDetectionMs(run)) {
          const because = `${instance} received 0 requests in the ${formatMs(lastSentMs - atMs)} after it started. Expected at least 1.`
          return [{ event, because }]
        }
        // A call stays pending if the balancer crashes, which is not the fault of the server.
        const failed = calls.find(({ outcome }) => outcome !== 'ok' && outcome !== 'pending')
        if (failed === undefined) return []
        const because = `A request to ${instance} had the outcome "${failed.outcome}". Expected a response.`
        return [{ event: failed.event, because }]
      }),
    {
      id: 'replacement-serves-requests',
      role: 'performance',
      when: (run) => listAddedServers(run).length > 0 && hasSpareCapacity(run),
    },
  ),

  sometimes(
    'A request times out before the balancer detects a server failure',
    (run) => {
      const server = findServerCrash(run)?.instance
      const call = listPageCalls(run).find((c) => c.to === server && c.outcome === 'timeout')
      return call && { event: call.endEvent, because: `A request to ${server} timed out.` }
    },
    {
      id: 'failure-costs-requests',
      role: 'demonstration',
      scenarios: ['server-dies'],
      never: 'No request timed out before the balancer detected the failure',
    },
  ),

  sometimes(
    'A session loses its state when its server crashes',
    (run) => {
      const crashed = findServerCrash(run)?.instance
      const servers = new Map<string, string>()
      for (const call of listPageCalls(run)) {
        const { to, endEvent, http } = call
        const [session, visits] = [getSession(call), http?.response?.json?.visits]
        if (session === undefined || visits === undefined) continue
        const previous = servers.get(session)
        servers.set(session, to)
        if (previous !== crashed || to === crashed || visits !== 1) continue
        const because = `A session moved from ${crashed} to ${to}, where its visit count restarted at 1.`
        return { event: endEvent, because }
      }
      return undefined
    },
    {
      id: 'session-state-is-lost',
      role: 'demonstration',
      scenarios: ['sessions'],
      never: 'No session lost its state in a crash',
    },
  ),

  sometimes(
    'Requests fail while the only balancer is down',
    (run) => {
      const refused = listRequests(run).find(({ outcome }) => outcome === 'refused')
      return refused && { event: refused.endEvent, because: 'The balancer refused a connection.' }
    },
    {
      id: 'balancer-outage',
      role: 'demonstration',
      scenarios: ['balancer-dies'],
      never: 'No request failed while the only balancer was down',
    },
  ),

  compare('Health checks prevent more than half of the errors after a server failure', {
    id: 'health-checks-reduce-errors',
    runs: { without: { variant: 'naive' }, withChecks: { variant: 'pattern' } },
    measure: (run) => listFailedRequests(run).length,
    unit: 'failed requests',
    holds: ({ without, withChecks }) => 2 * withChecks < without,
  }),

  compare('With a slow server, least connections has less than half the P95 of round robin', {
    id: 'least-connections-beats-round-robin',
    runs: {
      leastConnections: { scenario: 'slow-server' },
      roundRobin: { scenario: 'slow-server-round-robin' },
    },
    measure: measureP95Ms,
    unit: 'ms',
    holds: ({ leastConnections, roundRobin }) => 2 * leastConnections < roundRobin,
  }),

  compare('With two long-lived connections, layer 7 has less than half the P95 of layer 4', {
    id: 'layer-7-spreads-requests',
    runs: {
      layer4: { scenario: 'long-connections', variant: 'layer-4' },
      layer7: { scenario: 'long-connections', variant: 'pattern' },
    },
    measure: measureP95Ms,
    unit: 'ms',
    holds: ({ layer4, layer7 }) => 2 * layer7 < layer4,
  }),

  compare('With unequal servers, weights lower the P95 latency of round robin', {
    id: 'weights-lower-latency',
    runs: {
      weighted: { scenario: 'old-server' },
      unweighted: { scenario: 'old-server', knobs: { algorithm: 'round-robin' } },
    },
    measure: measureP95Ms,
    unit: 'ms',
    holds: ({ weighted, unweighted }) => weighted < unweighted,
  }),
]
