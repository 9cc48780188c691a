/** The `state` of an instance as it was: what its service told, change by change, put together. */
import { endsLife, Kind } from '../../trace/format.ts'
import type { TraceReader } from '../../trace/reader.ts'

type Members = Record<string, unknown>

/** Rows at which an instance (by lane) told a value of its `state`, or lost all of them. */
export function stateRows(reader: TraceReader, lane: number): number[] {
  const rows: number[] = []
  for (let row = 1; row <= reader.count; row++) {
    const kind = reader.kind(row)
    const isTold = kind === Kind.state || endsLife(kind)
    if (isTold && reader.instance(row) === lane) rows.push(row)
  }
  return rows
}

/** What an instance's `state` was when `last` had happened; `rows` are its {@link stateRows}. */
export function stateAt(reader: TraceReader, rows: readonly number[], last: number): Members {
  let state: Members = {}
  for (const row of rows) {
    if (row > last) break
    if (reader.kind(row) === Kind.state) change(state, reader, row)
    else state = {}
  }
  return state
}

/** Makes one change: its name is a path, `orders.7.paid`. */
function change(state: Members, reader: TraceReader, row: number): void {
  let within = state
  let key = reader.name(row)
  // A key may hold a dot itself: then nothing is found under what stands before it.
  for (let dot = key.indexOf('.'); dot >= 0; dot = key.indexOf('.', dot + 1)) {
    const next = Object.hasOwn(within, key.slice(0, dot)) ? within[key.slice(0, dot)] : null
    if (next === null || typeof next !== 'object') continue
    within = next as Members
    key = key.slice(dot + 1)
    dot = -1
  }
  const value = reader.payload(row)
  // A value that was deleted is told as none.
  if (value !== undefined) put(within, key, value)
  else if (Array.isArray(within) && Number(key) === within.length - 1) within.pop()
  else delete within[key]
}

/** Also under a name that means something to objects, such as `__proto__`. */
function put(within: Members, key: string, value: unknown): void {
  Object.defineProperty(within, key, {
    value,
    enumerable: true,
    writable: true,
    configurable: true,
  })
}
