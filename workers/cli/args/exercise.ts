import { UsageError } from './usage-error.ts'

/** The arguments of the `exercise` command. */
export interface ExerciseWords {
  readonly lab: string
  /** Null selects all exercises of the lab. */
  readonly exercise: string | null
  /** The folder that contains the submission to grade. */
  readonly code: string | null
  readonly show: 'task' | 'hint' | 'solution'
  readonly json: boolean
}

/** Throws a {@link UsageError} for missing or conflicting arguments. */
export function exerciseWords(
  positionals: readonly string[],
  flagValues: ReadonlyMap<string, readonly string[]>,
): ExerciseWords {
  const [lab, exercise = null, extra] = positionals
  if (lab === undefined) throw new UsageError('Say which lab: exercise <lab>; list shows them.')
  if (extra !== undefined) {
    throw new UsageError(`exercise takes a lab and an exercise, found "${extra}" as well.`)
  }
  const code = flagValues.get('code')?.[0] ?? null
  const actions = ['code', 'hint', 'solution'].filter((flag) => flagValues.has(flag))
  if (actions.length > 1) {
    throw new UsageError(`Choose one of ${actions.map((flag) => `--${flag}`).join(' and ')}.`)
  }
  if (exercise === null && actions.length > 0 && code === null) {
    throw new UsageError(`Say which exercise: exercise ${lab} <id> --${actions[0]}.`)
  }
  const show = flagValues.has('hint') ? 'hint' : flagValues.has('solution') ? 'solution' : 'task'
  return { lab, exercise, code, show, json: flagValues.has('json') }
}
