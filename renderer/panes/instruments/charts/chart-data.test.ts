import { expect, test } from 'vitest'
import { indexTrace } from '../../../../tests/fixtures/indexed-trace.ts'
import {
  formatMetricLabel,
  formatSeriesLabels,
} from '../../../workspace/current-run/metric-labels.ts'
import { computeAxisTicks } from './axis-ticks.ts'
import { groupFaultsByRun } from './fault-spans.ts'
import {
  chooseHistogramScale,
  computeLatencyDistributions,
  computeLatencyHistogram,
  getSortedQuantile,
} from './latency-distribution.ts'
import { assignLineStyles } from './line-styles.ts'

test('measures the latency of external requests and excludes rejected ones', () => {
  const calls = Array.from({ length: 40 }, (_, i) => {
    const timeUs = 100_000 * (i + 1)
    const call = 1 + 2 * i
    return `${timeUs}  shop  arrive →order place\n${timeUs + 1_000 * (i + 1)}  order reply →shop place <${call} =${call}`
  })
  const indexes = indexTrace(`
    load shop · service order
    ${calls.join('\n')}
    9000000  shop  arrive →order place
    9000000  shop  reject →order place =81 {"code":"refused"}
  `)
  const [distribution, ...rest] = computeLatencyDistributions(indexes)
  expect(rest).toEqual([])
  expect(distribution!.name).toBe('shop.place')
  expect(distribution!.latenciesMs).toHaveLength(40)
  expect(
    [0.5, 0.95, 1].map((share) => getSortedQuantile(distribution!.latenciesMs, share)),
  ).toEqual([20, 38, 40])
})

test('uses a linear histogram unless the tail would squeeze it, and labels round latencies', () => {
  const skewed = Float64Array.from([4, 12, 14, 40, 164])
  expect(chooseHistogramScale(skewed)).toBe('linear')
  expect(chooseHistogramScale(Float64Array.from([4, 5, 6, 1_000]))).toBe('logarithmic')
  const linear = computeLatencyHistogram(skewed, 'linear')
  expect(linear.ticksMs).toEqual([0, 50, 100, 150, 200])
  expect(linear.buckets[2]).toEqual({ fromMs: 10, toMs: 15, count: 2 })
  expect(computeLatencyHistogram(skewed, 'logarithmic').ticksMs).toEqual([1, 10, 100, 1_000])
})

test("gives the line of a ring's owner the color that it has on the ring", () => {
  const lines = ['shard.shard#5', 'shard#2.utilisation'].map((metric) => ({
    service: 'shard',
    metric,
  }))
  const colors = new Map([
    ['shard#2', 'gold'],
    ['shard#5', 'violet'],
  ])
  expect(assignLineStyles(lines, ['shard'], colors).map(({ color }) => color)).toEqual([
    'violet',
    'gold',
  ])
})

test('labels series without repeating what they have in common', () => {
  expect(formatSeriesLabels(['shard.shard#1', 'shard.shard#2'])).toEqual(['shard 1', 'shard 2'])
  expect(formatSeriesLabels(['shop.hits', 'shop.sentAgain'])).toEqual(['hits', 'sent again'])
  expect(formatSeriesLabels(['a#1.inProgress', 'a#2.inProgress'])).toEqual(['a 1', 'a 2'])
  expect(
    ['shard.shard#1', 'a#1.inProgress', 'broker.orders.waiting', 'api.GET /a.json'].map(
      formatMetricLabel,
    ),
  ).toEqual(['shard 1', 'a 1: in flight', 'broker: queued in orders', 'api: GET /a.json'])
})

test('uses service colors only if they tell the lines apart', () => {
  const getStyles = (...names: string[]) =>
    assignLineStyles(
      names.map((service) => ({ service })),
      ['router', 'shard'],
    )
  expect(getStyles('shard', 'router').map(({ color }) => color)).toEqual(['var(--s2)', 'var(--s1)'])
  for (const service of ['shard', '']) {
    const styles = getStyles(...new Array<string>(8).fill(service))
    expect(new Set(styles.map(({ color }) => color)).size).toBe(8)
    expect(new Set(styles.map(({ dash }) => dash)).size).toBe(8)
  }
})

test.each(['linear', 'logarithmic'] as const)('counts equal latencies on a %s scale', (scale) => {
  for (const ms of [0, 5]) {
    const { buckets } = computeLatencyHistogram(Float64Array.from([ms, ms, ms]), scale)
    expect(buckets.map(({ count }) => count).filter(Boolean)).toEqual([3])
  }
})

test('extends the value axis below 0 for negative values', () => {
  expect(computeAxisTicks(3, -4)).toEqual([-4, -2, 0, 2, 4])
  expect(computeAxisTicks(0, -2)).toEqual([-2, -1.5, -1, -0.5, 0])
})

test('attributes faults to their runs unless both runs have the same ones', () => {
  const crashAt = (fromMs: number) => [{ name: 'shop down', fromMs, toMs: fromMs + 100 }]
  const listRuns = (...runs: ReturnType<typeof crashAt>[]) =>
    groupFaultsByRun(runs, { fromMs: 0, toMs: 1_000 }).map(({ run }) => run ?? 'all')
  expect(listRuns(crashAt(200))).toEqual(['all'])
  expect(listRuns(crashAt(200), crashAt(201))).toEqual(['all'])
  expect(listRuns(crashAt(200), crashAt(300))).toEqual([0, 1])
  expect(listRuns([], crashAt(300))).toEqual([1])
  expect(listRuns([], [])).toEqual([])
})
