/** Reconstructs the `state` object of an instance by replaying the changes in the trace. */
import { EventKind, terminatesInstance } from '../../../model/trace/format.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'

type StateObject = Record<string, unknown>

/** Returns the rows at which the instance on this lane changed its `state` or lost it. */
export function findStateChangeRows(reader: TraceReader, lane: number): number[] {
  const rows: number[] = []
  for (let row = 1; row <= reader.count; row++) {
    const kind = reader.kind(row)
    const affectsState = kind === EventKind.state || terminatesInstance(kind)
    if (affectsState && reader.instance(row) === lane) rows.push(row)
  }
  return rows
}

/**
 * Returns an instance's `state` after row `last`. `rows` comes from {@link findStateChangeRows}.
 */
export function reconstructInstanceState(
  reader: TraceReader,
  rows: readonly number[],
  last: number,
): StateObject {
  let state: StateObject = {}
  for (const row of rows) {
    if (row > last) break
    if (reader.kind(row) === EventKind.state) applyChange(state, reader, row)
    else state = {}
  }
  return state
}

/** Applies one change. The event's name is a property path, such as `orders.7.paid`. */
function applyChange(state: StateObject, reader: TraceReader, row: number): void {
  let target = state
  let key = reader.name(row)
  // A key can contain a dot. In that case, no object exists under the part before the dot.
  for (let dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) {
    const next = Object.hasOwn(target, key.slice(0, dot)) ? target[key.slice(0, dot)] : null
    if (next === null || typeof next !== 'object') continue
    target = next as StateObject
    key = key.slice(dot + 1)
    dot = -1
  }
  const value = reader.payload(row)
  // A deletion is recorded as undefined.
  if (value !== undefined) setOwnProperty(target, key, value)
  else if (Array.isArray(target) && Number(key) === target.length - 1) target.pop()
  else delete target[key]
}

/** Defines an own property, which also works for special names such as `__proto__`. */
function setOwnProperty(target: StateObject, key: string, value: unknown): void {
  Object.defineProperty(target, key, {
    value,
    enumerable: true,
    writable: true,
    configurable: true,
  })
}
