/** Positions the lifelines based on the pane's width and the number of lanes. */

/** The height of a step. */
export const sequenceStepHeightPx = 22
/** The width of the time column. */
export const sequenceTimeColumnPx = 92
/** The maximum number of steps to render. With more, a frame takes longer than 16 ms. */
export const maxRenderedSequenceSteps = 60
const marginPx = 24
const comfortablePitchPx = 104
const maxPitchPx = 150
const minPitchPx = 52
const afterLastPx = 72
const descriptionPx = 180

/** The horizontal layout of the sequence diagram, in pixels. */
export interface SequenceColumnLayout {
  /** The distance between adjacent lifelines. */
  readonly pitch: number
  /** The width of the diagram, including the time column. */
  readonly width: number
  /** The x coordinate at which the description column starts. */
  readonly descriptionX: number
  /**
   * The total width, which exceeds the pane if the lifelines do not fit at their minimum spacing.
   */
  readonly totalWidth: number
}

/** Lays out the lifelines in a pane, reserving part of the width for descriptions. */
export function layOutSequenceColumns(panePx: number, lanes: number): SequenceColumnLayout {
  const gaps = Math.max(0, lanes - 1)
  const fixed = sequenceTimeColumnPx + marginPx + afterLastPx
  const minDescriptionPx = Math.min(descriptionPx, Math.max(90, panePx * 0.2))
  // Descriptions get the width left at a comfortable spacing. If that is too little, the lifelines
  // move closer together.
  const availablePitch =
    gaps === 0 ? comfortablePitchPx : (panePx - fixed - minDescriptionPx) / gaps
  const proportionalPitch = gaps === 0 ? comfortablePitchPx : ((panePx - fixed) * 0.62) / gaps
  const preferredPitch = Math.min(maxPitchPx, Math.max(comfortablePitchPx, proportionalPitch))
  const pitch = Math.max(minPitchPx, Math.min(preferredPitch, availablePitch))
  const width = Math.round(fixed + pitch * gaps)
  return {
    pitch,
    width,
    descriptionX: width,
    totalWidth: Math.max(panePx, width + minDescriptionPx),
  }
}

/** Returns the x coordinate of a lifeline. */
export function getLifelineX(columns: SequenceColumnLayout, laneIndex: number): number {
  return Math.round(sequenceTimeColumnPx + marginPx + laneIndex * columns.pitch) + 0.5
}

/** The average character width in lane headers. */
const headerCharPx = 6.8

/**
 * Returns the x coordinate of the description header, which moves right if the last lane's name is
 * long.
 */
export function getDescriptionHeaderX(
  columns: SequenceColumnLayout,
  names: readonly string[],
): number {
  const rows = countLaneHeaderRows(names, columns.pitch)
  // The description header is in the first row.
  const index = Math.floor(Math.max(0, names.length - 1) / rows) * rows
  const last = formatLaneHeader(names[index] ?? '', columns.pitch * rows)
  const end = getLifelineX(columns, index) + 12 + last.length * headerCharPx
  return Math.max(columns.descriptionX, Math.round(end) + 4)
}

/**
 * Returns a lane's header text. If replicas are too close together, only the replica number is
 * shown.
 */
export function formatLaneHeader(name: string, pitchPx: number): string {
  const hashIndex = name.indexOf('#')
  const wide = name.length * headerCharPx > pitchPx - headerPaddingPx
  return wide && hashIndex > 0 ? name.slice(hashIndex) : name
}

/** The width of a header's color marker and of the gaps around its text. */
const headerPaddingPx = 20
const maxHeaderRows = 4

/**
 * Returns the number of rows over which the lane headers alternate. Each header can then be as wide
 * as that many columns, so that its name is not truncated.
 */
export function countLaneHeaderRows(names: readonly string[], pitchPx: number): number {
  const longestPx = Math.max(0, ...names.map((name) => name.length * headerCharPx))
  return Math.min(maxHeaderRows, Math.ceil((longestPx + headerPaddingPx) / pitchPx))
}

/** The average character width in labels. */
const labelCharPx = 5.9

/** Estimates the width of a label in pixels. */
export function estimateLabelWidthPx(text: string): number {
  return text.length * labelCharPx
}

/** Truncates a label to fit in `maxPx`. */
export function truncateLabelToWidth(text: string, maxPx: number): string {
  const characters = Math.max(1, Math.floor(maxPx / labelCharPx))
  return text.length <= characters ? text : `${text.slice(0, Math.max(1, characters - 1))}…`
}
