/** Where a run stands that has not moved for a while: its reader may know whether that is right. */
import type { RunPosition } from '../protocol/run.ts'

/** Work without a sign that the run goes on, after which its reader is told, ms. */
const quietMs = 3_000

/**
 * A sentence's beginning such as "order.ts:31 has been at one event for 5 s"; '' while the run
 * moves. `stillMs`: work since it last did, all of it processor time.
 */
export function standing(at: RunPosition | null, stillMs: number): string {
  if (at === null || at.instance === '' || stillMs < quietMs) return ''
  const file = `${at.instance.split('#')[0]}.ts`
  const place = at.line > 0 ? `${file}:${at.line}` : file
  return `${place} has been at one event for ${Math.floor(stillMs / 1_000)} s`
}
