/** Measures of the timeline, px. */
import type { TimeMap } from '../../../app/trace/time-map.ts'

/** Room beside the lanes: their names stand at the left. */
export const edges = { left: 92, right: 16 } as const
/** Height of the whole run's strip, with some air above it. */
export const wholePx = 24
/** Height of the times below it. */
const ticksPx = 17
const pitchPx = 21
const mostPx = 170

/** Lanes share the height there is: 21 px each as long as there are eight. */
export function lanesLayout(lanes: number): { pitch: number; top: number; height: number } {
  const pitch = Math.min(pitchPx, mostPx / Math.max(1, lanes))
  const top = wholePx + ticksPx
  return { pitch, top, height: Math.round(top + pitch * Math.max(1, lanes) + 5) }
}

/** Where a virtual time lies across the lanes. */
export function xOf(map: TimeMap, timeUs: number, widthPx: number): number {
  return edges.left + map.positionOf(timeUs) * widthPx
}

const markPx = 9

/** Moves marks aside, to the right, until none hides another or one of `taken`. */
export function apart(marks: readonly number[], taken: readonly number[]): number[] {
  const all = [...taken]
  return marks.map((mark) => {
    let x = mark
    while (all.some((other) => Math.abs(other - x) < markPx)) x += markPx
    all.push(x)
    return x
  })
}
