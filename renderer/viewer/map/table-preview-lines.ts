/** How many lines of tokens a table gets: decided for the whole run, so that winding moves none. */
import type { RowChange, TableShape } from '../../../app/trace/format.ts'

/** Tokens that a line is taken to hold before the width of its card is known. */
const tokensALine = 5
const mostLines = 4

/** What a run tells of its tables when it has ended. */
export interface Tables {
  readonly shapes: readonly TableShape[]
  readonly changes: readonly RowChange[]
}

const known = new WeakMap<Tables['changes'], ReadonlyMap<string, number>>()
const keyOf = ({ service, table }: { service: string; table: string }) => `${service} ${table}`

/** By table: the most rows that it has at once beyond those it began with. Counted once a run. */
function growthIn(changes: Tables['changes']): ReadonlyMap<string, number> {
  const seen = known.get(changes)
  if (seen !== undefined) return seen
  const [now, most] = [new Map<string, number>(), new Map<string, number>()]
  for (const change of changes) {
    if (change.op === 'update') continue
    const key = keyOf(change)
    const count = (now.get(key) ?? 0) + (change.op === 'insert' ? 1 : -1)
    now.set(key, count)
    if (count > (most.get(key) ?? 0)) most.set(key, count)
  }
  known.set(changes, most)
  return most
}

/** Lines beyond its first that each of these tables could fill at its fullest. */
export function spareLines({ shapes, changes }: Tables): readonly number[] {
  const growth = growthIn(changes)
  return shapes.map((shape) => {
    const rows = shape.rows.length + (growth.get(keyOf(shape)) ?? 0)
    return Math.max(0, Math.min(mostLines, Math.ceil(rows / tokensALine)) - 1)
  })
}

/** Lines of each table where there are so many to spare: one to each in turn that can fill it. */
export function sharedLines(wishes: readonly number[], spare: number): readonly number[] {
  const lines = wishes.map(() => 1)
  let rest = spare
  for (let round = 0; round < mostLines; round++) {
    wishes.forEach((wish, at) => {
      if (wish <= round || rest <= 0) return
      lines[at]!++
      rest--
    })
  }
  return lines
}
