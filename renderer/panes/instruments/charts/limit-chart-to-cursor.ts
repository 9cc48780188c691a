import type { MetricChart } from './build-charts.ts'
import { sumByEventTimeWindow } from './time-buckets.ts'

/**
 * Limits an event-time chart to the data reported up to `row`, whose time is `nowUs`. Other charts
 * are returned unchanged.
 */
export function limitChartToCursor(chart: MetricChart, row: number, nowUs: number): MetricChart {
  const { lines, windowMs } = chart
  if (windowMs === undefined) return chart
  const currentPoints = sumByEventTimeWindow(
    lines.map(({ samples: observations = [] }) => observations),
    windowMs,
    (observation) => observation.row <= row,
  )
  const comparedPoints = sumByEventTimeWindow(
    lines.map(({ comparedSamples: observations = [] }) => observations),
    windowMs,
    (observation) => observation.recordedUs <= nowUs,
  )
  return {
    ...chart,
    lines: lines.map((line, i) => ({
      ...line,
      points: currentPoints[i]!,
      ...(line.other === undefined ? {} : { other: comparedPoints[i]! }),
    })),
  }
}
