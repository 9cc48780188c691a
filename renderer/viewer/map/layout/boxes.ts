/** Where things of the map stand, and what disturbs there. */
import type { price } from './constants.ts'
import type { Item } from './crossing-reduction.ts'

/** Where an item stands. */
export interface Box {
  /** Column's edges: a line leaves it before it bends. */
  readonly left: number
  readonly right: number
  readonly x: number
  y: number
  readonly w: number
  readonly h: number
  /** Room for who stands on it. */
  readonly lead: number
  /** Height of each card of a stack. */
  readonly each: number
  /** Lines and rows of the disk there is room for. */
  readonly gain: Readonly<Gain>
  /** 1 for what stands after the turn at the right edge. */
  readonly band: 0 | 1
}

/** A column as it is drawn: the second band runs back under the first. */
export interface Spot {
  readonly column: number
  readonly band: 0 | 1
  readonly items: readonly Item[]
}

/** How often each thing that has a price occurs. */
export type Why = Record<keyof typeof price, number>

/** Heights of the two bands, and the room between them. */
export interface Bands {
  readonly heights: readonly [number, number]
  readonly between: number
}

/** Room a card wins if it is wider or higher. */
export interface Gain {
  lines: number
  disk: number
}
