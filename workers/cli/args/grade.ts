import { type CliFlagValues, parseIntegerFlag, UsageError } from './usage-error.ts'

export interface GradeArgs {
  readonly folder: string
  readonly lab: string | undefined
  readonly exercise: string | undefined
  readonly design?: { readonly challenge: string; readonly stage: number }
  readonly usesSandbox: boolean
  readonly output: string | undefined
  readonly json: boolean
}

export function parseGradeArgs(
  [folder, extra]: readonly string[],
  flags: CliFlagValues,
): GradeArgs {
  if (folder === undefined) throw new UsageError('Missing folder. Use grade DIR.')
  if (extra !== undefined)
    throw new UsageError(`Unexpected argument "${extra}". grade takes one folder.`)
  const [lab, exercise, output] = ['lab', 'exercise', 'output'].map((name) => flags.get(name)?.[0])
  if ((lab === undefined) !== (exercise === undefined))
    throw new UsageError('--lab and --exercise must be used together.')
  const [challenge, stage] = ['challenge', 'stage'].map((name) => flags.get(name)?.[0])
  if ((challenge === undefined) !== (stage === undefined))
    throw new UsageError('--challenge and --stage must be used together.')
  if (challenge !== undefined && lab !== undefined)
    throw new UsageError('--challenge and --lab cannot be used together.')
  return {
    folder,
    lab,
    exercise,
    output,
    ...(challenge !== undefined && {
      design: { challenge, stage: parseIntegerFlag('--stage', stage!, 1, 4) },
    }),
    usesSandbox: !flags.has('no-sandbox'),
    json: flags.has('json'),
  }
}
