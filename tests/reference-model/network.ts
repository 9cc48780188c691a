/**
 * The reference model's network, with one latency range for all links, partitions, and message
 * faults.
 */

import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import type { SeededRandom } from '../../app/simulation/engine/random.ts'
import type { RandomProgram } from './program.ts'
import type { ReferenceSimulator } from './simulator.ts'

type Partition = Extract<Fault, { kind: 'partition' }>

/** Whether a message uses a new connection, an open one, or one that is waiting to open. */
type ConnectionMode = 'new' | 'open' | 'awaited'

/** The arrival times of a message, or the time at which its connection breaks. */
export interface ReferenceSendOutcome {
  readonly arrivals: readonly number[]
  /** The time at which the message gets through, or Infinity if it never does. */
  readonly leaves: number
  /** −1 if the connection does not break. */
  readonly brokenAt: number
}

/** The offsets of the transmission attempts in µs. The connection breaks if all of them fail. */
const attemptOffsetsUs = [0, 200_000, 600_000, 1_400_000, 3_000_000]
/** An idle connection breaks after the same time. */
export const referenceConnectionTimeoutUs = 3_000_000

/** A fault target names either an instance or a whole service. */
const matchesTarget = (name: string, lane: string) => name === lane || name === lane.split('#')[0]

export class ReferenceNetwork {
  readonly #run: ReferenceSimulator
  readonly #program: RandomProgram
  readonly #random: SeededRandom
  readonly #lastArrival = new Map<string, number>()
  /** On a link to or from the broker, all messages wait behind a retransmitted one. */
  readonly #clearAt = new Map<string, number>()
  readonly #sent = new Map<string, number>()

  constructor(run: ReferenceSimulator, program: RandomProgram, random: SeededRandom) {
    this.#run = run
    this.#program = program
    this.#random = random
  }

  /** Computes the outcome of a message that is sent now. */
  send(from: string, to: string, name: string, mode: ConnectionMode): ReferenceSendOutcome {
    const run = this.#run
    const link = `${from} ${to}`
    const nth = (this.#sent.get(link) ?? 0) + 1
    this.#sent.set(link, nth)
    const fault = this.#program.faults.find(
      (candidate) =>
        'nth' in candidate &&
        'from' in candidate &&
        candidate.nth === nth &&
        matchesTarget(candidate.from, from) &&
        matchesTarget(candidate.to, to),
    )
    if (fault?.kind === 'drop') {
      this.#arrival(from, to, run.now)
      run.write('drop', from, name)
      return { arrivals: [], leaves: run.now, brokenAt: -1 }
    }
    const isLate =
      run.now < (this.#clearAt.get(link) ?? 0) || this.findPartition(from, to, run.now) !== null
    const leaves = this.#getDepartureTime(from, to, mode)
    if (typeof leaves !== 'number') {
      run.write('delay', from, name)
      if (mode !== 'new') run.at(leaves.brokenAt, null, () => run.write('drop', from, name))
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

  /** Returns when a notification sent now arrives, or when its connection times out. */
  sendNotification(from: string, to: string): { at: number; isBroken: boolean } {
    const leaves = this.#getDepartureTime(from, to, 'open')
    return typeof leaves === 'number'
      ? { at: this.#arrival(from, to, leaves), isBroken: false }
      : { at: leaves.brokenAt, isBroken: true }
  }

  /** Adds jitter but preserves the link's order. Retransmitted RPC messages are exempt. */
  #arrival(from: string, to: string, leaves: number): number {
    const link = `${from} ${to}`
    const time = leaves + this.#latency()
    if (leaves > this.#run.now && !isShared(from, to)) return time
    const inOrder = Math.max(time, this.#lastArrival.get(link) ?? 0)
    this.#lastArrival.set(link, inOrder)
    return inOrder
  }

  #getDepartureTime(from: string, to: string, mode: ConnectionMode): number | ReferenceSendOutcome {
    const { now } = this.#run
    const cut = this.findPartition(from, to, now)
    if (cut !== null && mode === 'awaited') return cut.until
    if (cut !== null && mode === 'open' && cut.until - cut.from > referenceConnectionTimeoutUs)
      return createBrokenOutcome(Math.max(now, cut.from + referenceConnectionTimeoutUs))
    const link = `${from} ${to}`
    const first = isShared(from, to) ? Math.max(now, this.#clearAt.get(link) ?? 0) : now
    const after = attemptOffsetsUs.find((us) => this.findPartition(from, to, first + us) === null)
    if (after === undefined) return createBrokenOutcome(first + referenceConnectionTimeoutUs)
    if (isShared(from, to)) this.#clearAt.set(link, first + after)
    return first + after
  }

  #latency(): number {
    const [low, high] = this.#program.latencyMs
    const spread = (high - low) * 1000
    return low * 1000 + (spread === 0 ? 0 : this.#random.below(spread + 1))
  }

  /** Returns the merged partition interval that contains a time, or null. */
  findPartition(from: string, to: string, at: number): { from: number; until: number } | null {
    if (from === to) return null
    const cuts = this.#program.faults.flatMap((candidate) =>
      candidate.kind === 'partition' &&
      ((matchesTarget(candidate.a, from) && matchesTarget(candidate.b, to)) ||
        (matchesTarget(candidate.a, to) && matchesTarget(candidate.b, from)))
        ? [{ from: candidate.fromMs * 1000, until: candidate.untilMs * 1000 }]
        : [],
    )
    const isCut = (time: number) => cuts.some((cut) => time >= cut.from && time < cut.until)
    if (!isCut(at)) return null
    // Extend the interval over every partition that it touches.
    const merged = { from: at, until: at }
    for (let grew = true; grew;) {
      grew = false
      for (const cut of cuts) {
        if (cut.from > merged.until || cut.until < merged.from) continue
        if (cut.from >= merged.from && cut.until <= merged.until) continue
        merged.from = Math.min(merged.from, cut.from)
        merged.until = Math.max(merged.until, cut.until)
        grew = true
      }
    }
    return merged
  }

  /** Whether a partition that starts at `begun` outlasts the connection timeout. */
  breaks(from: string, to: string, begun: number): boolean {
    const cut = this.findPartition(from, to, begun)
    return cut !== null && cut.from === begun && cut.until - cut.from > referenceConnectionTimeoutUs
  }

  /** Records the event for the first instance on side `a` of the partition. */
  recordPartitionEvent(kind: string, { a }: Partition): void {
    this.#run.write(kind, this.#run.replicas.get(a)![0]!.name)
  }
}

const createBrokenOutcome = (at: number): ReferenceSendOutcome => ({
  arrivals: [],
  leaves: Number.POSITIVE_INFINITY,
  brokenAt: at,
})
const isShared = (from: string, to: string) => from === 'broker' || to === 'broker'
