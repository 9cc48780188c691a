/** Builds a run's charts: rates, latencies, queues, and the lab's custom metrics. */
import type { ChartSpec } from '../../../app/sdk/orrery.d.ts'
import type { MetricSeries } from '../../../app/trace/format.ts'
import {
  formatHttpStatus,
  httpHandlerMethod,
  isHttpCallName,
} from '../../../app/trace/http-message-payloads.ts'
import type { EventTimeSample } from '../../../app/trace/indexes/event-time-metrics.ts'
import { t } from '../../i18n/translate.ts'
import { sumByEventTimeWindow } from './time-buckets.ts'

/** A line in a chart. Point times are in virtual milliseconds. */
export interface ChartLine {
  readonly label: string
  /** The service that determines the color, or '' for none. */
  readonly service: string
  /** The dash pattern, which distinguishes lines of the same service. */
  readonly dash: string
  readonly points: readonly { readonly atMs: number; readonly value: number }[]
  /** The matching points of the compared run, which are drawn thin and dotted. */
  readonly other?: ChartLine['points']
  /**
   * The observations behind the points of an event-time chart. `comparedSamples` holds those of the
   * compared run.
   */
  readonly samples?: readonly EventTimeSample[]
  readonly comparedSamples?: readonly EventTimeSample[]
}

export interface MetricChart {
  readonly id: string
  readonly title: string
  readonly unit: string
  readonly lines: readonly ChartLine[]
  /** The number of lines omitted because there are too many to distinguish. */
  readonly left: number
  /** The window size of an event-time chart. Other charts omit it. */
  readonly windowMs?: number
}

/** The message rate that the threads host reports. */
const messageRateMetric = 'messages.rate'
const maxLines = 8
const maxPoints = 500
/** There is one pattern per possible line, because all lines may belong to one service. */
const dashes = ['', '5 3', '2 2', '8 3 2 3', '12 4', '1 4', '8 3 2 3 2 3', '3 6']

/** Builds the charts of a run, starting with the most informative. */
export function buildMetricCharts(
  series: readonly MetricSeries[],
  declared: readonly ChartSpec[],
  services: readonly string[],
  getObservations: (metric: string) => readonly EventTimeSample[] = () => [],
): MetricChart[] {
  const latencies = series.filter(({ kind }) => kind === 'latency')
  const waiting = series.filter(({ name }) => /\.(inProgress|waiting)$/.test(name))
  const utilisation = series.filter(({ name }) => name.endsWith('.utilisation'))
  const chartedNames = new Set([...latencies, ...waiting, ...utilisation].map(({ name }) => name))
  const charts: MetricChart[] = []
  /** The latency series whose percentiles already appear in a lab-defined chart. */
  const chartedLatencies = new Set<string>()
  for (const { title, unit, series: names, windowMs } of declared) {
    const requested = names.flatMap((name) => {
      const [, metric = name, percentile] = /^(.+)\.(p50|p95|p99)$/.exec(name) ?? []
      const matching = series.filter((entry) => matches(entry.name, metric))
      return matching.map((entry) => ({ one: entry, share: percentile as Percentile | undefined }))
    })
    const requestedSeries = requested.map(({ one: entry }) => entry)
    for (const { name } of requestedSeries) chartedNames.add(name)
    if (windowMs !== undefined) {
      const counters = requestedSeries.filter(({ kind }) => kind === 'count')
      const observations = counters.map(({ name }) => getObservations(name))
      const points = sumByEventTimeWindow(observations, windowMs)
      const lines = counters.map(({ name }, i) => {
        // Lines with equal values overlap, so each gets a different dash pattern.
        const dash = dashes[i % dashes.length]!
        const service = findService(name, services)
        return { label: name, service, dash, points: points[i]!, samples: observations[i]! }
      })
      charts.push({ ...createChart(`lab-${title}`, title, unit, lines), windowMs })
      continue
    }
    // With few events, a rate is mostly noise, whereas a cumulative total shows what is missing.
    const inTotal =
      requestedSeries.length > 0 && requestedSeries.every(({ kind }) => kind === 'count')
    const lines = requested.flatMap(({ one: entry, share: percentile }) => {
      if (inTotal) return [createTotalLine(entry, services)]
      // A per-second unit selects the rate of a latency series instead of its percentiles.
      if (/\/\s*s$/.test(unit)) return [createRateLine(entry, services)]
      chartedLatencies.add(entry.name)
      if (percentile !== undefined) return [createPercentileLine(entry, services, percentile)]
      if (requestedSeries.length === 1 || !isDistribution(entry))
        return createLines(entry, services)
      return sharedChartPercentiles.map((shown) => createPercentileLine(entry, services, shown))
    })
    charts.push(createChart(`lab-${title}`, title, inTotal ? t('charts.inTotal') : unit, lines))
  }
  const rates = latencies
    .filter(({ name }) => !isHttpTotal(name, latencies))
    .map((entry) => createRateLine(entry, services))
  charts.push(createChart('throughput', t('charts.throughput'), '1/s', rates))
  for (const service of services) {
    const prefix = `${service}.${httpHandlerMethod}.`
    const counters = series.filter(
      ({ name }) => name.startsWith(prefix) && /^(\d{3}|failed)$/.test(name.slice(prefix.length)),
    )
    for (const { name } of counters) chartedNames.add(name)
    charts.push(createHttpStatusChart(service, counters))
  }
  for (const entry of selectClientLatencies(latencies, services)) {
    if (chartedLatencies.has(entry.name)) continue
    const title = t('charts.latencyOf', { name: entry.name })
    charts.push(
      createChart(`latency-${entry.name}`, title, 'ms', createPercentileLines(entry, services)),
    )
  }
  const queues = waiting.map((entry) => createGaugeLine(entry, services))
  charts.push(createChart('queues', t('charts.underWayAndWaiting'), t('charts.messages'), queues))
  const busy = utilisation.map((entry) => createPercentLine(entry, services))
  charts.push(createChart('utilisation', t('charts.processorInUse'), '%', busy))
  const others = series.filter(({ name }) => !chartedNames.has(name))
  for (const entry of others) {
    const title = entry.name === messageRateMetric ? t('charts.messagesBetweenThreads') : entry.name
    const inTotal = entry.kind === 'count' && entry.name !== messageRateMetric
    const lines = inTotal ? [createTotalLine(entry, services)] : createLines(entry, services)
    const unit = inTotal ? t('charts.inTotal') : entry.name === messageRateMetric ? '1/s' : ''
    charts.push(createChart(`own-${entry.name}`, title, unit, lines))
  }
  return charts.filter(({ lines }) => lines.length > 0)
}

/**
 * Finds a chart by title, or the first chart for the topic `latency`, `throughput`, or `errors`.
 */
export function findChartByNameOrTopic(
  charts: readonly MetricChart[],
  name: string,
): MetricChart | undefined {
  const topicMatchers: Readonly<Record<string, (chart: MetricChart) => boolean>> = {
    latency: ({ unit }) => unit === 'ms',
    throughput: ({ id }) => id === 'throughput',
    errors: ({ title }) => title.endsWith('.failed'),
  }
  return (
    charts.find(({ title }) => title === name) ?? charts.find(topicMatchers[name] ?? (() => false))
  )
}

/** Attaches the compared run's points to the lines that have the same label. */
export function overlayComparedCharts(
  charts: readonly MetricChart[],
  others: readonly MetricChart[],
): MetricChart[] {
  return charts.map((chart) => {
    const other = others.find(({ id }) => id === chart.id)
    if (other === undefined) return chart
    const lines = chart.lines.map((line) => {
      const match = other.lines.find(({ label }) => label === line.label)
      if (match === undefined) return line
      return {
        ...line,
        other: match.points,
        ...(match.samples && { comparedSamples: match.samples }),
      }
    })
    return { ...chart, lines }
  })
}

/**
 * A lab can specify a full name such as `order.queue`, or only the metric to match it in every
 * service.
 */
function matches(name: string, declared: string): boolean {
  return name === declared || name.endsWith(`.${declared}`)
}

/**
 * Selects the latencies that loads observed or, if there are none, those that services measured.
 */
function selectClientLatencies(
  latencies: readonly MetricSeries[],
  services: readonly string[],
): readonly MetricSeries[] {
  const external = latencies.filter(({ name }) => !services.includes(getMetricOwner(name)))
  return (external.length > 0 ? external : latencies).slice(0, 4)
}

/** Whether a series is the sum of a service's HTTP routes, which have their own series. */
function isHttpTotal(name: string, latencies: readonly MetricSeries[]): boolean {
  const owner = `${getMetricOwner(name)}.`
  const isRoute = (other: MetricSeries) =>
    other.name.startsWith(owner) && isHttpCallName(other.name)
  return name === owner + httpHandlerMethod && latencies.some(isRoute)
}

/** Creates a line for each status from counters such as `stock.HTTP.404`. */
function createHttpStatusChart(service: string, counters: readonly MetricSeries[]): MetricChart {
  const lines = counters
    .map((entry) => ({ entry, status: Number(entry.name.split('.').at(-1)) }))
    .filter(({ status }) => status > 0)
    .sort((a, b) => a.status - b.status)
    .map(({ entry, status }) => ({
      ...createTotalLine(entry, [service]),
      label: formatHttpStatus(status),
    }))
  const title = t('charts.responsesOf', { name: service })
  return createChart(`http-${service}`, title, t('charts.inTotal'), lines)
}

function createChart(
  id: string,
  title: string,
  unit: string,
  lines: readonly ChartLine[],
): MetricChart {
  const busiest = [...lines].sort((a, b) => getPeak(b) - getPeak(a)).slice(0, maxLines)
  const visible = lines.filter((line) => busiest.includes(line))
  return { id, title, unit, lines: assignDashes(visible), left: lines.length - visible.length }
}

function getPeak({ points }: ChartLine): number {
  return points.reduce((max, { value }) => Math.max(max, value), 0)
}

/** Assigns distinct dash patterns to lines of the same color. */
function assignDashes(lines: readonly ChartLine[]): ChartLine[] {
  const seen = new Map<string, number>()
  return lines.map((line) => {
    const count = seen.get(line.service) ?? 0
    seen.set(line.service, count + 1)
    return line.dash === '' ? { ...line, dash: dashes[count % dashes.length]! } : line
  })
}

/**
 * Returns the service or load that owns a series: `server` for `server#2.work`. Broker series have
 * no owning service.
 */
function getMetricOwner(name: string): string {
  return name.split('.')[0]!.split('#')[0]!
}

function findService(name: string, services: readonly string[]): string {
  const owner = getMetricOwner(name)
  return services.includes(owner) ? owner : ''
}

const isDistribution = ({ kind }: MetricSeries) => kind === 'latency' || kind === 'observe'

function createLines(series: MetricSeries, services: readonly string[]): ChartLine[] {
  if (isDistribution(series)) return createPercentileLines(series, services)
  return [
    series.kind === 'count' ? createRateLine(series, services) : createGaugeLine(series, services),
  ]
}

function createRateLine(series: MetricSeries, services: readonly string[]): ChartLine {
  return line(series, services, series.name, '', ({ value }) => (value * 1_000) / series.stepMs)
}

function createTotalLine(series: MetricSeries, services: readonly string[]): ChartLine {
  let sum = 0
  return line(series, services, series.name, '', ({ value }) => {
    sum += value
    return sum
  })
}

function createGaugeLine(series: MetricSeries, services: readonly string[]): ChartLine {
  return line(series, services, series.name, '', ({ value }) => value)
}

/** Rounds to 0.1%, because smaller differences are clock noise. */
function createPercentLine(series: MetricSeries, services: readonly string[]): ChartLine {
  return line(series, services, series.name, '', ({ value }) => Math.round(value * 1_000) / 10)
}

type Percentile = 'p50' | 'p95' | 'p99'

/**
 * The percentiles drawn when a distribution shares its chart. More lines would be hard to
 * distinguish.
 */
const sharedChartPercentiles: readonly Percentile[] = ['p50', 'p99']

/** Creates the line for one percentile, labeled with the series name. */
function createPercentileLine(
  series: MetricSeries,
  services: readonly string[],
  percentile: Percentile,
): ChartLine {
  return line(
    series,
    services,
    `${series.name} ${percentile.toUpperCase()}`,
    '',
    (point) => point[percentile],
  )
}

function createPercentileLines(series: MetricSeries, services: readonly string[]): ChartLine[] {
  return [
    line(series, services, 'P50', ' ', ({ p50 }) => p50),
    line(series, services, 'P95', '5 3', ({ p95 }) => p95),
    line(series, services, 'P99', '2 2', ({ p99 }) => p99),
  ]
}

/**
 * `value` returns undefined where nothing was measured. Such points are omitted instead of being
 * drawn at 0.
 */
function line(
  series: MetricSeries,
  services: readonly string[],
  label: string,
  dash: string,
  value: (point: MetricSeries['points'][number]) => number | undefined,
): ChartLine {
  const points = series.points.flatMap((point) => {
    const entry = value(point)
    return entry === undefined ? [] : [{ atMs: point.atMs, value: entry }]
  })
  return { label, service: findService(series.name, services), dash, points: downsample(points) }
}

/** Downsamples to 500 points, keeping the maximum of each group so that peaks are preserved. */
function downsample(points: readonly { atMs: number; value: number }[]): ChartLine['points'] {
  if (points.length <= maxPoints) return points
  const width = points.length / maxPoints
  return Array.from({ length: maxPoints }, (_, i) => {
    const group = points.slice(Math.floor(i * width), Math.floor((i + 1) * width))
    return group.reduce((max, point) => (point.value > max.value ? point : max))
  })
}
