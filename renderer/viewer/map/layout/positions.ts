/** Widths, heights and places of the cards of a plan, and what the plan costs. */
import type { Bands, Box, Gain, Spot, Why } from './boxes.ts'
import { chipsInRow, price, px } from './constants.ts'
import { judge } from './cost.ts'
import { type Item, type Layers, tangleOf } from './crossing-reduction.ts'
import type { Graph, Stand } from './graph.ts'
import { gapAfter, settle } from './heights.ts'
import type { Stage } from './system.ts'

/** Cards with places. */
export interface Plan {
  readonly graph: Graph
  readonly layers: Layers
  /** Columns in the first band. */
  readonly columns: number
  readonly boxes: ReadonlyMap<Item, Box>
  /** What disturbs in it, by the names of the prices. */
  readonly why: Readonly<Why>
  readonly cost: number
  readonly stage: Stage
}
const parts = Object.keys(price) as (keyof Why)[]

/** Width of a load's name. */
export const loadWidth = ({ party }: Stand): number =>
  Math.max(76, Math.round(party.name.length * 6.9 + 18))
/** Width of all loads on a card. */
export const ridersWidth = ({ riders }: Stand): number =>
  riders.reduce((sum, rider) => sum + loadWidth(rider) + 8, -8)

/** Least and greatest width. */
function widthsOf({ stand }: Item): readonly [number, number] {
  if (stand === null) return [0, 0]
  const { party } = stand
  if (party.kind === 'load') return [loadWidth(stand), 130]
  if (party.kind === 'queue' && party.topics === undefined) {
    const own = Math.max(px.queue, party.size?.w ?? 0, Math.round(party.name.length * 6.3 + 12))
    return [own, own]
  }
  const name = Math.max(px.card, Math.min(200, Math.round(party.name.length * 7.6 + 76)))
  const riders = ridersWidth(stand) + (stand.stacked > 1 ? px.rail : 0)
  return [Math.max(name, riders), Math.max(px.widest, riders)]
}

/** Height without any line that can be lost. */
function leastHeight({ stand }: Item, width: number): number {
  if (stand === null) return px.slot
  const { party, riders, chips, stacked } = stand
  if (party.kind === 'load') return px.load
  if (party.topics !== undefined) return px.head + px.line * Math.min(3, party.topics.length)
  if (party.kind === 'queue') return party.size?.h ?? px.queueHigh
  const lead = riders.length > 0 ? px.load + px.drop : 0
  const rows = chips > 0 ? Math.ceil(chips / chipsInRow(width)) * px.chipRow + 6 : 0
  return lead + stacked * (px.head + px.above) - px.above + rows
}

/** Lines and rows a card would like to have besides. */
function wishOf({ stand }: Item): Gain {
  if (stand === null) return { lines: 0, disk: 0 }
  const { topics, kind, lines = 0, disk = 0 } = stand.party
  if (topics !== undefined) return { lines: topics.length - 3, disk: 0 }
  return kind === 'service' || kind === 'disk' ? { lines, disk } : { lines: 0, disk: 0 }
}

/** At the edge one card follows another: a straight line down instead of a bow around the side. */
export const turnsDown = (layers: Layers, columns: number): boolean =>
  [layers[columns - 1], layers[columns]].every(
    (layer) => layer?.length === 1 && layer[0]!.stand?.stacked === 1,
  )

/** What follows the turn stands below it, upside down, so that lines nest. */
export function spotsOf(layers: Layers, columns: number): Spot[] {
  return layers.map((layer, n) =>
    n < columns
      ? { column: n, band: 0, items: layer }
      : { column: 2 * columns - 1 - n, band: 1, items: [...layer].reverse() },
  )
}

/**
 * Gives everything its place; undefined as soon as it is known to cost `limit` or more. `columns`
 * is how many stand side by side before the map turns. `mostSpare` is how many of its spare
 * rows a disk may take, where room is left.
 */
export function place(
  graph: Graph,
  layers: Layers,
  stage: Stage,
  columns: number,
  limit = Number.POSITIVE_INFINITY,
  mostSpare = 0,
): Plan | undefined {
  const why = Object.fromEntries(parts.map((part) => [part, 0])) as Why
  const costOf = () => {
    let cost = graph.fixed
    for (const part of parts) cost += price[part] * why[part]
    return cost
  }
  const { crossings, apart } = tangleOf(layers)
  why.crossing = crossings
  why.apart = apart
  why.turn = layers.length > columns ? 1 : 0
  if (costOf() >= limit) return undefined
  const spots = spotsOf(layers, columns)
  const across = columnsOn(spots, layers, columns, stage, why)
  const heights = bandsOn(spots, across, stage, why)
  const boxes = boxesOf(spots, across, heights, why, mostSpare)
  if (costOf() >= limit) return undefined
  settle(spots, boxes, heights)
  judge(graph, layers, boxes, why)
  const cost = costOf()
  return cost >= limit ? undefined : { graph, layers, columns, boxes, why, cost, stage }
}

/** Where columns begin, and how wide they are. */
interface Across {
  readonly lefts: readonly number[]
  readonly widths: readonly number[]
}

/** First lines get air, then cards grow, then lines again. */
function columnsOn(
  spots: readonly Spot[],
  layers: Layers,
  columns: number,
  stage: Stage,
  why: Why,
): Across {
  const isBow = layers.length > columns && !turnsDown(layers, columns)
  const isRailed = layers
    .flat()
    .some(({ stand }) => stand !== null && (stand.stacked > 1 || stand.mesh))
  const railed = isRailed ? px.rail : 0
  const width = stage.width - 2 * px.pad - (isBow ? px.turn : 0) - railed
  const ranges = Array.from({ length: columns }, (_, column) => {
    const own = spots.filter((spot) => spot.column === column).flatMap(({ items }) => items)
    const all = own.map(widthsOf)
    return {
      low: Math.max(0, ...all.map(([least]) => least)),
      high: Math.max(0, ...all.map(([, most]) => most)),
    }
  })
  const gaps = columns - 1
  const least = ranges.reduce((sum, { low }) => sum + low, 0)
  const most = ranges.reduce((sum, { high }) => sum + high, 0)
  let rest = width - least - px.between * gaps
  if (rest < 0) why.impossible += 1 - rest / 100
  rest = Math.max(0, rest)
  const air = gaps > 0 ? Math.min(px.airy - px.between, rest / gaps) : 0
  rest -= air * gaps
  const growth = most > least ? Math.min(1, rest / (most - least)) : 0
  rest -= growth * (most - least)
  const more = gaps > 0 ? Math.min(px.widestGap - px.airy, rest / gaps) : 0
  const gap = px.between + air + more
  const widths = ranges.map(({ low, high }) => low + growth * (high - low))
  const used = widths.reduce((a, b) => a + b, 0) + gap * gaps
  let x = px.pad + railed / 2 + (width - used) / 2
  const lefts = widths.map((own) => {
    const at = x
    x += own + gap
    return at
  })
  return { lefts, widths }
}

function widthIn(item: Item, { widths }: Across, column: number): number {
  const [least, most] = widthsOf(item)
  const own = widths[column]!
  return item.stand === null ? own : Math.min(most, Math.max(least, own))
}

const leastOf = ({ items, column }: Spot, across: Across): number =>
  items.reduce(
    (sum, item, i) => sum + leastHeight(item, widthIn(item, across, column)) + gapAfter(items, i),
    0,
  )

/** Each band gets what it needs, then its share of the rest. */
function bandsOn(spots: readonly Spot[], across: Across, stage: Stage, why: Why): Bands {
  const height = stage.height - 2 * px.pad
  const needOf = (band: number) =>
    Math.max(0, ...spots.filter((spot) => spot.band === band).map((spot) => leastOf(spot, across)))
  const needs = [needOf(0), needOf(1)] as const
  const isTurned = spots.some(({ band }) => band === 1)
  const between = isTurned ? px.turn : 0
  const need = needs[0] + needs[1] + between
  why.tight = need / height
  if (need > height) why.impossible += 1 + (need - height) / 100
  const share = Math.max(0, height - need) / 2
  return { between, heights: isTurned ? [needs[0] + share, needs[1] + share] : [height, 0] }
}

/** Cards take the lines that fit. */
function boxesOf(
  spots: readonly Spot[],
  across: Across,
  { heights }: Bands,
  why: Why,
  mostSpare: number,
): Map<Item, Box> {
  const boxes = new Map<Item, Box>()
  for (const spot of spots) {
    const { column, band, items } = spot
    const gains = gainsOf(items, heights[band] - leastOf(spot, across), mostSpare)
    const left = across.lefts[column]!
    const room = across.widths[column]!
    for (const item of items) {
      const gain = gains.get(item)!
      const wish = wishOf(item)
      why.lostLine += wish.lines - gain.lines
      why.lostRow += Math.max(0, wish.disk - gain.disk)
      const w = widthIn(item, across, column)
      if (item.stand?.party.kind === 'service') why.narrow += Math.max(0, 210 - w)
      const rim = gain.disk > 0 ? px.rim : gain.lines > 0 ? 4 : 0
      const one = px.line * (gain.lines + gain.disk) + rim
      boxes.set(item, {
        x: left + (room - w) / 2,
        y: 0,
        left,
        right: left + room,
        w,
        h: leastHeight(item, w) + one * (item.stand?.stacked ?? 1),
        lead: (item.stand?.riders.length ?? 0) > 0 ? px.load + px.drop : 0,
        each: px.head + one,
        gain,
        band,
      })
    }
  }
  return boxes
}

/** Shares out the room that is left: one line or row to everyone in turn. */
function gainsOf(items: readonly Item[], room: number, mostSpare: number): Map<Item, Gain> {
  const gains = new Map(items.map((item): [Item, Gain] => [item, { lines: 0, disk: 0 }]))
  let rest = room
  for (let round = 0; round < 12; round++) {
    for (const [item, gain] of gains) {
      const { lines, disk } = wishOf(item)
      // The disk's first row comes before all lines: it is what stays.
      const isDisk = gain.disk < disk && (gain.disk === 0 || gain.lines >= Math.min(lines, 2))
      if (!isDisk && gain.lines >= lines) continue
      const rim = isDisk ? (gain.disk === 0 ? px.rim : 0) : gain.lines + gain.disk === 0 ? 4 : 0
      const costs = (item.stand?.stacked ?? 1) * (px.line + rim)
      if (rest < costs) continue
      rest -= costs
      gain[isDisk ? 'disk' : 'lines']++
    }
  }
  for (let round = 0; round < mostSpare; round++) {
    for (const [{ stand }, gain] of gains) {
      const { disk = 0, spare = 0 } = stand?.party ?? {}
      const costs = (stand?.stacked ?? 1) * px.line
      if (gain.disk < disk || gain.disk >= disk + spare || rest < costs) continue
      rest -= costs
      gain.disk++
    }
  }
  return gains
}
