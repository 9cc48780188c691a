/** Who gets a card of their own, who shares one, and who rides on whose. */
import { price } from './constants.ts'
import type { Link, Party, System } from './system.ts'

/** A party as it is drawn: the broker may stand for all its queues. */
export interface Shown extends Party {
  readonly topics?: readonly Party[]
}

/** A card, or a stack of them, that is placed as one. */
export interface Stand {
  readonly index: number
  readonly party: Shown
  /** Its replica's number; 0 stands for all. */
  readonly replica: number
  /** Cards of equal replicas, one above the other. */
  readonly stacked: number
  /** Replicas drawn as numbered chips inside, 0 for none. */
  readonly chips: number
  /** Loads that stand on it. */
  readonly riders: Stand[]
  /** Its replicas talk among themselves. */
  mesh: boolean
}

/** A line between two cards; `back`: they call each other. */
export interface Tie {
  readonly a: Stand
  readonly b: Stand
  back: boolean
}

/** What is to be placed. */
export interface Graph {
  readonly stands: readonly Stand[]
  readonly ties: readonly Tie[]
  /** Ids of the parties that are placed, in their order. */
  readonly groups: readonly string[]
  /** What these choices cost, wherever the cards come to stand. */
  readonly fixed: number
  /** Replicas have cards of their own, with callers of their own. */
  readonly loose: boolean
}

/** What may be decided one way or the other. */
export interface Choices {
  /** Most replicas that get a card each. */
  readonly most: number
  readonly oneBroker: boolean
  /** Loads stand on the card they call. */
  readonly above: boolean
  /** Replicas are drawn as equals though their callers differ. */
  readonly merged: boolean
}

/** The cards and lines of a system. */
export function graphOf({ parties, links }: System, choices: Choices): Graph {
  const { most, oneBroker, above, merged } = choices
  const queues = parties.filter(({ kind }) => kind === 'queue')
  const broker: Shown = {
    id: 'broker',
    name: 'broker',
    kind: 'queue',
    lines: queues.length,
    topics: queues,
  }
  const homes = new Map(
    parties.map((party): [string, Shown] => [
      party.id,
      oneBroker && party.kind === 'queue' ? broker : party,
    ]),
  )
  const shown = [...new Set(homes.values())]
  const apart = new Set(
    merged ? [] : shown.filter((party) => isApart(party, links, most)).map(({ id }) => id),
  )
  const stands: Stand[] = []
  for (const party of shown) {
    stands.push(...standsOf(party, stands.length, apart.has(party.id) ? 'loose' : most))
  }
  const ties = tiesOf(links, homes, (party, replica) =>
    stands.find((stand) => stand.party === party && (stand.replica || replica) === replica),
  )
  const riding = above ? ridersOf(stands, ties) : new Map<Stand, Tie>()
  const ridden = new Set(riding.values())
  const standing = stands.filter((stand) => !riding.has(stand))
  // Replicas that show values of their own lose more when one card stands for all.
  const grouped = parties
    .filter(({ replicas = 1 }) => replicas > most && replicas <= 6)
    .reduce((total, { lines = 0 }) => total + price.grouped * (lines > 1 ? 2.5 : 1), 0)
  return {
    stands: standing,
    ties: ties.filter((tie) => !ridden.has(tie)),
    groups: [...new Set(standing.map(({ party }) => party.id))],
    fixed:
      grouped +
      (oneBroker ? price.oneBroker : 0) +
      (above ? 0 : price.loadsLeft) +
      (merged ? price.merged : 0),
    loose: apart.size > 0,
  }
}

function standsOf(party: Shown, first: number, most: number | 'loose'): Stand[] {
  const stand = (replica: number, stacked: number, chips: number): Stand => ({
    index: first + Math.max(0, replica - 1),
    party,
    replica,
    stacked,
    chips,
    riders: [],
    mesh: false,
  })
  const { replicas = 1 } = party
  if (most === 'loose') return Array.from({ length: replicas }, (_, i) => stand(i + 1, 1, 0))
  return [replicas > most ? stand(0, 1, replicas) : stand(0, replicas, 0)]
}

function tiesOf(
  links: readonly Link[],
  homes: ReadonlyMap<string, Shown>,
  standAt: (party: Shown, replica: number) => Stand | undefined,
): Tie[] {
  const ties = new Map<string, Tie>()
  for (const { from, to, between } of links) {
    const [one, other] = [homes.get(from), homes.get(to)]
    if (one === undefined || other === undefined) continue
    for (const [i, j] of between) {
      const [a, b] = [standAt(one, i), standAt(other, j)]
      if (a === undefined || b === undefined || (one === other && one.kind === 'queue')) continue
      if (one === other) {
        for (const stand of [a, b]) stand.mesh = stand.chips === 0
        continue
      }
      const turned = ties.get(`${b.index} ${a.index}`)
      if (turned !== undefined) turned.back = true
      else if (!ties.has(`${a.index} ${b.index}`)) {
        ties.set(`${a.index} ${b.index}`, { a, b, back: false })
      }
    }
  }
  return [...ties.values()]
}

/** Loads that call one card only ride on it: their arrow then meets nothing. */
function ridersOf(stands: readonly Stand[], ties: readonly Tie[]): Map<Stand, Tie> {
  const riding = new Map<Stand, Tie>()
  for (const stand of stands) {
    if (stand.party.kind !== 'load') continue
    const [tie, ...more] = ties.filter(({ a, b }) => a === stand || b === stand)
    if (tie === undefined || more.length > 0 || tie.a !== stand) continue
    tie.b.riders.push(stand)
    riding.set(stand, tie)
  }
  return riding
}

/** Its replicas have callers or callees that differ: each is a party of its own. */
export function isApart(
  { id, replicas = 1 }: Party,
  links: readonly Link[],
  most: number,
): boolean {
  if (replicas === 1 || replicas > most) return false
  const known = Array.from({ length: replicas }, () => new Set<string>())
  for (const { from, to, between } of links) {
    if (from === to || (from !== id && to !== id)) continue
    for (const [i, j] of between) {
      known[(from === id ? i : j) - 1]?.add(from === id ? `>${to} ${j}` : `<${from} ${i}`)
    }
  }
  const sets = known.filter(({ size }) => size > 0).map((set) => [...set].sort().join())
  return new Set(sets).size > 1
}
