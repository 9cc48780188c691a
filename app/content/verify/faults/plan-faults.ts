/** Chooses the additional faults for a run from the profile of its baseline. */
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { groupBy } from '../../../model/trace/collections.ts'
import { getServiceOfInstance } from '../../../model/trace/fault-target-names.ts'
import { sweepCrashRestartDelayMs } from '../../../simulation/judging/sweep/crash-points.ts'
import type { ProfiledLink, RunProfile } from './run-profile.ts'

/** The period in which a fault affects the system. */
export interface Outage {
  readonly fromMs: number
  readonly untilMs: number
}

export interface PlannedFault extends Outage {
  readonly fault: Fault
  /**
   * Present if an instance crashes and does not restart. It is the number of instances that its
   * service had. `untilMs` is then the time by which the others should have noticed.
   */
  readonly replicas?: number
}

/** This outlasts the 3 s after which the connections across a partition break. */
const longOutageMs = 3_500
const maxRecoveryMs = 1_000
const evenlySpacedOutages = 4
/** The maximum number of disruptions, and of transitions, around which faults are placed. */
const maxAnchors = 4
/** A fault starts this long after a disruption or a transition. */
const anchorOffsetsMs = [5, 100]
/** Points in time that are closer than this count as one. */
const minDistanceMs = 30

/** The time limits that all faults of a run respect. */
interface FaultWindow extends Outage {
  readonly shortMs: number
  /** Null if the run is too short for a second, longer outage. */
  readonly longMs: number | null
  /** The period in which the clients send requests. */
  readonly busy: Outage
}

/**
 * Faults begin after startup, because the engine treats a failed first start as an error in the
 * lab. They end early enough for `eventually` checks to have a chance.
 */
function findFaultWindow({ endMs, readyMs, links }: RunProfile): FaultWindow {
  const fromMs = Math.floor(readyMs) + 1
  const untilMs = endMs - Math.min(maxRecoveryMs, endMs / 4)
  const requests = links
    .filter(({ hasLoad }) => hasLoad)
    .map(({ messages }) => messages.filter(({ isResponse }) => !isResponse))
    .filter((messages) => messages.length > 0)
  const firstMs = Math.min(...requests.map((messages) => messages[0]!.atMs))
  const lastMs = Math.max(...requests.map((messages) => messages.at(-1)!.atMs))
  const shortMs = Math.ceil(Math.min(sweepCrashRestartDelayMs, endMs / 6))
  const load = { fromMs: Math.max(fromMs, firstMs), untilMs: Math.min(untilMs - shortMs, lastMs) }
  const busy = load.untilMs - load.fromMs >= shortMs ? load : { fromMs, untilMs: untilMs - shortMs }
  const longMs = Math.floor(Math.min(longOutageMs, (untilMs - busy.fromMs) / 2))
  return { fromMs, untilMs, shortMs, longMs: longMs >= 2 * shortMs ? longMs : null, busy }
}

const fits = (window: Outage, { fromMs, untilMs }: Outage) =>
  window.fromMs <= fromMs && untilMs <= window.untilMs

const createOutage = (fromMs: number, durationMs: number): Outage => ({
  fromMs: Math.ceil(fromMs),
  untilMs: Math.ceil(fromMs) + durationMs,
})

function removeCloseTimes(timesMs: readonly number[]): number[] {
  const kept: number[] = []
  for (const atMs of timesMs)
    if (kept.every((other) => Math.abs(other - atMs) >= minDistanceMs)) kept.push(atMs)
  return kept
}

/** Returns at most `count` evenly spaced items, including the first and the last. */
function pickEvenly<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items
  const stride = (items.length - 1) / (count - 1)
  return Array.from({ length: count }, (_, index) => items[Math.round(index * stride)]!)
}

function findAnchors(profile: RunProfile, window: FaultWindow) {
  const select = (timesMs: readonly number[]) =>
    removeCloseTimes(timesMs.filter((atMs) => fits(window, createOutage(atMs, window.shortMs))))
  return {
    disruptionsMs: pickEvenly(select(profile.disruptionsMs), maxAnchors),
    transitionsMs: pickEvenly(select(profile.transitionsMs), maxAnchors),
  }
}

/** Plans short outages at even intervals and at the given times, and two long outages. */
function planOutages(window: FaultWindow, extraTimesMs: readonly number[]): Outage[] {
  const { busy, shortMs, longMs } = window
  const getTime = (fraction: number) => busy.fromMs + fraction * (busy.untilMs - busy.fromMs)
  const evenTimesMs = Array.from({ length: evenlySpacedOutages }, (_, index) =>
    getTime((index + 0.25) / evenlySpacedOutages),
  )
  const short = removeCloseTimes([...extraTimesMs, ...evenTimesMs])
    .sort((a, b) => a - b)
    .map((atMs) => createOutage(atMs, shortMs))
  const long = longMs === null ? [] : [0.1, 0.4].map((at) => createOutage(getTime(at), longMs))
  return [...short, ...long].filter((outage) => fits(window, outage))
}

const listRunningInstances = ({ instances }: RunProfile, atMs: number): string[] =>
  instances
    .filter(({ uptimes }) => uptimes.some(({ fromMs, untilMs }) => fromMs < atMs && atMs < untilMs))
    .map(({ name }) => name)

/** A service that is named `broker` hides the built-in broker from faults. */
export const canTargetBroker = ({ usesBroker, instances }: RunProfile): boolean =>
  usesBroker && !instances.some(({ name }) => /^broker(#\d+)?$/.test(name))

function planTimedCrashes(profile: RunProfile, outage: Outage): PlannedFault[] {
  const { fromMs, untilMs } = outage
  const broker = canTargetBroker(profile) ? ['broker'] : []
  return [...listRunningInstances(profile, fromMs), ...profile.databases, ...broker].map(
    (target) => ({
      ...outage,
      fault: { kind: 'crash', target, when: { atMs: fromMs }, restartAfterMs: untilMs - fromMs },
    }),
  )
}

/** A restart can hide a failover that does not work, because the old instance resumes its role. */
function planPermanentCrashes(profile: RunProfile, outage: Outage): PlannedFault[] {
  const services = groupBy(listRunningInstances(profile, outage.fromMs), getServiceOfInstance)
  return [...services.values()]
    .filter((instances) => instances.length > 1)
    .flatMap((instances) =>
      instances.map((target): PlannedFault => {
        const fault: Fault = { kind: 'crash', target, when: { atMs: outage.fromMs } }
        return { ...outage, fault, replicas: instances.length }
      }),
    )
}

/** Crashes at fixed times would miss short gaps, such as the one between a commit and a publish. */
function planCrashesAtSteps(profile: RunProfile, window: FaultWindow): PlannedFault[] {
  const { shortMs } = window
  return profile.steps.flatMap((occurrences): PlannedFault[] => {
    const usable = occurrences.filter(({ atMs }) => fits(window, createOutage(atMs, shortMs)))
    const step = usable[usable.length >> 1]
    if (step === undefined) return []
    const { instance: target, event, atMs } = step
    const fault: Fault = { kind: 'crash', target, when: { event }, restartAfterMs: shortMs }
    return [{ fromMs: atMs, untilMs: atMs + shortMs, fault }]
  })
}

function planPauses(profile: RunProfile, outage: Outage): PlannedFault[] {
  return [...listRunningInstances(profile, outage.fromMs), ...profile.databases].map((target) => ({
    ...outage,
    fault: { kind: 'pause', target, ...outage },
  }))
}

/** Isolates each component, and separates each pair of components that exchange messages. */
function planPartitions(profile: RunProfile, outage: Outage): PlannedFault[] {
  const broker = canTargetBroker(profile) ? ['broker'] : []
  const components = [...listRunningInstances(profile, outage.fromMs), ...broker]
  const pairs = new Map(components.map((a) => [a, { a, b: '*' }]))
  for (const { from, to } of profile.links) {
    if (!components.includes(from) || !components.includes(to)) continue
    const [a, b] = from < to ? [from, to] : [to, from]
    pairs.set(`${a} ${b}`, { a, b })
  }
  return [...pairs.values()].map((sides) => ({
    ...outage,
    fault: { kind: 'partition', ...sides, ...outage },
  }))
}

/** Selects the first and the middle message of each type, and the next one after each anchor. */
function planMessageFaults(
  { from, to, messages }: ProfiledLink,
  window: FaultWindow,
  anchorsMs: readonly number[],
): PlannedFault[] {
  const usable = messages
    .map((message, index) => ({ ...message, nth: index + 1 }))
    .filter(({ atMs }) => fits(window, createOutage(atMs, window.shortMs)))
  const types = [...groupBy(usable, ({ type }) => type).values()]
  const middles = types.map((group) => group[group.length >> 1]!)
  const selected = new Set([
    ...types.map((group) => group[0]!),
    ...middles,
    ...anchorsMs.flatMap((anchorMs) => usable.find(({ atMs }) => atMs >= anchorMs) ?? []),
  ])
  return [...selected].flatMap((message) => {
    const { atMs, nth, isResponse } = message
    const { shortMs, longMs } = window
    const delaysMs = longMs !== null && middles.includes(message) ? [shortMs, longMs] : [shortMs]
    const planned = delaysMs.map((byMs): PlannedFault => {
      return { fromMs: atMs, untilMs: atMs + byMs, fault: { kind: 'delay', from, to, nth, byMs } }
    })
    // The second copy of a response never reaches service code.
    if (!isResponse)
      planned.push({ fromMs: atMs, untilMs: atMs, fault: { kind: 'duplicate', from, to, nth } })
    return planned.filter((outage) => fits(window, outage))
  })
}

/** Returns every fault that is injected with the scenario's own knob values. */
export function planAllFaults(profile: RunProfile): PlannedFault[] {
  const window = findFaultWindow(profile)
  const { disruptionsMs, transitionsMs } = findAnchors(profile, window)
  const anchorsMs = [...transitionsMs, ...disruptionsMs]
  const outages = planOutages(window, [
    ...anchorOffsetsMs.flatMap((offsetMs) => anchorsMs.map((atMs) => atMs + offsetMs)),
    // An outage that has just ended can leave a component unprepared for the scenario's fault.
    ...disruptionsMs.slice(0, 1).map((atMs) => atMs - window.shortMs - 100),
  ])
  return [
    ...outages.flatMap((outage) => planTimedCrashes(profile, outage)),
    ...outages
      .filter(({ fromMs, untilMs }) => untilMs - fromMs === window.shortMs)
      .flatMap((outage) => planPermanentCrashes(profile, outage)),
    ...planCrashesAtSteps(profile, window),
    ...outages.flatMap((outage) => planPauses(profile, outage)),
    ...outages.flatMap((outage) => planPartitions(profile, outage)),
    ...profile.links.flatMap((link) => planMessageFaults(link, window, disruptionsMs)),
  ]
}

/** Returns the smaller set of faults that is injected with each other option of a knob. */
export function planBasicCrashes(profile: RunProfile): PlannedFault[] {
  const outages = planOutages(findFaultWindow(profile), [])
  return outages.flatMap((outage) => planTimedCrashes(profile, outage))
}
