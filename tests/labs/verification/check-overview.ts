/** Compares the overview of a run with what the checks and the engine's metrics count. */
import { summarizeBacklog } from '../../../app/analysis/overview/queue-backlogs.ts'
import {
  binTraffic,
  buildRunOverview,
  chooseOverviewBins,
} from '../../../app/analysis/overview/run-overview.ts'
import { listSystemChanges } from '../../../app/analysis/overview/system-changes.ts'
import { getWholeRange } from '../../../app/analysis/overview/time-bins.ts'
import { EventKind, type MetricSeries } from '../../../app/model/trace/format.ts'
import { readHttpResponse } from '../../../app/model/trace/http-rows.ts'
import { IndexedTrace } from '../../../app/model/trace/indexes/indexed-trace.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { listCallViews } from '../../../app/simulation/judging/checks/call-views.ts'
import type { LabCheck } from './lab-session.ts'

/** Counts the requests and messages of a service, and their errors, without the overview's code. */
function countInTrace(trace: TraceReader, service: string) {
  const isOwn = (lane: number) => trace.lane(lane).service === service
  const calls = listCallViews(trace).filter(({ event }) => isOwn(trace.peer(event)))
  const failedCalls = calls.filter(({ outcome, endEvent }) => {
    if (outcome === 'pending' || outcome === 'aborted') return false
    const status = readHttpResponse(trace, endEvent)?.status ?? 0
    return status >= 500 || (status < 400 && outcome !== 'ok')
  })
  const rows = Array.from({ length: trace.count }, (_, index) => index + 1)
  const select = (kind: number) =>
    rows.filter((r) => trace.kind(r) === kind && isOwn(trace.instance(r)))
  const acknowledged = new Set(select(EventKind.ack).map((row) => trace.value(row)))
  const deliveries = select(EventKind.deliver)
  return {
    total: calls.length + deliveries.length,
    failedCalls: failedCalls.length,
    unacknowledged: deliveries.filter((row) => !acknowledged.has(row)).length,
  }
}

export const checkOverviews: LabCheck = async (session) => {
  const problems: string[] = []
  for (const { id, variant } of session.description.scenarios) {
    const { trace, series } = await session.runner(session.createSpec(variant, id))
    problems.push(...checkOverview(trace, series).map((problem) => `${id}: ${problem}`))
  }
  return problems
}

function checkOverview(trace: TraceReader, series: readonly MetricSeries[]): string[] {
  const indexes = new IndexedTrace(trace)
  indexes.indexRows(() => false)
  indexes.queues.series = series
  // Without a crash of the broker, the trace alone must give the same backlogs as the metrics.
  const losesMessages = indexes.outages.all.some(({ lane }) => trace.lane(lane).kind === 'broker')
  const { services, queues, pending } = buildRunOverview(indexes, losesMessages ? series : [])
  const bins = chooseOverviewBins([indexes])
  const problems: string[] = []
  const compare = (subject: string, shown: number, recorded: number) => {
    if (shown !== recorded) problems.push(`The overview has ${shown} ${subject}, not ${recorded}.`)
  }
  for (const { name, requests } of services) {
    const expected = countInTrace(trace, name)
    const binned = binTraffic(trace, requests, bins)
    const sum = (key: 'count' | 'errors') => binned.reduce((total, bin) => total + bin[key], 0)
    const open = pending.filter(({ to }) => trace.lane(to).service === name)
    compare(`requests to ${name}`, sum('count') + open.length, expected.total)
    // A consumer can still acknowledge a message after the broker has taken it back.
    const late = requests.filter(
      ({ row, outcome }) => outcome === 'interrupted' && isAcknowledged(trace, row),
    )
    const openMessages = open.filter(({ isMessage }) => isMessage)
    compare(
      `errors of ${name}`,
      sum('errors') + openMessages.length - late.length,
      expected.failedCalls + expected.unacknowledged,
    )
  }
  for (const { name, samples } of series) {
    const queue = /^broker\.([^/]*[^\]])\.waiting$/.exec(name)?.[1]
    if (queue === undefined || samples === undefined) continue
    const backlog = queues.find((one) => one.name === queue) ?? { name: queue, steps: [] }
    const { last } = summarizeBacklog(backlog, getWholeRange(bins))
    compare(`messages in ${queue} at the end`, last, samples.values.at(-1) ?? 0)
    compare(
      `messages in ${queue}, unlike the map`,
      last,
      indexes.queues.countBacklog(queue, trace.count),
    )
  }
  for (const { lane, after } of listSystemChanges(trace, trace.count).changes)
    if (after < 0) problems.push(`The overview counts ${after} of ${trace.lane(lane).name}.`)
  return problems
}

function isAcknowledged(trace: TraceReader, delivery: number): boolean {
  for (let row = delivery + 1; row <= trace.count; row++)
    if (trace.kind(row) === EventKind.ack && trace.value(row) === delivery) return true
  return false
}
