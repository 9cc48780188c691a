import {
  always,
  type CallView,
  compare,
  type EventView,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const requestRules: RequestRules = {
  page: {
    isValid: ({ body }) =>
      typeof body.section === 'string' &&
      Number.isInteger(body.article) &&
      Number.isInteger(body.paragraphs) &&
      body.paragraphs >= 1 &&
      body.paragraphs <= 100,
  },
}

const pageCpuMs = 30
const maxReversals = 10
const maxP95Ms = 250
const maxCostPercent = 70
export const slowPageMs = 150
const dayScenarios = ['flapping', 'day']

export const formatMs = (ms: number) => `${Math.round(ms)} ms`

/** Lists the requests to start or stop a server, each with the resulting fleet size. */
export function listScalingActions(run: Run) {
  const events = [...run.events('launch'), ...run.events('drain')].sort((a, b) => a.event - b.event)
  const fleet = new Set(Array.from({ length: run.knobs.minServers }, (_, i) => `server#${i + 1}`))
  return events.map(({ event, atMs, kind, peer: server }) => {
    const isStart = kind === 'launch'
    if (isStart) fleet.add(server)
    else fleet.delete(server)
    return { event, atMs, server, isStart, size: fleet.size }
  })
}

const listReversals = (run: Run) =>
  listScalingActions(run).filter(({ isStart }, i, all) => i > 0 && isStart !== all[i - 1]!.isStart)

/** Returns the average number of billed servers. Billing includes startup and draining. */
export function measureAverageServers(run: Run): number {
  const sumRemainingMs = (kind: string) =>
    run.events(kind).reduce((sum, { atMs }) => sum + run.endMs - atMs, 0)
  const average =
    run.knobs.minServers + (sumRemainingMs('launch') - sumRemainingMs('stop')) / run.endMs
  return Math.round(10 * average) / 10
}

/** Returns the size of a fixed fleet that serves the peak at the target utilization. */
const sizeForPeak = ({ knobs }: Run) => Math.ceil((knobs.peakRate * pageCpuMs) / 10 / knobs.target)

const getLatencyMs = (run: Run, call: CallView) => call.latencyMs ?? run.endMs - call.sentMs
const listLatencies = (run: Run) => run.requests().map((call) => getLatencyMs(run, call))

export const measureP95Ms = (run: Run) => Math.round(run.percentile(listLatencies(run), 0.95))

const countSlowPages = (run: Run) => listLatencies(run).filter((ms) => ms > slowPageMs).length

export function findHighLatency(run: Run, limitMs: number): Witness | undefined {
  const p95Ms = measureP95Ms(run)
  if (p95Ms <= limitMs) return undefined
  const slowest = run
    .requests()
    .reduce((a, b) => (getLatencyMs(run, b) > getLatencyMs(run, a) ? b : a))
  const { sentMs } = slowest
  const rate = run
    .requests()
    .filter((it) => it.sentMs > sentMs - 1_000 && it.sentMs <= sentMs).length
  const starts = run.events('ready').filter(({ instance }) => instance.startsWith('server'))
  const countBefore = (events: readonly EventView[]) =>
    events.filter(({ atMs }) => atMs <= sentMs).length
  const running = countBefore(starts) - countBefore(run.events('drain'))
  return {
    event: Math.max(slowest.event, slowest.endEvent),
    ...evidence.latency('Latency of requests', run.requests(), {
      statistic: 0.95,
      atMost: limitMs,
    }),
    because: `P95 latency was ${formatMs(p95Ms)}. Expected at most ${formatMs(limitMs)}. When the slowest request arrived, ${running} servers were running for ${rate} requests per second, and one server can handle ${Math.floor(1_000 / pageCpuMs)}.`,
    requirement: 'p95-latency',
  }
}

export function findFlapping(run: Run): Witness | undefined {
  const reversals = listReversals(run)
  if (reversals.length <= maxReversals) return undefined
  return {
    event: reversals[maxReversals]!.event,
    ...evidence.count('Reversals of the autoscaler', reversals, { atMost: maxReversals }),
    because: `The autoscaler reversed between scaling out and scaling in ${reversals.length} times in this run. Expected at most ${maxReversals} reversals, which it exceeds here.`,
    requirement: 'small-stable-fleet',
  }
}

export default [
  always(`The fleet size reverses direction at most ${maxReversals} times`, findFlapping, {
    id: 'no-flapping',
    role: 'performance',
    scenarios: dayScenarios,
  }),

  always(
    'No request fails',
    (run) => {
      const failed = run.requests().filter(({ outcome }) => !['ok', 'pending'].includes(outcome))
      const total = evidence.count('Failed requests', failed, { atMost: 0 })
      return failed.map(({ endEvent, outcome }) => ({
        event: endEvent,
        ...total,
        because: `A request ended with the outcome '${outcome}'. In this run, ${failed.length} of ${run.requests().length} requests failed. Expected none.`,
      }))
    },
    { id: 'no-failed-requests', role: 'invariant', scenarios: [...dayScenarios, 'metrics-outage'] },
  ),

  always(
    'If all servers hang, requests succeed again within 2 s plus the startup time',
    (run) => {
      const limitMs = 2_000 + run.knobs.startMs
      const hangMs = run.events('pause')[0]?.atMs ?? run.endMs
      const late = run
        .requests()
        .filter(({ sentMs, failed }) => failed && sentMs > hangMs + limitMs)
      if (late[0] === undefined) return undefined
      return {
        event: late[0].lastEvent,
        ...evidence.count('Requests that failed after the recovery time', late, { atMost: 0 }),
        because: `${late.length} requests failed more than ${formatMs(limitMs)} after the servers hung, and the autoscaler started ${run.events('launch').length} servers. Expected no such failure.`,
      }
    },
    { id: 'hung-fleet-is-replaced', role: 'performance', scenarios: ['servers-hang'] },
  ),

  always(
    'Each response contains the requested page',
    (run) =>
      run.requests().flatMap(({ outcome, payload, result, endEvent }) => {
        const isCorrect = result?.article === payload.article && result?.section === payload.section
        if (outcome !== 'ok' || isCorrect) return []
        const because = `A reader received ${JSON.stringify(result)}. Expected article ${payload.article} of the section '${payload.section}'.`
        return { event: endEvent, because }
      }),
    { id: 'correct-pages', role: 'invariant' },
  ),

  always(
    'The fleet stays between its minimum and maximum size',
    (run) => {
      const { minServers } = run.knobs
      const maxServers = Math.max(minServers, run.knobs.maxServers)
      return listScalingActions(run).flatMap(({ event, atMs, size }, index, actions) => {
        // A replacement consists of two actions, so a brief shortfall is allowed.
        const isShort = size < minServers && (actions[index + 1]?.atMs ?? run.endMs) > atMs + 50
        if (!isShort && size <= maxServers) return []
        const because = `The number of running and starting servers was ${size}. Expected ${minServers} to ${maxServers}.`
        return { event, because }
      })
    },
    { id: 'fleet-within-bounds', role: 'invariant' },
  ),

  always(
    'A server finishes its requests before it stops',
    (run) =>
      run.calls('server', 'page').flatMap(({ outcome, to, endEvent }) => {
        if (outcome !== 'lost') return []
        const because = `${to} stopped while it was handling a request. Expected it to respond first.`
        return { event: endEvent, because }
      }),
    {
      id: 'servers-drain',
      role: 'demonstration',
      scenarios: dayScenarios,
      when: (run) => run.events('crash').length + run.events('partition').length === 0,
    },
  ),

  always(`P95 latency is at most ${maxP95Ms} ms`, (run) => findHighLatency(run, maxP95Ms), {
    id: 'p95-latency',
    role: 'performance',
    scenarios: dayScenarios,
    // A slower start needs more headroom, which is the subject of an exercise.
    when: ({ knobs }) => knobs.startMs <= 500 && knobs.target <= 50,
  }),

  always(
    `The fleet costs at most ${maxCostPercent}% of a fixed fleet that is sized for the peak`,
    (run) => {
      const average = measureAverageServers(run)
      const percent = Math.round((100 * average) / sizeForPeak(run))
      if (percent <= maxCostPercent) return undefined
      return {
        because: `The average fleet size was ${average}, which is ${percent}% of ${sizeForPeak(run)} fixed servers. Expected at most ${maxCostPercent}%.`,
      }
    },
    {
      id: 'cheaper-than-fixed-fleet',
      role: 'performance',
      scenarios: ['day'],
      // A higher minimum, a longer window, or a lower peak leaves less to save.
      when: ({ knobs }) =>
        knobs.minServers === 2 && knobs.patienceMs <= 2_000 && knobs.peakRate >= 120,
    },
  ),

  sometimes(
    'The autoscaler removes a server',
    (run) => {
      const [stop] = run.events('stop')
      return stop && { event: stop.event, because: `${stop.instance} stopped.` }
    },
    {
      id: 'server-is-removed',
      role: 'demonstration',
      scenarios: dayScenarios,
      never: 'The autoscaler never removed a server',
    },
  ),

  compare('A stabilization window prevents most reversals', {
    id: 'fewer-reversals',
    runs: { naive: { variant: 'naive' }, stabilized: { variant: 'pattern' } },
    measure: (run) => listReversals(run).length,
    unit: 'reversals',
    seeds: 3,
    holds: ({ naive, stabilized }) => stabilized < naive / 2,
  }),

  compare('Flapping produces more slow pages', {
    id: 'flapping-slows-pages',
    runs: { naive: { variant: 'naive' }, stabilized: { variant: 'pattern' } },
    measure: countSlowPages,
    unit: `pages slower than ${slowPageMs} ms`,
    seeds: 5,
    holds: ({ naive, stabilized }) => naive > 1.1 * stabilized,
  }),

  compare('Stabilization costs more than flapping and less than five fixed servers', {
    id: 'stabilization-cost',
    runs: {
      naive: { scenario: 'day', variant: 'naive' },
      stabilized: { scenario: 'day' },
      fixed: { scenario: 'day', knobs: { minServers: 5, maxServers: 5 } },
    },
    measure: measureAverageServers,
    unit: 'servers on average',
    seeds: 3,
    holds: ({ naive, stabilized, fixed }) => naive < stabilized && stabilized < fixed,
  }),
]
