/**
 * Plans the runs that an outside program must pass. Each takes real time, so there is one seed of
 * each trial, and four crashes take the place of the crash points and the default faults.
 */

import { getCheckId } from '../../../model/lab/check-ids.ts'
import type { ProgramPlan, ProgramTrial } from '../../../model/protocol/program-types.ts'
import { isInvariant } from '../../../model/protocol/system-description.ts'
import type { Check, Exercise, Fault, LabSpec } from '../../../model/sdk/orrery.d.ts'
import { databaseTargetPrefix } from '../../../model/trace/fault-target-names.ts'
import { isSuspended } from './find-grading-failure.ts'
import {
  limitsFailedRequests,
  listDefaultFaultKinds,
  type PlannedGradingTrial,
  planDeclaredRaces,
  planGradingTrials,
  planOtherScenarios,
  raceTrialName,
} from './plan-grading-runs.ts'

/**
 * A crash after one of these commits falls between two related writes that commit separately. A
 * crash before one loses a write for which the program has already responded or acknowledged.
 */
const crashedCommits = [1, 2]
const crashSides = ['after', 'before'] as const
const restartAfterMs = 150
/** A transaction stays open for this long, so that a simultaneous request overlaps with it. */
const commitDelayMs = 40

interface ExerciseContext {
  readonly spec: LabSpec
  readonly checks: readonly Check[]
}

function toProgramTrial(trial: PlannedGradingTrial, isDeclared: boolean): ProgramTrial {
  const { name, scenario, seed, knobs, faults } = trial
  const settings = { scenario, seed, knobs, faults, withoutScenarioFaults: false }
  return { name, ...settings, isDeclared, invariantsOnly: false }
}

function planCrashes(base: PlannedGradingTrial, name: string, target: string): ProgramTrial[] {
  return crashSides.flatMap((side) =>
    crashedCommits.map((nth) => ({
      ...toProgramTrial(base, false),
      name,
      faults: [{ kind: 'crash', target, when: { side, point: 'commit', nth }, restartAfterMs }],
      withoutScenarioFaults: true,
      invariantsOnly: true,
    })),
  )
}

/**
 * Returns the trial with a second process, in which a lock inside one process protects nothing.
 * Returns null if the trial has faults that depend on the number of instances, because they count
 * the messages of one link or crash the service. The trial does not count as declared, so the
 * program is excused if the reference solution fails.
 */
function addSecondProcess(
  spec: LabSpec,
  trial: ProgramTrial,
  service: string,
): ProgramTrial | null {
  const hasScenarioFaults = !trial.withoutScenarioFaults && spec.scenarios[trial.scenario]?.faults
  const dependsOnInstances = (fault: Fault): boolean =>
    'nth' in fault || fault.kind === 'crash' || fault.kind === 'start'
  const isReplicated = (spec.services[service]?.replicas ?? 1) !== 1
  if (isReplicated || hasScenarioFaults || trial.faults.some(dependsOnInstances)) return null
  const faults: Fault[] = [{ kind: 'start', service, atMs: 1 }, ...trial.faults]
  return { ...trial, faults, isDeclared: false }
}

function listTrials(spec: LabSpec, exercise: Exercise, service: string): ProgramTrial[] {
  const all = planGradingTrials(spec, exercise)
  const hasDatabase = Boolean(spec.services[service]?.database)
  const testsRaces = hasDatabase && exercise.needsRaceTests
  const overlap: Fault = { kind: 'overlap', target: databaseTargetPrefix + service, commitDelayMs }
  const delayCommits = (trial: ProgramTrial): ProgramTrial => {
    return { ...trial, faults: [...trial.faults, overlap] }
  }
  const withTwoProcesses = (trial: ProgramTrial): ProgramTrial[] => {
    const second = addSecondProcess(spec, trial, service)
    return second === null ? [trial] : [trial, second]
  }
  const declared = all
    .filter(({ crashPoints }) => !crashPoints)
    .map((trial) => toProgramTrial(trial, true))
    .flatMap((trial, index) => {
      const hasCrash = trial.faults.some(({ kind }) => kind === 'crash')
      return testsRaces && index > 0 && !hasCrash ? withTwoProcesses(delayCommits(trial)) : trial
    })
  const races = planDeclaredRaces(spec, exercise).map((settings) => {
    return { name: raceTrialName, ...settings, isDeclared: true, invariantsOnly: false }
  })
  const others = planOtherScenarios(spec, exercise).map((planned) => {
    const trial = toProgramTrial(planned, false)
    return (testsRaces && addSecondProcess(spec, delayCommits(trial), service)) || trial
  })
  const sweep = all.find(({ crashPoints }) => crashPoints)
  const hasCrashes = sweep !== undefined || listDefaultFaultKinds(exercise).includes('crash')
  return [
    ...declared,
    ...races,
    ...others,
    ...(hasCrashes && hasDatabase
      ? planCrashes(sweep ?? all[0]!, sweep?.name ?? 'crash', service)
      : []),
  ]
}

export function planProgramTrials(
  { spec, checks }: ExerciseContext,
  exercise: Exercise | undefined,
  service: string,
): ProgramPlan {
  return {
    ownCheck: exercise && getCheckId(exercise.check),
    trials: exercise ? listTrials(spec, exercise, service) : [],
    checks: [...(exercise ? [exercise.check] : []), ...checks].map((check) => ({
      id: getCheckId(check),
      isInvariant: isInvariant(check),
      isSuspended: exercise !== undefined && isSuspended(exercise, check.name, getCheckId(check)),
      scenarios: check.scenarios,
    })),
    limitsFailedRequests: exercise === undefined || limitsFailedRequests(exercise),
  }
}
