import { EventKind } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { rowPayloadsEqual } from './payload-equality.ts'

function listRowsWithoutOutput(trace: TraceReader): number[] {
  const rows: number[] = []
  for (let row = 1; row <= trace.count; row++) if (trace.kind(row) !== EventKind.log) rows.push(row)
  return rows
}

/**
 * Returns a row of `edited` at the first difference, or 0 if at most the printed output differs.
 */
export function findFirstEffect(original: TraceReader, edited: TraceReader): number {
  const [before, after] = [listRowsWithoutOutput(original), listRowsWithoutOutput(edited)]
  const isSame = (a: number, b: number): boolean =>
    original.kind(a) === edited.kind(b) &&
    original.time(a) === edited.time(b) &&
    original.name(a) === edited.name(b) &&
    original.lane(original.instance(a)).name === edited.lane(edited.instance(b)).name &&
    original.lane(original.peer(a)).name === edited.lane(edited.peer(b)).name &&
    rowPayloadsEqual(original, a, edited, b)
  let at = 0
  while (at < before.length && at < after.length && isSame(before[at]!, after[at]!)) at++
  const [a, b] = [before[at], after[at]]
  if (a === undefined) return b ?? 0
  if (b !== undefined && edited.time(b) <= original.time(a)) return b
  // An event is missing, and the next one can belong to an unrelated request.
  const request = original.request(a)
  const last = before.slice(0, at).findLastIndex((row) => original.request(row) === request)
  return after[last] ?? b ?? edited.count
}
