/**
 * Lays out the map of a system: who stands where on a stage of a given size, how lines run, and how
 * much each card has room to say. Systems are small, so layouts are tried and priced, not derived.
 */

import { price, px, usualStage } from './constants.ts'
import { linesOf } from './edge-paths.ts'
import { Ways } from './edge-routes.ts'
import type { Stand } from './graph.ts'
import type { Card, MapLayout } from './layout-types.ts'
import { loadWidth, type Plan, place, ridersWidth } from './positions.ts'
import { searched } from './search.ts'
import type { Stage, System } from './system.ts'

/** More would leave a disk looking empty while its run begins. */
const mostSpareRows = 4

/** The map of a system with at least one party; the same for the same system and stage. */
export function layoutMap(system: System, stage: Stage): MapLayout {
  // Who stands where is decided for one size, so that nothing changes places when a window grows.
  const usual = searched(system, usualStage)
  let best = place(usual.graph, usual.layers, stage, usual.columns)!
  if (stage.width < usualStage.width || stage.height < usualStage.height) {
    const own = searched(system, stage)
    if (own.cost < best.cost - price.moved) best = own
  }
  if (best.why.impossible > 0) return drawn(roomier(system, best), 1)
  const { plan, scale } = enlarged(best, stage)
  return drawn(deepened(plan), scale)
}

/** The same plan with as many more lines of tokens on its disks as bend no line between cards. */
function deepened(plan: Plan): Plan {
  const { graph, layers, stage, columns, why } = plan
  for (let rows = mostSpareRows; rows > 0; rows--) {
    const deeper = place(graph, layers, stage, columns, Number.POSITIVE_INFINITY, rows)!
    if (deeper.why.slope <= why.slope + 1) return deeper
  }
  return plan
}

/** What cannot fit with readable type is larger than its stage, and scrolls. */
function roomier(system: System, { graph, layers, columns, stage }: Plan): Plan {
  for (let size = 1.15; ; size *= 1.15) {
    const larger = { width: stage.width * Math.min(size, 2), height: stage.height * size }
    const same = place(graph, layers, larger, columns)!
    if (same.why.impossible > 0 && size <= 8) continue
    const own = searched(system, larger)
    return own.cost < same.cost ? own : same
  }
}

/** The largest type at which the same plan keeps as many lines. */
function enlarged(plan: Plan, { width, height }: Stage): { plan: Plan; scale: number } {
  const lostBy = ({ why }: Plan) => why.lostLine + why.lostRow + why.impossible
  for (const scale of [1.35, 1.25, 1.15, 1.08]) {
    const stage = { width: width / scale, height: height / scale }
    const larger = place(plan.graph, plan.layers, stage, plan.columns)!
    if (lostBy(larger) <= lostBy(plan)) return { plan: larger, scale }
  }
  return { plan, scale: 1 }
}

function drawn(plan: Plan, scale: number): MapLayout {
  const ways = new Ways(plan)
  const cards = cardsOf(plan, ways)
  return {
    scale,
    width: plan.stage.width,
    height: plan.stage.height,
    cards: [...cards.values()].flat(),
    lines: linesOf(plan, cards, ways),
  }
}

function cardsOf({ boxes }: Plan, ways: Ways): Map<Stand, Card[]> {
  const cards = new Map<Stand, Card[]>()
  for (const [{ stand }, box] of boxes) {
    if (stand === null) continue
    const { stacked } = stand
    const own = Array.from({ length: stacked }, (_, i) => ({
      ...blank(stand),
      replica: stacked > 1 ? i + 1 : stand.replica,
      x: box.x,
      y: box.y + box.lead + i * (box.each + px.above),
      w: box.w,
      h: stacked > 1 ? box.each : box.h - box.lead,
      ...box.gain,
    }))
    cards.set(stand, own)
  }
  for (const [{ stand }, box] of boxes) {
    if (stand === null || stand.riders.length === 0) continue
    // Above replicas they stand at the side where their line goes down.
    const side = stand.stacked > 1 ? ways.freeSide(stand) : 'middle'
    for (const [rider, card] of ridersOn(stand, box, side)) cards.set(rider, [card])
  }
  return cards
}

const blank = ({ party, replica, chips }: Stand) => ({
  party: party.id,
  name: party.name,
  kind: party.kind,
  replica,
  chips,
  topics: party.topics?.map(({ id }) => id) ?? [],
  lines: 0,
  disk: 0,
})

/** Loads side by side above a card, as wide as it lets them. */
function ridersOn(
  stand: Stand,
  { x, y, w }: { readonly x: number; readonly y: number; readonly w: number },
  side: 'left' | 'middle' | 'right',
): [Stand, Card][] {
  const { riders } = stand
  const gaps = 8 * (riders.length - 1)
  const stretch = Math.min(1.6, Math.max(1, (w - gaps) / (ridersWidth(stand) - gaps)))
  const widths = riders.map((rider) => loadWidth(rider) * stretch)
  const rest = w - widths.reduce((a, b) => a + b, gaps)
  let at = x + (side === 'left' ? 0 : side === 'right' ? rest : rest / 2)
  return riders.map((rider, i) => {
    const card = { ...blank(rider), x: at, y, w: widths[i]!, h: px.load }
    at += widths[i]! + 8
    return [rider, card]
  })
}
