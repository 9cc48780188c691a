/** Charts over the time at which things happened, as they are known at an instant. */
import type { Chart } from './specs.ts'
import { windowed } from './time-buckets.ts'

/** The chart as it is known after `row`, which is at `nowUs`. One over the run's time is whole. */
export function knownAt(chart: Chart, row: number, nowUs: number): Chart {
  const { lines, windowMs } = chart
  if (windowMs === undefined) return chart
  const own = windowed(
    lines.map(({ told = [] }) => told),
    windowMs,
    (one) => one.row <= row,
  )
  const others = windowed(
    lines.map(({ otherTold = [] }) => otherTold),
    windowMs,
    (one) => one.toldUs <= nowUs,
  )
  return {
    ...chart,
    lines: lines.map((line, i) => ({
      ...line,
      points: own[i]!,
      ...(line.other === undefined ? {} : { other: others[i]! }),
    })),
  }
}
