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
import { shortMonthDownShare } from './lab.ts'

export const requestRules: RequestRules = {
  open: { isValid: ({ body }) => Number.isInteger(body.show) },
}

const shortMonth = 'thirty-days'
const monthScenarios = ['month', 'chain', 'alone']

/** A server counts as healthy this long after it recovers. */
export const recoveryMs = 500

export const formatMs = (ms: number) => `${Math.round(ms).toLocaleString('en-US')} ms`
const formatPercent = (share: number) => `${(100 * share).toFixed(1)}%`

/** Lists the valid page requests, which are the ones that count toward the SLI. */
export const listPageRequests = (run: Run) =>
  run
    .requests()
    .filter(({ method, payload }) => method === 'open' && Number.isInteger(payload?.show))
export const listFailures = (run: Run) =>
  listPageRequests(run).filter(({ outcome }) => outcome !== 'ok')
export const measureAvailability = (run: Run) =>
  1 - listFailures(run).length / listPageRequests(run).length
export const countAllowedFailures = ({ knobs }: Run) =>
  Math.floor((knobs.visitors * (100 - knobs.promise)) / 100)

/** Returns whether each server provides only one part of a page. */
const isInSeries = (run: Run) => run.calls('server')[0]?.method === 'renderPart'

export const getEndMs = (run: Run, call: CallView) => call.endMs ?? run.endMs
export const getLastEvent = (call: CallView) => Math.max(call.event, call.endEvent)

export const listServers = ({ knobs: { servers } }: Run) =>
  Array.from({ length: servers }, (_, index) => (servers === 1 ? 'server' : `server#${index + 1}`))

interface Outage {
  readonly instance: string
  readonly fromMs: number
  readonly untilMs: number
}

const outagesByRun = new WeakMap<Run, Outage[]>()

/** Lists the periods in which an instance was down or unreachable, ordered by their start. */
export function listOutages(run: Run): Outage[] {
  const cached = outagesByRun.get(run)
  if (cached) return cached
  const outages: Outage[] = []
  for (const [startKind, endKind] of [
    ['crash', 'restart'],
    ['pause', 'unpause'],
    ['partition', 'heal'],
  ] as const) {
    const ends = run.events(endKind).map(({ event, instance, peer, atMs }) => {
      return { event, instance, peer, atMs }
    })
    const isPartition = startKind === 'partition'
    for (const { event, instance, peer, atMs: fromMs } of run.events(startKind)) {
      const end = ends.find(
        (next) =>
          next.event > event && next.instance === instance && (!isPartition || next.peer === peer),
      )
      const untilMs = end?.atMs ?? run.endMs
      if (!isPartition) {
        outages.push({ instance, fromMs, untilMs })
        continue
      }
      // Retransmissions back off, so a partition delays messages for up to twice its duration.
      const server = [instance, peer].find((name) => name.startsWith('server'))
      outages.push({ instance: server ?? 'shop', fromMs, untilMs: 2 * untilMs - fromMs })
    }
  }
  // A delayed or dropped message makes a server appear unresponsive to the shop.
  for (const { instance, peer, atMs } of [...run.events('delay'), ...run.events('drop')]) {
    const server = [instance, peer].find((name) => name.startsWith('server'))
    outages.push({ instance: server ?? 'shop', fromMs: atMs, untilMs: atMs })
  }
  outages.sort((a, b) => a.fromMs - b.fromMs)
  outagesByRun.set(run, outages)
  return outages
}

/** Returns whether an instance was healthy from the start of a request until its end. */
export function isHealthyDuring(run: Run, instance: string, request: CallView): boolean {
  const { sentMs } = request
  const endMs = getEndMs(run, request)
  for (const outage of listOutages(run)) {
    if (outage.fromMs > endMs) break
    if (outage.untilMs + recoveryMs >= sentMs && outage.instance === instance) return false
  }
  return true
}

export function groupCalls<Key>(run: Run, getKey: (call: CallView) => Key): Map<Key, CallView[]> {
  const groups = new Map<Key, CallView[]>()
  for (const call of run.calls('server')) {
    const key = getKey(call)
    if (groups.has(key)) groups.get(key)!.push(call)
    else groups.set(key, [call])
  }
  return groups
}

/** Compares each part of each page with what the servers returned during the request. */
export function findWrongPage(run: Run, optionalPart?: string): Witness | undefined {
  const partCount = isInSeries(run) ? run.knobs.servers : 2
  const parts = ['seats', 'offers', 'reviews', 'weather'].slice(0, partCount)
  const callsByShow = groupCalls(run, (call) => call.outcome === 'ok' && call.payload?.show)
  for (const request of listPageRequests(run)) {
    if (request.outcome !== 'ok') continue
    const { event, endEvent, payload, result: page } = request
    const calls = (callsByShow.get(payload.show) ?? []).filter(
      (call) => call.endEvent > event && call.endEvent < endEvent,
    )
    for (const part of parts) {
      if (part === optionalPart && page?.[part] === null) continue
      const observed = JSON.stringify(page?.[part]) ?? 'no value'
      const expected = calls.flatMap(({ method, payload, result }) => {
        if (method === 'renderPage') return JSON.stringify(result?.[part])
        return payload.part === part ? JSON.stringify(result) : []
      })
      if (expected.includes(observed)) continue
      const fallback = part === optionalPart ? 'null' : 'an error'
      const expectation =
        expected[0] ?? `${fallback}, because no server returned ${part} during the request`
      const because = `The page has ${observed} for its ${part}. Expected ${expectation}.`
      return {
        event: endEvent,
        because,
        requirement: ['correct-page', part === 'offers' ? 'correct-offers' : 'correct-seats'],
      }
    }
  }
  return undefined
}

function findAvoidableFailure(run: Run): Witness | undefined {
  const servers = listServers(run)
  const neededServers = isInSeries(run) ? servers.length : 1
  for (const request of listFailures(run)) {
    if (!isHealthyDuring(run, 'shop', request)) continue
    const healthy = servers.filter((server) => isHealthyDuring(run, server, request))
    if (healthy.length < neededServers) continue
    const tried = run
      .calls('server')
      .filter((call) => call.request === request.request)
      .map(({ to, outcome }) => `${to || 'a server'} (${outcome})`)
    return {
      event: getLastEvent(request),
      because:
        `A request failed although ${healthy.join(' and ')} stayed healthy. Expected a page. ` +
        `The shop called ${tried.slice(0, 4).join(', then ') || 'no server'}. ` +
        `Availability in this run is ${formatPercent(measureAvailability(run))}.`,
      subject: healthy,
    }
  }
  return undefined
}

export function findLateResponse(run: Run, limitMs: number): Witness | undefined {
  for (const request of listPageRequests(run)) {
    const waitMs = getEndMs(run, request) - request.sentMs
    if (waitMs <= limitMs || !isHealthyDuring(run, 'shop', request)) continue
    return {
      event: getLastEvent(request),
      value: waitMs,
      limit: limitMs,
      unit: 'ms',
      because:
        `A visitor waited ${formatMs(waitMs)}. ` +
        `Expected a page or an error within ${formatMs(limitMs)}.`,
      requirement: 'timely-response',
    }
  }
  return undefined
}

/** Applies the parallel or series formula to the time outside the shared outages. */
function predictAvailability(run: Run, needsAll = isInSeries(run)): number {
  const { upMs, repairMs, servers, sharedPercent } = run.knobs
  const single = run.scenario === shortMonth ? 1 - shortMonthDownShare : upMs / (upMs + repairMs)
  const shared = 1 - ((1 - single) * sharedPercent) / 100
  const own = single / shared
  return shared * (needsAll ? own ** servers : 1 - (1 - own) ** servers)
}

/** Allows 4.5 standard deviations and two requests. Both outages and requests are samples. */
function getSamplingMargin(run: Run, share: number): number {
  // The outages of the short month are planned, so only its requests are a sample.
  if (run.scenario === shortMonth) return 3 / run.knobs.visitors
  const { repairMs, visitors } = run.knobs
  const variance = share * (1 - share) * ((2 * repairMs) / run.endMs + 1 / visitors)
  return 4.5 * Math.sqrt(variance) + 2 / visitors
}

const measurePercent = (run: Run) => 100 * measureAvailability(run)

export default [
  always(
    'availability meets the SLO',
    (run) => {
      const allowed = countAllowedFailures(run)
      const excess = listFailures(run)[allowed]
      if (!excess) return undefined
      return {
        event: getLastEvent(excess),
        ...evidence.count('Failed requests', listFailures(run), { atMost: allowed }),
        because:
          `This failure exceeds the error budget of ${allowed} requests after ` +
          `${formatPercent(excess.sentMs / run.endMs)} of the month. Availability is ` +
          `${formatPercent(measureAvailability(run))}. Expected at least ${run.knobs.promise}%.`,
      }
    },
    {
      id: 'slo-met',
      role: 'performance',
      scenarios: [shortMonth, ...monthScenarios],
      // The check applies only if failover can reliably reach the SLO with these servers.
      when: (run) => {
        const share = predictAvailability(run, false)
        return share - getSamplingMargin(run, share) > run.knobs.promise / 100
      },
    },
  ),

  always('no request fails while the servers that it needs are healthy', findAvoidableFailure, {
    id: 'no-avoidable-failure',
    role: 'invariant',
  }),

  always('each page contains current data from the servers', (run) => findWrongPage(run), {
    id: 'correct-pages',
    role: 'invariant',
  }),

  always(
    'measured availability matches the formula within the sampling margin',
    (run) => {
      const [measured, predicted] = [measureAvailability(run), predictAvailability(run)]
      const margin = getSamplingMargin(run, predicted)
      if (Math.abs(measured - predicted) <= margin) return undefined
      const last = listFailures(run).at(-1)
      return {
        event: last && getLastEvent(last),
        because:
          `Availability is ${formatPercent(measured)}. Expected ${formatPercent(predicted)}, ` +
          `with a margin of ${(100 * margin).toFixed(1)} percentage points.`,
      }
    },
    { id: 'matches-formula', role: 'demonstration', scenarios: monthScenarios },
  ),

  always(
    'each failed request spends one request of the error budget',
    (run) => {
      const { value } = run.metric('shop.budget')
      const expected = countAllowedFailures(run) - listFailures(run).length
      if (value === expected) return undefined
      return { because: `The remaining budget is ${value}. Expected ${expected}.` }
    },
    { id: 'budget-accounting', role: 'demonstration', scenarios: monthScenarios },
  ),

  always(
    'a request waits for at most one timeout per server',
    (run) => findLateResponse(run, run.knobs.servers * run.knobs.timeoutMs + 10),
    { id: 'failover-latency', role: 'performance', scenarios: ['hang'] },
  ),

  sometimes(
    'failover hides a failed call from the visitor',
    (run) => {
      const call = run
        .calls('server')
        .find(({ outcome, parent }) => outcome !== 'ok' && parent?.outcome === 'ok')
      if (!call) return undefined
      const because = `A call to ${call.to || 'a server'} failed, but the visitor received a page.`
      return { event: getLastEvent(call), because }
    },
    {
      id: 'failover-hides-failure',
      role: 'demonstration',
      scenarios: [shortMonth, 'month', 'hang'],
      never: 'Failover never hid a failed call from the visitor',
    },
  ),

  sometimes(
    'a request fails while every server has an outage',
    (run) => {
      const request = listFailures(run).find((failure) =>
        listServers(run).every((server) => !isHealthyDuring(run, server, failure)),
      )
      return request && { event: getLastEvent(request), because: 'No server was healthy.' }
    },
    {
      id: 'all-servers-down',
      role: 'demonstration',
      scenarios: ['month', 'hang'],
      // Independent outages overlap too rarely to affect a request in every run.
      when: ({ scenario, knobs }) => scenario === 'hang' || knobs.sharedPercent > 0,
      never: 'No request failed while every server had an outage',
    },
  ),

  sometimes(
    'the month ends within 2.5 percentage points of the predicted availability',
    (run) => {
      const [measured, predicted] = [measureAvailability(run), predictAvailability(run)]
      if (Math.abs(measured - predicted) > 0.025) return undefined
      return {
        event: getLastEvent(listPageRequests(run).at(-1)!),
        because:
          `Availability is ${formatPercent(measured)}, ` +
          `and the formula predicts ${formatPercent(predicted)}.`,
      }
    },
    {
      id: 'near-prediction',
      role: 'demonstration',
      scenarios: [shortMonth, 'month'],
      never: 'The month ended more than 2.5 percentage points from the predicted availability',
    },
  ),

  compare('failover raises availability, and dependencies in series lower it', {
    id: 'parallel-and-series',
    runs: {
      noFailover: { variant: 'naive', scenario: 'month' },
      failover: { variant: 'pattern', scenario: 'month' },
      series: { variant: 'series', scenario: 'chain' },
    },
    measure: measurePercent,
    unit: '%',
    seeds: 3,
    holds: ({ noFailover, failover, series }) =>
      failover > noFailover + 5 && series < noFailover - 4,
  }),

  compare('halving MTTR improves availability as much as doubling MTBF', {
    id: 'mttr-and-mtbf',
    runs: {
      baseline: { scenario: 'alone' },
      halfMttr: { scenario: 'alone', knobs: { repairMs: 500 } },
      doubleMtbf: { scenario: 'alone', knobs: { upMs: 18_000 } },
    },
    measure: measurePercent,
    unit: '%',
    seeds: 5,
    holds: ({ baseline, halfMttr, doubleMtbf }) =>
      Math.min(halfMttr, doubleMtbf) > baseline + 1.5 && Math.abs(halfMttr - doubleMtbf) < 2.5,
  }),

  compare('correlated failures reduce the benefit of a second server', {
    id: 'correlation',
    runs: {
      independent: { scenario: 'month' },
      correlated: { scenario: 'month', knobs: { sharedPercent: 50 } },
    },
    measure: measurePercent,
    unit: '%',
    seeds: 3,
    holds: ({ independent, correlated }) => correlated < independent - 1.5,
  }),
]
