/** In what two rows differ that are the same event of two runs. */
import { Kind } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'
import { nameOf } from './event-identity.ts'
import { samePayload } from './payloads.ts'

/** In what they may differ; a bit each. */
const bits = { time: 1, kind: 2, place: 4, name: 8, value: 16, payload: 32 } as const
/** `place`: another instance of the service; `name`: an edited statement. */
export type Difference = keyof typeof bits

/** The differences of rows that are alike but for their time. */
export const timeAlone: number = bits.time

/** Kinds whose value is a measure, not a row. */
const measured = new Set<number>([
  Kind.accept,
  Kind.deliver,
  Kind.requeue,
  Kind.deadLetter,
  Kind.route,
  Kind.offset,
  Kind.execute,
  Kind.rows,
  Kind.sleep,
  Kind.work,
  Kind.timer,
  Kind.slow,
])

/** In what two rows differ, as bits. Lines of source and numbers of rows do not count. */
export function differenceBits(a: TraceReader, rowA: number, b: TraceReader, rowB: number): number {
  const kind = a.kind(rowA)
  let found = 0
  if (a.time(rowA) !== b.time(rowB)) found |= bits.time
  if (kind !== b.kind(rowB)) found |= bits.kind
  if (a.lane(a.instance(rowA)).name !== b.lane(b.instance(rowB)).name) found |= bits.place
  if (a.lane(a.peer(rowA)).name !== b.lane(b.peer(rowB)).name) found |= bits.place
  // What becomes of a statement bears its text too: that is edited once, where it is sent.
  if (kind === Kind.query && nameOf(a, rowA) !== nameOf(b, rowB)) found |= bits.name
  if (measured.has(kind) && a.value(rowA) !== b.value(rowB)) found |= bits.value
  if (!samePayload(a, rowA, b, rowB)) found |= bits.payload
  return found
}

/** The differences that bits stand for. */
export function differencesOf(found: number): readonly Difference[] {
  const names = Object.keys(bits) as Difference[]
  return names.filter((name) => (found & bits[name]) !== 0)
}
