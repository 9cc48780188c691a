/**
 * A run's metrics as OTLP/JSON: an ExportMetricsServiceRequest. Counters are sums by step of
 * virtual time, gauges are gauges. Of a distribution the run keeps percentiles and not the samples:
 * over the whole run it is a summary, by step a gauge for each percentile and a sum of samples.
 */
import type { MetricTotal, RunResult } from '../protocol/run.ts'
import type { Lane, MetricSeries } from '../trace/format.ts'
import { toJson } from './json.ts'
import { keyValues, listed, nanoseconds, resourceOf, scope } from './otlp.ts'

/** Protocol's word for an increase since the point before. */
const delta = 1

type Point = MetricSeries['points'][number]

/** `{ resourceMetrics: [ who: [ its metrics ] ] }`, in pieces. */
export function* otlpMetricsPieces(
  series: readonly MetricSeries[],
  lanes: readonly Lane[],
  run: RunResult,
): Generator<string> {
  const owners = new Map<string, MetricSeries[]>()
  for (const one of series) {
    const owner = ownerOf(one.name)
    const known = owners.get(owner)
    if (known === undefined) owners.set(owner, [one])
    else known.push(one)
  }
  yield '{"resourceMetrics":['
  let between = ''
  for (const [owner, own] of owners) {
    yield `${between}\n{"resource":${toJson(resourceOf(laneOf(owner, lanes), run))},`
    yield `"scopeMetrics":[{"scope":${toJson(scope)},"metrics":[`
    yield* listed(
      own.flatMap((one) => metricsOf(one, run)),
      toJson,
    )
    yield ']}]}'
    between = ','
  }
  yield '\n]}\n'
}

const ownerOf = (name: string) => name.split('.')[0]!

/** A metric may be of an instance (`server#2.work`), of all of a service, a load or the broker. */
function laneOf(owner: string, lanes: readonly Lane[]): Lane {
  const lane = lanes.find(({ name }) => name === owner)
  return lane ?? { name: '', service: owner, kind: 'service' }
}

/** The name without its owner, in the letters that OpenTelemetry allows. */
function nameOf({ name }: MetricSeries): string {
  const own = name.includes('.') ? name.slice(name.indexOf('.') + 1) : name
  const safe = own.replace(/[^A-Za-z0-9_.\-/]/g, '_').slice(0, 200)
  return /^[A-Za-z]/.test(safe) ? safe : `m_${safe}`
}

function metricsOf(series: MetricSeries, run: RunResult) {
  const { kind, stepMs, points } = series
  const name = nameOf(series)
  const sum = (point: Point) => numberPoint(point, stepMs, point.value)
  switch (kind) {
    case 'count':
      return [{ name, unit: '1', sum: sumOf(points.map(sum), points) }]
    case 'gauge':
      return [{ name, gauge: { dataPoints: points.map(sum) } }]
    default: {
      const unit = kind === 'latency' ? { unit: 'ms' } : {}
      const total = run.metrics[series.name]
      return [
        ...(total === undefined ? [] : [{ name, ...unit, summary: summaryOf(total, run) }]),
        { name: `${name}.quantile`, ...unit, gauge: { dataPoints: quantiles(series) } },
        { name: `${name}.count`, unit: '1', sum: sumOf(points.map(sum), points) },
      ]
    }
  }
}

function sumOf(dataPoints: readonly ReturnType<typeof numberPoint>[], points: readonly Point[]) {
  const isMonotonic = points.every(({ value }) => value >= 0)
  return { dataPoints, aggregationTemporality: delta, isMonotonic }
}

function numberPoint({ atMs }: Point, stepMs: number, value: number, quantile?: number) {
  return {
    startTimeUnixNano: nanoseconds((atMs - stepMs) * 1_000),
    timeUnixNano: nanoseconds(atMs * 1_000),
    ...(Number.isSafeInteger(value) ? { asInt: String(value) } : { asDouble: value }),
    ...(quantile === undefined ? {} : { attributes: keyValues({ quantile: String(quantile) }) }),
  }
}

/** A step without samples has no percentiles, and no points. */
function quantiles({ stepMs, points }: MetricSeries) {
  return points.flatMap((point) => {
    const of: [number, number | undefined][] = [
      [0.5, point.p50],
      [0.95, point.p95],
      [0.99, point.p99],
      [1, point.max],
    ]
    return of.flatMap(([quantile, value]) =>
      value === undefined ? [] : [numberPoint(point, stepMs, value, quantile)],
    )
  })
}

function summaryOf(total: MetricTotal, { virtualMs }: RunResult) {
  const { count, mean = 0, p50, p95, p99, p999, max } = total
  const values = new Map([
    [0.5, p50],
    [0.95, p95],
    [0.99, p99],
    [0.999, p999],
    [1, max],
  ])
  const quantileValues = [...values].flatMap(([quantile, value]) =>
    value === undefined ? [] : [{ quantile, value }],
  )
  return {
    dataPoints: [
      {
        startTimeUnixNano: nanoseconds(0),
        timeUnixNano: nanoseconds(virtualMs * 1_000),
        count: String(count),
        sum: mean * count,
        quantileValues: count === 0 ? [] : quantileValues,
      },
    ],
  }
}
