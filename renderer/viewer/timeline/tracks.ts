/** What each party did in a part of the run: work, messages, refused calls. */

import { endsLife, Kind } from '../../../app/trace/format.ts'
import type { Readings } from '../../../app/trace/indexes/indexed-trace.ts'
import { callOf, departureOf, endsOf, rejectCode } from '../../../app/trace/message-endpoints.ts'
import type { Span } from './time-window.ts'

/** A handler at work, on the track of its party. */
export interface Bar extends Span {
  readonly track: number
}
/** A message from one track to another; both times are the same where its way takes none. */
export interface Hop extends Span {
  readonly from: number
  readonly to: number
}
/** A call that nobody took. */
export interface Refusal {
  readonly atUs: number
  readonly from: number
  readonly to: number
}
/** All of them, in a part of the run. */
export interface Tracks {
  readonly bars: readonly Bar[]
  readonly hops: readonly Hop[]
  readonly refusals: readonly Refusal[]
}

/** More rows than this are seen as density: bars would lie on one another. */
const mostRows = 6_000

/**
 * What is seen of a span, with work that began before it or goes on after it; null where there is
 * too much to be told apart. A long piece of work may have no row in the span at all.
 */
export function tracksIn(
  readings: Readings,
  { fromUs, toUs }: Span,
  rows: number,
  trackOf: (lane: number) => number,
): Tracks | null {
  const [first, last] = [readings.trace.rowAt(fromUs), Math.min(rows, readings.trace.rowAt(toUs))]
  const spare = Math.floor((mostRows - (last - first)) / 2)
  if (spare < 0) return null
  const around = tracksOf(readings, first - spare, Math.min(rows, last + spare), trackOf)
  const isSeen = (one: Span) => one.fromUs <= toUs && one.toUs >= fromUs
  return {
    bars: around.bars.filter(isSeen),
    hops: around.hops.filter(isSeen),
    refusals: around.refusals.filter(({ atUs }) => atUs >= fromUs && atUs <= toUs),
  }
}

/** Reads the rows `from` to `to`; `trackOf` says on which track a lane is drawn, -1 for none. */
export function tracksOf(
  { trace, handlers, outages }: Readings,
  from: number,
  to: number,
  trackOf: (lane: number) => number,
): Tracks {
  const bars = new Map<number, { track: number; fromUs: number; toUs: number }>()
  const dead = new Set<number>()
  /** Before the first of these rows. */
  const diedEarlier = (handler: number) =>
    outages.all.some(({ kind, lane, from: death }) => {
      const isIts = death > handler && death < from && lane === handlers.laneOf(handler)
      return isIts && (kind === 'crash' || kind === 'gone')
    })
  const hops: Hop[] = []
  const refusals: Refusal[] = []
  const hop = (first: number, row: number, ends = endsOf(trace, first)) => {
    const [a, b] = [trackOf(ends.from), trackOf(ends.to)]
    if (a < 0 || b < 0 || a === b) return
    hops.push({ from: a, to: b, fromUs: trace.time(first), toUs: trace.time(row) })
  }
  for (let row = Math.max(1, from); row <= to; row++) {
    const kind = trace.kind(row)
    const handler = handlers.of(row)
    // What is told of a handler after its death is not its work.
    if (handler !== 0 && !dead.has(handler)) {
      const bar = bars.get(handler)
      const track = trackOf(handlers.laneOf(handler))
      if (bar !== undefined) bar.toUs = trace.time(row)
      else if (diedEarlier(handler)) dead.add(handler)
      else bars.set(handler, { track, fromUs: trace.time(handler), toUs: trace.time(row) })
    }
    if (endsLife(kind)) {
      for (const one of bars.keys()) {
        if (handlers.laneOf(one) === trace.instance(row)) dead.add(one)
      }
    }
    if (kind === Kind.arrive || kind === Kind.deliver) hop(row, row)
    else if (kind === Kind.receive || kind === Kind.accept) {
      const departure = departureOf(trace, row)
      if (departure !== 0) hop(departure, row)
    } else if (kind === Kind.reject && rejectCode(trace, row) === 'refused') {
      const ends = endsOf(trace, callOf(trace, row) || row)
      const [a, b] = [trackOf(ends.from), trackOf(ends.to)]
      if (a >= 0 && b >= 0) refusals.push({ atUs: trace.time(row), from: a, to: b })
    }
  }
  return { bars: [...bars.values()].filter(({ track }) => track >= 0), hops, refusals }
}
