/**
 * Places the nodes of a design in tiers and routes the links between them. The tiers are columns,
 * or rows in a narrow space. `along` is the direction of the calls, and `across` is the other one.
 */
import { clamp } from '../../../panes/figure/frame.ts'
import type { Box, Point } from '../../../panes/figure/parts/shapes.tsx'
import type { DesignGraph, DesignLink, DesignNode } from './design-graph.ts'
import { rankNodes } from './rank-nodes.ts'

/** The vertical measures of the boxes, in pixels. */
export interface Density {
  readonly header: number
  /** The distance from one row to the next. */
  readonly row: number
  readonly gap: number
}

export interface PlacedNode extends Box {
  readonly node: DesignNode
}

export interface PlacedLink {
  readonly link: DesignLink
  readonly path: string
  readonly width: number
  /** The end of the link, and the direction in which it arrives there in degrees. */
  readonly tip: Point & { readonly angle: number }
  /** False if the link leads back to an earlier tier or stays within its own. */
  readonly isForward: boolean
}

export interface DiagramLayout {
  readonly width: number
  readonly height: number
  readonly density: Density
  /** The distance between two tiers. */
  readonly tierGap: number
  readonly nodes: readonly PlacedNode[]
  readonly links: readonly PlacedLink[]
}

/** A node, or the place where a link crosses a tier. */
interface Slot {
  readonly node?: DesignNode
  readonly group: string
  readonly tier: number
  readonly size: number
  /** The slots of the previous tier that are connected to this one. */
  readonly sources: Slot[]
  center: number
}

interface Route {
  readonly link: DesignLink
  readonly width: number
  /** The slots in the order of their tiers. */
  readonly slots: readonly Slot[]
  readonly isReversed: boolean
}

const densities: readonly Density[] = [
  { header: 56, row: 40, gap: 24 },
  { header: 46, row: 28, gap: 14 },
  { header: 44, row: 24, gap: 10 },
  { header: 28, row: 23, gap: 8 },
]
const margin = 12
const cardWidth = { min: 130, max: 200 }
const tierGap = { min: 30, max: 120, rows: 34 }
const maxBandWidth = 20
const loopPx = 22
/** The height that the curves of a cylinder add to a box. */
export const lidPx = 14
/** The sizes of the two nodes that every design has, along and across the calls. */
const fixedSizes = {
  columns: { users: [64, 36], balancer: [30, 124] },
  rows: { users: [32, 96], balancer: [30, 130] },
} as const

export const hasDetailLine = ({ header }: Density): boolean => header > 40

/** Uses the largest boxes that fit. Without a height, the calls lead downward. */
export function layOutDiagram(graph: DesignGraph, width: number, height?: number): DiagramLayout {
  if (height === undefined) return layOut(graph, width, densities[1]!, false)
  const layouts = densities.map((density) => layOut(graph, width, density, true))
  // A diagram that is too wide is scaled down, which leaves it more height.
  const fits = (layout: DiagramLayout) =>
    layout.height * Math.min(1, width / layout.width) <= height
  return layouts.find(fits) ?? layouts.at(-1)!
}

function layOut(
  graph: DesignGraph,
  availableWidth: number,
  density: Density,
  isHorizontal: boolean,
): DiagramLayout {
  const ranks = rankNodes(graph)
  const tierCount = Math.max(...ranks.values()) + 1
  const fixed = fixedSizes[isHorizontal ? 'columns' : 'rows']
  const free = availableWidth - 2 * margin - fixed.users[0] - fixed.balancer[0] - tierGap.min
  const pitch = free / (tierCount - 2)
  const tierOfEach = [...ranks.values()]
  const widest = Math.max(
    ...tierOfEach.map((tier) => tierOfEach.filter((other) => other === tier).length),
  )
  const share = isHorizontal ? pitch * 0.66 : availableWidth / widest - 3 * density.gap
  const width = clamp(share, cardWidth.min, cardWidth.max)
  const gap = isHorizontal ? clamp(pitch - width, tierGap.min, tierGap.max) : tierGap.rows
  const measure = ({ kind, rows }: DesignNode): readonly [along: number, across: number] => {
    if (kind === 'users' || kind === 'balancer') return fixed[kind]
    const lid = kind === 'database' || kind === 'disks' ? lidPx : 0
    const height = lid + density.header + rows.length * density.row + 3
    return isHorizontal ? [width, height] : [height, width]
  }
  const slots = graph.nodes.map((node): Slot => {
    const [tier, size] = [ranks.get(node.id)!, measure(node)[1]]
    return { node, group: node.group, tier, size, sources: [], center: 0 }
  })
  const routes = createRoutes(graph.links, slots)
  const tiers = Array.from({ length: tierCount }, (_, tier) =>
    slots.filter((slot) => slot.tier === tier),
  )
  const breadth = Math.max(...tiers.map((tier) => sumSizes(tier, density.gap)))
  for (const tier of tiers) placeTier(tier, breadth, density.gap, graph.entry)

  const depths = tiers.map((tier) =>
    Math.max(...tier.map(({ node }) => (node ? measure(node)[0] : 0))),
  )
  const starts = [margin]
  for (const [tier, depth] of depths.entries())
    starts.push(starts[tier]! + depth + (tier === 0 ? tierGap.min : gap))
  const getStart = ({ tier }: Slot) => starts[tier]!
  const getEnd = ({ tier, node }: Slot) => starts[tier]! + (node ? measure(node)[0] : depths[tier]!)
  const toPoint = (along: number, across: number): Point =>
    isHorizontal ? { x: along, y: across + margin } : { x: across + margin, y: along }
  const links = routes.map((route) => drawRoute(route, routes, { getStart, getEnd, toPoint }))
  const hasLastLoop = routes.some(({ slots }) => slots[0]!.tier === tierCount - 1)
  const corner = toPoint(starts.at(-1)! - gap + (hasLastLoop ? loopPx : 0), breadth)
  const nodes = tiers.flat().flatMap((slot) => {
    if (slot.node === undefined) return []
    const from = toPoint(getStart(slot), slot.center - slot.size / 2)
    const to = toPoint(getEnd(slot), slot.center + slot.size / 2)
    return { node: slot.node, ...from, width: to.x - from.x, height: to.y - from.y }
  })
  return {
    width: corner.x + margin,
    height: corner.y + margin,
    density,
    tierGap: gap,
    nodes,
    links,
  }
}

/** Adds a slot for each tier that a link crosses, so that no link runs behind a node. */
function createRoutes(links: readonly DesignLink[], slots: Slot[]): Route[] {
  const maxRate = Math.max(1, ...links.map(({ perSecond }) => perSecond ?? 0))
  const find = (id: string) => slots.find(({ node }) => node?.id === id)!
  return links.map((link) => {
    const { from, to, perSecond } = link
    const width = perSecond === null ? 1.5 : Math.max(2, (maxBandWidth * perSecond) / maxRate)
    const isReversed = find(from).tier > find(to).tier
    const [first, last] = isReversed ? [find(to), find(from)] : [find(from), find(to)]
    const chain = [first]
    for (let tier = first.tier + 1; tier < last.tier; tier++) {
      const sources = [chain.at(-1)!]
      const slot = { group: `${from} ${to}`, tier, size: width, sources, center: 0 }
      slots.push(slot)
      chain.push(slot)
    }
    if (last.tier > first.tier) last.sources.push(chain.at(-1)!)
    return { link, width, slots: [...chain, last], isReversed }
  })
}

const sumSizes = (slots: readonly Slot[], gap: number): number =>
  slots.reduce((sum, { size }) => sum + size + gap, -gap)

const getMean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length

/** Orders the slots by the positions of their sources, and moves each toward its own. */
function placeTier(tier: Slot[], breadth: number, gap: number, entry: string): void {
  const getPull = (slots: readonly Slot[], fallback: number) => {
    const centers = slots.flatMap(({ sources }) => sources.map(({ center }) => center))
    return centers.length === 0 ? fallback : getMean(centers)
  }
  const groups = [...new Set(tier.map(({ group }) => group))]
    .map((group) => tier.filter((slot) => slot.group === group))
    .sort((a, b) => getPull(a, breadth) - getPull(b, breadth))
  tier.splice(0, tier.length, ...groups.flat())
  // Slots that would overlap form a block, which starts where its slots want it to on average.
  const blocks: { slots: Slot[]; start: number }[] = []
  const createBlock = (slots: Slot[]) => {
    const wishes = slots.map(
      (slot, index) =>
        getPull([slot], breadth / 2) - sumSizes(slots.slice(0, index + 1), gap) + slot.size / 2,
    )
    const linked = wishes.filter((_, index) => slots[index]!.sources.length > 0)
    // The path from the users to the entry service stays straight.
    const main = slots.findIndex(({ node }) => node?.kind === 'balancer' || node?.id === entry)
    return {
      slots,
      start: clamp(
        wishes[main] ?? getMean(linked.length > 0 ? linked : wishes),
        0,
        breadth - sumSizes(slots, gap),
      ),
    }
  }
  for (const slot of tier) {
    let block = createBlock([slot])
    for (let last = blocks.at(-1); last !== undefined; last = blocks.at(-1)) {
      if (last.start + sumSizes(last.slots, gap) + gap <= block.start) break
      block = createBlock([...blocks.pop()!.slots, ...block.slots])
    }
    blocks.push(block)
  }
  for (const { slots, start } of blocks) {
    for (const [index, slot] of slots.entries())
      slot.center = start + sumSizes(slots.slice(0, index + 1), gap) - slot.size / 2
  }
}

interface Geometry {
  getStart(slot: Slot): number
  getEnd(slot: Slot): number
  toPoint(along: number, across: number): Point
}

const isLoop = ({ slots }: Route): boolean => slots[0]!.tier === slots[1]!.tier

/** Stacks the links on one side of a node in the order of their other ends. */
function findPort(route: Route, routes: readonly Route[], side: 'out' | 'in'): number {
  const [own, next] = side === 'out' ? [0, 1] : [-1, -2]
  const slot = route.slots.at(own)!
  const siblings = routes
    .filter((other) => !isLoop(other) && other.slots.at(own) === slot)
    .sort((a, b) => a.slots.at(next)!.center - b.slots.at(next)!.center)
  const sum = (some: readonly Route[]) => some.reduce((total, { width }) => total + width + 4, 0)
  const offset = sum(siblings.slice(0, siblings.indexOf(route))) + route.width / 2 + 2
  const squeeze = Math.min(1, (slot.size - 8) / sum(siblings))
  return slot.center + (offset - sum(siblings) / 2) * squeeze
}

function drawRoute(route: Route, routes: readonly Route[], geometry: Geometry): PlacedLink {
  const { link, width, slots, isReversed } = route
  const { getStart, getEnd, toPoint } = geometry
  const at = (along: number, across: number) => Object.values(toPoint(along, across)).join(' ')
  const forwardAngle = toPoint(1, 0).x > toPoint(0, 0).x ? 0 : 90
  const [first, last] = [slots[0]!, slots.at(-1)!]
  if (isLoop(route)) {
    const direction = last.center < first.center ? -1 : 1
    // The calls in both directions between two nodes share one arc.
    const reach = first === last ? -0.3 : 0.42
    const from = first.center + direction * first.size * reach
    const to = first === last ? from + 16 : last.center - direction * last.size * 0.42
    const bend = Math.max(getEnd(first), getEnd(last)) + loopPx * 1.3
    const controls = `${at(bend, from)} ${at(bend, to)}`
    const path = `M${at(getEnd(first), from)}C${controls} ${at(getEnd(last), to)}`
    const tip = { ...toPoint(getEnd(last), to), angle: forwardAngle + 180 }
    return { link, path, width: Math.min(width, 8), tip, isForward: false }
  }
  const positions = slots.map(({ center }) => center)
  positions[0] = findPort(route, routes, 'out')
  positions[slots.length - 1] = findPort(route, routes, 'in')
  let path = `M${at(getEnd(first), positions[0])}`
  for (let index = 1; index < slots.length; index++) {
    const [slot, from, to] = [slots[index]!, positions[index - 1]!, positions[index]!]
    const middle = (getEnd(slots[index - 1]!) + getStart(slot)) / 2
    path += `C${at(middle, from)} ${at(middle, to)} ${at(getStart(slot), to)}`
    if (slot !== last) path += `L${at(getEnd(slot), to)}`
  }
  const tip = isReversed
    ? { ...toPoint(getEnd(first), positions[0]), angle: forwardAngle + 180 }
    : { ...toPoint(getStart(last), positions.at(-1)!), angle: forwardAngle }
  return { link, path, width, tip, isForward: !isReversed }
}
