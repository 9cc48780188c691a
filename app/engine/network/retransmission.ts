/**
 * What a connection makes of cuts and losses. What does not get through is sent again after 0.2 s,
 * and then after waits that double, as TCP does it; when nothing has got through for 3 s, both ends
 * give the connection up.
 */
import type { Random } from '../random.ts'

/** Nothing passes from `from` up to, not including, `until`: virtual µs. */
export interface Cut {
  readonly from: number
  readonly until: number
}

/**
 * What a message travels over. `own`: a connection made for it, as a call makes one. `open`: one
 * that is there already. `awaited`: one that is made as soon as nothing is cut.
 */
export type Over = 'own' | 'open' | 'awaited'

/** The outcome of `Link.send`; one object is reused. `arrival` −1: it does not arrive. */
export interface Decision {
  arrival: number
  /** When it gets through, for the first or another time of being sent, µs. */
  leaves: number
  /** Time of a second copy; −1 for none. */
  second: number
  /** When both ends give its connection up, and so know of it; −1: nobody is told. */
  brokenAt: number
  /** What befell it; '' for nothing. */
  why: string
}

const firstRetryUs = 200_000
/** The fourth try is the last; where nothing is sent, heartbeats find out as soon. */
export const givenUpAfterUs = 3_000_000

const never: Cut = { from: Number.POSITIVE_INFINITY, until: Number.POSITIVE_INFINITY }

/** Does this cut break the connections that it finds? */
export const isBreaking = ({ from, until }: Cut): boolean => until - from > givenUpAfterUs

/** Cuts in order, those that meet or overlap as one. */
export function mergedCuts(cuts: readonly Cut[]): readonly Cut[] {
  const merged: Cut[] = []
  for (const { from, until } of cuts.toSorted((a, b) => a.from - b.from)) {
    const last = merged.at(-1)
    if (until <= from) continue
    if (last === undefined || from > last.until) merged.push({ from, until })
    else merged[merged.length - 1] = { from: last.from, until: Math.max(last.until, until) }
  }
  return merged
}

/** One direction of a link, as far as messages have to be sent again. */
export class Transmission {
  readonly #cuts: readonly Cut[]
  readonly #loss: number
  /** All messages go over one connection, in order; else each call has its own. */
  readonly isShared: boolean
  /** The cut in force or the next, and its number. */
  #cut: Cut
  #number = 0
  /** On a shared connection all wait until the one before them has got through, µs. */
  #clearAt = 0

  constructor(cuts: readonly Cut[], loss: number, isShared: boolean) {
    this.#cuts = cuts
    this.#cut = cuts[0] ?? never
    this.#loss = loss
    this.isShared = isShared
  }

  /** What is sent now leaves now, unless it is lost. */
  isClear(now: number): boolean {
    return now < this.#cut.from && now >= this.#clearAt
  }

  /** When the last retransmitted message of a shared connection gets through, µs. */
  get clearAt(): number {
    return this.#clearAt
  }

  /** The cut in force, null for none. `now` never goes back. */
  cutAt(now: number): Cut | null {
    while (now >= this.#cut.until) this.#cut = this.#cuts[++this.#number] ?? never
    return now >= this.#cut.from ? this.#cut : null
  }

  /** Is a connection of old given up because of a cut that began at `from`? */
  isBrokenBy(from: number): boolean {
    return this.#cuts.some((cut) => cut.from === from && isBreaking(cut))
  }

  /**
   * When a message gets through, µs. −1: its connection is given up before, at `out.brokenAt`.
   * `isSure`: whatever befalls it befalls nobody behind it.
   */
  send(now: number, over: Over, random: Random, isSure: boolean, out: Decision): number {
    const cut = this.cutAt(now)
    if (cut !== null) {
      out.why = 'the network is cut: sent again until it gets through'
      if (over === 'awaited') return cut.until
      if (over === 'open' && isBreaking(cut)) {
        out.brokenAt = Math.max(now, cut.from + givenUpAfterUs)
        return -1
      }
    }
    let at = this.isShared ? Math.max(now, this.#clearAt) : now
    if (at > now && cut === null) out.why = 'waits behind what is sent again'
    const first = at
    for (let wait = firstRetryUs; this.#fails(at, random); wait *= 2) {
      if (out.why === '') out.why = 'lost on its way, and sent again'
      if (at - first >= givenUpAfterUs) {
        out.brokenAt = at
        return -1
      }
      at += wait
    }
    if (!isSure) this.#clearAt = at
    return at
  }

  #fails(at: number, random: Random): boolean {
    if (this.#cuts.some(({ from, until }) => at >= from && at < until)) return true
    return this.#loss > 0 && random.chance(this.#loss)
  }
}
