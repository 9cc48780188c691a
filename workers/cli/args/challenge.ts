import { maxChallengeSeed } from '../../../app/design/challenge/assemble-lab.ts'
import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import { failOnViolationFlags, parseFailOnViolation } from './fail-on-violation.ts'
import { type CliFlagValues, parseIntegerFlag, UsageError } from './usage-error.ts'

/** The flags that each action accepts in addition to `--json`. */
const flagsByAction = {
  list: [],
  show: [],
  start: ['board'],
  reference: ['stage', 'board'],
  run: ['stage', 'trial', 'seed', ...Object.keys(failOnViolationFlags)],
  submit: ['stage', ...Object.keys(failOnViolationFlags)],
} as const satisfies Record<string, readonly string[]>

/** The arguments of the `challenge` command. Those that the action does not take are empty. */
export interface ChallengeArgs {
  readonly action: keyof typeof flagsByAction
  readonly challenge: string
  readonly folder: string
  readonly stage: number | null
  readonly trial: string | null
  readonly seed: number
  readonly failOnViolation: boolean
  readonly board?: true
  readonly json: boolean
}

/** Throws a {@link UsageError} for missing or conflicting arguments. */
export function parseChallengeArgs(
  [name = '', ...operands]: readonly string[],
  flagValues: CliFlagValues,
): ChallengeArgs {
  if (!Object.hasOwn(flagsByAction, name)) {
    const problem = name === '' ? 'Missing action' : `Unknown action "${name}"`
    throw new UsageError(`${problem}: ${suggestAlternatives(name, Object.keys(flagsByAction))}`)
  }
  const action = name as ChallengeArgs['action']
  const expected = action === 'list' ? [] : action === 'show' ? ['<id>'] : ['<id>', 'DIR']
  const usage = `Use ${['challenge', action, ...expected].join(' ')}.`
  if (operands.length > expected.length)
    throw new UsageError(`Unexpected argument "${operands[expected.length]}". ${usage}`)
  if (operands.length < expected.length)
    throw new UsageError(`Missing ${operands.length === 0 ? 'challenge ID' : 'folder'}. ${usage}`)
  const allowed: readonly string[] = ['json', ...flagsByAction[action]]
  const unused = [...flagValues.keys()].find((flag) => !allowed.includes(flag))
  if (unused !== undefined)
    throw new UsageError(`--${unused} does not apply to challenge ${action}. Remove it.`)
  if (flagValues.has('stage') && flagValues.has('trial'))
    throw new UsageError('--stage and --trial cannot be used together.')
  const [stage, seed = '1', trial = null] = ['stage', 'seed', 'trial'].map(
    (flag) => flagValues.get(flag)?.[0],
  )
  return {
    action,
    challenge: operands[0] ?? '',
    folder: operands[1] ?? '',
    trial,
    stage: stage === undefined ? null : parseIntegerFlag('--stage', stage, 1, 4),
    seed: parseIntegerFlag('--seed', seed, 0, maxChallengeSeed),
    failOnViolation: parseFailOnViolation(flagValues, action === 'submit'),
    ...(flagValues.has('board') && { board: true }),
    json: flagValues.has('json'),
  }
}
