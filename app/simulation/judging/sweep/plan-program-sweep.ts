/**
 * Plans the sweep of an outside program. Each run takes real time, so the plan has a few runs for
 * each distinct step that the first run has shown.
 */
import type { ProgramTrial } from '../../../model/protocol/program-types.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { databaseTargetPrefix } from '../../../model/trace/fault-target-names.ts'
import { raceTrialName } from '../exercise/plan-grading-runs.ts'
import { sweepCrashRestartDelayMs } from './crash-points.ts'

export interface ProgramSweepSettings {
  /** The run without further faults, which has already passed. */
  readonly first: ProgramTrial
  readonly service: string
  readonly instances: number
  /** The name of the service's database, if it has one. */
  readonly database: string | null
  /** How often the first run reached each crash point. */
  readonly crashPointCounts: Readonly<Record<string, number>>
  readonly seeds: number
  readonly hasCrashes: boolean
  readonly pauseMs: number
}

/** The first makes simultaneous requests read the same state, and the second exposes deadlocks. */
const overlaps = [{ commitWindowMs: 40 }, { commitDelayMs: 300 }]

/** Returns the distinct steps with their counts. A write outside a transaction is its commit. */
function listSteps(counts: ProgramSweepSettings['crashPointCounts']): [string, number][] {
  const isOwnCommit = (point: string): boolean =>
    point.startsWith('query:') && point.replace('query:', 'commit:') in counts
  return Object.entries(counts).filter(([point]) => point.includes(':') && !isOwnCommit(point))
}

/** Others can see the effect of every step except a write inside a transaction. */
const isVisible = (point: string): boolean => !point.startsWith('query:')

/** The first occurrence has no earlier state to lose, and one in the middle of the run has. */
function planCrashes({ service: target, crashPointCounts }: ProgramSweepSettings): Fault[] {
  return listSteps(crashPointCounts).flatMap(([point, count]) => {
    const crash = (side: 'before' | 'after', nth: number): Fault => {
      const when = { side, point, nth }
      return { kind: 'crash', target, when, restartAfterMs: sweepCrashRestartDelayMs }
    }
    const later = isVisible(point) && count > 2 ? [crash('after', Math.ceil(count / 2))] : []
    return [crash('before', 1), crash('after', 1), ...later]
  })
}

/** A pause matters if another instance can take over work that the paused one then continues. */
function planPauses(settings: ProgramSweepSettings): Fault[] {
  const { service: target, instances, crashPointCounts, pauseMs } = settings
  if (instances < 2) return []
  return listSteps(crashPointCounts)
    .filter(([point]) => /^(commit|call|publish):/.test(point))
    .map(([point]) => ({
      kind: 'pause',
      target,
      fromMs: 0,
      untilMs: pauseMs,
      after: { point, nth: 1 },
    }))
}

/** Returns the runs after the first. Those whose failure is easiest to understand come first. */
export function planProgramSweep(settings: ProgramSweepSettings): ProgramTrial[] {
  const { first, database, seeds, hasCrashes } = settings
  const addFault = (name: string, fault: Fault): ProgramTrial => {
    return { ...first, name, faults: [...first.faults, fault], invariantsOnly: true }
  }
  const otherSeeds = Array.from({ length: seeds - 1 }, (_, index) => {
    return { ...first, seed: first.seed + index + 1 }
  })
  const races = (database === null ? [] : overlaps).map((options) =>
    addFault(raceTrialName, {
      kind: 'overlap',
      target: databaseTargetPrefix + database,
      ...options,
    }),
  )
  const outages = (hasCrashes ? [...planCrashes(settings), ...planPauses(settings)] : []).map(
    (fault) => ({ ...addFault(fault.kind, fault), withoutScenarioFaults: true }),
  )
  return [...otherSeeds, ...races, ...outages]
}
