/**
 * Plans the runs that a submission must pass: the exercise's scenario on several seeds, and then
 * its trials.
 */

import type { RaceRunSettings } from '../../../model/protocol/race-types.ts'
import type { Exercise, Fault, Trial } from '../../../model/sdk/orrery.d.ts'
import type { PlainExercise } from './plain-exercise.ts'

/** The part of a lab's definition from which trials are planned. */
export interface ScenarioSeeds {
  readonly scenarios: Readonly<Record<string, { readonly seed?: number | undefined }>>
}

/** A group of runs that differ only in their seed or crash point. */
export interface PlannedGradingTrial {
  /** The name by which the exercise's requirements refer to the trial. */
  readonly name: string
  readonly scenario: string
  readonly knobs: Readonly<Record<string, number | string>>
  /** Faults in addition to those of the scenario. */
  readonly faults: readonly Fault[]
  /** The first of `seeds` consecutive seeds. */
  readonly seed: number
  readonly seeds: number
  /**
   * Replaces the scenario's faults with crashes at SDK calls. To keep a verdict quick, they are a
   * sample of what a sweep tries with `crashes: 'calls'`.
   */
  readonly crashPoints: boolean
}

/** A warm-up has one seed for each trial and no default trials. */
export const isWarmUp = ({ level }: Pick<Exercise, 'level'>): boolean => level === 'warm-up'

/** Whether an answer may fail only about as many requests as the reference solution. */
export const limitsFailedRequests = ({ skip, privateSolution }: PlainExercise): boolean =>
  skip?.failedRequests === undefined && !privateSolution

export const mainTrialName = 'main'
export const raceTrialName = 'races'

/** Lists the kinds of fault that the default trials inject. */
export function listDefaultFaultKinds(exercise: PlainExercise): ('duplicate' | 'crash')[] {
  if (isWarmUp(exercise) || exercise.privateSolution) return []
  return (['duplicate', 'crash'] as const).filter((kind) => exercise.skip?.[kind] === undefined)
}

/** Returns the trials of an exercise in grading order. */
export function planGradingTrials(
  spec: ScenarioSeeds,
  exercise: PlainExercise,
  ownSeeds?: number,
): PlannedGradingTrial[] {
  const defaultSeeds = isWarmUp(exercise) ? 1 : 5
  const main = { name: mainTrialName, seeds: ownSeeds }
  return [main, ...(exercise.trials ?? [])].map((trial: Trial) => {
    const { scenario = exercise.scenario, faults = [], crashPoints = false } = trial
    return {
      name: trial.name ?? 'unnamed',
      scenario,
      faults,
      crashPoints,
      knobs: { ...exercise.knobs, ...trial.knobs },
      seed: exercise.seed ?? spec.scenarios[scenario]?.seed ?? 1,
      // Crash points already multiply the number of runs, so they default to one seed.
      seeds: trial.seeds ?? (crashPoints ? 1 : defaultSeeds),
    }
  })
}

export function planDeclaredRaces(spec: ScenarioSeeds, exercise: PlainExercise): RaceRunSettings[] {
  const [, ...races] = planGradingTrials(spec, { ...exercise, trials: exercise.races ?? [] })
  return races.map(({ scenario, seed, knobs, faults }) => {
    return { scenario, seed, knobs, faults, withoutScenarioFaults: true }
  })
}

/** The number of seeds for each default trial. */
export const defaultTrialSeeds = 3

/**
 * Returns the default trials on the lab's other scenarios. It omits the scenarios that the exercise
 * skips and those that a declared trial already runs unchanged.
 */
export function planOtherScenarios(
  spec: ScenarioSeeds,
  exercise: PlainExercise,
): PlannedGradingTrial[] {
  const { trials = [], skip = {} } = exercise
  if (isWarmUp(exercise)) return []
  const unchanged = trials.filter(({ knobs, faults, crashPoints }) => {
    return knobs === undefined && faults === undefined && !crashPoints
  })
  const omitted = [
    ...[exercise, ...unchanged].map(({ scenario }) => scenario),
    ...Object.keys(skip.scenarios ?? {}),
  ]
  const others = Object.keys(spec.scenarios)
    .filter((scenario) => !omitted.includes(scenario))
    .map((scenario): Trial => ({ name: 'scenarios', scenario, seeds: defaultTrialSeeds }))
  return planGradingTrials(spec, { ...exercise, trials: others }).slice(1)
}
