/**
 * Lays out a system map for a viewport: card positions, line routes, and how much detail each card
 * shows. Systems are small, so the algorithm scores candidate layouts and selects the cheapest.
 */

import { adaptLayout, growCanvas } from './adapt-layout.ts'
import { layoutPenalties, mapDimensionsPx, referenceMapViewport } from './constants.ts'
import { buildMapEdgePaths } from './edge-paths.ts'
import { LayoutEdgeRoutes } from './edge-routes.ts'
import type { LayoutNode } from './graph.ts'
import type { MapCardLayout, MapLayout } from './layout-types.ts'
import {
  getAttachedLoadGeneratorsWidth,
  getLoadGeneratorCardWidth,
  type MapLayoutCandidate,
  positionLayoutCards,
} from './positions.ts'
import { chooseBestWrap, isLargeSystem, searchBestMapLayout } from './search-best-layout.ts'
import type { LayoutBasis, MapViewportSize, SystemTopology } from './topology.ts'

/** More spare rows would make a database look empty at the start of a run. */
const maxSpareRows = 4
/** A large system does not fit the usual reference size. */
const largeViewport: MapViewportSize = { width: 1_100, height: 500 }

let lastReference: { readonly key: string; readonly plan: MapLayoutCandidate } | undefined

/** The arrangement is chosen for a reference size, so that a resize does not rearrange cards. */
function getReferenceLayout(system: SystemTopology, stage: MapViewportSize): MapLayoutCandidate {
  const key = JSON.stringify(system)
  if (lastReference?.key !== key) lastReference = { key, plan: searchBestMapLayout(system, stage) }
  return lastReference.plan
}

/** A search of a large system is slow, so only its wrap and its canvas depend on the viewport. */
function layOutLargeSystem(system: SystemTopology, stage: MapViewportSize): MapLayoutCandidate {
  const { graph, layers } = getReferenceLayout(system, largeViewport)
  for (let size = 1; ; size *= 1.05) {
    const canvas = { width: stage.width * size, height: stage.height * size }
    const plan = chooseBestWrap(graph, layers, canvas)!
    if (plan.penalties.impossible > 0 && size <= 20) continue
    // Scrolling in one direction is often enough.
    const smaller = [{ width: stage.width }, { height: stage.height }].map(
      (side) => chooseBestWrap(graph, layers, { ...canvas, ...side })!,
    )
    return smaller.find(({ penalties }) => penalties.impossible === 0) ?? plan
  }
}

/**
 * Lays out a system that has at least one node. If possible, its cards keep the places that they
 * have in the layout of `basis`. The result depends only on the arguments.
 */
export function computeMapLayout(
  system: SystemTopology,
  stage: MapViewportSize,
  basis?: LayoutBasis,
): MapLayout {
  const { plan, scale } = basis ? resizeLayout(basis, stage) : planLayout(system, stage)
  const adapted = basis ? adaptLayout(plan, system, stage) : plan
  return adapted ? toMapLayout(adapted, scale) : computeMapLayout(system, stage)
}

interface ScaledLayout {
  readonly plan: MapLayoutCandidate
  readonly scale: number
}

/** A bar or another tab resizes the pane. The columns stay unless they would be illegible. */
function resizeLayout(basis: LayoutBasis, stage: MapViewportSize): ScaledLayout {
  const earlier = planLayout(basis.system, basis.stage)
  if (stage.width === basis.stage.width && stage.height === basis.stage.height) return earlier
  const plan = growCanvas(earlier.plan, stage)
  if (plan === undefined) return planLayout(basis.system, stage)
  const fits = plan.stage.width === stage.width && plan.stage.height === stage.height
  const scaled = fits ? scaleToFit(plan, stage) : { plan, scale: 1 }
  return { ...scaled, plan: addSpareRows(scaled.plan) }
}

function planLayout(system: SystemTopology, stage: MapViewportSize): ScaledLayout {
  if (isLargeSystem(system))
    return { plan: addSpareRows(layOutLargeSystem(system, stage)), scale: 1 }
  const reference = getReferenceLayout(system, referenceMapViewport)
  let best = positionLayoutCards(reference.graph, reference.layers, stage, reference.columns)!
  if (stage.width < referenceMapViewport.width || stage.height < referenceMapViewport.height) {
    const candidate = searchBestMapLayout(system, stage)
    if (candidate.cost < best.cost - layoutPenalties.moved) best = candidate
  }
  if (best.penalties.impossible > 0) return { plan: layOutOverflowing(system, best), scale: 1 }
  const { plan, scale } = scaleToFit(best, stage)
  return { plan: addSpareRows(plan), scale }
}

/** Adds as many table preview rows as possible without bending the lines between cards. */
function addSpareRows(plan: MapLayoutCandidate): MapLayoutCandidate {
  const { graph, layers, stage, columns, penalties } = plan
  for (let rows = maxSpareRows; rows > 0; rows--) {
    const deeper = positionLayoutCards(
      graph,
      layers,
      stage,
      columns,
      Number.POSITIVE_INFINITY,
      rows,
    )!
    if (deeper.penalties.slope <= penalties.slope + 1) return deeper
  }
  return plan
}

/** Lays out a system that cannot fit at a readable font size on a larger canvas, which scrolls. */
function layOutOverflowing(
  system: SystemTopology,
  { graph, layers, columns, stage }: MapLayoutCandidate,
): MapLayoutCandidate {
  for (let size = 1.15; ; size *= 1.15) {
    const larger = { width: stage.width * Math.min(size, 2), height: stage.height * size }
    const same = positionLayoutCards(graph, layers, larger, columns)!
    if (same.penalties.impossible > 0 && size <= 8) continue
    const candidate = searchBestMapLayout(system, larger)
    return candidate.cost < same.cost ? candidate : same
  }
}

/** Finds the largest scale at which the layout loses no more detail lines. */
function scaleToFit(plan: MapLayoutCandidate, { width, height }: MapViewportSize): ScaledLayout {
  const countLostDetail = ({ penalties }: MapLayoutCandidate) =>
    penalties.lostLine + penalties.lostRow + penalties.impossible
  for (const scale of [1.35, 1.25, 1.15, 1.08]) {
    const stage = { width: width / scale, height: height / scale }
    const larger = positionLayoutCards(plan.graph, plan.layers, stage, plan.columns)!
    if (countLostDetail(larger) <= countLostDetail(plan)) return { plan: larger, scale }
  }
  return { plan, scale: 1 }
}

function toMapLayout(plan: MapLayoutCandidate, scale: number): MapLayout {
  const routes = new LayoutEdgeRoutes(plan)
  const cards = createCards(plan, routes)
  return {
    scale,
    width: plan.stage.width,
    height: plan.stage.height,
    cards: [...cards.values()].flat(),
    lines: buildMapEdgePaths(plan, cards, routes),
  }
}

function createCards(
  { boxes }: MapLayoutCandidate,
  routes: LayoutEdgeRoutes,
): Map<LayoutNode, MapCardLayout[]> {
  const cards = new Map<LayoutNode, MapCardLayout[]>()
  for (const [{ node }, box] of boxes) {
    if (node === null) continue
    const { stacked } = node
    const nodeCards = Array.from({ length: stacked }, (_, i) => ({
      ...createBaseCard(node),
      replica: stacked > 1 ? i + 1 : node.replica,
      x: box.x,
      y: box.y + box.topPadding + i * (box.cardHeight + mapDimensionsPx.above),
      w: box.w,
      h: stacked > 1 ? box.cardHeight : box.h - box.topPadding,
      ...box.gain,
    }))
    cards.set(node, nodeCards)
  }
  for (const [{ node }, box] of boxes) {
    if (node === null || node.attachedLoads.length === 0) continue
    // Above a stack of replicas, loads are aligned with the side on which their line runs down.
    const side = node.stacked > 1 ? routes.chooseRailSide(node) : 'middle'
    for (const [load, card] of positionAttachedLoads(node, box, side)) cards.set(load, [card])
  }
  return cards
}

const createBaseCard = ({ mapNode, replica, chips }: LayoutNode) => ({
  nodeId: mapNode.id,
  name: mapNode.name,
  kind: mapNode.kind,
  replica,
  chips,
  topics: mapNode.topics?.map(({ id }) => id) ?? [],
  lines: 0,
  disk: 0,
})

/** Positions loads side by side above a card, stretching them toward its width. */
function positionAttachedLoads(
  node: LayoutNode,
  { x, y, w }: { readonly x: number; readonly y: number; readonly w: number },
  side: 'left' | 'middle' | 'right',
): [LayoutNode, MapCardLayout][] {
  const { attachedLoads: loads } = node
  const gaps = 8 * (loads.length - 1)
  const stretch = Math.min(
    1.6,
    Math.max(1, (w - gaps) / (getAttachedLoadGeneratorsWidth(node) - gaps)),
  )
  const widths = loads.map((load) => getLoadGeneratorCardWidth(load) * stretch)
  const rest = w - widths.reduce((a, b) => a + b, gaps)
  let nextX = x + (side === 'left' ? 0 : side === 'right' ? rest : rest / 2)
  return loads.map((load, i) => {
    const card = { ...createBaseCard(load), x: nextX, y, w: widths[i]!, h: mapDimensionsPx.load }
    nextX += widths[i]! + 8
    return [load, card]
  })
}
