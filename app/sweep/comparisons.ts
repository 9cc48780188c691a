/** What several seeds, or parts of a sweep, say of the same claims over several runs. */
import type { ComparisonResult } from '../protocol/sweep.ts'

const isFine = ({ judged, held }: ComparisonResult) => judged && held

/** Together: the first seed that speaks against a claim is the one that is told of. */
export function joinedComparisons(
  parts: readonly (readonly ComparisonResult[])[],
): readonly ComparisonResult[] {
  const joined = new Map<string, ComparisonResult>()
  for (const one of parts.flat()) {
    const known = joined.get(one.name)
    if (known === undefined) {
      joined.set(one.name, one)
      continue
    }
    const seedOf = ({ runs }: ComparisonResult) => runs[0]?.seed ?? 0
    const isFirst = seedOf(one) < seedOf(known)
    const isTold = isFine(one) === isFine(known) ? isFirst : isFine(known)
    const seeds = one.seeds + known.seeds
    joined.set(one.name, { ...(isTold ? one : known), seeds, failed: one.failed + known.failed })
  }
  return [...joined.values()]
}
