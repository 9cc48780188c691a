/** Words the steps on an arrow of the overview, and finds the places at which they accept parts. */
import { capitalize, separateWords } from '../../../../app/design/whiteboard/code-snippets.ts'
import { t } from '../../../base/i18n/translate.ts'
import type { Scene } from '../drawing/scene.ts'
import { findBox } from '../model/design-graph.ts'
import { getTargetKey, type Target } from '../model/targets.ts'
import { getOverviewKey, type Leg } from './list-legs.ts'
import type { OverviewArrow } from './overview-graph.ts'

/** Turns `findLink` into "Find link", and the branch `findLink:hot` into "Find link (hot)". */
export const formatStepName = (id: string): string =>
  capitalize(separateWords(id, ' ').trim()).replace(/:(.*)/, ' ($1)')

export function describeLeg({ route, role, call }: Leg): string {
  const name = t('overview.step', { step: formatStepName(route.id), role: role ?? 'none' })
  if (isUnstarted(route)) return `${name} (${t('board.neverRuns')})`
  const isNotable = call?.shards && (call.shards !== 'one' || call.to === call.service)
  return isNotable ? `${name} ${t('board.toShards', { shards: call.shards })}` : name
}

const isUnstarted = ({ step, stops }: Leg['route']): boolean =>
  step.kind === 'job' && stops.every((stop) => stop.type === 'call' || stop.hop.part !== 'timer')

/** Returns the slot before each hop of a leg and, unless the next leg has it, the last one. */
export function listSlots({
  route,
  hops,
  firstIndex,
  call,
  followsCall,
  endsAtHop,
}: Leg): Target[] {
  return Array.from({ length: hops.length + (endsAtHop ? 0 : 1) }, (_, count) => {
    const precedesCall = count === hops.length && call && call.to !== call.service
    const side = followsCall && count === 0 ? 'owner' : precedesCall ? 'caller' : undefined
    return { type: 'slot', route: route.id, index: firstIndex + count, side }
  })
}

/** Returns a step of a line: one that accepts the held part, or else a numbered one. */
export function findArrowTarget(
  { accepts }: Scene,
  { key, legs }: OverviewArrow,
  numbers: ReadonlyMap<string, number>,
): Target {
  const slots = [...legs.filter((leg) => numbers.has(leg.key)), ...legs].flatMap(listSlots)
  return (accepts && slots.find(accepts)) ?? slots[0] ?? { type: 'shape', key }
}

/** Returns whether a leg caused the failure, or most of the load of an exhausted machine. */
export function isHarmful({ design, readings, faulty = [] }: Scene, leg: Leg): boolean {
  const { route, hops, firstIndex } = leg
  const targets: Target[] = [
    { type: 'slot', route: route.id, index: firstIndex },
    ...hops.map(({ index }) => ({ type: 'hop', route: route.id, index }) as const),
  ]
  if (targets.some((target) => faulty.includes(getTargetKey(target)))) return true
  const box = readings?.exhausted?.step === route.id && findBox(design, readings.exhausted.machine)
  return box ? getOverviewKey(box) === getOverviewKey(leg.to) : false
}
