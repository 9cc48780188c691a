/** From a sweep's mode to the fault plans of one seed. */
import { databaseOf } from '../engine/database-port.ts'
import { patienceMs } from '../engine/faults/reordering.ts'
import type { Simulation } from '../engine/simulation.ts'
import type { SweepMode, SweepSpec } from '../protocol/sweep.ts'
import { findCrashTargets } from './crash-targets.ts'
import { OrderSource } from './delivery-orders.ts'
import { combinationCount, combinations, messageFaults, type UsedLink } from './message-faults.ts'
import { mixedPlans } from './mixed-faults.ts'
import { choicesOf } from './order-choices.ts'
import { groupBy, interleave, sampleGroups } from './sampling.ts'
import {
  ListSource,
  linkName,
  type ScopeTarget,
  type Share,
  type Source,
  targetOf,
} from './schedule.ts'

/** How late a delayed message is when nothing is said, virtual ms. */
export const defaultDelayMs = 250
/** How many schedules are tried at most when nothing is said, in modes that are bounded only so. */
export const defaultMax = 1_000

/** An undisturbed run, watched for choices of order where the mode needs them. */
export interface Undisturbed {
  readonly sim: Simulation
}

/** Does the mode need an undisturbed run of each seed, and is it watched for its orders? */
export function needsRun(mode: SweepMode): 'no' | 'yes' | 'watched' {
  if (mode === 'seeds') return 'no'
  return mode === 'orders' || mode === 'mix' ? 'watched' : 'yes'
}

/** Schedules a sweep tries at most. */
export function mostOf({ mode, max }: SweepSpec): number {
  const unbounded = mode === 'seeds' || mode === 'crash-points'
  return max ?? (unbounded ? Number.MAX_SAFE_INTEGER : defaultMax)
}

/** Whether all `parts` processes work on every seed, instead of each taking seeds of its own. */
export function sharesSeeds({ mode, seeds }: SweepSpec, parts: number): boolean {
  return needsRun(mode) !== 'no' && seeds < parts * 2
}

/** The plans of a seed whose undisturbed run is given; null for a mode that needs none. */
export function sourceOf(
  spec: SweepSpec,
  seed: number,
  run: Undisturbed | null,
  share: Share,
): Source {
  if (run === null) return new ListSource([[]], { targets: [], available: 1 }, share)
  const { sim } = run
  if (spec.mode === 'crash-points') return crashSource(spec, seed, sim, share)
  if (spec.mode === 'messages') return messageSource(spec, seed, sim, share)
  if (spec.mode === 'mix') return mixSource(spec, seed, sim, share)
  const within = spec.delayMs === undefined ? {} : { withinMs: spec.delayMs }
  const bounds = { bound: spec.bound ?? 1, concerns: concerns(spec, sim), ...within }
  return new OrderSource(sim.orders!, bounds, share, seed)
}

function crashSource(spec: SweepSpec, seed: number, sim: Simulation, share: Share): Source {
  const found = findCrashTargets(sim, spec)
  const groups = found.map(({ plans }) => plans)
  const sample = sampleGroups(groups, share.limit, seed)
  const callsOnly = spec.crashes === 'calls'
  const scope = {
    targets: found.map(({ target, plans, excluded }) => ({
      target,
      points: plans.length,
      excluded,
    })),
    available: groups.reduce((sum, plans) => sum + plans.length, 0),
    isTraceTruncated: !callsOnly && sim.recorder.kept < sim.recorder.count,
  }
  // The order decides which violation is reported first, and `calls` keeps its released results.
  return new ListSource(callsOnly ? sample.flat() : interleave(sample), scope, share)
}

function messageSource(spec: SweepSpec, seed: number, sim: Simulation, share: Share): Source {
  const links = linksOf(spec, sim)
  const bound = spec.bound ?? 1
  const selected = links.filter(({ isSelected }) => isSelected)
  const messages = messageFaults(selected, spec.delayMs ?? defaultDelayMs)
  const scope = {
    targets: linkTargets(links),
    available: combinationCount(messages.length, 3, bound),
  }
  // Single faults come first, so every link is covered if all single faults fit within the limit.
  if (messages.length * 3 <= share.limit) {
    return new ListSource(combinations(messages, bound), scope, share)
  }
  const byLink = [...groupBy(messages.flat(), targetOf).values()]
  const plans = interleave(sampleGroups(byLink, share.limit, seed)).map((fault) => [fault])
  return new ListSource(plans, scope, share)
}

function mixSource(spec: SweepSpec, seed: number, sim: Simulation, share: Share): Source {
  const named = [...sim.deployment.services.values()].filter(
    ({ name }) => spec.services?.includes(name) ?? true,
  )
  const crashTargets = findCrashTargets(sim, spec)
  const links = linksOf(spec, sim)
  const selected = links.filter(({ isSelected }) => isSelected)
  const words = {
    crashes: crashTargets.flatMap(({ plans }) => plans),
    messages: messageFaults(selected, spec.delayMs ?? defaultDelayMs),
    choices: choicesOf(sim.orders!.log!, patienceMs * 1000).filter(
      ({ to, waiting }) => waiting > 0 && concerns(spec, sim)(to),
    ),
    instances: named.flatMap(({ replicas }) => replicas.map(({ name }) => name)),
    services: named.map(({ name }) => name),
    endMs: sim.endUs / 1000,
  }
  const targets = [...crashTargets, ...linkTargets(links)].map(({ target, excluded }) => {
    return { target, points: excluded === null ? null : 0, excluded }
  })
  const plans = mixedPlans(words, seed, spec.bound ?? 3)
  return new ListSource(plans, { targets, available: null }, share)
}

/** A place of the broker concerns everybody: who uses a topic is not asked. */
function concerns({ services }: SweepSpec, sim: Simulation): (to: string) => boolean {
  if (services === undefined) return () => true
  const { deployment } = sim
  const instances = [...deployment.replicas.values()].map(({ instance }) => instance)
  const databases = instances
    .filter(({ service }) => services.includes(service.name))
    .map(databaseOf)
  return (to) => {
    if (to.startsWith('broker/')) return true
    const [, database] = to.split('database/')
    if (database !== undefined) return databases.includes(database)
    return services.includes(deployment.replicas.get(to)?.service.name ?? '')
  }
}

interface Link extends UsedLink {
  /** One of its ends belongs to a service that the sweep was asked about. */
  readonly isSelected: boolean
}

/** Links with how many messages they carried. */
function linksOf({ services }: SweepSpec, sim: Simulation): Link[] {
  const lane = (index: number) => sim.recorder.lanes[index]!
  return sim.network.used().map(({ from, to, sent }) => {
    const [a, b] = [lane(from), lane(to)]
    const isSelected = services?.some((name) => name === a.service || name === b.service) ?? true
    return { from: a.name, to: b.name, sent, isSelected }
  })
}

function linkTargets(links: readonly Link[]): ScopeTarget[] {
  return links.map((link) => ({
    target: linkName(link),
    points: link.isSelected ? link.sent * 3 : 0,
    excluded: link.isSelected ? null : 'not-selected',
  }))
}
