/** All links between lanes, and what cuts them. */
import type { LinkSpec } from '../../sdk/orrery.d.ts'
import type { Lane } from '../../trace/format.ts'
import { isNamed, placePrefix } from '../../trace/target-names.ts'
import type { Random } from '../random.ts'
import { SteadyLinks } from './constant-latency-links.ts'
import { Link, type LinkFault } from './link.ts'
import { LinkModel } from './link-model.ts'
import { type Cut, type Decision, mergedCuts, type Over } from './retransmission.ts'

/** A partition: the names of its two sides, and from when to when, µs. */
export interface NamedCut extends Cut {
  readonly a: string
  readonly b: string
}

/** A fault as the lab names it, by lane or service name. */
export interface NamedLinkFault extends LinkFault {
  readonly from: string
  readonly to: string
}

/** All links of a run, made when first used. */
export class Network {
  readonly #specs: readonly LinkSpec[]
  readonly #faults: readonly NamedLinkFault[]
  readonly #cuts: readonly NamedCut[]
  readonly #lanes: readonly Lane[]
  readonly #random: Random
  readonly #models = new Map<LinkSpec | null, LinkModel>()
  readonly #decision: Decision = { arrival: 0, leaves: 0, second: -1, brokenAt: -1, why: '' }
  readonly #steady: SteadyLinks
  /** All others, by sender and receiver. */
  readonly #links: (Link | undefined)[][] = []

  constructor(
    specs: readonly LinkSpec[],
    faults: readonly NamedLinkFault[],
    cuts: readonly NamedCut[],
    lanes: readonly Lane[],
    random: Random,
  ) {
    this.#specs = specs
    this.#faults = faults
    this.#cuts = cuts
    this.#lanes = lanes
    this.#random = random
    const troubles = [
      ...faults.map(({ from, to }) => [from, to] as const),
      ...cuts.map(({ a, b }) => [a, b] as const),
    ]
    const latencyOf = (a: Lane, b: Lane) => this.#modelFor(a, b).steadyUs
    this.#steady = new SteadyLinks(lanes, specs, troubles, latencyOf)
  }

  /** Decides about one message; the answer is good until the next one. */
  send(now: number, from: number, to: number, over: Over, bytes: number): Decision {
    const us = this.#steady.latencyUs(from, to)
    if (us < 0) return this.link(from, to).send(now, over, bytes, this.#random, this.#decision)
    this.#steady.count(from, to)
    return this.#undisturbed(now, us)
  }

  /**
   * When the other end learns of something that is no message, as the end of a process is none, µs:
   * by being told, or by hearing nothing for too long.
   */
  news(now: number, from: number, to: number): Decision {
    const us = this.#steady.latencyUs(from, to)
    if (us < 0) return this.link(from, to).tell(now, this.#random, this.#decision)
    return this.#undisturbed(now, us)
  }

  #undisturbed(now: number, us: number): Decision {
    const decision = this.#decision
    decision.arrival = now + us
    decision.leaves = now
    decision.second = -1
    decision.brokenAt = -1
    decision.why = ''
    return decision
  }

  /** Reliable and at once: but for faults and cuts nothing to decide. */
  isPlain(from: number, to: number): boolean {
    const us = this.#steady.latencyUs(from, to)
    return us < 0 ? this.link(from, to).plain : us === 0
  }

  /** True where the next message needs no decision at all, which counts it as sent. */
  passes(now: number, from: number, to: number): boolean {
    if (this.#steady.latencyUs(from, to) < 0) return this.link(from, to).passes(now)
    this.#steady.count(from, to)
    return true
  }

  /** Nobody will ask how many messages went over a link that nothing can befall. */
  stopCounting(): void {
    this.#steady.isCounting = false
  }

  /** Messages sent from one lane to another. */
  sent(from: number, to: number): number {
    return this.#steady.sent(from, to) + (this.#links[from]?.[to]?.sent ?? 0)
  }

  /** The direction between two lanes, where something can happen on it. */
  link(from: number, to: number): Link {
    const known = this.#links[from]?.[to]
    if (known !== undefined) return known
    const a = this.#lanes[from]!
    const b = this.#lanes[to]!
    const faults = this.#faults.filter((fault) => isNamed(fault.from, a) && isNamed(fault.to, b))
    const cuts = mergedCuts(this.#cuts.filter((cut) => isBetween(cut, a, b)))
    const isShared = a.kind === 'broker' || b.kind === 'broker'
    const link = new Link(this.#modelFor(a, b), faults, cuts, isShared)
    while (this.#links.length <= from) this.#links.push([])
    const row = this.#links[from]!
    while (row.length < to) row.push(undefined)
    row[to] = link
    return link
  }

  /** Links that were used: the lanes at their ends, and how many messages they carried. */
  used(): { from: number; to: number; sent: number }[] {
    const lanes = [...this.#lanes.keys()]
    return lanes.flatMap((from) =>
      lanes.flatMap((to) => {
        const sent = this.sent(from, to)
        return sent === 0 ? [] : { from, to, sent }
      }),
    )
  }

  /** The link faults that were applied to a message. */
  appliedFaults(): LinkFault[] {
    return this.#links.flat().flatMap((link) => link?.appliedFaults() ?? [])
  }

  /** Whether a partition has a participant on each side, among those that have existed so far. */
  separates(sides: Pick<NamedCut, 'a' | 'b'>): boolean {
    const named = (name: string) =>
      this.#lanes.filter((lane, index) => index > 0 && isNamed(name, lane))
    const others = named(sides.b)
    return named(sides.a).some((one) => others.some((other) => isBetween(sides, one, other)))
  }

  #modelFor(a: Lane, b: Lane): LinkModel {
    const spec = this.#specFor(a, b)
    const model = this.#models.get(spec) ?? new LinkModel(spec)
    this.#models.set(spec, model)
    return model
  }

  /** The last spec that matches; what is written for names beats places, and these `*`. */
  #specFor(a: Lane, b: Lane): LinkSpec | null {
    let best: LinkSpec | null = null
    let bestRank = -1
    for (const spec of this.#specs) {
      const there = isNamed(spec.from, a) && isNamed(spec.to, b)
      const back = spec.bothWays !== false && isNamed(spec.from, b) && isNamed(spec.to, a)
      if (!there && !back) continue
      const rank = rankOf(spec.from) + rankOf(spec.to)
      if (rank < bestRank) continue
      best = spec
      bestRank = rank
    }
    return best
  }
}

/** A name says more than a place, and a place more than `*`. */
function rankOf(name: string): number {
  if (name === '*') return 0
  return name.startsWith(placePrefix) ? 1 : 2
}

function isBetween({ a, b }: Pick<NamedCut, 'a' | 'b'>, from: Lane, to: Lane): boolean {
  if (from.name === to.name) return false
  // Who is cut off with their place is not cut off from it.
  const place = [a, b].find((name) => name.startsWith(placePrefix))
  if (place !== undefined && isNamed(place, from) && isNamed(place, to)) return false
  return (isNamed(a, from) && isNamed(b, to)) || (isNamed(a, to) && isNamed(b, from))
}
