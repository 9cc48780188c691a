/**
 * Finds the best plan: columns follow the flow of messages, then one party at a time is tried
 * elsewhere.
 */

import { price } from './constants.ts'
import { layersOf, untangled } from './crossing-reduction.ts'
import { type Choices, type Graph, graphOf, isApart, type Stand, type Tie } from './graph.ts'
import { type Plan, place } from './positions.ts'
import type { Stage, System } from './system.ts'

/** The cheapest plan on a stage. */
export function searched(system: System, stage: Stage): Plan {
  let best: Plan | undefined
  for (const choices of choicesFor(system)) {
    const graph = graphOf(system, choices)
    // Replicas with a line each: a few lines tell who calls whom, many tell nothing.
    if (!choices.merged && graph.loose && graph.ties.length > 14) continue
    const found = climbed(graph, stage)
    if (best === undefined || found.cost < best.cost - 1e-6) best = found
  }
  return best!
}

function choicesFor({ parties, links }: System): Choices[] {
  const queues = parties.filter(({ kind }) => kind === 'queue').length
  const isFew = parties.some(({ replicas = 1 }) => replicas > 1 && replicas <= 6)
  const brokers = queues > 5 ? [true] : queues > 1 ? [false, true] : [false]
  return brokers.flatMap((oneBroker) =>
    (isFew ? [6, 1] : [6]).flatMap((most) =>
      [true, false].flatMap((above) =>
        (parties.some((party) => isApart(party, links, most)) ? [false, true] : [false]).map(
          (merged) => ({ oneBroker, most, above, merged }),
        ),
      ),
    ),
  )
}

/** Column of each party. */
type Ranks = ReadonlyMap<string, number>

function climbed(graph: Graph, stage: Stage): Plan {
  const busy = busyPart(graph)
  const idle = graph.groups.filter((id) => !busy.groups.includes(id))
  let best: Plan | undefined
  for (const startOf of [longest, nearest, evenly]) {
    // The last is worth its time only where lines still cross.
    if (startOf === evenly && best?.why.crossing === 0) break
    let found = improved(busy, startOf(busy), busy.groups, stage)
    if (idle.length > 0) {
      // Who has nothing to do stands at the end, and goes elsewhere only for want of room.
      const end = Math.max(...found.ranks.values())
      const all = new Map([...found.ranks, ...idle.map((id): [string, number] => [id, end])])
      found = improved(graph, all, idle, stage)
    }
    if (best === undefined || found.plan.cost < best.cost - 1e-6) best = found.plan
  }
  return best!
}

/** What messages reach; everything if there are none. */
function busyPart(graph: Graph): Graph {
  const met = new Set(graph.ties.flatMap(({ a, b }) => [a.party.id, b.party.id]))
  for (const { party, riders } of graph.stands) if (riders.length > 0) met.add(party.id)
  if (met.size === 0) return graph
  return {
    ...graph,
    stands: graph.stands.filter(({ party }) => met.has(party.id)),
    groups: graph.groups.filter((id) => met.has(id)),
  }
}

/** How many plans are tried: each takes longer the more cards and lines there are. */
const triesFor = ({ stands, ties }: Graph): number =>
  Math.ceil(100_000_000 / (stands.length + ties.length) ** 3)

/** Tries each of these parties in every column, as long as that helps and is worth its time. */
function improved(
  graph: Graph,
  start: Ranks,
  parties: readonly string[],
  stage: Stage,
): { readonly plan: Plan; readonly ranks: Ranks } {
  let ranks = start
  let plan = planned(graph, ranks, stage)!
  let left = triesFor(graph)
  for (let isBetter = true, sweeps = 0; isBetter && sweeps < 6; sweeps++) {
    isBetter = false
    for (const party of parties) {
      const last = Math.max(...ranks.values())
      for (let rank = -1; rank <= last + 1 && left > 0; rank++) {
        if (rank === ranks.get(party)) continue
        left--
        const next = new Map(ranks).set(party, rank)
        const tried = planned(graph, next, stage, plan.cost - 1e-6)
        if (tried === undefined) continue
        const least = Math.min(...next.values())
        plan = tried
        ranks = new Map([...next].map(([id, n]) => [id, n - least]))
        isBetter = true
      }
    }
  }
  return { plan, ranks }
}

/** As far from the start as messages come. */
function longest({ groups, ties }: Graph): Ranks {
  const ranks = new Map(groups.map((id) => [id, 0]))
  const isForwards = ({ a, b }: Tie) => groups.indexOf(a.party.id) < groups.indexOf(b.party.id)
  for (const _ of groups) {
    for (const tie of ties) {
      const [from, to] = isForwards(tie) ? [tie.a, tie.b] : [tie.b, tie.a]
      const next = Math.max(ranks.get(to.party.id)!, ranks.get(from.party.id)! + 1)
      ranks.set(to.party.id, next)
    }
  }
  return ranks
}

/** As near to who is called by nobody as a message can come. */
function nearest({ groups, ties }: Graph): Ranks {
  const called = new Set(ties.map(({ b }) => b.party.id))
  const ranks = new Map(groups.filter((id) => !called.has(id)).map((id) => [id, 0]))
  if (ranks.size === 0) ranks.set(groups[0]!, 0)
  for (let depth = 0; depth < groups.length; depth++) {
    for (const { a, b } of ties) {
      if (ranks.get(a.party.id) === depth && !ranks.has(b.party.id)) {
        ranks.set(b.party.id, depth + 1)
      }
    }
  }
  for (const id of groups) if (!ranks.has(id)) ranks.set(id, 1)
  return ranks
}

/** In the order of first messages, as many in each of five columns. */
const evenly = ({ groups }: Graph): Ranks =>
  new Map(groups.map((id, i) => [id, Math.floor((i * 5) / groups.length)]))

/** The best plan for these columns, if it costs less than `limit`. */
function planned(
  graph: Graph,
  ranks: Ranks,
  stage: Stage,
  limit = Number.POSITIVE_INFINITY,
): Plan | undefined {
  const used = [...new Set(ranks.values())].sort((a, b) => a - b)
  const rankOf = ({ party }: Stand) => used.indexOf(ranks.get(party.id)!)
  // Most columns are too dear before anything is placed.
  let least = graph.fixed
  for (const { a, b, back } of graph.ties) {
    const span = rankOf(b) - rankOf(a)
    if (span === 0) least += price.beside
    else least += (Math.abs(span) - 1) * price.slot + (span < 0 && !back ? price.backwards : 0)
  }
  if (least >= limit) return undefined
  const layers = untangled(layersOf(graph, rankOf))
  let best: Plan | undefined
  for (let columns = Math.ceil(layers.length / 2); columns <= layers.length; columns++) {
    const below = Math.min(limit, best === undefined ? limit : best.cost - 1e-6)
    best = place(graph, layers, stage, columns, below) ?? best
  }
  return best !== undefined && best.cost < limit ? best : undefined
}
