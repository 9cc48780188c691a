/** The dimensions and penalties that determine how the map looks. */
import type { MapViewportSize } from './topology.ts'

/**
 * Dimensions in pixels at scale 1, where names use a 13 px font, detail lines use 11.5 px, and no
 * text is below 11 px.
 */
export const mapDimensionsPx = {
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

/**
 * The weight of each undesirable feature. The search selects the candidate layout with the lowest
 * total cost.
 */
export const layoutPenalties = {
  /** Two lines cross. */
  crossing: 100,
  /** Related cards are not adjacent. */
  apart: 40,
  /** A line passes through a column. */
  slot: 9,
  backwards: 30,
  /** A caller and its callee are in the same column. */
  beside: 18,
  upwards: 3,
  /** The map wraps at the right edge. */
  turn: 22,
  /** Replicas share one card. */
  grouped: 14,
  /** Replicas with different callers are drawn as equivalent. */
  merged: 16,
  oneBroker: 60,
  lostLine: 2.5,
  lostRow: 5,
  loadsLeft: 9,
  narrow: 0.03,
  tight: 10,
  /** The first column is not the entry point for loads. */
  entry: 16,
  /** An unconnected node is placed among connected ones. */
  idle: 8,
  /** A load is above a service that it does not call. */
  mixed: 12,
  /** A card is among the cards of another region. */
  astray: 30,
  /** Cards are rearranged when the viewport is resized. */
  moved: 25,
  slope: 0.02,
  impossible: 10_000,
} as const

/**
 * The reference viewport that determines the arrangement, so that cards are not rearranged when the
 * window grows.
 */
export const referenceMapViewport: MapViewportSize = { width: 880, height: 305 }

/** Returns how many replica chips fit in one row of a card. */
export const countReplicaChipsPerRow = (width: number): number =>
  Math.max(1, Math.floor((width - 14) / mapDimensionsPx.chip))
