/** What disturbs in a plan, once everything has its place. */
import type { Box, Why } from './boxes.ts'
import type { Item, Layers } from './crossing-reduction.ts'
import type { Graph, Stand } from './graph.ts'
import { portOf } from './heights.ts'

/** Counts it. */
export function judge(graph: Graph, layers: Layers, boxes: ReadonlyMap<Item, Box>, why: Why): void {
  const boxOf = (item: Item) => boxes.get(item)!
  const items = layers.flat()
  for (const item of items) {
    if (item.stand === null) why.slot++
    for (const { to } of item.next) {
      why.slope += Math.abs(portOf(boxOf(item)) - portOf(boxOf(to)))
    }
    why.beside += item.beside.length
    why.upwards += item.beside.filter(
      ({ to, tie }) => !tie.back && boxOf(to).y < boxOf(item).y,
    ).length
  }
  const ranks = ranksOf(layers)
  const rankOf = (stand: Stand) => ranks.get(stand)!
  why.backwards += graph.ties.filter(({ a, b, back }) => rankOf(a) > rankOf(b) && !back).length
  // The eye begins where loads call, and ends with who has nothing to do.
  const isLoad = (stand: Stand | null) => stand?.party.kind === 'load'
  const entry = graph.stands.find((stand) => isLoad(stand) || stand.riders.length > 0)
  if (entry !== undefined && rankOf(entry) !== 0) why.entry = 1
  // A load that stands over a service seems to call it.
  for (const layer of layers) {
    const cards = layer.filter(({ stand }) => stand !== null)
    const loads = cards.filter(({ stand }) => isLoad(stand)).length
    if (loads > 0) why.mixed += cards.length - loads
  }
  const busy = new Set(graph.ties.flatMap(({ a, b }) => [a, b]))
  const end = Math.max(0, ...[...busy].map(rankOf))
  for (const stand of graph.stands) {
    if (!busy.has(stand) && stand.riders.length === 0) why.idle += Math.abs(end - rankOf(stand))
  }
  why.astray += astrayIn(items, boxOf)
  // Replicas that talk have a rail; lines of those in the middle would cross it.
  const meshes = graph.stands.filter(({ mesh, stacked }) => mesh && stacked === 1)
  for (const party of new Set(meshes.map((stand) => stand.party.id))) {
    const { left, right } = innerLines(graph, party, ranks)
    why.crossing += Math.min(left, right)
  }
}

/** Cards that stand within the frame around a place that is not theirs. */
function astrayIn(items: readonly Item[], boxOf: (item: Item) => Box): number {
  const placeOf = ({ stand }: Item) => stand?.party.place
  const cards = items.filter(({ stand }) => stand !== null)
  let astray = 0
  for (const place of new Set(cards.map(placeOf))) {
    if (place === undefined) continue
    const own = cards.filter((item) => placeOf(item) === place).map(boxOf)
    const left = Math.min(...own.map(({ x }) => x))
    const top = Math.min(...own.map(({ y }) => y))
    const right = Math.max(...own.map(({ x, w }) => x + w))
    const bottom = Math.max(...own.map(({ y, h }) => y + h))
    astray += cards.filter((item) => {
      const { x, y, w, h } = boxOf(item)
      return placeOf(item) !== place && x < right && left < x + w && y < bottom && top < y + h
    }).length
  }
  return astray
}

/** Column of every card, counted along the flow. */
export const ranksOf = (layers: Layers): ReadonlyMap<Stand, number> =>
  new Map(
    layers.flatMap((layer, n) =>
      layer.flatMap(({ stand }): [Stand, number][] => (stand === null ? [] : [[stand, n]])),
    ),
  )

/** Lines on either side of those replicas that stand between others of their party. */
export function innerLines(
  { stands, ties }: Graph,
  party: string,
  ranks: ReadonlyMap<Stand, number>,
): { left: number; right: number } {
  const inner = new Set(stands.filter((stand) => stand.party.id === party).slice(1, -1))
  const count = { right: 0, left: 0 }
  for (const { a, b } of ties) {
    const isOn = ranks.get(b)! > ranks.get(a)!
    if (inner.has(a)) count[isOn ? 'right' : 'left']++
    if (inner.has(b)) count[ranks.get(a)! > ranks.get(b)! ? 'right' : 'left']++
  }
  return count
}
