/** Chooses which fault plans a sweep runs when there are more plans than its limit allows. */
import { SeededRandom } from '../../engine/random.ts'

/** The number of the random stream that sampling uses. */
const samplingStream = 1_999_999

/**
 * Keeps at most `limit` items in total. Every group gets an equal share, and a small group passes
 * the rest of its share on. Within a group, the sample is spread from the first item to the last.
 * The result depends only on the arguments, so every process of a sweep draws the same sample.
 */
export function sampleEvenlyFromGroups<T>(
  groups: readonly (readonly T[])[],
  limit: number,
  seed: number,
): (readonly T[])[] {
  if (groups.reduce((sum, group) => sum + group.length, 0) <= limit) return [...groups]
  const quotas = groups.map(() => 0)
  // Each seed starts at another group, so a limit below the number of groups favors none of them.
  let at = seed % groups.length
  for (let left = limit; left > 0; at = (at + 1) % groups.length) {
    if (quotas[at] === groups[at]!.length) continue
    quotas[at]!++
    left--
  }
  const random = new SeededRandom(seed, samplingStream)
  return groups.map((group, index) => sampleEvenly(group, quotas[index]!, random))
}

/**
 * Draws one item from each of `count` equal intervals. A fixed stride would select the same step
 * of every request, because requests repeat the same sequence of calls.
 */
function sampleEvenly<T>(items: readonly T[], count: number, random: SeededRandom): T[] {
  return Array.from({ length: count }, (_, index) => {
    const from = Math.floor((index * items.length) / count)
    const until = Math.floor(((index + 1) * items.length) / count)
    return items[from + random.below(until - from)]!
  })
}

/**
 * Takes items from the groups in round-robin order, so a sweep that stops early has visited every
 * group.
 */
export function interleave<T>(groups: readonly (readonly T[])[]): T[] {
  const items: T[] = []
  let remaining = groups
  for (let index = 0; remaining.length > 0; index++) {
    remaining = remaining.filter((group) => index < group.length)
    for (const group of remaining) items.push(group[index]!)
  }
  return items
}
