/** A timeline in a few hundred letters: what the first page shows of a run without making it. */

/** A party's doings, a letter for each column: `.` nothing, `|` something, `x` down. */
export type SketchLane = {
  readonly name: string
  /** Place of its service in the lab; -1 for a load or the broker. */
  readonly service: number
  readonly marks: string
}

/** The part of a run that was looked at. */
export type Sketch = {
  readonly lanes: SketchLane[]
  /** Where the stage stood, as a share of the width. */
  readonly now: number
}

/** Columns and lanes of a sketch. */
export const sketchSize = { columns: 120, lanes: 6 } as const

/** Whether what was kept can be drawn. */
export function isSketch(value: unknown): value is Sketch {
  const { lanes, now } = (value ?? {}) as Partial<Record<keyof Sketch, unknown>>
  if (typeof now !== 'number' || !Array.isArray(lanes)) return false
  return now >= 0 && now <= 1 && lanes.length <= sketchSize.lanes && lanes.every(isLane)
}

function isLane(value: unknown): boolean {
  const { name, service, marks } = (value ?? {}) as Partial<Record<keyof SketchLane, unknown>>
  const isMarked = typeof marks === 'string' && marks.length === sketchSize.columns
  return typeof name === 'string' && Number.isInteger(service) && isMarked
}
