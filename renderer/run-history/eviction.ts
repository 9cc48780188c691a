/** How many finished runs a window keeps, and which it lets go first. */
import { chunkBytes } from '../../app/trace/format.ts'
import type { TraceReader } from '../../app/trace/reader.ts'

/** At most so many runs, and so many bytes of trace among them. */
export const keptLimits = { runs: 24, bytes: 384 << 20 }

/** Memory a trace takes: its chunks of rows and of payloads. */
export function traceBytes(trace: TraceReader): number {
  const payloads = trace.arena.reduce((sum, { length }) => sum + length, 0)
  return trace.chunks.length * chunkBytes + payloads
}

interface Bounded {
  readonly id: number
  readonly bytes: number
  readonly branch: { readonly parent: number } | null
}

/**
 * Runs within the limits, oldest let go first. The shown one and those it descends from stay as
 * long as anything else can go; the shown one stays whatever it takes.
 */
export function keepable<Run extends Bounded>(
  runs: readonly Run[],
  shown: number,
  limits: typeof keptLimits,
): { keep: Run[]; letGo: Run[] } {
  const line = ancestry(runs, shown)
  const order = [
    ...runs.filter(({ id }) => !line.has(id)),
    ...runs.filter(({ id }) => line.has(id) && id !== shown),
  ]
  const gone = new Set<Run>()
  let bytes = runs.reduce((sum, run) => sum + run.bytes, 0)
  for (const run of order) {
    if (runs.length - gone.size <= limits.runs && bytes <= limits.bytes) break
    gone.add(run)
    bytes -= run.bytes
  }
  const ids = new Set([...gone].map(({ id }) => id))
  const keep = runs
    .filter((run) => !gone.has(run))
    .map((run) => (run.branch && ids.has(run.branch.parent) ? { ...run, branch: null } : run))
  return { keep, letGo: [...gone] }
}

/** Ids of a run and of all it descends from. */
function ancestry(runs: readonly Bounded[], id: number): ReadonlySet<number> {
  const line = new Set<number>()
  let at = runs.find((run) => run.id === id)
  while (at !== undefined && !line.has(at.id)) {
    line.add(at.id)
    const { branch } = at
    at = branch === null ? undefined : runs.find((run) => run.id === branch.parent)
  }
  return line
}
