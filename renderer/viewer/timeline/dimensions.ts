import type { TimelineScale } from '../../../app/trace/timeline-scale.ts'

/** The margins on either side of the lanes. The left margin holds the lane names. */
export const timelineMarginsPx = { left: 92, right: 16 } as const
/** The height of the overview strip, including the padding above it. */
export const minimapHeightPx = 24
/** The height of the time axis below the overview. */
const ticksPx = 17
const pitchPx = 21
const maxLanesHeightPx = 170

/** Divides the available height among the lanes. Up to eight lanes get 21 px each. */
export function layOutTimelineLanes(lanes: number): { pitch: number; top: number; height: number } {
  const pitch = Math.min(pitchPx, maxLanesHeightPx / Math.max(1, lanes))
  const top = minimapHeightPx + ticksPx
  return { pitch, top, height: Math.round(top + pitch * Math.max(1, lanes) + 5) }
}

/** Converts a virtual time to an x coordinate. */
export function timeToTimelineX(map: TimelineScale, timeUs: number, widthPx: number): number {
  return timelineMarginsPx.left + map.positionOf(timeUs) * widthPx
}

const markPx = 9

/**
 * Shifts markers to the right until they overlap neither each other nor the positions in `taken`.
 */
export function spreadOverlappingMarkers(
  marks: readonly number[],
  taken: readonly number[],
): number[] {
  const occupied = [...taken]
  return marks.map((mark) => {
    let x = mark
    while (occupied.some((other) => Math.abs(other - x) < markPx)) x += markPx
    occupied.push(x)
    return x
  })
}
