import type { ChartLine } from './build-charts.ts'

type Points = ChartLine['points']

/**
 * Finds the measurement that is closest to `atMs`, and returns its time and each line's value at
 * that time. In a chart with steps, it is the last one up to `atMs`.
 */
export function findValuesAtTime(
  lines: readonly Points[],
  atMs: number,
  hasSteps: boolean,
): { atMs: number; values: (number | undefined)[] } | null {
  let best: number | undefined
  for (const point of lines.flat()) {
    if (hasSteps && point.atMs > atMs) continue
    if (best === undefined || Math.abs(point.atMs - atMs) < Math.abs(best - atMs)) best = point.atMs
  }
  if (best === undefined) return null
  return { atMs: best, values: lines.map((points) => readLine(points, best)) }
}

/** Between two points, the value is the one that the chart draws. */
function readLine(points: Points, atMs: number): number | undefined {
  const index = points.findIndex((point) => point.atMs >= atMs)
  const [before, after] = [points[index - 1], points[index]]
  if (after?.atMs === atMs) return after.value
  if (before === undefined || after === undefined) return undefined
  const share = (atMs - before.atMs) / (after.atMs - before.atMs)
  return before.value + share * (after.value - before.value)
}
