/** The reference's network: one latency for all links, partitions, faults of single messages. */
import type { Random } from '../../app/engine/random.ts'
import type { Fault } from '../../app/sdk/orrery.d.ts'
import type { Program } from './program.ts'
import type { Reference } from './simulator.ts'

type Partition = Extract<Fault, { kind: 'partition' }>

/** A connection made for this message, one that is there, or one that is still to come. */
type Over = 'new' | 'open' | 'awaited'

/** What became of a message: when it arrives, or when its connection is given up. */
export interface Fate {
  readonly arrivals: readonly number[]
  /** When it gets through; Infinity: never. */
  readonly leaves: number
  /** −1: nobody is told. */
  readonly brokenAt: number
}

/** A message is tried so long after it was sent, µs; without success its connection is given up. */
const tries = [0, 200_000, 600_000, 1_400_000, 3_000_000]
/** And so is one over which nobody tries anything. */
export const lastingUs = 3_000_000

/** A name in a fault means an instance, or all of a service. */
const means = (name: string, lane: string) => name === lane || name === lane.split('#')[0]

/** Says when messages arrive. */
export class Network {
  readonly #run: Reference
  readonly #program: Program
  readonly #random: Random
  readonly #lastArrival = new Map<string, number>()
  /** To or from the broker all wait for the one that is tried again. */
  readonly #clearAt = new Map<string, number>()
  readonly #sent = new Map<string, number>()

  constructor(run: Reference, program: Program, random: Random) {
    this.#run = run
    this.#program = program
    this.#random = random
  }

  /** What becomes of a message sent now. */
  carry(from: string, to: string, name: string, over: Over): Fate {
    const run = this.#run
    const link = `${from} ${to}`
    const nth = (this.#sent.get(link) ?? 0) + 1
    this.#sent.set(link, nth)
    const fault = this.#program.faults.find(
      (one) =>
        'nth' in one &&
        'from' in one &&
        one.nth === nth &&
        means(one.from, from) &&
        means(one.to, to),
    )
    if (fault?.kind === 'drop') {
      this.#arrival(from, to, run.now)
      run.write('drop', from, name)
      return { arrivals: [], leaves: run.now, brokenAt: -1 }
    }
    const isLate = run.now < (this.#clearAt.get(link) ?? 0) || this.cut(from, to, run.now) !== null
    const leaves = this.#leaves(from, to, over)
    if (typeof leaves !== 'number') {
      run.write('delay', from, name)
      if (over !== 'new') run.at(leaves.brokenAt, null, () => run.write('drop', from, name))
      return leaves
    }
    const time = this.#arrival(from, to, leaves)
    if (fault !== undefined || isLate) run.write(fault?.kind ?? 'delay', from, name)
    const brokenAt = -1
    if (fault?.kind === 'delay') return { arrivals: [time + fault.byMs * 1000], leaves, brokenAt }
    if (fault?.kind === 'duplicate')
      return { arrivals: [time, time + this.#latency()], leaves, brokenAt }
    return { arrivals: [time], leaves, brokenAt }
  }

  /** When news sent now is known: it has come, or nothing has for too long. */
  news(from: string, to: string): { at: number; isBroken: boolean } {
    const leaves = this.#leaves(from, to, 'open')
    return typeof leaves === 'number'
      ? { at: this.#arrival(from, to, leaves), isBroken: false }
      : { at: leaves.brokenAt, isBroken: true }
  }

  /** With jitter, but none overtakes another on its link; calls that were late do not count. */
  #arrival(from: string, to: string, leaves: number): number {
    const link = `${from} ${to}`
    const time = leaves + this.#latency()
    if (leaves > this.#run.now && !isShared(from, to)) return time
    const inOrder = Math.max(time, this.#lastArrival.get(link) ?? 0)
    this.#lastArrival.set(link, inOrder)
    return inOrder
  }

  #leaves(from: string, to: string, over: Over): number | Fate {
    const { now } = this.#run
    const cut = this.cut(from, to, now)
    if (cut !== null && over === 'awaited') return cut.until
    if (cut !== null && over === 'open' && cut.until - cut.from > lastingUs)
      return broken(Math.max(now, cut.from + lastingUs))
    const link = `${from} ${to}`
    const first = isShared(from, to) ? Math.max(now, this.#clearAt.get(link) ?? 0) : now
    const after = tries.find((us) => this.cut(from, to, first + us) === null)
    if (after === undefined) return broken(first + lastingUs)
    if (isShared(from, to)) this.#clearAt.set(link, first + after)
    return first + after
  }

  #latency(): number {
    const [low, high] = this.#program.latencyMs
    const spread = (high - low) * 1000
    return low * 1000 + (spread === 0 ? 0 : this.#random.below(spread + 1))
  }

  /** From when to when nothing passes, all partitions taken together; null if something does. */
  cut(from: string, to: string, at: number): { from: number; until: number } | null {
    if (from === to) return null
    const cuts = this.#program.faults.flatMap((one) =>
      one.kind === 'partition' &&
      ((means(one.a, from) && means(one.b, to)) || (means(one.a, to) && means(one.b, from)))
        ? [{ from: one.fromMs * 1000, until: one.untilMs * 1000 }]
        : [],
    )
    const isCut = (time: number) => cuts.some((cut) => time >= cut.from && time < cut.until)
    if (!isCut(at)) return null
    // Grows over whatever it meets.
    const whole = { from: at, until: at }
    for (let grew = true; grew; ) {
      grew = false
      for (const cut of cuts) {
        if (cut.from > whole.until || cut.until < whole.from) continue
        if (cut.from >= whole.from && cut.until <= whole.until) continue
        whole.from = Math.min(whole.from, cut.from)
        whole.until = Math.max(whole.until, cut.until)
        grew = true
      }
    }
    return whole
  }

  /** Does a cut that begins now last longer than connections do? */
  breaks(from: string, to: string, begun: number): boolean {
    const cut = this.cut(from, to, begun)
    return cut !== null && cut.from === begun && cut.until - cut.from > lastingUs
  }

  /** The row is of the first instance that is meant. */
  tell(what: string, { a }: Partition): void {
    this.#run.write(what, this.#run.places.get(a)![0]!.name)
  }
}

const broken = (at: number): Fate => ({
  arrivals: [],
  leaves: Number.POSITIVE_INFINITY,
  brokenAt: at,
})
const isShared = (from: string, to: string) => from === 'broker' || to === 'broker'
