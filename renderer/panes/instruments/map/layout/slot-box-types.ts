/** Intermediate geometry and penalty types for the map layout. */
import type { layoutPenalties } from './constants.ts'
import type { LayoutColumnEntry } from './crossing-reduction.ts'

/** The position and size of a column slot. */
export interface LayoutSlotBox {
  /** The edges of the column. A line leaves the column before it bends. */
  readonly left: number
  readonly right: number
  readonly x: number
  y: number
  readonly w: number
  readonly h: number
  /** The space reserved above the card for attached loads. */
  readonly topPadding: number
  /** The height of each card in a stack. */
  readonly cardHeight: number
  /** The detail lines and database rows that fit. */
  readonly gain: Readonly<MapCardExtraRows>
  /** 1 if the box is in the second band, after the layout wraps at the right edge. */
  readonly band: 0 | 1
}

/** A layer in its drawn position. The second band runs from right to left below the first. */
export interface PlacedLayoutLayer {
  readonly column: number
  readonly band: 0 | 1
  readonly items: readonly LayoutColumnEntry[]
}

/** The number of occurrences of each penalized feature. */
export type LayoutPenaltyCounts = Record<keyof typeof layoutPenalties, number>

/** The heights of the two bands and the gap between them. */
export interface LayoutBandHeights {
  readonly heights: readonly [number, number]
  readonly between: number
}

/** The detail lines and database rows that a card gets beyond its minimum size. */
export interface MapCardExtraRows {
  lines: number
  disk: number
}
