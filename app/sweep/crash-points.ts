/** Crash points at SDK calls. `crash-targets.ts` adds all other crash points of a sweep. */
import type { CallSite } from '../engine/faults/crash.ts'
import type { Replica } from '../engine/instances/instance.ts'
import type { Fault } from '../sdk/orrery.d.ts'

/** A crashed instance is back after this long, virtual ms. */
export const sweepRestartMs = 300

/** Returns one plan for each side of each SDK call that the replica made. */
export function callCrashes(target: string, { calls }: Replica): (readonly Fault[])[] {
  return Array.from({ length: calls }, (_, index) => bothSides(target, index + 1)).flat()
}

/**
 * Names an instance for grading and for `crashes: 'calls'`. A first instance without a number gets
 * `#1` only if its service still has several instances at the end of the run. Released exercises
 * were graded with this rule, so it must not change.
 */
export const legacyTargetName = ({ name, service }: Replica): string =>
  name === service.name && service.replicas.length > 1 ? `${name}#1` : name

const bothSides = (target: string, call: number) =>
  (['before', 'after'] as const).map((side): readonly Fault[] => {
    return [{ kind: 'crash', target, when: { side, call }, restartAfterMs: sweepRestartMs }]
  })

/**
 * The same for each place in the code instead of each call: the first time a service comes by, when
 * there is nothing yet to lose, and once in the middle. Requests are much alike, and so is a crash
 * in one of them and in the next.
 */
export function crashSites(sites: readonly CallSite[]): (readonly Fault[])[] {
  const places = new Map<string, CallSite[]>()
  for (const site of sites) {
    const key = `${site.replica.service.name} ${site.line} ${site.word}`
    const known = places.get(key)
    if (known === undefined) places.set(key, [site])
    else known.push(site)
  }
  return [...places.values()].flatMap((calls) => {
    const chosen = new Set([calls[0]!, calls[calls.length >> 1]!])
    return [...chosen].flatMap(({ replica, call }) => bothSides(legacyTargetName(replica), call))
  })
}
