import { expect, test } from 'vitest'
import { computeAxisTicks } from './axis-ticks.ts'
import { findChartByNameOrTopic, type MetricChart } from './build-charts.ts'

test('produces at most six round ticks from 0 that cover the maximum', () => {
  expect(computeAxisTicks(372)).toEqual([0, 100, 200, 300, 400])
  expect(computeAxisTicks(0.7)).toEqual([0, 0.2, 0.4, 0.6, 0.8])
  expect(computeAxisTicks(0)).toEqual([0, 1])
  for (const max of [1, 3, 7, 19, 99, 101, 250, 999]) {
    const ticks = computeAxisTicks(max)
    expect(ticks.at(-1)).toBeGreaterThanOrEqual(max)
    expect(ticks.length).toBeLessThanOrEqual(6)
  }
})

test('finds a chart by title or by topic', () => {
  const chart = (id: string, title: string, unit: string) =>
    ({ id, title, unit, lines: [], allLines: [], omittedCount: 0 }) satisfies MetricChart
  const charts = [
    chart('lab-Parcels', 'Parcels', 'in total'),
    chart('lab-What clients wait', 'What clients wait', 'ms'),
    chart('throughput', 'Throughput', '1/s'),
    chart('own-clients.get.failed', 'clients.get.failed', 'in total'),
  ]
  const names = ['Parcels', 'latency', 'throughput', 'errors', 'no such chart']
  expect(names.map((name) => findChartByNameOrTopic(charts, name)?.title)).toEqual([
    'Parcels',
    'What clients wait',
    'Throughput',
    'clients.get.failed',
    undefined,
  ])
})
