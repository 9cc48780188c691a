/** A compact encoding of a timeline, which lets the home page show a run without executing it. */

/** One lane, with a character for each column: `.` for idle, `|` for active, and `x` for down. */
export type TimelineThumbnailLane = {
  readonly name: string
  /** The index of the service in the lab, or -1 for a load generator or the broker. */
  readonly service: number
  readonly marks: string
}

/** The part of a run that was visible. */
export type TimelineThumbnail = {
  readonly lanes: TimelineThumbnailLane[]
  /** The cursor position as a fraction of the width. */
  readonly now: number
}

/** The number of columns and the maximum number of lanes. */
export const timelineThumbnailSize = { columns: 120, lanes: 6 } as const

/** Validates a stored thumbnail. */
export function isTimelineThumbnail(value: unknown): value is TimelineThumbnail {
  const { lanes, now } = (value ?? {}) as Partial<Record<keyof TimelineThumbnail, unknown>>
  if (typeof now !== 'number' || !Array.isArray(lanes)) return false
  return now >= 0 && now <= 1 && lanes.length <= timelineThumbnailSize.lanes && lanes.every(isLane)
}

function isLane(value: unknown): boolean {
  const { name, service, marks } = (value ?? {}) as Partial<
    Record<keyof TimelineThumbnailLane, unknown>
  >
  const isMarked = typeof marks === 'string' && marks.length === timelineThumbnailSize.columns
  return typeof name === 'string' && Number.isInteger(service) && isMarked
}
