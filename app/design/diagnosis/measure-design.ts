/** Reduces a run of a design to the numbers that its drawing shows. */

import { groupBy } from '../../model/trace/collections.ts'
import { getServiceOfInstance } from '../../model/trace/fault-target-names.ts'
import { HandlerByRowIndex } from '../../model/trace/indexes/handler-by-row.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import type { ChallengeTrial } from '../challenge/challenge-types.ts'
import type { DesignRun } from '../challenge/design-run.ts'
import { hasHandlerError } from '../challenge/explain-failure.ts'
import { listConsumers, listMachineJobs } from '../challenge/overload.ts'
import {
  findBottleneck,
  findMeasuredPeriod,
  isSaturated,
  measureResourceUsage,
} from '../challenge/resource-usage.ts'
import { findPlaces } from '../whiteboard/generate-design.ts'
import { type BoardDesign, createEventLocator, toRoutePosition } from './board-design.ts'
import { type Period, PeriodMeter, summarizeRequests } from './measure-period.ts'
import type { DesignMeasurements, MeasuredPeriod } from './measurement-types.ts'

type Exhausted = NonNullable<DesignMeasurements['exhausted']>

const frameMs = 200
/** Consumers have fallen behind if at least this many messages, and this many seconds, wait. */
const lagging = { messages: 10, seconds: 0.5 }

export function measureDesign(
  run: DesignRun,
  trace: TraceReader,
  drawn?: BoardDesign,
): DesignMeasurements {
  const { report, design, spec } = run
  const id = design.scenarios.find((scenario) => scenario.id === spec.scenario)!.trial
  const trial = design.challenge.spec.trials[id]!
  const meter = new PeriodMeter(run, trace, drawn)
  const { stepMs } = meter
  const { fromMs, untilMs } = findMeasuredPeriod(report)
  // The last step of the metrics already includes the end of the traffic.
  const period = { fromMs, untilMs: Math.max(fromMs + stepMs, untilMs - stepMs) }
  const { checks, tables } = report.result
  const failures = checks.flatMap(({ held, witness }) => (held ? [] : witness!.event))
  const measured = meter.measure(period, failures.length > 0 ? Math.min(...failures) : 0)
  const judged = checks.find((check) => check.id === 'latency')?.measurement
  const exhausted = findExhausted(run, trace, trial, measured)
  const widthMs = Math.ceil(frameMs / stepMs) * stepMs
  return {
    ...measured,
    ...(judged && { p99Ms: judged.value }),
    trial: id,
    actionsPerSecond: trial.rate,
    limitMs: trial.p99Ms,
    tables: Object.entries(tables).flatMap(([service, own]) =>
      Object.entries(own).map(([table, { length: rows }]) => ({ service, table, rows })),
    ),
    exhausted: exhausted && {
      ...exhausted,
      ...findArrow(exhausted, measured, trace, drawn),
      ...findCostliest(exhausted, measured, run, trace, drawn),
    },
    latencies: divide({ fromMs: 0, untilMs }, widthMs).flatMap((part) => {
      const { p99Ms, perSecond } = summarizeRequests(meter.requests, part)
      return perSecond > 0 ? { atMs: part.fromMs, p99Ms } : []
    }),
    frames: (trial.preview?.crash ? divide(period, widthMs) : []).map((part) =>
      meter.measure(part, trace.rowAt((part.fromMs + widthMs / 2) * 1000)),
    ),
  }
}

const divide = ({ fromMs, untilMs }: Period, widthMs: number): Period[] =>
  Array.from({ length: Math.floor((untilMs - fromMs) / widthMs) }, (_, i) => ({
    fromMs: fromMs + i * widthMs,
    untilMs: fromMs + (i + 1) * widthMs,
  }))

/** A saturated machine comes first, because its waiting requests also fill memory and queues. */
function findExhausted(
  { report, design: { system } }: DesignRun,
  trace: TraceReader,
  trial: ChallengeTrial,
  { machines, p99Ms }: MeasuredPeriod,
): Exhausted | null {
  const failures = report.result.checks.filter(({ held }) => !held)
  if (!trial.preview && failures.length === 0) return null
  const usage = measureResourceUsage(report, system)
  const isSlow = !trial.preview?.crash && (p99Ms === null || p99Ms > trial.p99Ms)
  const missesLimit = trial.preview
    ? isSlow || isSaturated(usage)
    : failures.some(({ measurement }) => measurement)
  const hasError = hasHandlerError(trace, report.result, trial)
  const busy = missesLimit ? findBottleneck(usage, system, trial, hasError)?.machine : undefined
  const full = machines.find(({ cache }) => cache?.evictions)
  if (full && !(busy && isSaturated(usage))) return { machine: full.name, resource: 'cache-memory' }
  if (busy !== undefined) {
    const resource = busy === 'broker' ? busy : busy.startsWith('database/') ? 'database' : 'cpu'
    return { machine: busy, resource }
  }
  const killed = machines.find(({ name }) => usage.outOfMemory.includes(getServiceOfInstance(name)))
  if (killed) return { machine: killed.name, resource: 'memory' }
  // The messages of a broker that is down wait for it, not for their consumers.
  const topic = machines.find(
    ({ name, isDown, backlog, servedPerSecond }) =>
      name.startsWith('broker/') &&
      !isDown &&
      backlog >= Math.max(lagging.messages, lagging.seconds * servedPerSecond),
  )
  return topic ? { machine: topic.name, resource: 'consumers' } : null
}

function findCostliest(
  { machine, resource }: Exhausted,
  { fromMs, untilMs }: Period,
  { report, design }: DesignRun,
  trace: TraceReader,
  drawn: BoardDesign | undefined,
): Pick<Exhausted, 'costliest'> {
  if (!['cpu', 'database', 'broker'].includes(resource)) return {}
  const jobs = listMachineJobs(trace, machine).filter(
    ({ row }) => trace.time(row) >= fromMs * 1000 && trace.time(row) < untilMs * 1000,
  )
  const groups = groupBy(
    listConsumers(trace, report, design, jobs),
    ({ file = '', line = 0, handler, label }) => {
      const places = findPlaces(drawn?.spans ?? [], file, line)
      // A helper that several steps share does not identify one of them.
      const [step, other] = new Set(places.flatMap((place) => toRoutePosition(place)?.step ?? []))
      return (other ? undefined : step) ?? handler ?? (file ? `${file}:${line}` : label)
    },
  )
  const [costliest] = [...groups]
    .map(([name, consumers]) => {
      const share = consumers.reduce((sum, item) => sum + item.share, 0)
      const { rows } = consumers[0]!
      return { name, share: Math.round(share * 100) / 100, ...(rows && { rows }) }
    })
    .sort((a, b) => b.share - a.share)
  return costliest ? { costliest } : {}
}

/** The arrow that takes most of a store's time need not be the one with the most calls. */
function findArrow(
  { machine, resource }: Exhausted,
  { links, machines, fromMs, untilMs }: MeasuredPeriod,
  trace: TraceReader,
  drawn: BoardDesign | undefined,
): Pick<Exhausted, 'from' | 'step' | 'hop'> {
  const locate = createEventLocator(trace, drawn)
  const isCache =
    resource === 'cpu' && machines.some(({ name, cache }) => name === machine && cache)
  const handlers = new HandlerByRowIndex(trace)
  if (isCache) handlers.extend(trace.count)
  const jobs = (resource === 'database' || isCache ? listMachineJobs(trace, machine) : [])
    .filter(({ row }) => trace.time(row) >= fromMs * 1000 && trace.time(row) < untilMs * 1000)
    // The work of a cache belongs to the call that it serves.
    .map((job) =>
      isCache ? { ...job, row: trace.parent(handlers.getArrivalRow(job.row)) || job.row } : job,
    )
  const [heaviest] = links
    .filter(({ to }) => [machine, getServiceOfInstance(machine)].some((n) => isWithin(to, n)))
    .map(({ to: _, perSecond, ...arrow }) => {
      const own = jobs.filter(({ row }) => {
        const { step, hop } = locate(row) ?? {}
        const { service } = trace.lane(trace.instance(row))
        return service === arrow.from && step === arrow.step && hop === arrow.hop
      })
      return { arrow, perSecond, busyUs: own.reduce((sum, { busyUs }) => sum + busyUs, 0) }
    })
    .sort((a, b) => b.busyUs - a.busyUs || b.perSecond - a.perSecond)
  return heaviest?.arrow ?? {}
}

/** A topic is within the broker. */
const isWithin = (target: string, machine: string): boolean =>
  target === machine || target.startsWith(`${machine}/`)
