/** Crash points at SDK calls. `crash-targets.ts` adds all other crash points of a sweep. */

import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { groupBy } from '../../../model/trace/collections.ts'
import { getUniqueFaultTargetName } from '../../../model/trace/fault-target-names.ts'
import type { CrashPointSite } from '../../engine/faults/crash.ts'
import type { Replica } from '../../engine/instances/instance.ts'

/** The virtual time after which a crashed target restarts. */
export const sweepCrashRestartDelayMs = 300

/** Returns one plan for each side of each SDK call that the replica made. */
export function planCrashesAtCalls(target: string, { calls }: Replica): (readonly Fault[])[] {
  return Array.from({ length: calls }, (_, index) => planCrashesAround(target, index + 1)).flat()
}

const planCrashesAround = (target: string, call: number) =>
  (['before', 'after'] as const).map((side): readonly Fault[] => {
    return [
      { kind: 'crash', target, when: { side, call }, restartAfterMs: sweepCrashRestartDelayMs },
    ]
  })

/**
 * Returns crash plans for each call site instead of each call. Requests are similar to one another,
 * so two calls per site are enough: the first one, when there is no state to lose yet, and one in
 * the middle of the run.
 */
export function planCrashesAtCallSites(sites: readonly CrashPointSite[]): (readonly Fault[])[] {
  const callsBySite = groupBy(
    sites,
    (site) => `${site.replica.service.name} ${site.line} ${site.sdkFunction}`,
  )
  return [...callsBySite.values()].flatMap((calls) => {
    const chosen = new Set([calls[0]!, calls[calls.length >> 1]!])
    return [...chosen].flatMap(({ replica: { name, service }, call }) => {
      const target = getUniqueFaultTargetName({ name, service: service.name }, service.allReplicas)
      return planCrashesAround(target, call)
    })
  })
}
