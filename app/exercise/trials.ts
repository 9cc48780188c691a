/** The runs an answer has to pass: the exercise's own on a few seeds, then its trials. */
import type { Exercise, Fault, LabSpec, Trial } from '../sdk/orrery.d.ts'

/** Runs of one kind, which differ in their seeds, or in where somebody dies. */
export interface PlannedTrial {
  readonly scenario: string
  readonly knobs: Readonly<Record<string, number | string>>
  /** Besides the scenario's. */
  readonly faults: readonly Fault[]
  /** The first of `seeds` in a row. */
  readonly seed: number
  readonly seeds: number
  /**
   * Replaces the scenario's faults with crashes at SDK calls, a sample of what a sweep tries with
   * `crashes: 'calls'`. Grading does not use the complete set of crash points, because that would
   * change the verdicts of released exercises.
   */
  readonly crashPoints: boolean
}

/**
 * An exercise that has none of these was written when one run and its own check decided. They still
 * do: its solution may have been tried no further.
 */
export const isPlain = ({ trials, suspends, wrong }: Exercise): boolean =>
  trials === undefined && suspends === undefined && wrong === undefined

/** All runs of an exercise, in the order they are tried. */
export function trialsOf(spec: LabSpec, exercise: Exercise, ownSeeds?: number): PlannedTrial[] {
  const usual = isPlain(exercise) ? 1 : 5
  return [{ seeds: ownSeeds }, ...(exercise.trials ?? [])].map((trial: Trial) => {
    const { scenario = exercise.scenario, faults = [], crashPoints = false } = trial
    return {
      scenario,
      faults,
      crashPoints,
      knobs: { ...exercise.knobs, ...trial.knobs },
      seed: exercise.seed ?? spec.scenarios[scenario]?.seed ?? 1,
      // A crash at every call is many runs already.
      seeds: trial.seeds ?? (crashPoints ? 1 : usual),
    }
  })
}
