import type { ComparisonResult } from '../../../model/protocol/sweep-types.ts'

const hasPassed = ({ judged, held }: ComparisonResult) => judged && held

/**
 * Merges the comparison results of several seeds or sweep parts. Each result shows its first
 * failing seed, or its first seed if none failed.
 */
export function mergeComparisonResults(
  parts: readonly (readonly ComparisonResult[])[],
): readonly ComparisonResult[] {
  const joined = new Map<string, ComparisonResult>()
  for (const result of parts.flat()) {
    const existing = joined.get(result.name)
    if (existing === undefined) {
      joined.set(result.name, result)
      continue
    }
    const getSeed = ({ runs }: ComparisonResult) => runs[0]?.seed ?? 0
    const isFirst = getSeed(result) < getSeed(existing)
    const shouldReplace = hasPassed(result) === hasPassed(existing) ? isFirst : hasPassed(existing)
    const seeds = result.seeds + existing.seeds
    joined.set(result.name, {
      ...(shouldReplace ? result : existing),
      seeds,
      failed: result.failed + existing.failed,
    })
  }
  return [...joined.values()]
}
