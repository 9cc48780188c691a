/** How long requests took, all of them: what a median and a mean do not tell. */

import { Kind } from '../../../app/trace/format.ts'
import type { Readings } from '../../../app/trace/indexes/indexed-trace.ts'
import { callOf } from '../../../app/trace/message-endpoints.ts'

/** Answered requests of one kind, by how long they took. */
export interface Distribution {
  /** `clients.get` */
  readonly name: string
  /** Sorted, ms. */
  readonly tookMs: Float64Array
}

const mostShown = 2
const fewest = 20

/** Requests from outside that were answered, the most frequent kinds first. */
export function distributionsOf({ trace }: Readings): Distribution[] {
  const took = new Map<string, number[]>()
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kind(row)
    if (kind !== Kind.reply && kind !== Kind.resume) continue
    const call = callOf(trace, row)
    if (call === 0) continue
    const isAtDoor = trace.kind(call) === Kind.arrive
    // At the door the answer is there as it leaves, else when it has come back.
    if (isAtDoor !== (kind === Kind.reply)) continue
    const lanes = [trace.lane(trace.instance(call)), trace.lane(trace.peer(call))]
    const load = lanes.find((lane) => lane.kind === 'load')
    if (load === undefined) continue
    const name = `${load.name}.${trace.name(call)}`
    const all = took.get(name) ?? []
    all.push((trace.time(row) - trace.time(call)) / 1_000)
    took.set(name, all)
  }
  return [...took]
    .filter(([, all]) => all.length >= fewest)
    .sort(([, a], [, b]) => b.length - a.length)
    .slice(0, mostShown)
    .map(([name, all]) => ({ name, tookMs: Float64Array.from(all).sort() }))
}

/** The time that a share of all did not exceed. */
export function quantile(sorted: Float64Array, share: number): number {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? 0
}

/** A column of a histogram. */
export interface Column {
  readonly fromMs: number
  readonly toMs: number
  readonly count: number
}

/** Columns of equal ratio: what is slow is often many times as slow, and would not fit else. */
export function histogramOf({ tookMs }: Distribution, columns: number): Column[] {
  const least = Math.max(0.01, tookMs[0]!)
  const most = Math.max(least * 1.2, tookMs.at(-1)!)
  const ratio = (most / least) ** (1 / columns)
  const counts = new Array<number>(columns).fill(0)
  for (const ms of tookMs) {
    const at = Math.floor(Math.log(Math.max(least, ms) / least) / Math.log(ratio) + 1e-9)
    counts[Math.min(columns - 1, at)]!++
  }
  return counts.map((count, i) => ({
    fromMs: least * ratio ** i,
    toMs: least * ratio ** (i + 1),
    count,
  }))
}
