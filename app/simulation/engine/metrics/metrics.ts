/**
 * Collects metrics per step of virtual time and in total. Latencies are stored in µs and reported
 * in ms.
 */
import type { MetricTotal, TableRead } from '../../../model/protocol/run-types.ts'
import type { MetricSeries } from '../../../model/trace/format.ts'
import { Histogram } from './histogram.ts'
import type { MetricSampleLog } from './sample-log.ts'

type Point = MetricSeries['points'][number]

/** Holds latencies in µs, or a lab's custom samples in thousandths of their unit. */
export class MetricDistribution {
  readonly kind: 'latency' | 'observe'
  readonly step = new Histogram()
  /** The samples of earlier steps. Null until a step with samples has been closed. */
  total: Histogram | null = null
  readonly points: Point[] = []
  readonly #name: string
  readonly #log: MetricSampleLog | null

  constructor(kind: 'latency' | 'observe', name = '', log: MetricSampleLog | null = null) {
    this.kind = kind
    this.#name = name
    this.#log = log
  }

  record(value: number, request?: number, isFailure?: boolean): void {
    this.step.record(value)
    if (this.#log !== null) this.#log.add(this.kind, this.#name, value / 1000, request, isFailure)
  }
}

class ScalarMetric {
  readonly kind: 'count' | 'gauge'
  /** A counter's increase during this step, or a gauge's current value. */
  value = 0
  total = 0
  readonly points: Point[] = []

  constructor(kind: 'count' | 'gauge') {
    this.kind = kind
  }
}

/** Returns a step width of 1, 2, or 5 × 10ⁿ ms that gives at most 125 points. */
export function chooseMetricStepMs(endMs: number): number {
  let step = 1
  for (let i = 0; endMs / step > 125; i++) step *= i % 3 === 1 ? 2.5 : 2
  return step
}

/** Absorbs samples when metrics are disabled. All runs share it to avoid the cost of allocation. */
const discardedSamples = new MetricDistribution('observe')

/** Bounds the memory for a function that is called in a loop. */
const maxCallsPerFunction = 20_000

export class MetricsCollector {
  readonly functionCalls = new Map<string, number[]>()
  readonly tableReads = new Map<number, TableRead>()
  readonly stepUs: number
  readonly #distributions = new Map<string, MetricDistribution>()
  readonly #scalars = new Map<string, ScalarMetric>()
  /** False if metrics are disabled. */
  readonly isEnabled: boolean
  /** The virtual time at which the current step ends, in µs. */
  nextStep: number
  /** The total number of points in all series. */
  points = 0
  /** Called before a step is closed, so that gauges can be updated. */
  sample: () => void = () => {}
  /** Null unless the run is displayed. */
  log: MetricSampleLog | null = null

  /** `stepMs` is the time between chart points. Infinity disables metrics. */
  constructor(stepMs: number) {
    this.stepUs = stepMs * 1000
    this.isEnabled = stepMs < Number.POSITIVE_INFINITY
    this.nextStep = this.stepUs
  }

  distribution(name: string, kind: 'latency' | 'observe'): MetricDistribution {
    if (!this.isEnabled) return discardedSamples
    let found = this.#distributions.get(name)
    if (found === undefined) {
      found = new MetricDistribution(kind, name, this.log)
      this.#distributions.set(name, found)
    }
    return found
  }

  observe(name: string, value: number): void {
    const scaled = Math.max(0, Math.round(value * 1000))
    if (!Number.isFinite(scaled))
      throw new TypeError(`metric.observe('${name}'): value must be a finite number.`)
    this.distribution(name, 'observe').record(scaled)
  }

  count(name: string, by: number): void {
    if (!this.isEnabled) return
    const scalar = this.#getScalar(name, 'count')
    scalar.value += by
    scalar.total += by
    this.log?.add('count', name, by)
  }

  recordFunctionCall(site: string, row: number): void {
    if (!this.isEnabled) return
    const rows = this.functionCalls.get(site)
    if (rows === undefined) this.functionCalls.set(site, [row])
    else if (rows.length < maxCallsPerFunction) rows.push(row)
  }

  /** In charts, the value ends when the instance of `ownerLane` exits. */
  gauge(name: string, value: number, ownerLane?: number): void {
    this.sampleGauge(name, value)
    this.log?.add('gauge', name, value)
    if (ownerLane !== undefined) this.log?.setGaugeOwner(name, ownerLane)
  }

  /** Sets a gauge for the step that is being closed, without logging a change. */
  sampleGauge(name: string, value: number): void {
    if (this.isEnabled) this.#getScalar(name, 'gauge').value = value
  }

  #getScalar(name: string, kind: 'count' | 'gauge'): ScalarMetric {
    let scalar = this.#scalars.get(name)
    if (scalar === undefined) {
      scalar = new ScalarMetric(kind)
      this.#scalars.set(name, scalar)
    }
    return scalar
  }

  /** Closes every step that ended at or before `time` (µs). */
  advance(time: number): void {
    while (this.nextStep <= time) {
      this.sample()
      const atMs = this.nextStep / 1000
      for (const distribution of this.#distributions.values()) {
        if (distribution.step.count > 0) {
          distribution.points.push({
            atMs,
            value: distribution.step.count,
            ...computePercentiles(distribution.step),
          })
          distribution.total ??= new Histogram()
          distribution.step.drainInto(distribution.total)
        } else distribution.points.push({ atMs, value: 0 })
      }
      for (const scalar of this.#scalars.values()) {
        scalar.points.push({ atMs, value: scalar.value })
        if (scalar.kind === 'count') scalar.value = 0
      }
      this.points += this.#distributions.size + this.#scalars.size
      this.nextStep += this.stepUs
    }
  }

  series(): MetricSeries[] {
    const stepMs = this.stepUs / 1000
    const all: MetricSeries[] = []
    for (const [name, distribution] of this.#distributions) {
      all.push({ name, kind: distribution.kind, stepMs, points: distribution.points })
    }
    for (const [name, scalar] of this.#scalars) {
      all.push({ name, kind: scalar.kind, stepMs, points: scalar.points })
    }
    return all
  }

  /**
   * Returns totals by name. Call {@link advance} to the end first. `virtualMs` is the run's
   * duration.
   */
  totals(virtualMs: number): Record<string, MetricTotal> {
    const totals: Record<string, MetricTotal> = {}
    const seconds = virtualMs / 1000
    const rate = (count: number) => (seconds > 0 ? count / seconds : 0)
    for (const [name, distribution] of this.#distributions) {
      if (distribution.total !== null) distribution.step.drainInto(distribution.total)
      const all = distribution.total ?? distribution.step
      const mean = all.count > 0 ? all.sum / all.count / 1000 : 0
      const p999 = all.quantile(0.999) / 1000
      totals[name] = {
        count: all.count,
        rate: rate(all.count),
        mean,
        ...computePercentiles(all),
        p999,
      }
    }
    for (const [name, scalar] of this.#scalars) {
      totals[name] =
        scalar.kind === 'count'
          ? { count: scalar.total, rate: rate(scalar.total) }
          : { count: scalar.points.length, rate: 0, value: scalar.value }
    }
    return totals
  }
}

function computePercentiles(histogram: Histogram) {
  return {
    p50: histogram.quantile(0.5) / 1000,
    p95: histogram.quantile(0.95) / 1000,
    p99: histogram.quantile(0.99) / 1000,
    max: histogram.max / 1000,
  }
}
