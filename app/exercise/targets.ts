/** What an answer to an exercise comes to, in numbers. */
import type { ExerciseVerdict, Measured } from '../protocol/exercise.ts'
import type { Exercise, Run, Target } from '../sdk/orrery.d.ts'

/** Measures a finished run; what can't be measured in it is left out. */
export function measuredIn({ targets = [] }: Exercise, run: Run): readonly Measured[] {
  return targets.flatMap(({ measure, title, unit = '', ...limit }) => {
    const value = measuredBy(measure, run)
    return value === null ? [] : [{ title, unit, value, ...limit }]
  })
}

function measuredBy(measure: Target['measure'], run: Run): number | null {
  try {
    const value = measure(run)
    return Number.isFinite(value) ? Number(value.toPrecision(6)) : null
  } catch {
    // What it looks for may not be there before the task is done.
    return null
  }
}

/** Of two results the worse one, target by target. */
export function worseOf(one: readonly Measured[], other: readonly Measured[]): readonly Measured[] {
  const titles = new Set([...one, ...other].map(({ title }) => title))
  return [...titles].map((title) => {
    const [a, b] = [one, other].map((all) => all.find((it) => it.title === title))
    if (a === undefined || b === undefined) return (a ?? b)!
    return isBetter(a, b) ? b : a
  })
}

/** Whether the first comes nearer to the target, or is further beyond it. */
export function isBetter(one: Measured, other: Measured): boolean {
  return one.atLeast === undefined ? one.value < other.value : one.value > other.value
}

/**
 * The best that a solution came to by one target; null while there is none. Refused answers do not
 * count: one that serves nobody keeps nobody waiting.
 */
export function bestOf(
  answers: readonly Pick<ExerciseVerdict, 'solved' | 'measured'>[],
  title: string,
): Measured | null {
  return answers
    .flatMap(({ solved, measured }) => (solved ? measured.filter((it) => it.title === title) : []))
    .reduce<Measured | null>((best, it) => (best === null || isBetter(it, best) ? it : best), null)
}

/** Whether a result is enough. */
export function isReached({
  value,
  atMost = Number.POSITIVE_INFINITY,
  atLeast = Number.NEGATIVE_INFINITY,
}: Measured): boolean {
  return value <= atMost && value >= atLeast
}
