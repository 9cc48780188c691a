/** One direction of a link: how long a message takes, and what befalls it on its way. */

import type { Random } from '../random.ts'
import type { LinkModel } from './link-model.ts'
import { type Cut, type Decision, type Over, Transmission } from './retransmission.ts'

/** One fault bound to the n-th message of a link, counted from 1. */
export interface LinkFault {
  readonly kind: 'drop' | 'duplicate' | 'delay' | 'deliver'
  readonly nth: number
  readonly byUs: number
}

/** By number; that a message is delivered wins, else the first there is. */
type Faults = ReadonlyMap<number, LinkFault>
const noFaults: Faults = new Map()

function byNumber(faults: readonly LinkFault[]): Faults {
  if (faults.length === 0) return noFaults
  const numbered = new Map<number, LinkFault>()
  for (const fault of faults) {
    if (fault.kind === 'deliver' || !numbered.has(fault.nth)) numbered.set(fault.nth, fault)
  }
  return numbered
}

/** Where nothing is ever sent again there is nothing to remember: one for all such links. */
const clear = new Transmission([], 0, false)

/**
 * One direction between two lanes, as it is now. Two thousand machines have a million of them, so
 * what is alike is shared.
 */
export class Link {
  readonly transmission: Transmission
  readonly #model: LinkModel
  readonly #faults: Faults
  /** Messages sent so far, those lost included; news that is no message is not counted. */
  sent = 0
  #lastArrival = 0
  #busyUntil = 0

  /** `isShared`: its messages go over one connection; else each call has its own. */
  constructor(
    model: LinkModel,
    faults: readonly LinkFault[],
    cuts: readonly Cut[] = [],
    isShared = false,
  ) {
    this.#model = model
    const isClear = cuts.length === 0 && model.loss === 0 && !isShared
    this.transmission = isClear ? clear : new Transmission(cuts, model.loss, isShared)
    this.#faults = byNumber(faults)
  }

  /** Reliable and at once: but for faults and cuts nothing to decide. */
  get plain(): boolean {
    return this.#model.plain
  }

  /**
   * Decides about one message of `bytes` sent at `now`: the arrival times (none: lost; two:
   * duplicated), virtual µs. `why` says what befell it.
   */
  send(now: number, over: Over, bytes: number, random: Random, out: Decision): Decision {
    const nth = ++this.sent
    const fault = this.#faults.size === 0 ? undefined : this.#faults.get(nth)
    return this.#decide(now, over, bytes, random, out, fault)
  }

  /**
   * True where the next message needs no decision at all, which counts it as sent. A fault about
   * another message must not change how this one goes, so only its own matters.
   */
  passes(now: number): boolean {
    if (!this.transmission.isClear(now) && this.transmission.cutAt(now) !== null) return false
    if (this.#faults.has(this.sent + 1)) return false
    this.sent++
    return true
  }

  /** The faults whose message has been sent. Only one fault applies to each message. */
  appliedFaults(): LinkFault[] {
    return [...this.#faults.values()].filter(({ nth }) => nth <= this.sent)
  }

  /** As {@link send}, for news that is no message: it is not counted, and no fault is about it. */
  tell(now: number, random: Random, out: Decision): Decision {
    return this.#decide(now, 'open', 0, random, out, undefined)
  }

  #decide(
    now: number,
    over: Over,
    bytes: number,
    random: Random,
    out: Decision,
    fault: LinkFault | undefined,
  ): Decision {
    out.why = ''
    out.leaves = now
    out.second = -1
    out.brokenAt = -1
    // Where nothing is cut, a plain link costs these comparisons.
    const isClear = this.transmission.isClear(now)
    if (this.#model.plain && isClear && fault === undefined) {
      out.arrival = now
      return out
    }
    const isSure = fault?.kind === 'deliver'
    let leaves = now
    if ((!isClear || this.#model.loss > 0) && fault?.kind !== 'drop') {
      leaves = this.transmission.send(now, over, random, isSure, out)
      if (isSure) {
        // It drew as if it were not, so that what follows is dealt the same.
        leaves = now
        out.why = ''
        out.brokenAt = -1
      } else if (leaves < 0) {
        out.arrival = -1
        out.leaves = Number.POSITIVE_INFINITY
        return out
      }
    }
    out.leaves = leaves
    const sentAt = this.#model.bytesPerUs > 0 ? this.#queued(now, bytes) + leaves - now : leaves
    const arrival = sentAt + this.#draw(random)
    const isAlone = leaves > now && !this.transmission.isShared
    out.arrival = isAlone ? arrival : this.#inOrder(arrival, random)
    return this.#model.simple && fault === undefined ? out : this.#disturbed(random, out, fault)
  }

  /** What befalls a message that has left, besides being late. */
  #disturbed(random: Random, out: Decision, fault: LinkFault | undefined): Decision {
    if (fault?.kind === 'drop') {
      out.arrival = -1
      out.why = `fault: message ${fault.nth} of this link`
      return out
    }
    if (fault?.kind === 'delay') {
      out.arrival += fault.byUs
      out.why = `fault: delayed by ${fault.byUs / 1000} ms`
    }
    // No draw where nothing is decided: a fault must not reshuffle what comes before it.
    const isTwin = this.#model.duplication > 0 && random.chance(this.#model.duplication)
    if (fault?.kind === 'duplicate' || (isTwin && fault?.kind !== 'deliver')) {
      out.second = out.arrival + this.#draw(random)
      out.why = 'duplicated by the network'
    }
    return out
  }

  #draw(random: Random): number {
    const { low, spread, mean } = this.#model
    if (mean > 0) return random.exponentialInteger(mean)
    return spread === 0 ? low : low + random.below(spread + 1)
  }

  /** A connection keeps its order, except for the share that `reordering` lets overtake. */
  #inOrder(arrival: number, random: Random): number {
    const { reordering } = this.#model
    if (reordering > 0 && random.chance(reordering)) return arrival
    if (arrival < this.#lastArrival) return this.#lastArrival
    this.#lastArrival = arrival
    return arrival
  }

  /** When a message has left, behind those before it. */
  #queued(now: number, bytes: number): number {
    this.#busyUntil = Math.max(now, this.#busyUntil) + Math.ceil(bytes / this.#model.bytesPerUs)
    return this.#busyUntil
  }
}
