/** The output types of the map layout. */
import type { MapNode } from './topology.ts'

/** A positioned card, in pixels. */
export interface MapCardLayout {
  readonly nodeId: string
  readonly name: string
  readonly kind: MapNode['kind']
  /** The replica number, or 0 for all replicas. */
  readonly replica: number
  /** The number of replicas drawn as numbered chips inside the card, or 0. */
  readonly chips: number
  /** The queues that the broker's card represents. */
  readonly topics: readonly string[]
  readonly x: number
  readonly y: number
  readonly w: number
  readonly h: number
  /** The detail lines and database rows that fit. */
  readonly lines: number
  readonly disk: number
}

/** A connection between nodes, as an SVG path from `from` to `to`. */
export interface MapEdgeLayout {
  readonly from: string
  readonly to: string
  readonly path: string
  /**
   * Whether there is an arrowhead at the end. `tail` adds one at the start when the nodes call each
   * other.
   */
  readonly hasArrowhead: boolean
  readonly tail: boolean
  /** A rail joins the replicas of a service. */
  readonly kind: 'line' | 'rail'
  readonly starts: readonly MapCardLayout[]
  readonly stops: readonly MapCardLayout[]
  /** The x coordinates of the rails at which the line starts and ends. */
  readonly rails: readonly [number | null, number | null]
}

/** Cards and lines in pixels at scale 1. The renderer magnifies everything by `scale`. */
export interface MapLayout {
  readonly scale: number
  readonly width: number
  readonly height: number
  readonly cards: readonly MapCardLayout[]
  readonly lines: readonly MapEdgeLayout[]
}

/** Returns the y coordinate at which lines attach to a card. */
export const getMapCardCenterY = ({ y, h }: MapCardLayout): number => y + h / 2
/** Rounds a path coordinate to one decimal place. */
export const roundCoordinate = (n: number): number => Math.round(n * 10) / 10
