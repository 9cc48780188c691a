/** Which exercise is meant, and what is to be done with it. */
import { UsageError } from './usage-error.ts'

/** The words of the command `exercise`. */
export interface ExerciseWords {
  readonly lab: string
  /** Null: all of the lab's. */
  readonly exercise: string | null
  /** Folder with an answer to be judged. */
  readonly code: string | null
  readonly show: 'task' | 'hint' | 'solution'
  readonly json: boolean
}

/** Reads them. Throws a {@link UsageError} for words that do not go together. */
export function exerciseWords(
  plain: readonly string[],
  given: ReadonlyMap<string, readonly string[]>,
): ExerciseWords {
  const [lab, exercise = null, extra] = plain
  if (lab === undefined) throw new UsageError('Say which lab: exercise <lab>; list shows them.')
  if (extra !== undefined) {
    throw new UsageError(`exercise takes a lab and an exercise, found "${extra}" as well.`)
  }
  const code = given.get('code')?.[0] ?? null
  const asked = ['code', 'hint', 'solution'].filter((flag) => given.has(flag))
  if (asked.length > 1) {
    throw new UsageError(`Choose one of ${asked.map((flag) => `--${flag}`).join(' and ')}.`)
  }
  if (exercise === null && asked.length > 0 && code === null) {
    throw new UsageError(`Say which exercise: exercise ${lab} <id> --${asked[0]}.`)
  }
  const show = given.has('hint') ? 'hint' : given.has('solution') ? 'solution' : 'task'
  return { lab, exercise, code, show, json: given.has('json') }
}
