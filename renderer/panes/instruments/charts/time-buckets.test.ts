import { expect, test } from 'vitest'
import { buildMetricCharts } from './build-charts.ts'
import { limitChartToCursor } from './limit-chart-to-cursor.ts'

test('adds a late event to its window only after it has been reported', () => {
  const votes = { name: 'stream.votes', kind: 'count' as const, stepMs: 10, points: [] }
  const observations = [
    { row: 1, recordedUs: 2_000, atMs: 1, by: 1 },
    { row: 2, recordedUs: 12_000, atMs: 11, by: 2 },
    // This event belongs to the first window but is reported long after that window ended.
    { row: 7, recordedUs: 40_000, atMs: 9, by: 5 },
  ]
  const declared = [{ title: 'Votes', unit: 'in 10 ms', series: ['stream.votes'], windowMs: 10 }]
  const [chart] = buildMetricCharts([votes], declared, ['stream'], () => observations)
  const valuesAt = (row: number) =>
    limitChartToCursor(chart!, row, 0).lines[0]!.points.map(
      ({ atMs, value }) => `${value} from ${atMs}`,
    )
  expect(valuesAt(0)).toEqual([])
  expect(valuesAt(2)).toEqual(['1 from 0', '2 from 10', '0 from 20'])
  expect(valuesAt(7)).toEqual(['6 from 0', '2 from 10', '0 from 20'])
  // The full chart, which determines the y-axis, includes every event.
  expect(chart!.lines[0]!.points[0]!.value).toBe(6)
})
