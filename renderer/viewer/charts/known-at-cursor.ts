import type { Chart } from './specs.ts'
import { windowed } from './time-buckets.ts'

/**
 * Limits an event-time chart to the data reported up to `row`, whose time is `nowUs`. Other charts
 * are returned unchanged.
 */
export function knownAt(chart: Chart, row: number, nowUs: number): Chart {
  const { lines, windowMs } = chart
  if (windowMs === undefined) return chart
  const currentPoints = windowed(
    lines.map(({ told: observations = [] }) => observations),
    windowMs,
    (observation) => observation.row <= row,
  )
  const comparedPoints = windowed(
    lines.map(({ otherTold: observations = [] }) => observations),
    windowMs,
    (observation) => observation.toldUs <= nowUs,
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
