/** Words the steps on an arrow of the overview, and finds the places at which they accept parts. */

import {
  assignCodeNames,
  assignServiceNames,
  findStepTarget,
} from '../../../../app/design/vocabulary/code-names.ts'
import { listSteps } from '../../../../app/design/vocabulary/step-options.ts'
import { listHopStops } from '../../../../app/design/whiteboard/check-route.ts'
import { t } from '../../../base/i18n/translate.ts'
import type { Scene } from '../drawing/scene.ts'
import { summarizeHop } from '../model/describe-parts.ts'
import type { Design } from '../model/design.ts'
import { findBox } from '../model/design-graph.ts'
import { formatBoxName, labelService } from '../model/label-machine.ts'
import { formatItemName } from '../model/label-step.ts'
import { readRoute } from '../model/readings.ts'
import { getTargetKey, type Target } from '../model/targets.ts'
import { getOverviewKey, type Leg, listLegs, type OverviewBox } from './list-legs.ts'
import type { LegNumbers } from './number-legs.ts'
import type { OverviewArrow } from './overview-graph.ts'

/** Returns the inputs that take a leg after a fork, such as "long" or "not long". */
function describeBranch(leg: Leg, neighbors: readonly Leg[]): string {
  const { route, firstIndex, hops, to } = leg
  // Both branches end in the same call, for which one leg can stand.
  const isOnlyLeg = neighbors.every((other) => other === leg || other.route.step !== route.step)
  if (to.kind === 'external' && hops.length === 0 && isOnlyLeg) return ''
  const passed = listHopStops(route).slice(0, firstIndex + hops.length)
  const excluded = passed.filter(({ branch }) => branch).map(({ hop }) => summarizeHop(hop))
  return route.id.split(':')[1] ?? excluded.join(', ')
}

const getModel = (design: Design | undefined) =>
  design?.mode === 'board' ? design.board.model : undefined

function findModelStep(design: Design | undefined, { route }: Leg) {
  const model = getModel(design)
  const names = model && assignCodeNames(model)
  return model && listSteps(model).find(({ id }) => names!.get(id) === route.step.name)
}

/** Returns a word for what a leg does, such as `publish`. */
function getAction({ role, endsAtHop, hops, call }: Leg): string {
  if (!endsAtHop) return role && role !== 'relay' && role !== 'miss' ? role : call ? 'call' : 'run'
  const { part } = hops.at(-1)!.hop
  return part === 'outbox' || part === 'cache' ? part : 'publish'
}

/** The key survives new parts on the route, and new names in a model. */
export function getLabelKey(design: Design, leg: Leg): string {
  const { id, step } = leg.route
  return `${id.replace(step.name, findModelStep(design, leg)?.id ?? step.name)}/${getAction(leg)}`
}

/** Returns the title of a box. A provider has the name that the learner gave it. */
export function labelBox(design: Design, box: OverviewBox): string {
  const model = getModel(design)
  switch (box.kind) {
    case 'users':
      return t('challenge.users')
    case 'balancer':
      return t('overview.balancer')
    case 'vacancy':
      return t('overview.addService')
    case 'cdn':
      return t('boardPart.cdn')
    case 'standby':
      return `${formatBoxName(design, { kind: box.of, name: box.name })}: ${t('challenge.standby')}`
    case 'external': {
      const services = model && assignServiceNames(model)
      return (
        (model && listSteps(model).find(({ id }) => services!.get(id) === box.name)?.provider) ??
        box.name
      )
    }
    default:
      return formatBoxName(design, box)
  }
}

/** The generated name of a step fits only its last hop, so the others say what they do. */
function describeOwnLeg(design: Design | undefined, leg: Leg): string | undefined {
  const [model, step] = [getModel(design), findModelStep(design, leg)]
  if (!model || !step) return undefined
  const action = getAction(leg)
  const { name } = model.operations.find(({ steps }) => steps.includes(step))!
  if (action === 'outbox' || action === 'publish' || action === 'delivery')
    return t('overview.hop', { action, name })
  return step.verb === 'forEach'
    ? t('overview.hop', { action: 'read', name: findStepTarget(model, step) })
    : undefined
}

/** Returns the default label of a leg. Its `neighbors` are the legs of the same arrow. */
export function describeLeg(leg: Leg, design?: Design, neighbors: readonly Leg[] = []): string {
  const { route, call } = leg
  const own = describeOwnLeg(design, leg)
  const role = own && leg.role === 'relay' ? 'none' : (leg.role ?? 'none')
  const branch = describeBranch(leg, neighbors)
  const step = (own ?? formatItemName(route.step)) + (branch && ` (${branch})`)
  if (role === 'fallback') {
    const { hop } = listHopStops(route).find((stop) => stop.hop.part === 'replica')!
    return t('overview.fallback', { onMiss: hop.onMiss ?? '', lag: String(hop.maxLagMs) })
  }
  const name = t('overview.step', { step, role })
  if (isUnstarted(route)) return `${name} (${t('board.neverRuns')})`
  if (role === 'push' && design && leg.from.name !== design.system.entry)
    return t('overview.unconnectedPush', {
      step: name,
      service: labelService(design, leg.from.name),
    })
  const isNotable = call?.shards && (call.shards !== 'one' || call.to === call.service)
  return isNotable ? `${name} ${t('board.toShards', { shards: call.shards })}` : name
}

const isUnstarted = ({ step, stops }: Leg['route']): boolean =>
  step.kind === 'job' && stops.every((stop) => stop.type === 'call' || stop.hop.part !== 'timer')

/** Returns the calls per second, unless the run has not counted them for this leg alone. */
export function readLeg({ design, readings }: Scene, leg: Leg): number | undefined {
  const { route, hops, firstIndex, from, to, role } = leg
  // A run counts the calls of a step, which differ from the files that users transfer.
  if (from.kind === 'users' || from.kind === 'cdn' || role === 'fallback') return undefined
  // Within a box, a rate would change the size of the box.
  if (design.mode === 'code' || getOverviewKey(from) === getOverviewKey(to)) return undefined
  const index = (hops.findLast(({ branch }) => branch)?.index ?? firstIndex - 1) + 1
  // The count includes every calling service and, after the last hop, every branch of a fork.
  const isLast = index === listHopStops(route).length
  const counted = design.routes.filter(({ id, step }) =>
    isLast ? step === route.step : id === route.id,
  )
  const isOwn = counted.every((other) => listLegs(design, other).some(({ key }) => key === leg.key))
  return isOwn ? readRoute(readings, route.id, index) : undefined
}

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
    const precedesCall = count === hops.length && call
    const side = followsCall && count === 0 ? 'owner' : precedesCall ? 'caller' : undefined
    return { type: 'slot', route: route.id, index: firstIndex + count, side }
  })
}

/** Returns a step of a line: one that accepts the held part, or else a numbered one. */
export function findArrowTarget(
  { accepts }: Scene,
  { key, legs }: OverviewArrow,
  numbers: LegNumbers,
): Target {
  const slots = [...legs.filter((leg) => numbers.has(leg.key)), ...legs].flatMap(listSlots)
  return (accepts && slots.find(accepts)) ?? slots[0] ?? { type: 'shape', key }
}

/** Returns whether a leg caused the failure, or most of the load of an exhausted machine. */
export function isHarmful({ design, readings, faulty = [], mark }: Scene, leg: Leg): boolean {
  if (mark) return mark.leg === leg.key
  const { route, hops, firstIndex } = leg
  const targets: Target[] = [
    { type: 'slot', route: route.id, index: firstIndex },
    ...hops.map(({ index }) => ({ type: 'hop', route: route.id, index }) as const),
  ]
  if (targets.some((target) => faulty.includes(getTargetKey(target)))) return true
  const box = readings?.exhausted?.step === route.id && findBox(design, readings.exhausted.machine)
  return box ? getOverviewKey(box) === getOverviewKey(leg.to) : false
}
