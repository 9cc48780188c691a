import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import { failOnViolationFlags, parseFailOnViolation } from './fail-on-violation.ts'
import { type CliFlagValues, UsageError } from './usage-error.ts'

const flagsByAction = {
  new: ['json', 'example'],
  test: ['json', ...Object.keys(failOnViolationFlags)],
}

export interface BoardArgs {
  readonly action: keyof typeof flagsByAction
  readonly folder: string
  readonly example: string | null
  readonly failOnViolation: boolean
  readonly json: boolean
}

/** Throws a {@link UsageError} for missing or conflicting arguments. */
export function parseBoardArgs(
  [name = '', folder, extra]: readonly string[],
  flagValues: CliFlagValues,
): BoardArgs {
  if (name !== 'new' && name !== 'test') {
    const problem = name === '' ? 'Missing action' : `Unknown action "${name}"`
    throw new UsageError(`${problem}: ${suggestAlternatives(name, Object.keys(flagsByAction))}`)
  }
  const usage = `Use board ${name} DIR.`
  if (!folder) throw new UsageError(`Missing folder. ${usage}`)
  if (extra !== undefined) throw new UsageError(`Unexpected argument "${extra}". ${usage}`)
  const unused = [...flagValues.keys()].find((flag) => !flagsByAction[name].includes(flag))
  if (unused !== undefined)
    throw new UsageError(`--${unused} does not apply to board ${name}. Remove it.`)
  return {
    action: name,
    folder,
    example: flagValues.get('example')?.[0] ?? null,
    failOnViolation: parseFailOnViolation(flagValues, name === 'test'),
    json: flagValues.has('json'),
  }
}
