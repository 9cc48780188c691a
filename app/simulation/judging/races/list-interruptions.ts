/** Finds the pairs of activities whose order can matter, and the steps at which to hold one. */

import type { FaultOfKind } from '../../../model/sdk/fault-kinds.ts'
import type { HeldStep } from '../../../model/sdk/orrery.d.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import type { Activity, Step } from './list-activities.ts'
import {
  areConflicting,
  getFirstStepUs,
  isTimer,
  listActivities,
  touches,
} from './list-activities.ts'

/** Identifies an activity in another run with the same requests. */
export type ActivityName = Pick<Activity, 'id' | 'handler' | 'startUs'>

/** A place at which an activity can be held. */
export interface HoldPoint {
  readonly site: string
  readonly step: Exclude<HeldStep, 'start'>
}

/** One way to interrupt an activity while another one runs. */
export interface Interruption {
  /** The two conflicting source lines. */
  readonly kind: string
  /** Interruptions of one kind differ in their paths through the code, keys, or instances. */
  readonly variant: string
  readonly held: ActivityName
  readonly running: ActivityName
  readonly point: HoldPoint
  /** The hold that lets the running activity begin right after the held one has ended. */
  readonly shift: FaultOfKind<'hold'> | null
  /** If it is not 0, the hold lasts for at least this long, so that a key or a lease expires. */
  readonly outlastsUs: number
  /** Whether the load of the two activities ends with them. */
  readonly endsLoad: boolean
  /** A higher number comes first. */
  readonly priority: number
}

export interface InterruptionOptions {
  /** At least one activity of a pair runs in one of these services. */
  readonly services: ReadonlySet<string>
  /** The lines that the learner wrote, as `file:line`. */
  readonly ownLines: ReadonlySet<string>
  readonly maxHoldUs: number
  /** Restricts the pairs to a request and its duplicate. */
  readonly onlyDuplicates: boolean
}

/** Each activity is compared with this many earlier ones of every path through the code. */
const earlierPerPath = 3
const maxActivities = 2_000
const maxKeyedSteps = 6
const maxShiftUs = 1_500_000
/** Activities that are closer than this are not moved together. */
const adjacentUs = 2_000
const nearUs = 10_000
export const maxVariantsPerKind = 6

interface Described {
  readonly activity: Activity
  readonly path: string
  /** It stands for the path, whose text is long. */
  readonly pathNumber: number
  readonly keys: ReadonlySet<string>
  readonly keysByStep: readonly (readonly string[])[]
  /** The key of what it works on. It is absent if all activities of its handler are alike. */
  readonly subject: string | undefined
}

const describePath = ({ handler, steps }: Activity): string =>
  [handler, ...new Set(steps.map(({ site, count }) => `${site}>${Math.min(count, 2)}`))].join('|')

/** Returns the values of a statement or a message that can identify what it works on. */
function listKeys(trace: TraceReader, row: number): string[] {
  const list = (value: unknown, depth: number): string[] => {
    if (typeof value === 'object' && value !== null) {
      const inner = depth > 0 ? Object.values(value).slice(0, 8) : []
      return inner.flatMap((it) => list(it, depth - 1))
    }
    if (typeof value === 'number') return [`${value}`]
    const isKey = typeof value === 'string' && value.length <= 100
    return isKey ? value.split(/[/:?=&]/).filter((part) => part !== '') : []
  }
  return list(trace.payload(row), 1)
}

function describeActivity(
  trace: TraceReader,
  activity: Activity,
): Omit<Described, 'subject' | 'pathNumber'> {
  const { steps, request } = activity
  const keysByStep = steps.slice(0, maxKeyedSteps).map(({ row }) => listKeys(trace, row))
  const keys = new Set(steps.length === 0 ? listKeys(trace, request) : keysByStep.flat())
  return { activity, path: describePath(activity), keys, keysByStep }
}

function describeActivities(trace: TraceReader, services: ReadonlySet<string>): Described[] {
  const activities = listActivities(trace).filter(
    ({ hasFailed, steps, service }) => !hasFailed && (steps.length > 0 || services.has(service)),
  )
  const all = activities.slice(0, maxActivities).map((it) => describeActivity(trace, it))
  const counts = countKeys(all)
  const constants = new Map<string, string[]>()
  for (const [handler, own] of Map.groupBy(all, ({ activity }) => activity.handler)) {
    const common = [...countKeys(own)].filter(([, count]) => count === own.length)
    constants.set(
      handler,
      common.map(([key]) => key),
    )
  }
  const paths = [...new Set(all.map(({ path }) => path))]
  return all.map((it) => {
    const isSubject = (key: string) =>
      counts.get(key)! > 1 && !constants.get(it.activity.handler)!.includes(key)
    return { ...it, pathNumber: paths.indexOf(it.path), subject: [...it.keys].find(isSubject) }
  })
}

function countKeys(all: readonly Pick<Described, 'keys'>[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const { keys } of all) for (const key of keys) counts.set(key, (counts.get(key) ?? 0) + 1)
  return counts
}

interface RatedPoint {
  readonly step: HoldPoint['step']
  readonly at: Step
  /** The step of the other activity that conflicts with it, or else the first. */
  readonly rival: Step | undefined
  /** The positions of these two steps. */
  readonly index: number
  readonly rivalIndex: number
  readonly isOnlyMemory: boolean
  /** How often races occur at such a place. */
  readonly promise: number
}

/**
 * Most races lie between a read and a write that relies on it. Two publications to one exchange
 * seldom depend on their order.
 */
function ratePoint(held: Activity, index: number, running: Activity): number {
  const at = held.steps[index]!
  const actsLater = held.steps.slice(index + 1).some(({ writes }) => writes.length > 0)
  const isOutdated = running.steps.some(({ writes }) => touches(at, writes))
  if (at.writes.length === 0 && actsLater && isOutdated) return 2
  const sharesData = held.steps.some(
    (step) => step.kind !== 'publish' && running.steps.some((it) => areConflicting(step, it)),
  )
  return sharesData ? 0 : -2
}

/**
 * A request that is refused only reads, although it would write if it ran first. An activity is
 * therefore held after each conflicting step, and also after the step before one. If the two share
 * the memory of an instance, it is held wherever it waits.
 */
function listHoldPoints(held: Activity, running: Activity, sharesMemory: boolean): RatedPoint[] {
  const conflicts = (step: Step | undefined) =>
    step !== undefined && running.steps.some((other) => areConflicting(step, other))
  return held.steps.flatMap((at, index) => {
    const next = held.steps[index + 1]
    const steps: HoldPoint['step'][] = []
    const isOnlyMemory = !conflicts(at) && !conflicts(next)
    if (at.kind === 'publish') {
      if (conflicts(at)) steps.push('message')
    } else if (!isOnlyMemory || sharesMemory) {
      if (conflicts(at) && at.kind === 'statement' && at.writes.length > 0 && at.count > 1)
        steps.push('row')
      if (conflicts(at) && at.autocommits && at.count > 0) steps.push('commit')
      // After its last step, an activity can still keep in its memory what it has read.
      const continues =
        sharesMemory || next !== undefined || (at.writes.length === 0 && !at.isCommit)
      if (continues && at.kind === 'statement') steps.push('result')
      else if (continues && at.replyRow > 0) steps.push('message')
    }
    const rivalIndex = Math.max(
      0,
      running.steps.findIndex((other) => areConflicting(at, other)),
    )
    const promise = isOnlyMemory ? -4 : ratePoint(held, index, running)
    const rival = running.steps[rivalIndex]
    return steps.map((step) => ({ step, at, rival, index, rivalIndex, isOnlyMemory, promise }))
  })
}

const toMs = (us: number): number => Math.round(us) / 1000

export const createHold = (step: HeldStep, event: number, forUs: number): FaultOfKind<'hold'> => ({
  kind: 'hold',
  step,
  event,
  forMs: toMs(forUs),
})

/** Returns undefined if the running activity cannot be made to follow the held one. */
function planShift(held: Activity, running: Activity): Interruption['shift'] | undefined {
  const gapUs = getFirstStepUs(running) - held.endUs
  const areSeparate = held.request !== running.request
  if (gapUs >= 0) {
    const canMove = gapUs > nearUs && held.request > 0 && areSeparate
    return canMove ? createHold('start', held.request, gapUs - adjacentUs) : null
  }
  // Another run of a timer follows anyway.
  if (isTimer(running)) return undefined
  if (running.request > 0 && areSeparate)
    return createHold('start', running.request, adjacentUs - gapUs)
  return running.steps[0] && createHold('message', running.steps[0].row, adjacentUs - gapUs)
}

const nameActivity = ({ id, handler, startUs }: Activity): ActivityName => ({
  id,
  handler,
  startUs,
})

/** What is the same for all pairs of activities that take two given paths through the code. */
interface PathPair {
  readonly paths: string
  readonly points: readonly RatedPoint[]
  /** The lowest cost of a shift among the pairs with the same traits. */
  readonly costs: Map<string, number>
}

class InterruptionCollector {
  readonly #options: InterruptionOptions
  /** For each variant, the interruption that changes the run least. */
  readonly #best = new Map<string, Interruption>()
  readonly #pathPairs = new Map<string, PathPair>()

  constructor(options: InterruptionOptions) {
    this.#options = options
  }

  /** A later request can repair the damage, but it can also be the one that reveals it. */
  list(): Interruption[] {
    return [...this.#best.values()].flatMap((it) => {
      if (it.held.id === '' && it.running.id === '') return it
      return [{ ...it, variant: `${it.variant} quiet`, endsLoad: true }, it]
    })
  }

  add(held: Described, running: Described): void {
    if (held.activity.causes.includes(running.activity.row)) return
    const [one, other] = [held.activity, running.activity]
    const isSameLane = one.lane === other.lane
    const sharesMemory = isSameLane && this.#options.services.has(one.service)
    const { paths, points, costs } = this.#findPathPair(held, running, sharesMemory)
    const shift = points.length === 0 ? undefined : planShift(one, other)
    if (shift === undefined) return
    const { ownLines, maxHoldUs } = this.#options
    if (shift === null && getFirstStepUs(other) - one.endUs > maxHoldUs) return
    const likenesses = points.map((point) => rateLikeness(held, running, point))
    const isDuplicate =
      one.request > 0 && one.request === other.request && one.handler === other.handler
    const hasLifetime = one.steps.some((it) => it.lifetimeUs > 0)
    // Most pairs are like an earlier one in every respect.
    const traits = `${likenesses} ${isSameLane} ${isDuplicate} ${hasLifetime}`
    if (getCost(shift) >= (costs.get(traits) ?? Number.POSITIVE_INFINITY)) return
    costs.set(traits, getCost(shift))
    const isOwn = (step: Step | undefined) => Number(ownLines.has(step?.location ?? ''))
    const lifetimeUs = Math.min(...one.steps.map((it) => it.lifetimeUs || Number.POSITIVE_INFINITY))
    for (const [position, { at, step, rival, isOnlyMemory, promise }] of points.entries()) {
      const likeness = likenesses[position]!
      const priority =
        2 * isOwn(at) +
        isOwn(rival) +
        2 * Number(one.steps.some(isOwn)) +
        2 * likeness +
        Number(isDuplicate) +
        promise
      const variant = `${paths}\n${likeness} ${isSameLane} ${isDuplicate}`
      const names = { held: nameActivity(one), running: nameActivity(other) }
      const kind = `${at.site} ${step}\n${isOnlyMemory ? other.handler : rival!.site}`
      const point = { site: at.site, step }
      const common = { variant, ...names, point, shift, endsLoad: false, priority }
      this.#keep({ ...common, kind, outlastsUs: 0 })
      if (!hasLifetime || isOnlyMemory || step === 'row' || step === 'commit') continue
      const outlastsUs = Math.min(lifetimeUs + adjacentUs, maxHoldUs)
      this.#keep({ ...common, kind: `${kind}\nexpiry`, outlastsUs })
    }
  }

  #findPathPair(held: Described, running: Described, sharesMemory: boolean): PathPair {
    const key = `${held.pathNumber} ${running.pathNumber} ${sharesMemory}`
    if (!this.#pathPairs.has(key)) {
      const paths = `${held.path}\n${running.path}\n${sharesMemory}`
      const points = listHoldPoints(held.activity, running.activity, sharesMemory)
      this.#pathPairs.set(key, { paths, points, costs: new Map() })
    }
    return this.#pathPairs.get(key)!
  }

  #keep(interruption: Interruption): void {
    const key = `${interruption.kind}\n${interruption.variant}`
    const known = this.#best.get(key)
    if (known === undefined || getCost(interruption.shift) < getCost(known.shift))
      this.#best.set(key, interruption)
  }
}

const getCost = (shift: Interruption['shift']): number =>
  shift === null ? 0 : 1 + Math.floor(shift.forMs / 250)

/** Two orders have different subjects, but their steps can use the same account. */
function rateLikeness(held: Described, running: Described, point: RatedPoint): number {
  const key = point.isOnlyMemory ? undefined : held.keysByStep[point.index]?.[0]
  if (key !== undefined && key === running.keysByStep[point.rivalIndex]?.[0]) return 2
  return Number(hasSubjectOf(held, running)) + Number(hasSubjectOf(running, held))
}

const hasSubjectOf = ({ keys }: Described, { subject }: Described): boolean =>
  subject === undefined || keys.has(subject)

/** Lists the best interruptions of each kind. */
export function listInterruptions(
  trace: TraceReader,
  options: InterruptionOptions,
): Interruption[] {
  const all = describeActivities(trace, options.services)
  const collector = new InterruptionCollector(options)
  const { services, onlyDuplicates } = options
  /** The latest activities of each path, and of each path with each key. */
  const recent = new Map<string, Described[]>()
  const paths = new Set<number>()
  for (const later of all) {
    const { activity, pathNumber } = later
    const lists = [...paths].flatMap((path) => [
      `${path}`,
      ...[...later.keys].map((key) => `${path} ${key}`),
    ])
    for (const earlier of new Set(lists.flatMap((list) => recent.get(list) ?? []))) {
      const other = earlier.activity
      if (activity.startUs - other.endUs > maxShiftUs) continue
      if (!services.has(activity.service) && !services.has(other.service)) continue
      const isSameRequest = activity.request > 0 && activity.request === other.request
      if (onlyDuplicates && !(isSameRequest && activity.handler === other.handler)) continue
      collector.add(earlier, later)
      collector.add(later, earlier)
    }
    paths.add(pathNumber)
    const earlier = recent.get(`${pathNumber}`) ?? []
    recent.set(`${pathNumber}`, [...earlier.slice(1 - earlierPerPath), later])
    for (const key of later.keys) recent.set(`${pathNumber} ${key}`, [later])
  }
  const byKind = Map.groupBy(sortByPriority(collector.list()), ({ kind }) => kind)
  return [...byKind.values()].flatMap((variants) => variants.slice(0, maxVariantsPerKind))
}

export const sortByPriority = <Item extends Interruption>(items: readonly Item[]): Item[] =>
  items.toSorted((a, b) => b.priority - a.priority)
