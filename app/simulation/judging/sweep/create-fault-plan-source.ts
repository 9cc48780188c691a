/** Creates the fault plans of one seed for each sweep mode. */

import type { SweepMode, SweepSpec } from '../../../model/protocol/sweep-types.ts'
import { groupBy } from '../../../model/trace/collections.ts'
import { getInstanceDatabaseName } from '../../engine/database-interface.ts'
import { defaultOvertakeTimeoutMs } from '../../engine/faults/reordering.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { listClockFaults } from './clock-faults.ts'
import { findCrashTargets } from './crash-targets.ts'
import { findDeliveryOrderChoices } from './delivery-order-choices.ts'
import { DeliveryOrderPlanSource } from './delivery-orders.ts'
import {
  type FaultPlanSource,
  formatLinkName,
  getFaultTargetName,
  StaticFaultPlanSource,
  type SweepPartition,
  type SweepScopeTarget,
} from './fault-schedule.ts'
import {
  countCombinations,
  generateCombinationsAcrossGroups,
  listMessageFaults,
  type UsedNetworkLink,
} from './message-faults.ts'
import { generateMixedFaultPlans } from './mixed-fault-plans.ts'
import { interleave, sampleEvenlyFromGroups } from './sampling.ts'
import { listSelectedDatabases } from './selected-databases.ts'

/** The default delay of a message in virtual time. */
const defaultMessageDelayMs = 250
/** The default limit on schedules in modes that have no other limit. */
const defaultMaxSchedules = 1_000

/** A run without injected faults. Its deliveries are logged if the mode needs them. */
export interface SweepBaselineRun {
  readonly sim: Simulation
}

/**
 * Returns whether the mode needs a baseline run for each seed. `watched` means that the run must
 * log its deliveries.
 */
export function getSweepBaselineRequirement(mode: SweepMode): 'no' | 'yes' | 'watched' {
  if (mode === 'seeds') return 'no'
  return mode === 'orders' || mode === 'mix' ? 'watched' : 'yes'
}

export function getMaxSweepSchedules({ mode, max }: SweepSpec): number {
  const unbounded = mode === 'seeds' || mode === 'crash-points' || mode === 'clocks'
  return max ?? (unbounded ? Number.MAX_SAFE_INTEGER : defaultMaxSchedules)
}

/** Returns the plans of one seed. `run` is its baseline run, or null if the mode needs none. */
export function createFaultPlanSource(
  spec: SweepSpec,
  seed: number,
  run: SweepBaselineRun | null,
  share: SweepPartition,
): FaultPlanSource {
  if (run === null) return new StaticFaultPlanSource([[]], { targets: [], available: 1 }, share)
  const { sim } = run
  if (spec.mode === 'crash-points') return createCrashSource(spec, seed, sim, share)
  if (spec.mode === 'messages') return createMessageSource(spec, seed, sim, share)
  if (spec.mode === 'mix') return createMixSource(spec, seed, sim, share)
  if (spec.mode === 'clocks') return createClockSource(spec, seed, sim, share)
  const within = spec.delayMs === undefined ? {} : { withinMs: spec.delayMs }
  const bounds = {
    bound: spec.bound ?? 1,
    includesDestination: createDestinationFilter(spec, sim),
    ...within,
  }
  return new DeliveryOrderPlanSource(sim.orders!, bounds, share, seed)
}

function createCrashSource(
  spec: SweepSpec,
  seed: number,
  sim: Simulation,
  share: SweepPartition,
): FaultPlanSource {
  const found = findCrashTargets(sim, spec)
  const groups = found.map(({ plans }) => plans)
  const sample = sampleEvenlyFromGroups(groups, share.limit, seed)
  const callsOnly = spec.crashes === 'calls'
  const scope = {
    targets: found.map(({ target, plans, excluded }) => ({
      target,
      points: plans.length,
      excluded,
    })),
    available: groups.reduce((sum, plans) => sum + plans.length, 0),
    isTraceTruncated: !callsOnly && sim.recorder.storedRows < sim.recorder.count,
  }
  // The order decides which violation is reported first, and `calls` keeps its released results.
  return new StaticFaultPlanSource(callsOnly ? sample.flat() : interleave(sample), scope, share)
}

function createClockSource(
  { services }: SweepSpec,
  seed: number,
  sim: Simulation,
  share: SweepPartition,
): FaultPlanSource {
  const instances = [...sim.deployment.replicas.values()].map(({ name, service }) => {
    const isSelected = services?.includes(service.name) ?? true
    const faults = isSelected ? listClockFaults(name, sim.endUs / 1000) : []
    return { name, isSelected, plans: faults.map((fault) => [fault]) }
  })
  const groups = instances.map(({ plans }) => plans)
  const scope = {
    targets: instances.map(({ name, isSelected, plans }): SweepScopeTarget => {
      return { target: name, points: plans.length, excluded: isSelected ? null : 'not-selected' }
    }),
    available: groups.reduce((sum, plans) => sum + plans.length, 0),
  }
  const sample = sampleEvenlyFromGroups(groups, share.limit, seed)
  return new StaticFaultPlanSource(interleave(sample), scope, share)
}

function createMessageSource(
  spec: SweepSpec,
  seed: number,
  sim: Simulation,
  share: SweepPartition,
): FaultPlanSource {
  const links = listLinks(spec, sim)
  const bound = spec.bound ?? 1
  const selected = links.filter(({ isSelected }) => isSelected)
  const messages = listMessageFaults(selected, spec.delayMs ?? defaultMessageDelayMs)
  const scope = {
    targets: linkTargets(links),
    available: countCombinations(messages.length, 3, bound),
  }
  // Single faults come first, so every link is covered if all single faults fit within the limit.
  if (messages.length * 3 <= share.limit) {
    return new StaticFaultPlanSource(
      generateCombinationsAcrossGroups(messages, bound),
      scope,
      share,
    )
  }
  const byLink = [...groupBy(messages.flat(), getFaultTargetName).values()]
  const plans = interleave(sampleEvenlyFromGroups(byLink, share.limit, seed)).map((fault) => [
    fault,
  ])
  return new StaticFaultPlanSource(plans, scope, share)
}

function createMixSource(
  spec: SweepSpec,
  seed: number,
  sim: Simulation,
  share: SweepPartition,
): FaultPlanSource {
  const named = [...sim.deployment.services.values()].filter(
    ({ name }) => spec.services?.includes(name) ?? true,
  )
  const crashTargets = findCrashTargets(sim, spec)
  const links = listLinks(spec, sim)
  const selected = links.filter(({ isSelected }) => isSelected)
  const candidates = {
    crashes: crashTargets.flatMap(({ plans }) => plans),
    messages: listMessageFaults(selected, spec.delayMs ?? defaultMessageDelayMs),
    choices: findDeliveryOrderChoices(sim.orders!.log!, defaultOvertakeTimeoutMs * 1000).filter(
      ({ to, waiting }) => waiting > 0 && createDestinationFilter(spec, sim)(to),
    ),
    instances: named.flatMap(({ replicas }) => replicas.map(({ name }) => name)),
    services: named.map(({ name }) => name),
    endMs: sim.endUs / 1000,
  }
  const targets = [...crashTargets, ...linkTargets(links)].map(({ target, excluded }) => {
    return { target, points: excluded === null ? null : 0, excluded }
  })
  const plans = generateMixedFaultPlans(candidates, seed, spec.bound ?? 3)
  return new StaticFaultPlanSource(plans, { targets, available: null }, share)
}

/**
 * Broker destinations always match, because the sweep does not track which services use a topic.
 */
function createDestinationFilter(
  { services }: SweepSpec,
  sim: Simulation,
): (to: string) => boolean {
  if (services === undefined) return () => true
  const { deployment } = sim
  const instances = [...deployment.replicas.values()].map(({ instance }) => instance)
  const databases = instances
    .filter(({ service }) => services.includes(service.name))
    .map(getInstanceDatabaseName)
    .concat(listSelectedDatabases({ services }, sim))
  return (to) => {
    if (to.startsWith('broker/')) return true
    const [, database] = to.split('database/')
    if (database !== undefined) return databases.includes(database)
    return services.includes(deployment.replicas.get(to)?.service.name ?? '')
  }
}

interface Link extends UsedNetworkLink {
  /** Whether either end belongs to a selected service. */
  readonly isSelected: boolean
}

/** Returns the links with the number of messages that each carried. */
function listLinks({ services }: SweepSpec, sim: Simulation): Link[] {
  const lane = (index: number) => sim.recorder.lanes[index]!
  return sim.network.listUsedLinks().map(({ from, to, sent }) => {
    const [a, b] = [lane(from), lane(to)]
    const isSelected = services?.some((name) => name === a.service || name === b.service) ?? true
    return { from: a.name, to: b.name, sent, isSelected }
  })
}

function linkTargets(links: readonly Link[]): SweepScopeTarget[] {
  return links.map((link) => ({
    target: formatLinkName(link),
    points: link.isSelected ? link.sent * 3 : 0,
    excluded: link.isSelected ? null : 'not-selected',
  }))
}
