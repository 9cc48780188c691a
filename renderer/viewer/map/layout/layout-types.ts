/** What a finished layout consists of. */
import type { Party } from './system.ts'

/** A card on the stage, px. */
export interface Card {
  readonly party: string
  readonly name: string
  readonly kind: Party['kind']
  /** 0 stands for all replicas. */
  readonly replica: number
  /** Replicas drawn as numbered chips inside, 0 for none. */
  readonly chips: number
  /** Queues that the broker's card stands for. */
  readonly topics: readonly string[]
  readonly x: number
  readonly y: number
  readonly w: number
  readonly h: number
  /** Lines and rows of the disk there is room for. */
  readonly lines: number
  readonly disk: number
}

/** A line between parties, as an SVG path from `from` to `to`. */
export interface Line {
  readonly from: string
  readonly to: string
  readonly path: string
  /** An arrow at its end, and at its start where both call each other. */
  readonly tip: boolean
  readonly tail: boolean
  /** A rail joins the replicas of a service. */
  readonly kind: 'line' | 'rail'
  readonly starts: readonly Card[]
  readonly stops: readonly Card[]
  /** x of the rails it begins and ends at. */
  readonly rails: readonly [number | null, number | null]
}

/** Cards and lines, in px at scale 1: whoever draws enlarges the whole by `scale`. */
export interface MapLayout {
  readonly scale: number
  readonly width: number
  readonly height: number
  readonly cards: readonly Card[]
  readonly lines: readonly Line[]
}

/** Height at which a line meets a card. */
export const middleOf = ({ y, h }: Card): number => y + h / 2
/** A coordinate in a path. */
export const short = (n: number): number => Math.round(n * 10) / 10
