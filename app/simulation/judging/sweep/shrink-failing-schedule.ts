/**
 * Minimizes a failing schedule while the same check still fails. It first removes faults with delta
 * debugging (Zeller and Hildebrandt's ddmin), then simplifies each fault, and then tries a smaller
 * seed.
 *
 * The fast-check shrinker is unsuitable because it can shrink only values that its own arbitraries
 * generated. These schedules are enumerated or come from a file or a user. ddmin needs only a list
 * and guarantees that no single remaining fault can be removed. Runs are deterministic, so each
 * attempt has an exact result.
 */
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { listSimplerFaults } from './simplify-fault.ts'

export interface ShrinkCandidate {
  readonly seed: number
  readonly faults: readonly Fault[]
}

/** The number of small seeds to try in place of a larger one. */
const smallSeeds = 10

/**
 * Shrinks a candidate for which `fails` is true. After `maxTries` runs, it returns the smallest one
 * found so far.
 */
export async function shrinkSchedule(
  start: ShrinkCandidate,
  fails: (candidate: ShrinkCandidate) => Promise<boolean>,
  maxTries: number,
): Promise<{ smallest: ShrinkCandidate; tries: number }> {
  let tries = 0
  const cache = new Map<string, boolean>()
  const testCandidate = async (candidate: ShrinkCandidate) => {
    const key = JSON.stringify(candidate)
    const cached = cache.get(key)
    if (cached !== undefined) return cached
    if (tries >= maxTries) return false
    tries++
    const failed = await fails(candidate)
    cache.set(key, failed)
    return failed
  }
  const { seed } = start
  const testFaults = (faults: readonly Fault[]) => testCandidate({ seed, faults })
  let faults = await ddmin(start.faults, testFaults)
  // A simplified fault may make another fault unnecessary, so the two steps are repeated.
  for (let size = 0; faults.length !== size;) {
    size = faults.length
    faults = await ddmin(await simplifyFaults(faults, testFaults), testFaults)
  }
  for (let small = 1; small <= smallSeeds && small < seed; small++) {
    if (await testCandidate({ seed: small, faults }))
      return { smallest: { seed: small, faults }, tries }
  }
  return { smallest: { seed, faults }, tries }
}

/** Tries subsets and their complements at increasing granularity. The result is 1-minimal. */
async function ddmin<T>(
  all: readonly T[],
  fails: (list: readonly T[]) => Promise<boolean>,
): Promise<readonly T[]> {
  if (all.length === 0 || (await fails([]))) return []
  let list = all
  let parts = 2
  while (list.length > 1) {
    const size = Math.ceil(list.length / parts)
    let smaller: readonly T[] | null = null
    for (let at = 0; at < list.length && smaller === null; at += size) {
      const part = list.slice(at, at + size)
      const rest = [...list.slice(0, at), ...list.slice(at + size)]
      // With two parts, each part is the complement of the other.
      if (parts > 2 && (await fails(part))) smaller = part
      else if (rest.length > 0 && (await fails(rest))) smaller = rest
    }
    if (smaller !== null) {
      parts = Math.max(2, Math.min(parts - 1, smaller.length))
      list = smaller
    } else if (parts < list.length) parts = Math.min(list.length, parts * 2)
    else break
  }
  return list
}

/** Replaces each fault with a simpler one for as long as the check still fails. */
async function simplifyFaults(
  faults: readonly Fault[],
  fails: (list: readonly Fault[]) => Promise<boolean>,
): Promise<readonly Fault[]> {
  let list = [...faults]
  for (let at = 0; at < list.length;) {
    let better: Fault[] | null = null
    for (const simpler of listSimplerFaults(list[at]!)) {
      const tried = list.map((fault, i) => (i === at ? simpler : fault))
      if (await fails(tried)) {
        better = tried
        break
      }
    }
    if (better === null) at++
    else list = better
  }
  return list
}
