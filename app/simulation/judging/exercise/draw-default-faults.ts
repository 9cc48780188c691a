/**
 * Draws the crashes and duplicates of the default trials from a run of the reference solution, so
 * that every answer faces the same faults.
 */

import type { Fault, SkippedTrials } from '../../../model/sdk/orrery.d.ts'
import { getUniqueFaultTargetName } from '../../../model/trace/fault-target-names.ts'
import { EventKind } from '../../../model/trace/format.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import { randomStreamIds, SeededRandom } from '../../engine/random.ts'

export interface DefaultFault {
  readonly fault: Fault
  /**
   * The same fault at nearby times or messages. Another design is at another step when the fault
   * occurs, so an answer is held to the fault only if the reference also survives all of these.
   */
  readonly nearby: readonly Fault[]
}

export interface ReferenceRun {
  readonly trace: TraceReader
  readonly seed: number
  readonly endMs: number
  /** The services whose code the learner can change. */
  readonly services: ReadonlySet<string>
}

/** Faults occur in this first part of a run, which leaves time to recover. */
const faultWindowShare = 0.6
const maxDowntimeMs = 500
/** The limits for one seed. */
const maxCrashes = 3
const maxDuplicates = 4
/** The number of nearby faults on each side of the drawn one. */
const nearbyCrashes = 12
const nearbyDuplicates = 6

/** Returns the faults for one seed. Each is injected in a separate run. */
export function drawDefaultFaults(skip: SkippedTrials, run: ReferenceRun): DefaultFault[] {
  const lastRow = run.trace.rowAt(Math.round(run.endMs * 1000 * faultWindowShare))
  return [
    ...(skip.duplicate === undefined ? drawDuplicates(run, lastRow) : []),
    ...(skip.crash === undefined ? drawCrashes(run, lastRow) : []),
  ]
}

/** Returns up to `count` of the items, in their original order. */
function sample<T>(random: SeededRandom, items: readonly T[], count: number): T[] {
  const kept = [...items]
  while (kept.length > count) kept.splice(random.below(kept.length), 1)
  return kept
}

/** Lists the indexes below `length` that are within `distance` of `index`, nearest first. */
function listNearbyIndexes(index: number, distance: number, length: number): number[] {
  const offsets = Array.from({ length: distance }, (_, i) => [i + 1, -i - 1]).flat()
  return offsets.map((offset) => index + offset).filter((other) => other >= 0 && other < length)
}

/** Returns the sender's and the receiver's lane if the row is a request or a broker message. */
function findMessageLanes(trace: TraceReader, row: number): [from: number, to: number] | null {
  switch (trace.kind(row)) {
    case EventKind.send:
    case EventKind.arrive:
      return [trace.instance(row), trace.peer(row)]
    case EventKind.accept:
    case EventKind.deliver:
      return [trace.peer(row), trace.instance(row)]
    default:
      return null
  }
}

/** Duplicates one message on each link to or from an editable service. */
function drawDuplicates({ trace, seed, services }: ReferenceRun, lastRow: number): DefaultFault[] {
  const links = new Map<string, { readonly lanes: readonly number[]; count: number }>()
  for (let row = 1; row <= lastRow; row++) {
    const lanes = findMessageLanes(trace, row)
    if (lanes === null || lanes.includes(0)) continue
    if (!lanes.some((lane) => services.has(trace.lane(lane).service))) continue
    const link = links.get(lanes.join()) ?? { lanes, count: 0 }
    link.count++
    links.set(lanes.join(), link)
  }
  const random = new SeededRandom(seed, randomStreamIds.gradingDuplicates)
  return sample(random, [...links.values()], maxDuplicates).map(({ lanes, count }) => {
    const [from, to] = lanes.map((lane) => getUniqueFaultTargetName(trace.lane(lane), trace.lanes))
    const create = (i: number): Fault => ({ kind: 'duplicate', from: from!, to: to!, nth: i + 1 })
    const index = random.below(count)
    const nearby = listNearbyIndexes(index, nearbyDuplicates, count).map(create)
    return { fault: create(index), nearby }
  })
}

/**
 * Crashes and restarts one instance of each editable service. The time is that of one of the
 * instance's events, because a uniformly drawn time would usually find the instance idle.
 */
function drawCrashes(run: ReferenceRun, lastRow: number): DefaultFault[] {
  const { trace, seed, services, endMs } = run
  const timesByLane = new Map<number, number[]>()
  for (let row = 1; row <= lastRow; row++) {
    // An `arrive` row belongs to the load, although the handler starts in it.
    const lane = trace.kind(row) === EventKind.arrive ? trace.peer(row) : trace.instance(row)
    const { kind, service } = trace.lane(lane)
    const atMs = trace.time(row) / 1000
    if (atMs === 0 || kind !== 'service' || !services.has(service)) continue
    const times = timesByLane.get(lane) ?? []
    if (times.at(-1) !== atMs) times.push(atMs)
    timesByLane.set(lane, times)
  }
  const lanes = [...timesByLane.keys()]
  const active = new Set(lanes.map((lane) => trace.lane(lane).service))
  const restartAfterMs = Math.min(maxDowntimeMs, Math.ceil(endMs / 20))
  const random = new SeededRandom(seed, randomStreamIds.gradingCrashes)
  return sample(random, [...active], maxCrashes).map((service) => {
    const instances = lanes.filter((lane) => trace.lane(lane).service === service)
    const lane = instances[random.below(instances.length)]!
    const target = getUniqueFaultTargetName(trace.lane(lane), trace.lanes)
    const times = timesByLane.get(lane)!
    const create = (i: number): Fault => {
      return { kind: 'crash', target, when: { atMs: times[i]! }, restartAfterMs }
    }
    const index = random.below(times.length)
    const nearby = listNearbyIndexes(index, nearbyCrashes, times.length).map(create)
    return { fault: create(index), nearby }
  })
}
