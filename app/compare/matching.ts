/**
 * Which row of one run is which of the other. Three passes, each a straight look at both traces:
 *
 * 1. the n-th row of a label in a scope with its n-th in the same scope of the other run;
 * 2. messages that another piece of code sends there, by topic and by the fields that every message
 *    of the topic has in both runs; then what follows from them, as in 1;
 * 3. what is left, with services in place of instances and edited statements by verb and table.
 *
 * A scope comes before what is in it, so that one pass finds whole trees. None of it depends on
 * which run is called A.
 */
import { Kind } from '../trace/format.ts'
import type { TraceReader } from '../trace/reader.ts'
import { type Identities, identitiesOf, SharedWords } from './event-identity.ts'

/** Row of the other run by row; 0 where there is none. */
export interface Mates {
  readonly ofA: Int32Array
  readonly ofB: Int32Array
}

/** Rows looked at between two yields. */
const slice = 4_096
/** Labels there may be; with scopes below 2³¹ a key stays a whole number. */
const mostLabels = 2 ** 21

/** Matches the rows of two runs; yields now and then, for whoever must not wait. */
export function* matesOf(a: TraceReader, b: TraceReader): Generator<undefined, Mates> {
  const words = new SharedWords()
  const one = yield* identitiesOf(a, words)
  const other = yield* identitiesOf(b, words)
  const mates: Mates = {
    ofA: new Int32Array(a.count + 1),
    ofB: new Int32Array(b.count + 1),
  }
  yield* pair(one, other, 'exact', mates)
  if (pairMessages(a, b, mates)) yield* pair(one, other, 'exact', mates)
  yield* pair(one, other, 'wide', mates)
  return mates
}

function* pair(
  a: Identities,
  b: Identities,
  by: 'exact' | 'wide',
  { ofA, ofB }: Mates,
): Generator<undefined, void> {
  const countA = ofA.length - 1
  const countB = ofB.length - 1
  /** First row of A that waits for its mate, by scope and label; the others of it behind. */
  const first = new Map<number, number>()
  const next = new Int32Array(countA + 1)
  for (let row = countA; row >= 1; row--) {
    if (row % slice === 0) yield
    if (ofA[row] !== 0) continue
    const key = a.scopes[row]! * mostLabels + a[by][row]!
    next[row] = first.get(key) ?? 0
    first.set(key, row)
  }
  for (let row = 1; row <= countB; row++) {
    if (row % slice === 0) yield
    if (ofB[row] !== 0) continue
    const scope = b.scopes[row]!
    // In words of A: a scope without a mate there can't hold anything that has one.
    const there = scope > 0 ? ofB[scope]! : scope
    if (scope > 0 && there === 0) continue
    const key = there * mostLabels + b[by][row]!
    const mate = first.get(key) ?? 0
    if (mate === 0) continue
    first.set(key, next[mate]!)
    ofA[mate] = row
    ofB[row] = mate
  }
}

/** Pairs messages that nobody in the same place sends; true if it found any. */
function pairMessages(a: TraceReader, b: TraceReader, { ofA, ofB }: Mates): boolean {
  const ours = unmatched(a, ofA)
  const theirs = unmatched(b, ofB)
  let found = false
  for (const [topic, rowsA] of ours) {
    const rowsB = theirs.get(topic)
    if (rowsB === undefined) continue
    const payloadsA = rowsA.map((row) => a.payload(row))
    const payloadsB = rowsB.map((row) => b.payload(row))
    const fields = fieldsOfAll([...payloadsA, ...payloadsB])
    if (fields?.length === 0) continue
    const waiting = new Map<string, number[]>()
    for (const [i, row] of rowsA.entries()) {
      const content = contentOf(payloadsA[i], fields)
      const rows = waiting.get(content)
      if (rows === undefined) waiting.set(content, [row])
      else rows.push(row)
    }
    for (const rows of waiting.values()) rows.reverse()
    for (const [i, row] of rowsB.entries()) {
      const mate = waiting.get(contentOf(payloadsB[i], fields))?.pop()
      if (mate === undefined) continue
      ofA[mate] = row
      ofB[row] = mate
      found = true
    }
  }
  return found
}

function unmatched(trace: TraceReader, mates: Int32Array): Map<string, number[]> {
  const rows = new Map<string, number[]>()
  for (let row = 1; row <= trace.count; row++) {
    if (mates[row] !== 0 || trace.kind(row) !== Kind.publish) continue
    const topic = trace.name(row)
    const known = rows.get(topic)
    if (known === undefined) rows.set(topic, [row])
    else known.push(row)
  }
  return rows
}

/** Names of the fields that all payloads have; null if one of them has none. */
function fieldsOfAll(payloads: readonly unknown[]): readonly string[] | null {
  let fields: string[] | null = null
  for (const payload of payloads) {
    if (typeof payload !== 'object' || payload === null || Array.isArray(payload)) return null
    fields = (fields ?? Object.keys(payload)).filter((name) => Object.hasOwn(payload, name))
  }
  return fields?.sort() ?? null
}

function contentOf(payload: unknown, fields: readonly string[] | null): string {
  const own = (key: string) => (payload as Record<string, unknown>)[key]
  const content = fields === null ? payload : fields.map(own)
  // Never read back: only told apart.
  return JSON.stringify(content, (_key, value: unknown) =>
    typeof value === 'bigint' ? `${value}n` : value,
  )
}
