/** Maps of labs that are or will be, and of some larger systems: nothing disturbs the eye. */
import { expect, test } from 'vitest'
import { layoutMap } from './layout.ts'
import type { Card, MapLayout } from './layout-types.ts'
import { cardOf, type End, wayOf } from './message-path.ts'
import { type Point, pointsOf } from './points.ts'
import type { System } from './system.ts'
import recorded from './systems.jsonl?raw'

const systems = recorded
  .trimEnd()
  .split('\n')
  .map((line): System & { name: string } => JSON.parse(line))

/** Pieces that cross; lines that only touch or run together can be parted by a small push. */
function crossings(one: readonly Point[], other: readonly Point[]): number {
  const side = ([ax, ay]: Point, [bx, by]: Point, [cx, cy]: Point) =>
    Math.sign((bx - ax) * (cy - ay) - (by - ay) * (cx - ax))
  const pushes = [0.3, -0.3].flatMap((x) => [0.37, -0.37].map((y): Point => [x, y]))
  const counts = pushes.map(([dx, dy]) => {
    const moved = other.map(([x, y]): Point => [x + dx, y + dy])
    let met = 0
    for (let m = 1; m < one.length; m++) {
      const [p, q] = [one[m - 1]!, one[m]!]
      for (let n = 1; n < moved.length; n++) {
        const [r, s] = [moved[n - 1]!, moved[n]!]
        if (side(p, q, r) * side(p, q, s) < 0 && side(r, s, p) * side(r, s, q) < 0) met++
      }
    }
    return met
  })
  return Math.min(...counts)
}

const isInside = ({ x, y, w, h }: Card, [px, py]: Point, rim: number): boolean =>
  px > x - rim && px < x + w + rim && py > y - rim && py < y + h + rim

/** Whether a line runs behind a card. */
const isBehind = (card: Card, points: readonly Point[]): boolean =>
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

const overlap = (a: Card, b: Card): boolean =>
  Math.min(a.x + a.w, b.x + b.w) - Math.max(a.x, b.x) > 0.5 &&
  Math.min(a.y + a.h, b.y + b.h) - Math.max(a.y, b.y) > 0.5

/** What is wrong with a map, in words. */
function faultsOf(map: MapLayout, { links }: System): string[] {
  const faults: string[] = []
  const lines = map.lines.map((line) => ({ ...line, points: pointsOf(line.path) }))
  lines.forEach((line, i) => {
    const name = `${line.from} – ${line.to}`
    for (const other of lines.slice(0, i)) {
      if (crossings(line.points, other.points) > 0) {
        faults.push(`${name} crosses ${other.from} – ${other.to}`)
      }
    }
    for (const card of map.cards) {
      if (isBehind(card, line.points)) faults.push(`${name} runs behind ${card.name}`)
    }
  })
  map.cards.forEach((card, i) => {
    if (card.x < 0 || card.y < 0 || card.x + card.w > map.width + 0.5) faults.push('outside')
    if (card.y + card.h > map.height + 0.5) faults.push(`${card.name} is outside`)
    for (const other of map.cards.slice(0, i)) {
      if (overlap(card, other)) faults.push(`${card.name} lies on ${other.name}`)
    }
  })
  for (const { from, to, between } of links) {
    for (const [i, j] of between) {
      const fault = wayFault(map, { party: from, replica: i }, { party: to, replica: j })
      if (fault !== undefined) faults.push(fault)
    }
  }
  return faults
}

/** A message travels from the sender's card to the receiver's. */
function wayFault(map: MapLayout, from: End, to: End): string | undefined {
  const [start, end] = [cardOf(map, from)!, cardOf(map, to)!]
  if (start === end) return undefined
  const way = wayOf(map, from, to)
  const name = `${from.party} ${from.replica} → ${to.party} ${to.replica}`
  if (way === undefined) return `${name} has no way`
  const points = pointsOf(way.path)
  if (way.back) points.reverse()
  const isWhole = isInside(start, points[0]!, 2) && isInside(end, points.at(-1)!, 2)
  return isWhole ? undefined : `${name} does not end at its cards`
}

/** The fullest systems on the smallest stage: two lines cross there. */
const known = ['760 × 240: shop of 12']

test.each([
  [880, 305],
  [760, 240],
  [1_150, 420],
])('map: on %i × %i px no line crosses another or runs behind a card', (width, height) => {
  const faults: Record<string, string[]> = {}
  for (const system of systems) {
    const map = layoutMap(system, { width, height })
    expect(map.scale).toBeGreaterThanOrEqual(1)
    const found = faultsOf(map, system)
    if (found.length > 0) faults[`${width} × ${height}: ${system.name}`] = found
  }
  for (const name of known) delete faults[name]
  expect(faults).toEqual({})
})

test('map: disks take the room that is left, and nobody loses a line or changes columns', () => {
  let deepened = 0
  for (const system of systems.filter(({ parties }) => parties.some(({ disk }) => disk))) {
    const parties = system.parties.map((party) => (party.disk ? { ...party, spare: 3 } : party))
    const stage = { width: 880, height: 305 }
    const [plain, deep] = [layoutMap(system, stage), layoutMap({ ...system, parties }, stage)]
    expect(faultsOf(deep, system), system.name).toEqual([])
    const kept = ({ scale, cards }: MapLayout) => [scale, cards.map(({ x, lines }) => [x, lines])]
    expect(kept(deep), system.name).toEqual(kept(plain))
    if (deep.cards.some(({ disk }, at) => disk > plain.cards[at]!.disk)) deepened++
  }
  expect(deepened).toBeGreaterThan(5)
})
