/** Sizes and tastes of the map: everything that decides how it looks stands here. */
import type { Stage } from './system.ts'

/** px at scale 1, where names are 13, lines 11.5 and nothing is below 11. */
export const px = {
  pad: 10,
  head: 30,
  line: 16,
  rim: 9,
  chip: 24,
  chipRow: 21,
  card: 150,
  widest: 284,
  queue: 78,
  queueHigh: 58,
  load: 32,
  drop: 20,
  above: 8,
  beside: 26,
  slot: 14,
  between: 34,
  airy: 64,
  widestGap: 120,
  turn: 30,
  rail: 14,
} as const

/** What disturbs in a map, and how much: layouts are tried, and the cheapest is taken. */
export const price = {
  /** Two lines cross. */
  crossing: 100,
  /** What belongs together stands apart. */
  apart: 40,
  /** A line passes a column. */
  slot: 9,
  backwards: 30,
  /** Caller and called stand in one column. */
  beside: 18,
  upwards: 3,
  /** The map turns at the right edge. */
  turn: 22,
  /** Replicas share one card. */
  grouped: 14,
  /** Replicas with callers of their own are drawn as one. */
  merged: 16,
  oneBroker: 60,
  lostLine: 2.5,
  lostRow: 5,
  loadsLeft: 9,
  narrow: 0.03,
  tight: 10,
  /** The first column is not where loads call. */
  entry: 16,
  /** Who has nothing to do stands among those who have. */
  idle: 8,
  /** A load stands over a service that it does not call. */
  mixed: 12,
  /** A card stands among those of another place. */
  astray: 30,
  /** Cards change places when the stage does. */
  moved: 25,
  slope: 0.02,
  impossible: 10_000,
} as const

/** The stage for which places are decided, so that nothing moves when a window grows. */
export const usualStage: Stage = { width: 880, height: 305 }

/** How many numbered chips stand beside each other in a card. */
export const chipsInRow = (width: number): number => Math.max(1, Math.floor((width - 14) / px.chip))
