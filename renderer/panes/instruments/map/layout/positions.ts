/** Computes the sizes, positions, and cost of a candidate layout. */

import { countReplicaChipsPerRow, layoutPenalties, mapDimensionsPx } from './constants.ts'
import { type LayoutColumnEntry, type LayoutLayers, scoreLayerOrder } from './crossing-reduction.ts'
import type { LayoutNode, MapLayoutGraph } from './graph.ts'
import { addLayoutPositionPenalties } from './layout-penalties.ts'
import type {
  LayoutBandHeights,
  LayoutPenaltyCounts,
  LayoutSlotBox,
  MapCardExtraRows,
  PlacedLayoutLayer,
} from './slot-box-types.ts'
import type { MapViewportSize } from './topology.ts'
import { assignVerticalPositions, getGapBelowLayoutSlot } from './vertical-positions.ts'

/** A candidate layout with positioned cards. */
export interface MapLayoutCandidate {
  readonly graph: MapLayoutGraph
  readonly layers: LayoutLayers
  /** The number of columns in the first band. */
  readonly columns: number
  readonly boxes: ReadonlyMap<LayoutColumnEntry, LayoutSlotBox>
  /** The number of occurrences of each penalty. */
  readonly penalties: Readonly<LayoutPenaltyCounts>
  readonly cost: number
  readonly stage: MapViewportSize
  /** The limit on the spare rows of a database. */
  readonly spareRows: number
}
const penaltyNames = Object.keys(layoutPenalties) as (keyof LayoutPenaltyCounts)[]

/** Returns the width that a load's name needs. */
export const getLoadGeneratorCardWidth = ({ mapNode }: LayoutNode): number =>
  Math.max(84, Math.round(mapNode.name.length * 6.9 + 18))
/** Returns the total width of the loads attached to a card. */
export const getAttachedLoadGeneratorsWidth = ({ attachedLoads: loads }: LayoutNode): number =>
  loads.reduce((sum, load) => sum + getLoadGeneratorCardWidth(load) + 8, -8)

/** Returns the minimum and maximum widths. */
function getWidthRange({ node }: LayoutColumnEntry): readonly [number, number] {
  if (node === null) return [0, 0]
  const { mapNode } = node
  if (mapNode.kind === 'load') return [getLoadGeneratorCardWidth(node), 130]
  if (mapNode.kind === 'queue' && mapNode.topics === undefined) {
    const queueWidth = Math.max(
      mapDimensionsPx.queue,
      mapNode.size?.w ?? 0,
      Math.round(mapNode.name.length * 6.3 + 12),
    )
    return [queueWidth, queueWidth]
  }
  const name = Math.max(
    mapDimensionsPx.card,
    Math.min(200, Math.round(mapNode.name.length * 7.6 + 76)),
  )
  const loads = getAttachedLoadGeneratorsWidth(node) + (node.stacked > 1 ? mapDimensionsPx.rail : 0)
  return [Math.max(name, loads), Math.max(mapDimensionsPx.widest, loads)]
}

/** Returns the height without any optional lines. */
function getMinHeight({ node }: LayoutColumnEntry, width: number): number {
  if (node === null) return mapDimensionsPx.slot
  const { mapNode, attachedLoads: loads, chips, stacked } = node
  if (mapNode.kind === 'load') return mapDimensionsPx.load
  if (mapNode.topics !== undefined)
    return mapDimensionsPx.head + mapDimensionsPx.line * Math.min(3, mapNode.topics.length)
  if (mapNode.kind === 'queue') return mapNode.size?.h ?? mapDimensionsPx.queueHigh
  const lead = loads.length > 0 ? mapDimensionsPx.load + mapDimensionsPx.drop : 0
  const rows =
    chips > 0 ? Math.ceil(chips / countReplicaChipsPerRow(width)) * mapDimensionsPx.chipRow + 6 : 0
  return (
    lead + stacked * (mapDimensionsPx.head + mapDimensionsPx.above) - mapDimensionsPx.above + rows
  )
}

/** Returns the optional detail lines and database rows that a card can use. */
function getPreferredRows({ node }: LayoutColumnEntry): MapCardExtraRows {
  if (node === null) return { lines: 0, disk: 0 }
  const { topics, kind, lines = 0, disk = 0 } = node.mapNode
  if (topics !== undefined) return { lines: topics.length - 3, disk: 0 }
  return kind === 'service' || kind === 'disk' ? { lines, disk } : { lines: 0, disk: 0 }
}

/**
 * Returns whether there is a single card on each side of the wrap, so that a vertical line can
 * replace a curve around the edge.
 */
export const canWrapLayoutWithVerticalEdge = (layers: LayoutLayers, columns: number): boolean =>
  [layers[columns - 1], layers[columns]].every(
    (layer) => layer?.length === 1 && layer[0]!.node?.stacked === 1,
  )

/**
 * Assigns layers to columns and bands. Layers after the wrap are placed below in reverse order, so
 * that their lines nest.
 */
function assignLayersToBands(layers: LayoutLayers, columns: number): PlacedLayoutLayer[] {
  return layers.map((layer, n) =>
    n < columns
      ? { column: n, band: 0, items: layer }
      : { column: 2 * columns - 1 - n, band: 1, items: [...layer].reverse() },
  )
}

/**
 * Positions every card, or returns undefined as soon as the cost reaches `limit`. `columns` is the
 * number of columns before the map wraps. `maxSpareRows` limits the spare rows that a database may
 * use.
 */
export function positionLayoutCards(
  graph: MapLayoutGraph,
  layers: LayoutLayers,
  stage: MapViewportSize,
  columns: number,
  limit = Number.POSITIVE_INFINITY,
  maxSpareRows = 0,
): MapLayoutCandidate | undefined {
  const penalties = Object.fromEntries(
    penaltyNames.map((penalty) => [penalty, 0]),
  ) as LayoutPenaltyCounts
  const getCost = () => {
    let cost = graph.fixed
    for (const penalty of penaltyNames) cost += layoutPenalties[penalty] * penalties[penalty]
    return cost
  }
  const { crossings, separationPenalty } = scoreLayerOrder(layers)
  penalties.crossing = crossings
  penalties.apart = separationPenalty
  penalties.turn = layers.length > columns ? 1 : 0
  // These penalties are added last, but they are known before anything has a position.
  const items = layers.flat()
  const remaining =
    limit -
    items.reduce(
      (sum, { node, sameColumnEdges }) =>
        sum + (node ? sameColumnEdges.length * layoutPenalties.beside : layoutPenalties.slot),
      0,
    )
  if (getCost() >= remaining) return undefined
  const placedLayers = assignLayersToBands(layers, columns)
  const columnLayout = layOutColumns(placedLayers, layers, columns, stage, penalties)
  const heights = layOutBands(placedLayers, columnLayout, stage, penalties)
  if (getCost() >= remaining) return undefined
  const boxes = createBoxes(placedLayers, columnLayout, heights, penalties, maxSpareRows)
  if (getCost() >= remaining) return undefined
  assignVerticalPositions(placedLayers, boxes, heights)
  addLayoutPositionPenalties(graph, layers, boxes, penalties)
  const cost = getCost()
  if (cost >= limit) return undefined
  return { graph, layers, columns, boxes, penalties, cost, stage, spareRows: maxSpareRows }
}

/** The left edges and widths of the columns. */
interface ColumnLayout {
  readonly lefts: readonly number[]
  readonly widths: readonly number[]
}

/** Distributes spare width first to the gaps, then to the cards, and then to the gaps again. */
function layOutColumns(
  placedLayers: readonly PlacedLayoutLayer[],
  layers: LayoutLayers,
  columns: number,
  stage: MapViewportSize,
  penalties: LayoutPenaltyCounts,
): ColumnLayout {
  const hasCurvedWrap = layers.length > columns && !canWrapLayoutWithVerticalEdge(layers, columns)
  const isRailed = layers
    .flat()
    .some(({ node }) => node !== null && (node.stacked > 1 || node.mesh))
  const railed = isRailed ? mapDimensionsPx.rail : 0
  const width =
    stage.width - 2 * mapDimensionsPx.pad - (hasCurvedWrap ? mapDimensionsPx.turn : 0) - railed
  const ranges = Array.from({ length: columns }, (_, column) => {
    const slots = placedLayers
      .filter((placed) => placed.column === column)
      .flatMap(({ items }) => items)
    const all = slots.map(getWidthRange)
    return {
      low: Math.max(0, ...all.map(([minWidth]) => minWidth)),
      high: Math.max(0, ...all.map(([, maxWidth]) => maxWidth)),
    }
  })
  const gaps = columns - 1
  const minWidth = ranges.reduce((sum, { low }) => sum + low, 0)
  const maxWidth = ranges.reduce((sum, { high }) => sum + high, 0)
  let rest = width - minWidth - mapDimensionsPx.between * gaps
  if (rest < 0) penalties.impossible += 1 - rest / 100
  rest = Math.max(0, rest)
  const extraGap =
    gaps > 0 ? Math.min(mapDimensionsPx.airy - mapDimensionsPx.between, rest / gaps) : 0
  rest -= extraGap * gaps
  const growth = maxWidth > minWidth ? Math.min(1, rest / (maxWidth - minWidth)) : 0
  rest -= growth * (maxWidth - minWidth)
  const more =
    gaps > 0 ? Math.min(mapDimensionsPx.widestGap - mapDimensionsPx.airy, rest / gaps) : 0
  const gap = mapDimensionsPx.between + extraGap + more
  const widths = ranges.map(({ low, high }) => low + growth * (high - low))
  const used = widths.reduce((a, b) => a + b, 0) + gap * gaps
  let x = mapDimensionsPx.pad + railed / 2 + (width - used) / 2
  const lefts = widths.map((columnWidth) => {
    const at = x
    x += columnWidth + gap
    return at
  })
  return { lefts, widths }
}

function getSlotWidth(item: LayoutColumnEntry, { widths }: ColumnLayout, column: number): number {
  const [minWidth, maxWidth] = getWidthRange(item)
  const columnWidth = widths[column]!
  return item.node === null ? columnWidth : Math.min(maxWidth, Math.max(minWidth, columnWidth))
}

const getMinLayerHeight = (
  { items, column }: PlacedLayoutLayer,
  columnLayout: ColumnLayout,
): number =>
  items.reduce(
    (sum, item, i) =>
      sum +
      getMinHeight(item, getSlotWidth(item, columnLayout, column)) +
      getGapBelowLayoutSlot(items, i),
    0,
  )

/** Gives each band its minimum height plus an equal share of the remainder. */
function layOutBands(
  placedLayers: readonly PlacedLayoutLayer[],
  columnLayout: ColumnLayout,
  stage: MapViewportSize,
  penalties: LayoutPenaltyCounts,
): LayoutBandHeights {
  const height = stage.height - 2 * mapDimensionsPx.pad
  const getMinBandHeight = (band: number) =>
    Math.max(
      0,
      ...placedLayers
        .filter((placed) => placed.band === band)
        .map((placed) => getMinLayerHeight(placed, columnLayout)),
    )
  const needs = [getMinBandHeight(0), getMinBandHeight(1)] as const
  const isTurned = placedLayers.some(({ band }) => band === 1)
  const between = isTurned ? mapDimensionsPx.turn : 0
  const need = needs[0] + needs[1] + between
  penalties.tight = need / height
  if (need > height) penalties.impossible += 1 + (need - height) / 100
  const share = Math.max(0, height - need) / 2
  return { between, heights: isTurned ? [needs[0] + share, needs[1] + share] : [height, 0] }
}

/** Sizes each card to include the detail lines that fit. */
function createBoxes(
  placedLayers: readonly PlacedLayoutLayer[],
  columnLayout: ColumnLayout,
  { heights }: LayoutBandHeights,
  penalties: LayoutPenaltyCounts,
  maxSpareRows: number,
): Map<LayoutColumnEntry, LayoutSlotBox> {
  const boxes = new Map<LayoutColumnEntry, LayoutSlotBox>()
  for (const placed of placedLayers) {
    const { column, band, items } = placed
    const gains = distributeRows(
      items,
      heights[band] - getMinLayerHeight(placed, columnLayout),
      maxSpareRows,
    )
    const left = columnLayout.lefts[column]!
    const room = columnLayout.widths[column]!
    for (const item of items) {
      const gain = gains.get(item)!
      const preferred = getPreferredRows(item)
      penalties.lostLine += preferred.lines - gain.lines
      penalties.lostRow += Math.max(0, preferred.disk - gain.disk)
      const w = getSlotWidth(item, columnLayout, column)
      if (item.node?.mapNode.kind === 'service') penalties.narrow += Math.max(0, 210 - w)
      const rim = gain.disk > 0 ? mapDimensionsPx.rim : gain.lines > 0 ? 4 : 0
      const extraHeight = mapDimensionsPx.line * (gain.lines + gain.disk) + rim
      boxes.set(item, {
        x: left + (room - w) / 2,
        y: 0,
        left,
        right: left + room,
        w,
        h: getMinHeight(item, w) + extraHeight * (item.node?.stacked ?? 1),
        topPadding:
          (item.node?.attachedLoads.length ?? 0) > 0
            ? mapDimensionsPx.load + mapDimensionsPx.drop
            : 0,
        cardHeight: mapDimensionsPx.head + extraHeight,
        gain,
        band,
      })
    }
  }
  return boxes
}

/** Distributes the remaining height round-robin, one line or row at a time. */
function distributeRows(
  items: readonly LayoutColumnEntry[],
  room: number,
  maxSpareRows: number,
): Map<LayoutColumnEntry, MapCardExtraRows> {
  const gains = new Map(
    items.map((item): [LayoutColumnEntry, MapCardExtraRows] => [item, { lines: 0, disk: 0 }]),
  )
  let rest = room
  for (let round = 0; round < 12; round++) {
    for (const [item, gain] of gains) {
      const { lines, disk } = getPreferredRows(item)
      // The first database row takes priority over detail lines, because it shows the durable
      // state.
      const isDisk = gain.disk < disk && (gain.disk === 0 || gain.lines >= Math.min(lines, 2))
      if (!isDisk && gain.lines >= lines) continue
      const rim = isDisk
        ? gain.disk === 0
          ? mapDimensionsPx.rim
          : 0
        : gain.lines + gain.disk === 0
          ? 4
          : 0
      const neededPx = (item.node?.stacked ?? 1) * (mapDimensionsPx.line + rim)
      if (rest < neededPx) continue
      rest -= neededPx
      gain[isDisk ? 'disk' : 'lines']++
    }
  }
  for (let round = 0; round < maxSpareRows; round++) {
    for (const [{ node }, gain] of gains) {
      const { disk = 0, spare = 0 } = node?.mapNode ?? {}
      const neededPx = (node?.stacked ?? 1) * mapDimensionsPx.line
      if (gain.disk < disk || gain.disk >= disk + spare || rest < neededPx) continue
      rest -= neededPx
      gain.disk++
    }
  }
  return gains
}
