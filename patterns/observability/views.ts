import type { CallView, Span, SpanSeries, SpansData, SpanTrace, ViewRun, ViewSpec } from 'orrery'
import { formatSeconds } from './checks.ts'

const services = ['gateway', 'auth', 'order', 'inventory', 'payment', 'shipping']
const slowMs = 1_000
const alertLevels = ['quiet', 'pending', 'firing']

const capitalize = (name: string) => name.charAt(0).toUpperCase() + name.slice(1)
const formatTime = (ms: number) =>
  ms < 1_000 ? `${Math.round(ms)} ms` : `${(ms / 1_000).toFixed(2)} s`
const listCheckouts = (run: ViewRun) => run.requests().filter(({ method }) => method === 'checkout')

/** Lists the spans that reached the collector, each with the first attempt to export it. */
function listExports(calls: readonly CallView[]): CallView[] {
  const attempts = Map.groupBy(calls, ({ payload }) => payload?.spanId)
  return [...attempts.values()].flatMap((all) =>
    all.some(({ failed }) => !failed) && all[0]!.payload?.durationMs >= 0 ? all[0]! : [],
  )
}

function describeSpan(run: ViewRun, call: CallView, found: CallView['result'][]): Span {
  const { traceId, spanId, parentId, durationMs, isError } = call.payload
  const { selfMs } = found.find((span) => span?.spanId === spanId) ?? {}
  // The span starts with the first event at its start time.
  const startMs = call.sentMs - durationMs
  return {
    event: Math.min(call.event, run.eventAt(startMs - 0.001) + 1),
    endEvent: call.event,
    lane: Math.max(0, services.indexOf(call.from)),
    result: isError ? `failed after ${formatTime(durationMs)}` : formatTime(durationMs),
    outcome: isError ? 'failed' : undefined,
    node: { traceId: String(traceId), id: String(spanId), parentId: parentId ?? undefined, selfMs },
  }
}

function describeTraces(run: ViewRun): SpansData {
  const exports = Map.groupBy(run.calls('collector', 'export'), ({ request }) => request)
  const searches = run.calls('collector', 'find').filter(({ result }) => Array.isArray(result))
  const traces = listCheckouts(run).map((checkout, index): SpanTrace => {
    const search = searches.find(({ payload }) => payload.orderId === checkout.payload.orderId)
    const spans = listExports(exports.get(checkout.request) ?? []).map((call) =>
      describeSpan(run, call, search?.result ?? []),
    )
    const ids = new Set(spans.map(({ node }) => node!.traceId)).size
    const endEvent = checkout.endEvent < 0 ? undefined : checkout.endEvent
    const shape = ids === 1 ? 'form one trace' : `are split over ${ids} traces`
    const text = `The ${spans.length} spans of this checkout ${shape}.`
    return {
      event: checkout.event,
      endEvent,
      lookupEvent: search?.endEvent,
      title: `Checkout ${index + 1}`,
      scaleMs: 1.04 * checkout.waitedMs + 30,
      isFeatured: checkout.failed,
      spans,
      parts: [],
      statuses: [
        { event: checkout.event, text: 'The buyer is waiting for the checkout.' },
        ...(endEvent === undefined ? [] : [{ event: endEvent, text, isFailure: ids > 1 }]),
      ],
    }
  })
  return { layout: 'tree', lanes: services.map((name) => ({ name })), traces }
}

function describeLatency(run: ViewRun): SpanSeries {
  const checkouts = listCheckouts(run).filter(({ endEvent }) => endEvent >= 0)
  const max = Math.max(6_000, ...checkouts.map(({ waitedMs }) => waitedMs))
  return {
    name: 'Checkout latency',
    detail: 'latest',
    max,
    maxText: `Latency of each checkout, up to ${formatSeconds(max)}`,
    weight: 1.5,
    limit: { value: slowMs, text: '1 s' },
    samples: checkouts.map(({ endEvent, sentMs, waitedMs, failed }) => ({
      event: endEvent,
      atMs: sentMs,
      value: waitedMs,
      summary: failed ? 'failed' : formatSeconds(waitedMs),
      label: failed ? 'failed' : undefined,
      isFailure: failed || waitedMs > slowMs,
    })),
  }
}

/** Shows the increase of a service's CPU counter from each scrape to the next. */
function describeCpu(run: ViewRun, service: string): SpanSeries {
  const scrapes = run.calls(service, 'metrics').filter(({ endEvent }) => endEvent >= 0)
  const showsPeak = run.scenario === 'one-is-slow'
  let peak = 0
  const samples = scrapes
    .slice(1)
    .flatMap(({ endEvent: event, sentMs: atMs, result, failed }, index) => {
      if (failed)
        return { event, atMs, value: 0, summary: 'no data', label: 'no data', isFailure: true }
      const previous = scrapes[index]!
      const value = (100 * (result?.busyMs - previous.result?.busyMs)) / (atMs - previous.sentMs)
      if (!(value >= 0)) return []
      peak = Math.max(peak, value)
      const label = showsPeak ? `${Math.round(value)}%` : undefined
      return { event, atMs, value, label, summary: `${Math.round(showsPeak ? peak : value)}%` }
    })
  return {
    name: `${capitalize(service)} CPU`,
    detail: showsPeak ? 'highest' : 'latest',
    max: 100,
    maxText: `Dashboard of the ${service} team: CPU utilization, up to 100%`,
    limit: showsPeak ? undefined : { value: 90, text: '90%' },
    samples,
  }
}

/** Shows the state of the alert after each round of scrapes. */
function describeAlert(run: ViewRun): SpanSeries {
  const changes = run.stateChanges('alert')
  let previous = ''
  const samples = run.calls('gateway', 'metrics').map(({ sentMs, lastEvent }) => {
    const change = changes.findLast(({ atMs }) => atMs < sentMs + 5_000)
    const summary = String(change?.payload ?? 'unknown')
    const label = summary === previous || summary === 'quiet' ? undefined : summary
    previous = summary
    const value = Math.max(0, alertLevels.indexOf(summary))
    return { event: Math.max(lastEvent, change?.event ?? 0), atMs: sentMs, value, summary, label }
  })
  return { name: 'Alert', max: 2, weight: 0.7, isSecondary: true, samples }
}

function describeDashboards(run: ViewRun): SpansData {
  const listSeries = () => {
    if (run.scenario === 'busy-for-minutes')
      return [describeCpu(run, 'payment'), describeAlert(run)]
    if (run.scenario === 'one-is-slow') {
      const teams = ['order', 'inventory', 'payment']
      return [describeLatency(run), ...teams.map((service) => describeCpu(run, service))]
    }
    const service = run.scenario === 'service-down' ? 'payment' : 'inventory'
    return [describeLatency(run), describeCpu(run, service), describeAlert(run)]
  }
  return { lanes: [], traces: [], series: listSeries() }
}

const captionSearch = (text: string) => (run: ViewRun) => [
  { event: listCheckouts(run)[0]!.endEvent, text },
]
const propagation = { naive: 'Order drops the context', pattern: 'Context propagation' }

export default [
  {
    kind: 'spans',
    title: 'Trace',
    scenarios: ['one-is-slow', 'service-down'],
    knob: 'supplierMs',
    knobLabel: 'Time at the supplier',
    variants: propagation,
    data: describeTraces,
    captions: {
      'one-is-slow/naive': captionSearch(
        'Order passes no ID on, so each service after it starts a new trace.',
      ),
      'one-is-slow/pattern': captionSearch(
        'Each span names its parent, so one search finds the whole checkout.',
      ),
    },
  },
  {
    kind: 'spans',
    title: 'Dashboards',
    scenarios: ['one-is-slow'],
    knob: 'supplierMs',
    knobLabel: 'Time at the supplier',
    variants: propagation,
    data: describeDashboards,
    captions: {
      'one-is-slow/naive': captionSearch(
        'Buyers wait for five seconds, but no service looks busy.',
      ),
    },
  },
  {
    kind: 'spans',
    title: 'Alerts',
    scenarios: ['busy-for-minutes', 'supplier-slowdown', 'service-down'],
    knob: 'slowdownFactor',
    knobLabel: 'Slowdown of the supplier',
    variants: { 'cpu-only': 'CPU rule only', jumpy: 'No waiting period', pattern: 'All rules' },
    data: describeDashboards,
  },
] satisfies ViewSpec[]
