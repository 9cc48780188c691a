/** Which charts a run has: rates, latencies, queues, and what the lab itself counts. */
import type { ChartSpec } from '../../../app/sdk/orrery.d.ts'
import type { MetricSeries } from '../../../app/trace/format.ts'
import type { Happening } from '../../../app/trace/indexes/event-time-metrics.ts'
import { t } from '../../i18n/translate.ts'
import { windowed } from './time-buckets.ts'

/** One line of a chart: points in virtual ms. */
export interface ChartLine {
  readonly label: string
  /** Whose it is, for its colour; '' for nobody's. */
  readonly service: string
  /** Drawn dashed or dotted, so that lines of one service can be told apart. */
  readonly dash: string
  readonly points: readonly { readonly atMs: number; readonly value: number }[]
  /** The same of the run it is compared with, drawn thin and dotted. */
  readonly other?: ChartLine['points']
  /** What the points are made of, in a chart of windows; and those of the other run. */
  readonly told?: readonly Happening[]
  readonly otherTold?: readonly Happening[]
}

/** One chart. */
export interface Chart {
  readonly id: string
  readonly title: string
  readonly unit: string
  readonly lines: readonly ChartLine[]
  /** Lines left out because there are too many to tell apart. */
  readonly left: number
  /** It is drawn over the time at which things happened, in windows this wide. */
  readonly windowMs?: number
}

/** What the host on real threads measures of itself. */
const rate = 'messages.rate'
const mostLines = 8
const mostPoints = 500
/** One for each of the most lines, since all may be of one service. */
const dashes = ['', '5 3', '2 2', '8 3 2 3', '12 4', '1 4', '8 3 2 3 2 3', '3 6']

/** The charts of a run, the most telling first. */
export function chartsOf(
  series: readonly MetricSeries[],
  declared: readonly ChartSpec[],
  services: readonly string[],
  happened: (metric: string) => readonly Happening[] = () => [],
): Chart[] {
  const latencies = series.filter(({ kind }) => kind === 'latency')
  const waiting = series.filter(({ name }) => /\.(inProgress|waiting)$/.test(name))
  const utilisation = series.filter(({ name }) => name.endsWith('.utilisation'))
  const known = new Set([...latencies, ...waiting, ...utilisation].map(({ name }) => name))
  const charts: Chart[] = []
  /** Latencies whose percentiles the lab's own charts show. */
  const told = new Set<string>()
  for (const { title, unit, series: names, windowMs } of declared) {
    const asked = names.flatMap((name) => {
      const [, metric = name, share] = /^(.+)\.(p50|p95|p99)$/.exec(name) ?? []
      const found = series.filter((one) => matches(one.name, metric))
      return found.map((one) => ({ one, share: share as Percentile | undefined }))
    })
    const own = asked.map(({ one }) => one)
    for (const { name } of own) known.add(name)
    if (windowMs !== undefined) {
      const counters = own.filter(({ kind }) => kind === 'count')
      const told = counters.map(({ name }) => happened(name))
      const points = windowed(told, windowMs)
      const lines = counters.map(({ name }, i) => {
        // Lines that know the same lie on one another.
        const dash = dashes[i % dashes.length]!
        const service = serviceOf(name, services)
        return { label: name, service, dash, points: points[i]!, told: told[i]! }
      })
      charts.push({ ...chartOf(`lab-${title}`, title, unit, lines), windowMs })
      continue
    }
    // Of few events a rate is noise, and a sum shows what is missing.
    const inTotal = own.length > 0 && own.every(({ kind }) => kind === 'count')
    const lines = asked.flatMap(({ one, share }) => {
      if (inTotal) return [totalLine(one, services)]
      // Of a latency asked for by the second its rate is meant, not its percentiles.
      if (/\/\s*s$/.test(unit)) return [rateLine(one, services)]
      told.add(one.name)
      if (share !== undefined) return [shareLine(one, services, share)]
      if (own.length === 1 || !isDistribution(one)) return linesOf(one, services)
      return besideOthers.map((each) => shareLine(one, services, each))
    })
    charts.push(chartOf(`lab-${title}`, title, inTotal ? t('charts.inTotal') : unit, lines))
  }
  const rates = latencies.map((one) => rateLine(one, services))
  charts.push(chartOf('throughput', t('charts.throughput'), '1/s', rates))
  for (const one of seenByLoads(latencies, services)) {
    if (told.has(one.name)) continue
    const title = t('charts.latencyOf', { name: one.name })
    charts.push(chartOf(`latency-${one.name}`, title, 'ms', percentiles(one, services)))
  }
  const queues = waiting.map((one) => levelLine(one, services))
  charts.push(chartOf('queues', t('charts.underWayAndWaiting'), t('charts.messages'), queues))
  const busy = utilisation.map((one) => percentLine(one, services))
  charts.push(chartOf('utilisation', t('charts.processorInUse'), '%', busy))
  const others = series.filter(({ name }) => !known.has(name))
  for (const one of others) {
    const title = one.name === rate ? t('charts.messagesBetweenThreads') : one.name
    const inTotal = one.kind === 'count' && one.name !== rate
    const lines = inTotal ? [totalLine(one, services)] : linesOf(one, services)
    const unit = inTotal ? t('charts.inTotal') : one.name === rate ? '1/s' : ''
    charts.push(chartOf(`own-${one.name}`, title, unit, lines))
  }
  return charts.filter(({ lines }) => lines.length > 0)
}

/** The chart of that title, or the first that tells of `latency`, `throughput` or `errors`. */
export function chartMeant(charts: readonly Chart[], name: string): Chart | undefined {
  const tells: Readonly<Record<string, (chart: Chart) => boolean>> = {
    latency: ({ unit }) => unit === 'ms',
    throughput: ({ id }) => id === 'throughput',
    errors: ({ title }) => title.endsWith('.failed'),
  }
  return charts.find(({ title }) => title === name) ?? charts.find(tells[name] ?? (() => false))
}

/** Lays the lines of another run beside those of the same name. */
export function withOther(charts: readonly Chart[], others: readonly Chart[]): Chart[] {
  return charts.map((chart) => {
    const other = others.find(({ id }) => id === chart.id)
    if (other === undefined) return chart
    const lines = chart.lines.map((line) => {
      const same = other.lines.find(({ label }) => label === line.label)
      if (same === undefined) return line
      return { ...line, other: same.points, ...(same.told && { otherTold: same.told }) }
    })
    return { ...chart, lines }
  })
}

/** A lab names `order.queue`, or a metric alone for every service's. */
function matches(name: string, declared: string): boolean {
  return name === declared || name.endsWith(`.${declared}`)
}

/** What callers from outside saw; if there are none, what each service measured. */
function seenByLoads(
  latencies: readonly MetricSeries[],
  services: readonly string[],
): readonly MetricSeries[] {
  const outside = latencies.filter(({ name }) => !services.includes(ownerOf(name)))
  return (outside.length > 0 ? outside : latencies).slice(0, 4)
}

function chartOf(id: string, title: string, unit: string, lines: readonly ChartLine[]): Chart {
  const busiest = [...lines].sort((a, b) => peak(b) - peak(a)).slice(0, mostLines)
  const kept = lines.filter((line) => busiest.includes(line))
  return { id, title, unit, lines: toldApart(kept), left: lines.length - kept.length }
}

function peak({ points }: ChartLine): number {
  return points.reduce((most, { value }) => Math.max(most, value), 0)
}

/** Lines of one colour get dashes of their own. */
function toldApart(lines: readonly ChartLine[]): ChartLine[] {
  const seen = new Map<string, number>()
  return lines.map((line) => {
    const count = seen.get(line.service) ?? 0
    seen.set(line.service, count + 1)
    return line.dash === '' ? { ...line, dash: dashes[count % dashes.length]! } : line
  })
}

/** The instance or load a series is of: `server#2.work` is server's; the broker's are nobody's. */
export function ownerOf(name: string): string {
  return name.split('.')[0]!.split('#')[0]!
}

function serviceOf(name: string, services: readonly string[]): string {
  const owner = ownerOf(name)
  return services.includes(owner) ? owner : ''
}

const isDistribution = ({ kind }: MetricSeries) => kind === 'latency' || kind === 'observe'

function linesOf(series: MetricSeries, services: readonly string[]): ChartLine[] {
  if (isDistribution(series)) return percentiles(series, services)
  return [series.kind === 'count' ? rateLine(series, services) : levelLine(series, services)]
}

function rateLine(series: MetricSeries, services: readonly string[]): ChartLine {
  return line(series, services, series.name, '', ({ value }) => (value * 1_000) / series.stepMs)
}

function totalLine(series: MetricSeries, services: readonly string[]): ChartLine {
  let sum = 0
  return line(series, services, series.name, '', ({ value }) => {
    sum += value
    return sum
  })
}

function levelLine(series: MetricSeries, services: readonly string[]): ChartLine {
  return line(series, services, series.name, '', ({ value }) => value)
}

/** To a tenth: less than that is the clock's. */
function percentLine(series: MetricSeries, services: readonly string[]): ChartLine {
  return line(series, services, series.name, '', ({ value }) => Math.round(value * 1_000) / 10)
}

type Percentile = 'p50' | 'p95' | 'p99'

/** What is drawn of a distribution that shares its chart: more could not be told apart. */
const besideOthers: readonly Percentile[] = ['p50', 'p99']

/** One percentile, which says whose it is. */
function shareLine(
  series: MetricSeries,
  services: readonly string[],
  share: Percentile,
): ChartLine {
  return line(
    series,
    services,
    `${series.name} ${share.toUpperCase()}`,
    '',
    (point) => point[share],
  )
}

function percentiles(series: MetricSeries, services: readonly string[]): ChartLine[] {
  return [
    line(series, services, 'P50', ' ', ({ p50 }) => p50),
    line(series, services, 'P95', '5 3', ({ p95 }) => p95),
    line(series, services, 'P99', '2 2', ({ p99 }) => p99),
  ]
}

/** `value` is undefined where nothing was measured: that is no point, least of all one at 0. */
function line(
  series: MetricSeries,
  services: readonly string[],
  label: string,
  dash: string,
  value: (point: MetricSeries['points'][number]) => number | undefined,
): ChartLine {
  const points = series.points.flatMap((point) => {
    const one = value(point)
    return one === undefined ? [] : [{ atMs: point.atMs, value: one }]
  })
  return { label, service: serviceOf(series.name, services), dash, points: thinned(points) }
}

/** At most 500 points; of those that fall together the largest stays, so that no peak is lost. */
function thinned(points: readonly { atMs: number; value: number }[]): ChartLine['points'] {
  if (points.length <= mostPoints) return points
  const width = points.length / mostPoints
  return Array.from({ length: mostPoints }, (_, i) => {
    const group = points.slice(Math.floor(i * width), Math.floor((i + 1) * width))
    return group.reduce((most, point) => (point.value > most.value ? point : most))
  })
}
