/**
 * Exports a run's metrics as an OTLP/JSON ExportMetricsServiceRequest. Counters become sums per
 * time step, and gauges remain gauges. A run stores only the percentiles of a distribution, so a
 * distribution becomes a summary for the whole run, plus percentile gauges and a sample count per
 * step.
 */
import type { MetricTotal, RunResult } from '../../model/protocol/run-types.ts'
import { groupBy } from '../../model/trace/collections.ts'
import type { MetricSeries, TraceLane } from '../../model/trace/format.ts'
import { stringifyLosslessJson } from './lossless-json.ts'
import {
  buildOtlpResource,
  type ExportedRunInfo,
  otlpInstrumentationScope,
  toOtlpKeyValues,
  toUnixNanoseconds,
  writeJsonArrayItems,
} from './otlp.ts'

/** The OTLP code for delta aggregation temporality. */
const deltaTemporality = 1

type Point = MetricSeries['points'][number]
type ExportedResult = RunResult & ExportedRunInfo

/** Yields `{ resourceMetrics: [ … ] }` in chunks, with one resource per metric owner. */
export function* writeOtlpMetrics(
  series: readonly MetricSeries[],
  lanes: readonly TraceLane[],
  run: ExportedResult,
): Generator<string> {
  const owners = groupBy(series, (metric) => getOwner(metric.name))
  yield '{"resourceMetrics":['
  let separator = ''
  for (const [owner, ownerSeries] of owners) {
    yield `${separator}{"resource":${stringifyLosslessJson(buildOtlpResource(findOwnerLane(owner, lanes), run))},`
    yield `"scopeMetrics":[{"scope":${stringifyLosslessJson(otlpInstrumentationScope)},"metrics":[`
    yield* writeJsonArrayItems(
      ownerSeries.flatMap((metric) => buildMetrics(metric, run)),
      stringifyLosslessJson,
    )
    yield ']}]}'
    separator = ','
  }
  yield ']}\n'
}

const getOwner = (name: string) => name.split('.')[0]!

/** A metric can belong to an instance (`server#2.work`), a whole service, a load, or the broker. */
function findOwnerLane(owner: string, lanes: readonly TraceLane[]): TraceLane {
  const lane = lanes.find(({ name }) => name === owner)
  return lane ?? { name: '', service: owner, kind: 'service' }
}

/**
 * Returns the metric name without its owner, restricted to the characters that OpenTelemetry
 * allows.
 */
function formatMetricName({ name }: MetricSeries): string {
  const localName = name.includes('.') ? name.slice(name.indexOf('.') + 1) : name
  const safe = localName.replace(/[^A-Za-z0-9_.\-/]/g, '_').slice(0, 200)
  return /^[A-Za-z]/.test(safe) ? safe : `m_${safe}`
}

function buildMetrics(series: MetricSeries, run: ExportedResult) {
  const { kind, stepMs, points } = series
  const name = formatMetricName(series)
  const sum = (point: Point) => buildNumberPoint(run, point, stepMs, point.value)
  switch (kind) {
    case 'count':
      return [{ name, unit: '1', sum: buildSum(points.map(sum), points) }]
    case 'gauge':
      return [{ name, gauge: { dataPoints: points.map(sum) } }]
    default: {
      const unit = kind === 'latency' ? { unit: 'ms' } : {}
      const total = run.metrics[series.name]
      return [
        ...(total === undefined ? [] : [{ name, ...unit, summary: buildSummary(total, run) }]),
        {
          name: `${name}.quantile`,
          ...unit,
          gauge: { dataPoints: buildQuantilePoints(series, run) },
        },
        { name: `${name}.count`, unit: '1', sum: buildSum(points.map(sum), points) },
      ]
    }
  }
}

function buildSum(
  dataPoints: readonly ReturnType<typeof buildNumberPoint>[],
  points: readonly Point[],
) {
  const isMonotonic = points.every(({ value }) => value >= 0)
  return { dataPoints, aggregationTemporality: deltaTemporality, isMonotonic }
}

function buildNumberPoint(
  run: ExportedRunInfo,
  { atMs }: Point,
  stepMs: number,
  value: number,
  quantile?: number,
) {
  return {
    startTimeUnixNano: toUnixNanoseconds((atMs - stepMs) * 1_000, run),
    timeUnixNano: toUnixNanoseconds(atMs * 1_000, run),
    ...(Number.isSafeInteger(value) ? { asInt: String(value) } : { asDouble: value }),
    ...(quantile === undefined
      ? {}
      : { attributes: toOtlpKeyValues({ quantile: String(quantile) }) }),
  }
}

/** A step without samples has no percentiles and produces no data points. */
function buildQuantilePoints({ stepMs, points }: MetricSeries, run: ExportedRunInfo) {
  return points.flatMap((point) => {
    const percentiles: [number, number | undefined][] = [
      [0.5, point.p50],
      [0.95, point.p95],
      [0.99, point.p99],
      [1, point.max],
    ]
    return percentiles.flatMap(([quantile, value]) =>
      value === undefined ? [] : [buildNumberPoint(run, point, stepMs, value, quantile)],
    )
  })
}

function buildSummary(total: MetricTotal, run: ExportedResult) {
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
        startTimeUnixNano: toUnixNanoseconds(0, run),
        timeUnixNano: toUnixNanoseconds(run.virtualMs * 1_000, run),
        count: String(count),
        sum: mean * count,
        quantileValues: count === 0 ? [] : quantileValues,
      },
    ],
  }
}
