/**
 * Links on which nothing can happen: every message takes the same time, and none is lost, doubled
 * or cut off. Nearly all are such, and two thousand machines have a million of them, so each is no
 * more than a number: how many messages it carried.
 */
import type { LinkSpec } from '../../sdk/orrery.d.ts'
import type { Lane } from '../../trace/format.ts'
import { isNamed } from '../../trace/target-names.ts'

/** What a lab says of two names at once: of a link, a fault or a cut. */
export type NamedPair = readonly [one: string, other: string]

/** The steady links of a run. */
export class SteadyLinks {
  readonly #lanes: readonly Lane[]
  readonly #latencyOf: (a: Lane, b: Lane) => number
  /** What may befall a message, by the names of who is at both ends. */
  readonly #troubles: readonly NamedPair[]
  /** Names that mean one instance of several. */
  readonly #single: readonly string[]
  readonly #groups = new Map<string, number>()
  /** Lane → its group: lanes that nothing tells apart. */
  readonly #groupOf: number[] = []
  /** Group → group → µs, or −1 where something can happen. */
  readonly #latencies: number[][] = []
  /** Sender → receiver → messages. */
  readonly #sent: Uint32Array[] = []
  /** False once nobody will ask any more. */
  isCounting = true

  /** `latencyOf` answers −1 where the lab lets chance decide. */
  constructor(
    lanes: readonly Lane[],
    specs: readonly LinkSpec[],
    troubles: readonly NamedPair[],
    latencyOf: (a: Lane, b: Lane) => number,
  ) {
    this.#lanes = lanes
    this.#latencyOf = latencyOf
    this.#troubles = troubles
    const names = [...troubles.flat(), ...specs.flatMap(({ from, to }) => [from, to])]
    this.#single = names.filter((name) => name.includes('#'))
  }

  /** How long a message takes between two lanes, µs; −1: it is no steady link. */
  latencyUs(from: number, to: number): number {
    const a = this.#groupOf[from] ?? this.#group(from)
    const b = this.#groupOf[to] ?? this.#group(to)
    return this.#latencies[a]![b] ?? this.#decide(a, b, from, to)
  }

  #group(lane: number): number {
    const { name, service, kind, place = '' } = this.#lanes[lane]!
    const isSingle = this.#single.some((one) => isNamed(one, this.#lanes[lane]!))
    const key = isSingle ? name : `${kind} ${service} ${place}`
    const group = this.#groups.get(key) ?? this.#groups.size
    this.#groups.set(key, group)
    this.#latencies[group] ??= []
    while (this.#groupOf.length < lane) this.#group(this.#groupOf.length)
    this.#groupOf[lane] = group
    return group
  }

  #decide(a: number, b: number, from: number, to: number): number {
    const [one, other] = [this.#lanes[from]!, this.#lanes[to]!]
    const isTroubled =
      one.kind === 'broker' ||
      other.kind === 'broker' ||
      this.#troubles.some(
        ([x, y]) =>
          (isNamed(x, one) && isNamed(y, other)) || (isNamed(x, other) && isNamed(y, one)),
      )
    const us = isTroubled ? -1 : this.#latencyOf(one, other)
    this.#latencies[a]![b] = us
    return us
  }

  /** Counts a message. */
  count(from: number, to: number): void {
    if (!this.isCounting) return
    const sent = this.#sent[from]
    if (sent !== undefined && to < sent.length) sent[to]!++
    else this.#begin(from)[to] = 1
  }

  #begin(from: number): Uint32Array {
    while (this.#sent.length <= from) this.#sent.push(new Uint32Array(0))
    // Room for those who join later, too.
    const larger = new Uint32Array(this.#lanes.length + 16)
    larger.set(this.#sent[from]!)
    this.#sent[from] = larger
    return larger
  }

  /** Messages carried from one lane to another. */
  sent(from: number, to: number): number {
    return this.#sent[from]?.[to] ?? 0
  }
}
