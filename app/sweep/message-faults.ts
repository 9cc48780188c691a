/** Faults of single messages: lost, doubled, late; and several of them at once. */
import type { Fault } from '../sdk/orrery.d.ts'

/** A direction in which messages went, by the names of its two ends. */
export interface UsedLink {
  readonly from: string
  readonly to: string
  readonly sent: number
}

/** The three faults of each message of each link, message by message. */
export function messageFaults(links: readonly UsedLink[], delayMs: number): (readonly Fault[])[] {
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
 * Plans of one choice out of `groups`, then of two from different groups, up to `bound`: a message
 * has one fate at a time.
 */
export function* combinations<T>(
  groups: readonly (readonly T[])[],
  bound: number,
): Generator<readonly T[]> {
  for (let size = 1; size <= Math.min(bound, groups.length); size++) yield* chosen(groups, 0, size)
}

function* chosen<T>(
  groups: readonly (readonly T[])[],
  from: number,
  size: number,
): Generator<readonly T[]> {
  if (size === 0) {
    yield []
    return
  }
  for (let at = from; at + size <= groups.length; at++) {
    for (const one of groups[at]!) {
      for (const rest of chosen(groups, at + 1, size - 1)) yield [one, ...rest]
    }
  }
}

/** How many {@link combinations} there are of groups of `each`; at most 2⁵³. */
export function combinationCount(groups: number, each: number, bound: number): number {
  let total = 0
  let ways = 1
  for (let size = 1; size <= Math.min(bound, groups); size++) {
    ways = (ways * (groups - size + 1) * each) / size
    total += ways
  }
  return Math.min(Number.MAX_SAFE_INTEGER, Math.round(total))
}
