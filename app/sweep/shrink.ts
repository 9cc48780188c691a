/**
 * A failing schedule made as small as it gets while the same check still fails: first fewer faults
 * (delta debugging: Zeller and Hildebrandt's ddmin), then each fault simpler, then a smaller seed.
 *
 * Why not fast-check's shrinker: it shrinks values that its own arbitraries drew, along the tree
 * they were drawn from. These schedules are enumerated, or come from a file or a reader, and have
 * no such tree; ddmin needs nothing but a list, promises that no single fault of what is left can
 * be spared, and each try is a run whose verdict is exact, since a run is a function of its spec.
 */
import type { Fault } from '../sdk/orrery.d.ts'
import { simplerFaults } from './simplify-fault.ts'

/** What is reduced. */
export interface Candidate {
  readonly seed: number
  readonly faults: readonly Fault[]
}

/** Seeds tried in place of a larger one. */
const smallSeeds = 10

/** Reduces a candidate for which `fails` holds; gives up after `maxTries` runs with what it has. */
export async function shrink(
  start: Candidate,
  fails: (candidate: Candidate) => Promise<boolean>,
  maxTries: number,
): Promise<{ smallest: Candidate; tries: number }> {
  let tries = 0
  const known = new Map<string, boolean>()
  const ask = async (candidate: Candidate) => {
    const key = JSON.stringify(candidate)
    const answer = known.get(key)
    if (answer !== undefined) return answer
    if (tries >= maxTries) return false
    tries++
    const failed = await fails(candidate)
    known.set(key, failed)
    return failed
  }
  const { seed } = start
  const alone = (faults: readonly Fault[]) => ask({ seed, faults })
  let faults = await ddmin(start.faults, alone)
  // A simpler fault may do what took two before it was.
  for (let size = 0; faults.length !== size; ) {
    size = faults.length
    faults = await ddmin(await simplified(faults, alone), alone)
  }
  for (let small = 1; small <= smallSeeds && small < seed; small++) {
    if (await ask({ seed: small, faults })) return { smallest: { seed: small, faults }, tries }
  }
  return { smallest: { seed, faults }, tries }
}

/** The classic: without each part in turn, with ever finer parts; 1-minimal at the end. */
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
      // With two parts the rest of one is the other.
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

/** Replaces faults by simpler ones for as long as one does. */
async function simplified(
  faults: readonly Fault[],
  fails: (list: readonly Fault[]) => Promise<boolean>,
): Promise<readonly Fault[]> {
  let list = [...faults]
  for (let at = 0; at < list.length; ) {
    let better: Fault[] | null = null
    for (const simpler of simplerFaults(list[at]!)) {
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
