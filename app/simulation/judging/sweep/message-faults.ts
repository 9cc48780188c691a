/** Enumerates drop, duplicate, and delay faults and their combinations. */
import type { Fault } from '../../../model/sdk/orrery.d.ts'

/** One direction of a link that carried messages. */
export interface UsedNetworkLink {
  readonly from: string
  readonly to: string
  readonly sent: number
}

/** Returns the three faults for each message on each link, grouped by message. */
export function listMessageFaults(
  links: readonly UsedNetworkLink[],
  delayMs: number,
): (readonly Fault[])[] {
  return links.flatMap(({ from, to, sent }) =>
    Array.from({ length: sent }, (_, i) => {
      const message = { from, to, nth: i + 1 }
      return [
        { kind: 'drop', ...message },
        { kind: 'duplicate', ...message },
        { kind: 'delay', ...message, byMs: delayMs },
      ] satisfies Fault[]
    }),
  )
}

/**
 * Yields all plans with one item, then all with two, and so on up to `bound`. A plan takes at most
 * one item from each group, because a message can have only one fault.
 */
export function* generateCombinationsAcrossGroups<T>(
  groups: readonly (readonly T[])[],
  bound: number,
): Generator<readonly T[]> {
  for (let size = 1; size <= Math.min(bound, groups.length); size++)
    yield* combineOfSize(groups, 0, size)
}

function* combineOfSize<T>(
  groups: readonly (readonly T[])[],
  from: number,
  size: number,
): Generator<readonly T[]> {
  if (size === 0) {
    yield []
    return
  }
  for (let at = from; at + size <= groups.length; at++) {
    for (const item of groups[at]!) {
      for (const rest of combineOfSize(groups, at + 1, size - 1)) yield [item, ...rest]
    }
  }
}

/**
 * Returns the number of {@link generateCombinationsAcrossGroups} results for groups of size `each`,
 * capped at 2⁵³ − 1.
 */
export function countCombinations(groups: number, each: number, bound: number): number {
  let total = 0
  let combinations = 1
  for (let size = 1; size <= Math.min(bound, groups); size++) {
    combinations = (combinations * (groups - size + 1) * each) / size
    total += combinations
  }
  return Math.min(Number.MAX_SAFE_INTEGER, Math.round(total))
}
