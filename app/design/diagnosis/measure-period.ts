/** Aggregates any period of a design's run. */

import { groupBy } from '../../model/trace/collections.ts'
import { OutageIndex } from '../../model/trace/indexes/outages.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { findCallEnds, usersService } from '../challenge/count-calls.ts'
import type { DesignRun } from '../challenge/design-run.ts'
import { challengePlatform } from '../challenge/platform.ts'
import { measureResourceUsage } from '../challenge/resource-usage.ts'
import {
  type BoardDesign,
  createEventLocator,
  listRouteEntries,
  type RouteEntries,
} from './board-design.ts'
import {
  collectMachineWork,
  isTransactionControl,
  listUserRequests,
  type MachineWork,
  type UserRequest,
} from './collect-traffic.ts'
import { KeyCounter, measureTableHits } from './measure-hits.ts'
import type { MeasuredPeriod } from './measurement-types.ts'

/** Both ends must be boundaries between the steps of the run's metrics. */
export type Period = Pick<MeasuredPeriod, 'fromMs' | 'untilMs'>

type Link = Omit<MeasuredPeriod['links'][number], 'perSecond'> & { readonly times: number[] }

const round = (value: number): number => Math.round(value * 1000) / 1000
const contains = ({ fromMs, untilMs }: Period, atMs: number) => atMs >= fromMs && atMs < untilMs
const toRate = (count: number, { fromMs, untilMs }: Period): number =>
  round((count * 1000) / (untilMs - fromMs))
const measureRate = (times: readonly number[], period: Period): number =>
  toRate(times.filter((atMs) => contains(period, atMs)).length, period)

export function summarizeRequests(
  all: readonly UserRequest[],
  period: Period,
): Omit<MeasuredPeriod['operations'][number], 'method'> {
  const requests = all.filter(({ startMs }) => contains(period, startMs))
  const { attempts } = challengePlatform.client
  const getShare = (among: readonly UserRequest[], minFailures: number) =>
    round(among.filter(({ failures }) => failures >= minFailures).length / among.length || 0)
  // A request that still waits when a preview ends must not count as a success.
  const ended = requests.filter(
    ({ hasSucceeded, failures }) => hasSucceeded || failures >= attempts,
  )
  const latencies = Float64Array.from(requests, ({ startMs, endMs, failures }) =>
    failures < attempts ? endMs - startMs : Number.POSITIVE_INFINITY,
  ).sort()
  const p99Ms = latencies[Math.ceil(0.99 * latencies.length) - 1] ?? 0
  return {
    perSecond: toRate(requests.length, period),
    failedShare: getShare(ended, attempts),
    retriedShare: getShare(requests, 1),
    p99Ms: Number.isFinite(p99Ms) ? Math.ceil(p99Ms) : null,
  }
}

export class PeriodMeter {
  readonly requests: readonly UserRequest[]
  readonly stepMs: number
  readonly #run: DesignRun
  readonly #trace: TraceReader
  readonly #drawn: BoardDesign | undefined
  readonly #work: ReadonlyMap<string, MachineWork>
  readonly #keys: KeyCounter
  readonly #outages: OutageIndex
  readonly #links: readonly Link[]
  readonly #entries: readonly RouteEntries[]

  constructor(run: DesignRun, trace: TraceReader, drawn: BoardDesign | undefined) {
    this.#run = run
    this.#trace = trace
    this.#drawn = drawn
    this.stepMs = run.report.series[0]!.stepMs
    this.requests = listUserRequests(trace, run.design.system.entry)
    this.#work = collectMachineWork(trace)
    this.#outages = new OutageIndex(trace)
    this.#outages.extend(trace.count)
    this.#keys = new KeyCounter(trace, run.design.system, drawn)
    this.#links = this.#collectLinks()
    this.#entries = drawn === undefined ? [] : listRouteEntries(run, drawn)
  }

  /** A machine is shown as down if it was down at `event`. */
  measure(period: Period, event: number): MeasuredPeriod {
    return {
      ...period,
      ...summarizeRequests(this.requests, period),
      operations: [...groupBy(this.requests, ({ method }) => method)].map(([method, requests]) => ({
        method,
        ...summarizeRequests(requests, period),
      })),
      machines: this.#measureMachines(period, event),
      links: this.#links.map(({ times, ...link }) => ({
        ...link,
        perSecond: measureRate(times, period),
      })),
      routes: this.#measureRoutes(period),
    }
  }

  #collectLinks(): Link[] {
    const trace = this.#trace
    const { system, challenge } = this.#run.design
    // The judge itself calls the external services and the caches, which is not traffic.
    const inspected = [
      ...(challenge.spec.externalServices ?? []),
      ...system.machines.filter(({ kind }) => kind === 'cache').map(({ name }) => name),
    ]
    const locate = createEventLocator(trace, this.#drawn)
    const links = new Map<string, Link>()
    for (let row = 1; row <= trace.count; row++) {
      const ends = findCallEnds(trace, row)
      if (ends === null || isTransactionControl(trace, row)) continue
      const [from, to] = ends
      if (from === usersService && inspected.includes(to)) continue
      const position = locate(row)
      const key = `${from} ${to} ${position?.step} ${position?.hop}`
      if (!links.has(key)) links.set(key, { from, to, ...position, times: [] })
      links.get(key)!.times.push(trace.time(row) / 1000)
    }
    return [...links.values()]
  }

  #measureMachines(period: Period, event: number): MeasuredPeriod['machines'] {
    const { report, design } = this.#run
    const { fromMs, untilMs } = period
    const steps = { fromMs, untilMs: untilMs + this.stepMs }
    const loads = measureResourceUsage(report, design.system, steps).machines
    const down = this.#outages
      .at(event)
      .filter(({ kind }) => kind === 'crash')
      .map(({ lane }) => this.#trace.lane(lane).name)
    const topics = [...this.#work.keys()].filter((name) => name.startsWith('broker/'))
    const billed = [...design.system.machines, ...loads].map(({ name }) => name)
    return [...new Set([...billed, ...topics])].map((name) => {
      const { arrivals = [], completions = [], waits = [] } = this.#work.get(name) ?? {}
      const { component } = design.system.services[name] ?? {}
      return {
        name,
        utilization: loads.find((load) => load.name === name)?.utilization ?? 0,
        isDown: down.includes(name.startsWith('broker/') ? 'broker' : name),
        arrivingPerSecond: measureRate(arrivals, period),
        servedPerSecond: measureRate(completions, period),
        backlog: waits.filter((wait) => contains(wait, untilMs)).length,
        ...(component?.kind === 'cache' && {
          cache: { capacityKb: Number(component.memoryKb), ...this.#measureCache(name, period) },
        }),
      }
    })
  }

  #measureCache(cache: string, period: Period) {
    const read = (metric: string, fromMs = period.fromMs): number[] =>
      (this.#run.report.series.find(({ name }) => name === `${cache}.${metric}`)?.points ?? [])
        .filter(({ atMs }) => atMs > fromMs && atMs <= period.untilMs)
        .map(({ value }) => value)
    const sum = (values: number[]) => values.reduce((total, value) => total + value, 0)
    const [hits, misses] = [sum(read('hits')), sum(read('misses'))]
    const { declaredAs } = this.#run.design.system.machines.find(({ name }) => name === cache)!
    return {
      memoryKb: Math.max(0, ...read('memoryKb')),
      hitsPerSecond: toRate(hits, period),
      hitRatio: hits + misses === 0 ? null : round(hits / (hits + misses)),
      evictions: sum(read('evictions', 0)),
      ...this.#keys.count('cache', cache, period.untilMs),
      ...(this.#drawn && measureTableHits(this.#drawn, declaredAs, this.#measureRoutes(period))),
    }
  }

  #measureRoutes(period: Period): MeasuredPeriod['routes'] {
    const measure = (step: string, hop?: number): number | undefined => {
      const own = this.#entries.filter((entry) => entry.step === step && entry.hop === hop)
      const times = own.flatMap(({ rows }) =>
        rows.map((row) => row && this.#trace.time(row) / 1000),
      )
      return own.length === 0 ? undefined : measureRate(times, period)
    }
    const steps = new Map(this.#drawn?.resolved.routes.map(({ id, step }) => [id, step.name]))
    return [...steps].map(([id, step]) => {
      const perSecond = [measure(step) ?? 0]
      // A hop without a function of its own passes on every call.
      for (let hop = (this.#drawn!.board.routes[id]?.length ?? 0) - 1; hop >= 0; hop--)
        perSecond.unshift(measure(id, hop) ?? perSecond[0]!)
      return { step: id, perSecond, ...this.#keys.count('step', id, period.untilMs) }
    })
  }
}
