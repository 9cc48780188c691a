/**
 * Matches the rows of two runs in three linear passes:
 *
 * 1. The n-th row with a label in a scope matches the n-th such row in the other run.
 * 2. Messages that different code publishes are matched by topic and by the fields that all
 * messages of the topic have in both runs. The events that they cause are then matched as in pass
 * 1.
 * 3. The remaining rows are matched by service rather than instance, and edited statements by verb
 * and table.
 *
 * A scope precedes its contents, so one pass matches whole trees. The result does not depend on
 * which run is A.
 */

import { appendTo } from '../../model/trace/collections.ts'
import { EventKind } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { computeEventIdentities, type EventIdentities, LabelInterner } from './event-identity.ts'

/** For each row, the matching row in the other run, or 0 if there is none. */
export interface TraceRowMatches {
  readonly ofA: Int32Array
  readonly ofB: Int32Array
}

/** The number of rows to process between yields. */
const rowsPerYield = 4_096
/** The maximum number of labels. With scopes below 2³¹, a key remains a safe integer. */
const maxLabels = 2 ** 21

/** Matches the rows of two runs, and yields periodically so that the caller can stay responsive. */
export function* matchRunRows(
  a: TraceReader,
  b: TraceReader,
): Generator<undefined, TraceRowMatches> {
  const interner = new LabelInterner()
  const identitiesA = yield* computeEventIdentities(a, interner)
  const identitiesB = yield* computeEventIdentities(b, interner)
  const matches: TraceRowMatches = {
    ofA: new Int32Array(a.count + 1),
    ofB: new Int32Array(b.count + 1),
  }
  yield* matchByLabel(identitiesA, identitiesB, 'exact', matches)
  if (matchMessages(a, b, matches)) yield* matchByLabel(identitiesA, identitiesB, 'exact', matches)
  yield* matchByLabel(identitiesA, identitiesB, 'wide', matches)
  return matches
}

function* matchByLabel(
  a: EventIdentities,
  b: EventIdentities,
  by: 'exact' | 'wide',
  { ofA, ofB }: TraceRowMatches,
): Generator<undefined, void> {
  const countA = ofA.length - 1
  const countB = ofB.length - 1
  /** The first unmatched row of A for each scope and label. `next` links the remaining rows. */
  const first = new Map<number, number>()
  const next = new Int32Array(countA + 1)
  for (let row = countA; row >= 1; row--) {
    if (row % rowsPerYield === 0) yield
    if (ofA[row] !== 0) continue
    const key = a.scopes[row]! * maxLabels + a[by][row]!
    next[row] = first.get(key) ?? 0
    first.set(key, row)
  }
  for (let row = 1; row <= countB; row++) {
    if (row % rowsPerYield === 0) yield
    if (ofB[row] !== 0) continue
    const scope = b.scopes[row]!
    // Translate the scope to A. An unmatched scope cannot contain a matched row.
    const scopeInA = scope > 0 ? ofB[scope]! : scope
    if (scope > 0 && scopeInA === 0) continue
    const key = scopeInA * maxLabels + b[by][row]!
    const match = first.get(key) ?? 0
    if (match === 0) continue
    first.set(key, next[match]!)
    ofA[match] = row
    ofB[row] = match
  }
}

/** Matches messages that are published from different scopes. Returns true if it matched any. */
function matchMessages(a: TraceReader, b: TraceReader, { ofA, ofB }: TraceRowMatches): boolean {
  const publishesA = findUnmatchedPublishes(a, ofA)
  const publishesB = findUnmatchedPublishes(b, ofB)
  let found = false
  for (const [topic, rowsA] of publishesA) {
    const rowsB = publishesB.get(topic)
    if (rowsB === undefined) continue
    const payloadsA = rowsA.map((row) => a.payload(row))
    const payloadsB = rowsB.map((row) => b.payload(row))
    const fields = findCommonFields([...payloadsA, ...payloadsB])
    if (fields?.length === 0) continue
    const waiting = new Map<string, number[]>()
    for (const [i, row] of rowsA.entries()) {
      const content = serializeFields(payloadsA[i], fields)
      appendTo(waiting, content, row)
    }
    for (const rows of waiting.values()) rows.reverse()
    for (const [i, row] of rowsB.entries()) {
      const match = waiting.get(serializeFields(payloadsB[i], fields))?.pop()
      if (match === undefined) continue
      ofA[match] = row
      ofB[row] = match
      found = true
    }
  }
  return found
}

function findUnmatchedPublishes(trace: TraceReader, matches: Int32Array): Map<string, number[]> {
  const rows = new Map<string, number[]>()
  for (let row = 1; row <= trace.count; row++) {
    if (matches[row] !== 0 || trace.kind(row) !== EventKind.publish) continue
    const topic = trace.name(row)
    appendTo(rows, topic, row)
  }
  return rows
}

/** Returns the field names common to all payloads, or null if any payload is not an object. */
function findCommonFields(payloads: readonly unknown[]): readonly string[] | null {
  let fields: string[] | null = null
  for (const payload of payloads) {
    if (typeof payload !== 'object' || payload === null || Array.isArray(payload)) return null
    fields = (fields ?? Object.keys(payload)).filter((name) => Object.hasOwn(payload, name))
  }
  return fields?.sort() ?? null
}

function serializeFields(payload: unknown, fields: readonly string[] | null): string {
  const getField = (key: string) => (payload as Record<string, unknown>)[key]
  const content = fields === null ? payload : fields.map(getField)
  // The string is only compared and is never parsed.
  return JSON.stringify(content, (_key, value: unknown) =>
    typeof value === 'bigint' ? `${value}n` : value,
  )
}
