/** Measures a submission against the numeric targets of an exercise. */
import type {
  ExerciseTargetMeasurement,
  ExerciseVerdict,
} from '../../../model/protocol/exercise-types.ts'
import type { Exercise, Target } from '../../../model/sdk/orrery.d.ts'

/**
 * Measures a finished run. `evaluate` returns a text instead of a number if the run lacks the data,
 * which may not exist until the task is solved. Such a target is omitted.
 */
export function measureExerciseTargets(
  { targets = [] }: Exercise,
  evaluate: (measure: Target['measure']) => number | string,
): readonly ExerciseTargetMeasurement[] {
  return targets.flatMap(({ measure, title, unit = '', ...limit }) => {
    const value = evaluate(measure)
    if (typeof value === 'string') return []
    return [{ title, unit, value: Number(value.toPrecision(6)), ...limit }]
  })
}

/** Returns the worse of two measurements for each target. */
export function pickWorseMeasurements(
  first: readonly ExerciseTargetMeasurement[],
  second: readonly ExerciseTargetMeasurement[],
): readonly ExerciseTargetMeasurement[] {
  const titles = new Set([...first, ...second].map(({ title }) => title))
  return [...titles].map((title) => {
    const [a, b] = [first, second].map((all) =>
      all.find((measurement) => measurement.title === title),
    )
    if (a === undefined || b === undefined) return (a ?? b)!
    return isBetterMeasurement(a, b) ? b : a
  })
}

/**
 * Returns whether the first measurement is better: higher for an `atLeast` target, and lower
 * otherwise.
 */
export function isBetterMeasurement(
  first: ExerciseTargetMeasurement,
  second: ExerciseTargetMeasurement,
): boolean {
  return first.atLeast === undefined ? first.value < second.value : first.value > second.value
}

/**
 * Returns the best measurement of a target among the passing submissions, or null if there is none.
 * Failing submissions are ignored because, for example, code that serves no requests has no
 * latency.
 */
export function findBestMeasurement(
  answers: readonly Pick<ExerciseVerdict, 'solved' | 'measured'>[],
  title: string,
): ExerciseTargetMeasurement | null {
  return answers
    .flatMap(({ solved, measured }) =>
      solved ? measured.filter((measurement) => measurement.title === title) : [],
    )
    .reduce<ExerciseTargetMeasurement | null>(
      (best, measurement) =>
        best === null || isBetterMeasurement(measurement, best) ? measurement : best,
      null,
    )
}

/** Returns whether a measurement is within its target's limits. */
export function isExerciseTargetReached({
  value,
  atMost = Number.POSITIVE_INFINITY,
  atLeast = Number.NEGATIVE_INFINITY,
}: ExerciseTargetMeasurement): boolean {
  return value <= atMost && value >= atLeast
}
