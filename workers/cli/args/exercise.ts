import { parseFailOnViolation } from './fail-on-violation.ts'
import { parseServiceArg, type ServiceArg } from './service.ts'
import { UsageError } from './usage-error.ts'

/** The arguments of the `exercise` command. */
export interface ExerciseArgs {
  readonly lab: string
  /** Null selects all exercises of the lab. */
  readonly exercise: string | null
  /** The folder that contains the submission to grade. */
  readonly code: string | null
  /** The outside program to grade. */
  readonly service?: ServiceArg
  /** The file to which the decisive run of that program is saved. */
  readonly save?: string
  /** The file from which the window reads the verdict on that program. */
  readonly result?: string
  /** The folder to which the starting code is written. */
  readonly start?: string
  readonly show: 'task' | 'hint' | 'solution'
  /** The number of an incident's hints to show. Defaults to 1. */
  readonly hintCount?: number
  readonly json: boolean
  readonly failOnViolation?: true
}

/** Throws a {@link UsageError} for missing or conflicting arguments. */
export function parseExerciseArgs(
  positionals: readonly string[],
  flagValues: ReadonlyMap<string, readonly string[]>,
): ExerciseArgs {
  const [lab, exercise = null, extra] = positionals
  if (lab === undefined)
    throw new UsageError('Missing lab name. Use exercise <lab>, or use list to see the labs.')
  if (extra !== undefined) {
    throw new UsageError(`Unexpected argument "${extra}". exercise takes one lab and one exercise.`)
  }
  const code = flagValues.get('code')?.[0] ?? null
  const start = flagValues.get('start')?.[0]
  const actions = ['code', 'service', 'start', 'hint', 'hints', 'solution'].filter((flag) =>
    flagValues.has(flag),
  )
  if (actions.length > 1) {
    throw new UsageError(
      `${actions.map((flag) => `--${flag}`).join(' and ')} cannot be used together.`,
    )
  }
  if (exercise === null && actions.length > 0 && code === null) {
    const values: Record<string, string> = { start: ' DIR', service: ' NAME=COMMAND' }
    const flag = `--${actions[0]}${values[actions[0]!] ?? ''}`
    throw new UsageError(`Missing exercise ID. Use exercise ${lab} <id> ${flag}.`)
  }
  const { service } = parseServiceArg(flagValues, [])
  const hasAnswer = code !== null || service !== undefined
  const failOnViolation = parseFailOnViolation(flagValues, hasAnswer)
  const save = flagValues.get('save')?.[0]
  const result = flagValues.get('result')?.[0]
  const forProgram = ['save', 'result'].find((flag) => flagValues.has(flag))
  if (forProgram !== undefined && service === undefined)
    throw new UsageError(`--${forProgram} needs a program to grade. Add --service NAME=COMMAND.`)
  if (failOnViolation && !hasAnswer)
    throw new UsageError('--fail-on-violation needs an answer to grade. Add --code DIR.')
  const hints = flagValues.get('hints')?.[0]
  if (hints !== undefined && !/^[123]$/.test(hints))
    throw new UsageError(`--hints must be 1, 2, or 3, but it is "${hints}".`)
  const showsHint = flagValues.has('hint') || hints !== undefined
  const show = showsHint ? 'hint' : flagValues.has('solution') ? 'solution' : 'task'
  const json = flagValues.has('json')
  return {
    lab,
    exercise,
    code,
    show,
    json,
    ...(start === undefined ? {} : { start }),
    ...(service && { service }),
    ...(save !== undefined && { save }),
    ...(result !== undefined && { result }),
    ...(hints !== undefined && { hintCount: Number(hints) }),
    ...(failOnViolation && { failOnViolation }),
  }
}
