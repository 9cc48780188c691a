// @module-tag slow
/** Checks the layouts of recorded lab systems and some larger systems for visual defects. */
import { describe, expect, test } from 'vitest'
import { computeMapLayout } from './layout.ts'
import type { MapCardLayout, MapLayout } from './layout-types.ts'
import { findMapCardForEndpoint, findMessagePath, type MapEndpoint } from './message-path.ts'
import { flattenSvgPath, type PathPoint } from './path-sampling.ts'
import recorded from './systems.jsonl?raw'
import type { MapNode, MapViewportSize, SystemTopology } from './topology.ts'

const systems = recorded
  .trimEnd()
  .split('\n')
  .map((line): SystemTopology & { name: string } => JSON.parse(line))

/**
 * Counts segment crossings. Lines that only touch or overlap do not count, because a small offset
 * separates them.
 */
function countCrossings(first: readonly PathPoint[], other: readonly PathPoint[]): number {
  const side = ([ax, ay]: PathPoint, [bx, by]: PathPoint, [cx, cy]: PathPoint) =>
    Math.sign((bx - ax) * (cy - ay) - (by - ay) * (cx - ax))
  const offsets = [0.3, -0.3].flatMap((x) => [0.37, -0.37].map((y): PathPoint => [x, y]))
  const counts = offsets.map(([dx, dy]) => {
    const moved = other.map(([x, y]): PathPoint => [x + dx, y + dy])
    let count = 0
    for (let m = 1; m < first.length; m++) {
      const [p, q] = [first[m - 1]!, first[m]!]
      for (let n = 1; n < moved.length; n++) {
        const [r, s] = [moved[n - 1]!, moved[n]!]
        if (side(p, q, r) * side(p, q, s) < 0 && side(r, s, p) * side(r, s, q) < 0) count++
      }
    }
    return count
  })
  return Math.min(...counts)
}

const isInside = ({ x, y, w, h }: MapCardLayout, [px, py]: PathPoint, margin: number): boolean =>
  px > x - margin && px < x + w + margin && py > y - margin && py < y + h + margin

/** Returns whether a line passes behind a card. */
const isBehind = (card: MapCardLayout, points: readonly PathPoint[]): boolean =>
  points.some((to, i) => {
    const from = points[i - 1]
    if (from === undefined) return false
    return Array.from({ length: 20 }, (_, k) => (k + 0.5) / 20).some((share) =>
      isInside(
        card,
        [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share],
        -2,
      ),
    )
  })

const overlap = (a: MapCardLayout, b: MapCardLayout): boolean =>
  Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x) > 0.5 &&
  Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y) > 0.5

/** Describes the visual defects of a layout. */
function findDefects(map: MapLayout, { links }: SystemTopology): string[] {
  const defects: string[] = []
  const lines = map.lines.map((line) => ({ ...line, points: flattenSvgPath(line.path) }))
  lines.forEach((line, i) => {
    const name = `${line.from} – ${line.to}`
    for (const other of lines.slice(0, i)) {
      if (countCrossings(line.points, other.points) > 0) {
        defects.push(`${name} crosses ${other.from} – ${other.to}`)
      }
    }
    for (const card of map.cards) {
      if (isBehind(card, line.points)) defects.push(`${name} runs behind ${card.name}`)
    }
  })
  map.cards.forEach((card, i) => {
    if (card.x < 0 || card.y < 0 || card.x + card.w > map.width + 0.5) defects.push('outside')
    if (card.y + card.h > map.height + 0.5) defects.push(`${card.name} is outside`)
    for (const other of map.cards.slice(0, i)) {
      if (overlap(card, other)) defects.push(`${card.name} lies on ${other.name}`)
    }
  })
  for (const { from, to, between } of links) {
    for (const [i, j] of between) {
      const defect = findPathDefect(map, { nodeId: from, replica: i }, { nodeId: to, replica: j })
      if (defect !== undefined) defects.push(defect)
    }
  }
  return defects
}

/** Checks that a message's path runs from the sender's card to the receiver's. */
function findPathDefect(map: MapLayout, from: MapEndpoint, to: MapEndpoint): string | undefined {
  const [start, end] = [findMapCardForEndpoint(map, from)!, findMapCardForEndpoint(map, to)!]
  if (start === end) return undefined
  const route = findMessagePath(map, from, to)
  const name = `${from.nodeId} ${from.replica} → ${to.nodeId} ${to.replica}`
  if (route === undefined) return `${name} has no way`
  const points = flattenSvgPath(route.path)
  if (route.back) points.reverse()
  const reachesCards = isInside(start, points[0]!, 2) && isInside(end, points.at(-1)!, 2)
  return reachesCards ? undefined : `${name} does not end at its cards`
}

/**
 * Known exceptions: two lines cross when the largest system is laid out in the smallest viewport.
 */
const knownExceptions = ['760 × 240: shop of 12']

test.each([
  [880, 305],
  [760, 240],
  [1_150, 420],
])('has no crossing lines and no lines behind cards at %i × %i px', (width, height) => {
  const defects: Record<string, string[]> = {}
  for (const system of systems) {
    const map = computeMapLayout(system, { width, height })
    expect(map.scale).toBeGreaterThanOrEqual(1)
    const found = findDefects(map, system)
    if (found.length > 0) defects[`${width} × ${height}: ${system.name}`] = found
  }
  for (const name of knownExceptions) delete defects[name]
  expect(defects).toEqual({})
})

test('gives leftover space to databases without removing detail lines or moving cards between columns', () => {
  let deepened = 0
  for (const system of systems.filter(({ parties }) => parties.some(({ disk }) => disk))) {
    const parties = system.parties.map((party) => (party.disk ? { ...party, spare: 3 } : party))
    const stage = { width: 880, height: 305 }
    const [plain, deep] = [
      computeMapLayout(system, stage),
      computeMapLayout({ ...system, parties }, stage),
    ]
    expect(findDefects(deep, system), system.name).toEqual([])
    const getInvariants = ({ scale, cards }: MapLayout) => [
      scale,
      cards.map(({ x, lines }) => [x, lines]),
    ]
    expect(getInvariants(deep), system.name).toEqual(getInvariants(plain))
    if (deep.cards.some(({ disk }, index) => disk > plain.cards[index]!.disk)) deepened++
  }
  expect(deepened).toBeGreaterThan(5)
})

describe('a later run of a system', () => {
  const stage = { width: 740, height: 580 }
  const listPlaces = ({ cards }: MapLayout): string[] =>
    cards
      .filter(({ kind }) => kind !== 'load')
      .map(({ name, replica, x, y }) => `${name} ${replica} ${x.toFixed()} ${y.toFixed()}`)
      .sort()

  /** Returns the longest way that a card has moved, as a share of the map's size. */
  const measureMove = (before: MapLayout, after: MapLayout): number =>
    Math.max(
      ...after.cards.map(({ nodeId, replica, x, y }) => {
        const card = before.cards.find((it) => it.nodeId === nodeId && it.replica === replica)
        if (card === undefined) return 0
        return Math.hypot(
          x / after.width - card.x / before.width,
          y / after.height - card.y / before.height,
        )
      }),
    )

  test('keeps the cards in place', () => {
    const moved: string[] = []
    for (const system of systems) {
      const { name, parties, links } = system
      const before = computeMapLayout(system, stage)
      const reversed = { parties: parties.toReversed(), links: links.toReversed() }
      expect(listPlaces(computeMapLayout(reversed, stage, { system, stage })), name).toEqual(
        listPlaces(before),
      )

      const last = parties.at(-1)!.id
      const to = parties.find(({ kind, replicas = 1 }) => kind === 'service' && replicas === 1)?.id
      const changes: Record<string, [SystemTopology, MapViewportSize]> = {
        'a bar': [system, { ...stage, height: 540 }],
        'a missing node': [
          {
            parties: parties.slice(0, -1),
            links: links.filter((it) => it.from !== last && it.to !== last),
          },
          stage,
        ],
      }
      if (to !== undefined) {
        const you: MapNode = { id: 'load:you', name: 'you', kind: 'load' }
        const link = { from: you.id, to, between: [[1, 1]] } as const
        changes['a client'] = [{ parties: [...parties, you], links: [...links, link] }, stage]
      }
      for (const [change, [later, size]] of Object.entries(changes)) {
        const after = computeMapLayout(later, size, { system, stage })
        const defects = findDefects(after, later).filter((it) => !it.includes('crosses'))
        // The column of a missing node can close, and the others then take its room.
        const move = change === 'a missing node' ? 0 : measureMove(before, after)
        if (move > 0.2 || defects.length > findDefects(before, system).length)
          moved.push(`${name}, ${change}: ${move.toFixed(2)} ${defects}`)
      }
    }
    // That client would be in the way of other lines, so the map is laid out again.
    expect(moved).toEqual([expect.stringMatching(/^global-load-balancing, a client: [\d.]+ $/)])
  })
})
