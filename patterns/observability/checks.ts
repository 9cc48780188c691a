import { always, type CallView, compare, type RequestRules, type Run, type Witness } from 'orrery'

export const requestRules: RequestRules = {
  'POST /checkouts': {
    isValid: ({ body }) =>
      typeof body.orderId === 'string' &&
      typeof body.userId === 'string' &&
      Number.isInteger(body.sku),
    identify: ({ body }) => body.orderId,
  },
  'GET /spans': { isValid: ({ path }) => /[?&]orderId=[^&]/.test(path) },
  'POST /settlements': {
    isValid: ({ body }) => Number.isInteger(body.accounts) && body.accounts >= 0,
  },
}

export interface FoundSpan {
  spanId: string
  parentId: string | null
  service: string
  name: string
  startMs: number
  durationMs: number
  selfMs: number
  isError: boolean
  logs: string[]
}
interface Period {
  fromMs: number
  untilMs: number
}

/** The service whose span must be the parent of each service's span. */
const callers: Record<string, string | undefined> = {
  gateway: undefined,
  auth: 'gateway',
  order: 'gateway',
  inventory: 'order',
  payment: 'order',
  shipping: 'order',
}
const services = Object.keys(callers)
const searchScenarios = ['one-is-slow', 'service-down', 'incident']
export const maxDetectionMs = 35_000

export const formatSeconds = (ms: number) => `${(ms / 1_000).toFixed(1)} s`
export const listCheckouts = (run: Run) =>
  run.requests('POST /checkouts').filter(({ http }) => http?.status !== 400)
export const readBody = (call: CallView | undefined) => call?.http?.request.json
export const readResponse = (call: CallView | undefined) => call?.http?.response?.json
export const readSearchedOrder = ({ http }: CallView) =>
  new URL(http!.path, 'http://collector').searchParams.get('orderId')

export interface ExportedSpan {
  traceId: string
  spanId: string
  parentId: string | undefined
  service: string
  /** The time since the start of the run. */
  startMs: number
  durationMs: number
  isError: boolean
  /** The request that the span describes, according to the engine and not to its trace ID. */
  request: number | undefined
}

/** The body of an OTLP export. */
interface Batch {
  resourceSpans?: { scopeSpans: { spans: OtlpSpan[] }[] }[]
}
interface OtlpSpan {
  traceId: string
  spanId: string
  parentSpanId?: string
  startTimeUnixNano: string
  endTimeUnixNano: string
  status?: { code: number }
}

const runEpochNs = BigInt(Date.UTC(2026, 0, 1)) * 1_000_000n
const toRunMs = (nanoseconds: string) => Number(BigInt(nanoseconds) - runEpochNs) / 1e6

/** Lists the moments at which a service began to handle a request or a message. */
function listStarts(run: Run, service: string): { atMs: number; request: number }[] {
  if (service === 'shipping') return [...run.deliveries('shipping')]
  return run
    .calls(service)
    .filter(({ from, startedMs }) => from !== 'monitor' && startedMs !== undefined)
    .map(({ startedMs, request }) => ({ atMs: startedMs!, request }))
}

/**
 * Finds the request of each span. A log line names its span, and the engine knows the line's
 * request. Without a line, a service's outermost span belongs to the request that began with it.
 */
function attributeSpans(run: Run, spans: ReadonlyMap<string, ExportedSpan>): void {
  const logged = new Map(
    run
      .events('log')
      .map(({ payload, request }) => [/"span_id":"(\w+)"/.exec(payload)?.[1], request]),
  )
  for (const [service, own] of Map.groupBy(spans.values(), (span) => span.service)) {
    const starts = listStarts(run, service)
    for (const span of own.sort((a, b) => a.startMs - b.startMs || b.durationMs - a.durationMs)) {
      const parent = spans.get(span.parentId ?? '')
      // The SDK rounds the start time down to a millisecond.
      const [start, ...others] = starts.filter(({ atMs }) => Math.abs(atMs - span.startMs) < 1)
      const byTime = others.length === 0 ? start?.request : undefined
      span.request =
        logged.get(span.spanId) ?? (parent?.service === service ? parent.request : byTime)
      span.startMs = start?.atMs ?? span.startMs
    }
  }
}

/** Lists each span that reached the collector once. A batch has the spans of several requests. */
export function listExportedSpans(run: Run): ExportedSpan[] {
  const spans = new Map<string, ExportedSpan>()
  for (const call of run.calls('collector', 'POST /v1/traces')) {
    if (call.startedMs === undefined) continue
    const batch: Batch = readBody(call) ?? {}
    const scopes = batch.resourceSpans?.flatMap(({ scopeSpans }) => scopeSpans) ?? []
    for (const span of scopes.flatMap((scope) => scope.spans)) {
      const startMs = toRunMs(span.startTimeUnixNano)
      spans.set(span.spanId, {
        traceId: span.traceId,
        spanId: span.spanId,
        parentId: span.parentSpanId,
        service: call.from,
        startMs,
        durationMs: toRunMs(span.endTimeUnixNano) - startMs,
        isError: span.status?.code === 2,
        request: undefined,
      })
    }
  }
  attributeSpans(run, spans)
  return [...spans.values()]
}

/** Returns each search result with the checkout that it refers to. */
function listSearches(run: Run) {
  const checkouts = listCheckouts(run)
  return run.calls('collector', 'GET /spans').flatMap((search) => {
    const orderId = readSearchedOrder(search)
    const checkout = checkouts.find((call) => readBody(call)?.orderId === orderId)
    if (search.from !== 'support' || search.http?.status !== 200 || !checkout) return []
    return [{ search, checkout, spans: readResponse(search) as FoundSpan[] }]
  })
}

/** A finished span waits for its batch, and the exporter then retries for some time. */
const maxExportMs = 20_000

/** A crash loses the spans that a service has not exported yet. */
const canLoseSpan = (run: Run, service: string, { sentMs, endMs = run.endMs }: CallView) =>
  run
    .events('crash')
    .some(
      ({ instance, atMs }) => instance === service && atMs >= sentMs && atMs < endMs + maxExportMs,
    )

export function findIncompleteTraces(run: Run): Witness[] {
  const exported = listExportedSpans(run)
  return listSearches(run).flatMap(({ search, checkout, spans }) => {
    const isReporting = (service: string) =>
      exported.some((span) => span.service === service && span.request === checkout.request)
    const expected = services.filter(
      (service) =>
        isReporting(service) || (checkout.outcome === 'ok' && !canLoseSpan(run, service, checkout)),
    )
    // Only the gateway's span links the order to its trace.
    if (!expected.includes('gateway')) return []
    const missing = expected.filter((service) => !spans.some((span) => span.service === service))
    if (missing.length === 0) return []
    const because = `The trace contains ${expected.length - missing.length} of the ${expected.length} services that handled the checkout. It lacks ${missing.join(', ')}.`
    return [{ event: search.endEvent, because, requirement: ['complete-trace', 'inventory-span'] }]
  })
}

export function findForeignSpans(run: Run): Witness[] {
  const exported = listExportedSpans(run)
  return listSearches(run).flatMap(({ search, checkout, spans }) => {
    const candidates = exported.filter(
      ({ request }) => (request ?? checkout.request) === checkout.request,
    )
    const own = new Set(candidates.map(({ spanId }) => spanId))
    const extra = spans.filter(({ spanId }) => !own.delete(spanId))
    if (extra.length === 0) return []
    const because = `The trace contains ${extra.length} spans that are repeated or belong to other requests. Expected 0.`
    return [{ event: search.endEvent, because, requirement: 'complete-trace' }]
  })
}

export function findWrongParents(run: Run): Witness[] {
  // A crash can lose a parent span before it is exported or after it is stored.
  const canLoseParents = run
    .events('crash')
    .some(({ instance }) => ['gateway', 'order', 'collector'].includes(instance))
  return listSearches(run).flatMap(({ search, spans }) =>
    spans.flatMap((span) => {
      const parent = spans.find(({ spanId }) => spanId === span.parentId)
      const isNested = parent?.service === span.service
      if (isNested || parent?.service === callers[span.service]) return []
      if (parent === undefined && canLoseParents) return []
      const because = `The parent of the ${span.service} span is ${parent ? `the ${parent.service} span` : 'missing'}. Expected a span of ${callers[span.service]}.`
      return [{ event: search.endEvent, because, requirement: 'correct-parents' }]
    }),
  )
}

/** Compares the spans of a service with the duration and outcome of the calls that it handled. */
export function findInaccurateSpans(run: Run, service: string, method: string): Witness[] {
  return listSearches(run).flatMap(({ search, checkout, spans }) => {
    const call = run.calls(service, method).find(({ request }) => request === checkout.request)
    if (call?.outcome !== 'ok' && call?.outcome !== 'failed') return []
    if (canLoseSpan(run, service, checkout)) return []
    const handlerMs = call.endMs! - (call.startedMs ?? call.sentMs)
    const own = spans.filter((span) => span.service === service)
    const covering = own.filter(({ durationMs }) => durationMs >= handlerMs - 1)
    const longestMs = Math.max(0, ...own.map(({ durationMs }) => durationMs))
    const hasFailed = call.outcome === 'failed'
    if (covering.some(({ isError }) => isError === hasFailed)) return []
    const because =
      covering.length === 0
        ? `The ${method} call took ${Math.round(handlerMs)} ms, but the spans of ${service} cover at most ${Math.round(longestMs)} ms. Expected a span that covers the whole call.`
        : `The ${method} call ended with \`${call.outcome}\`, but its span has \`isError: ${!hasFailed}\`. Expected the span to record the outcome.`
    return [{ event: search.endEvent, because }]
  })
}

/** Finds traces in which a successful call to a service did not leave the expected log line. */
export function findMissingLogs(run: Run, service: string, line: string): Witness[] {
  return listSearches(run).flatMap(({ search, checkout, spans }) => {
    const hasLine = spans.some((span) => span.service === service && span.logs.includes(line))
    if (checkout.outcome !== 'ok' || hasLine || canLoseSpan(run, service, checkout)) return []
    const because = `No ${service} span of a successful checkout has the log line "${line}". Expected the trace to keep it.`
    return [{ event: search.endEvent, because, requirement: ['order-span', 'inventory-span'] }]
  })
}

function findWrongBottlenecks(run: Run): Witness[] {
  return listSearches(run).flatMap(({ search, checkout, spans }) => {
    const stock = run
      .calls('inventory', 'GET /stock/:id')
      .find((c) => c.request === checkout.request)
    const waitMs = stock?.latencyMs ?? 0
    if (checkout.outcome !== 'ok' || waitMs <= checkout.latencyMs! * 0.75) return []
    if (spans[0]?.service === 'inventory') return []
    const because = `The trace attributes the most self time to ${spans[0]?.service ?? 'no service'}. Expected inventory, which took ${formatSeconds(waitMs)}.`
    return [{ event: search.endEvent, because }]
  })
}

export function findWrongResponses(run: Run): Witness[] {
  const lookups = run.calls('supplier')
  return listCheckouts(run).flatMap((checkout) => {
    const { outcome, request, endEvent } = checkout
    if (outcome !== 'ok') return []
    const [payload, result] = [readBody(checkout), readResponse(checkout)]
    const reported = lookups.filter((lookup) => lookup.request === request).map(readResponse)
    const isTrue = (warehouse: string, index: number) => {
      const item = result.stock[index]
      return reported.some(
        (level) =>
          level?.warehouse === warehouse &&
          level.sku === payload.sku &&
          Object.entries(level).every(([key, value]) => item?.[key] === value) &&
          Object.keys(item).length === Object.keys(level).length,
      )
    }
    const hasShape = result?.orderId === payload.orderId && result.stock?.length === 2
    if (hasShape && ['north', 'south'].every(isTrue)) return []
    const because = `The buyer received ${JSON.stringify(result)}. Expected the order ID and the supplier's unchanged responses to this checkout's lookups for north and south, in that order.`
    return [{ event: endEvent, because }]
  })
}

/** Returns the periods in which the alert, which is the monitor's output, is firing. */
export function listFiringPeriods(run: Run) {
  const changes = [
    ...run.events('state').filter(({ name }) => name === 'alert'),
    ...run.events('crash'),
  ].filter(({ instance }) => instance === 'monitor')
  const periods: (Period & { event: number })[] = []
  let open: Period | undefined
  for (const { event, atMs, payload } of changes.sort((a, b) => a.event - b.event)) {
    if (payload === 'firing' && !open) {
      const period = { event, fromMs: atMs, untilMs: run.endMs }
      periods.push(period)
      open = period
    } else if (payload !== 'firing' && open) {
      open.untilMs = atMs
      open = undefined
    }
  }
  return periods
}

/** Returns the first time in `period` at which the alert is not firing. */
function findSilenceMs(run: Run, { fromMs, untilMs }: Period): number | undefined {
  if (fromMs >= untilMs) return undefined
  let atMs = fromMs
  for (const firing of listFiringPeriods(run)) {
    if (firing.fromMs <= atMs) atMs = Math.max(atMs, firing.untilMs)
  }
  return atMs < untilMs ? atMs : undefined
}

/** Returns the event of the first response to a client at or after `atMs`. */
function locate(run: Run, atMs: number): { event?: number } {
  const next = run.requests().find(({ endMs }) => endMs !== undefined && endMs >= atMs)
  return next ? { event: next.endEvent } : {}
}

const isSlow = ({ latencyMs = 0 }: CallView) => latencyMs > 1_000
export const listSlowEndTimes = (run: Run) =>
  listCheckouts(run)
    .filter(isSlow)
    .map(({ endMs }) => endMs!)

/** Counts the checkouts that have taken over 1 s and are unfinished or ended in the last 40 s. */
export const countRecentSlow = (run: Run, atMs: number) =>
  listCheckouts(run).filter(
    ({ sentMs, endMs = Infinity }) =>
      Math.min(endMs, atMs) - sentMs > 1_000 && endMs > atMs - 40_000,
  ).length

/** Returns the periods from the first to the last response of consecutive slow checkouts. */
export function listSlowPeriods(run: Run): Period[] {
  const completed = listCheckouts(run).filter(({ endMs }) => endMs !== undefined)
  const periods: Period[] = []
  completed.sort((a, b) => a.endMs! - b.endMs!)
  for (const [index, checkout] of completed.entries()) {
    if (!isSlow(checkout)) continue
    if (index > 0 && isSlow(completed[index - 1]!)) periods.at(-1)!.untilMs = checkout.endMs!
    else periods.push({ fromMs: checkout.endMs!, untilMs: checkout.endMs! })
  }
  return periods
}

function listBusyPeriods(run: Run): Period[] {
  const periods: Period[] = []
  for (const { sentMs, endMs = run.endMs } of run.calls('payment', 'POST /settlements')) {
    const last = periods.at(-1)
    if (last && sentMs - last.untilMs < 10_000) last.untilMs = Math.max(last.untilMs, endMs)
    else periods.push({ fromMs: sentMs, untilMs: endMs })
  }
  return periods
}

function listOutages(run: Run) {
  const crashes = run.events('crash').filter(({ instance }) => services.includes(instance))
  return crashes.map(({ instance, event, atMs }) => {
    const restart = run.events('restart').find((e) => e.instance === instance && e.event > event)
    return { instance, fromMs: atMs, untilMs: restart?.atMs ?? run.endMs }
  })
}

export function findMissedSlowdowns(run: Run): Witness[] {
  return listSlowPeriods(run).flatMap(({ fromMs, untilMs }) => {
    const atMs = findSilenceMs(run, { fromMs: fromMs + maxDetectionMs, untilMs })
    if (atMs === undefined) return []
    const because = `Every checkout has taken more than 1 s for ${formatSeconds(atMs - fromMs)}, but no alert is firing. Expected an alert from 35 s onward.`
    return [{ ...locate(run, atMs), because, requirement: 'alert-fires' }]
  })
}

function findMissedCpuAlerts(run: Run): Witness[] {
  return listBusyPeriods(run).flatMap(({ fromMs, untilMs }) => {
    const atMs = findSilenceMs(run, { fromMs: fromMs + 320_000, untilMs })
    if (atMs === undefined) return []
    const because = `The CPU has been busy for ${formatSeconds(atMs - fromMs)}, but no alert is firing. Expected an alert from 320 s onward.`
    return [{ ...locate(run, atMs), because }]
  })
}

function findMissedOutages(run: Run): Witness[] {
  // A monitor that restarts has lost its timers, so the deadline counts from its last crash.
  const resetMs = run.events('crash').findLast(({ instance }) => instance === 'monitor')?.atMs ?? 0
  return listOutages(run).flatMap(({ instance, fromMs, untilMs }) => {
    const atMs = findSilenceMs(run, { fromMs: Math.max(fromMs, resetMs) + 45_000, untilMs })
    if (atMs === undefined) return []
    const because = `The ${instance} service has been down for ${formatSeconds(atMs - fromMs)}, but no alert is firing. Expected an alert from 45 s onward.`
    return [{ ...locate(run, atMs), because }]
  })
}

function findFalseAlerts(run: Run): Witness[] {
  return listFiringPeriods(run).flatMap(({ event, fromMs: atMs }) => {
    const getDurationMs = (periods: Period[]) => {
      const current = periods.filter((p) => p.fromMs <= atMs && atMs <= p.untilMs + 15_000)
      return Math.max(0, ...current.map(({ fromMs }) => atMs - fromMs))
    }
    const busyMs = getDurationMs(listBusyPeriods(run))
    const downMs = getDurationMs(listOutages(run))
    const slowCount = countRecentSlow(run, atMs)
    if (busyMs >= 300_000 || downMs >= 15_000 || slowCount >= 2) return []
    const because = `An alert fired after ${formatSeconds(busyMs)} of high CPU utilization, ${formatSeconds(downMs)} of downtime, and ${slowCount} recent slow checkouts. Expected at least 300 s, 15 s, or 2 checkouts.`
    return [{ event, because }]
  })
}

function findFailedRequests(run: Run): Witness[] {
  const failed = run.requests().filter(({ outcome }) => outcome !== 'ok' && outcome !== 'pending')
  return failed.map(({ endEvent, method, outcome }) => ({
    event: endEvent,
    because: `A ${method} request ended with \`${outcome}\`. In total, ${failed.length} requests failed. Expected 0.`,
  }))
}

function findUnexplainedFailures(run: Run): Witness[] {
  return listSearches(run).flatMap(({ search, checkout, spans: [slowest] }) => {
    const isExplained =
      slowest?.service === 'inventory' && slowest.logs.some((line) => line.includes('supplier'))
    if (!checkout.failed || isExplained) return []
    const because = `The trace leads to ${slowest?.service ?? 'no service'}. Expected inventory, with a log line that names the supplier.`
    return [{ event: search.endEvent, because }]
  })
}

export default [
  always('A trace contains every service that handled the checkout', findIncompleteTraces, {
    id: 'id-finds-every-service',
    role: 'invariant',
    scenarios: searchScenarios,
  }),
  always('A trace contains no spans or logs of other requests', findForeignSpans, {
    id: 'no-foreign-spans',
    role: 'invariant',
    cannotJudge: ['repeats', 'messages'],
    scenarios: searchScenarios,
  }),
  always('The parent of each span belongs to its caller', findWrongParents, {
    id: 'spans-form-tree',
    role: 'invariant',
    scenarios: searchScenarios,
  }),
  always('The span with the most self time identifies the slow service', findWrongBottlenecks, {
    id: 'trace-names-service-slow',
    role: 'demonstration',
    cannotJudge: ['repeats'],
    scenarios: ['one-is-slow'],
  }),
  always('An alert fires only for a sustained problem', findFalseAlerts, {
    id: 'no-false-alerts',
    role: 'invariant',
  }),
  always('An alert fires within 320 s of sustained high CPU utilization', findMissedCpuAlerts, {
    id: 'five-busy-minutes-ring',
    role: 'performance',
    scenarios: ['busy-for-minutes'],
  }),
  always('An alert fires within 35 s of sustained high latency', findMissedSlowdowns, {
    id: 'latency-alert',
    role: 'performance',
    scenarios: ['supplier-slowdown'],
  }),
  always('An alert fires within 45 s when a service stays down', findMissedOutages, {
    id: 'service-down-alert',
    role: 'invariant',
    scenarios: ['service-down'],
  }),
  always('Buyers receive the stock levels that the supplier reported', findWrongResponses, {
    id: 'correct-responses',
    role: 'invariant',
    scenarios: [...searchScenarios, 'supplier-slowdown'],
  }),
  always('No request fails while all services are running', findFailedRequests, {
    id: 'no-failed-requests',
    role: 'performance',
    scenarios: ['one-is-slow', 'busy-for-minutes', 'supplier-slowdown'],
  }),
  compare('Without context propagation, every trace points to the wrong service', {
    id: 'propagation-finds-bottleneck',
    runs: { naive: { variant: 'naive' }, pattern: { variant: 'pattern' } },
    measure: (run) => findWrongBottlenecks(run).length,
    unit: 'wrong diagnoses',
    holds: ({ naive, pattern }) => naive === 10 && pattern === 0,
  }),
  always('The trace leads to the log line that explains a failure', findUnexplainedFailures, {
    id: 'logs-name-cause',
    role: 'demonstration',
    cannotJudge: ['repeats'],
    scenarios: ['incident'],
  }),
]
