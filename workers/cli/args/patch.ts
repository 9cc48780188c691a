import { UsageError } from './usage-error.ts'

/** The arguments of the `patch` command. */
export interface PatchArgs {
  readonly lab: string
  readonly exercise: string
  /** The name of the patch in the exercise's folder, without `.patch`. */
  readonly name: string
  /** `from` reads the edited files in `folder`, and `to` writes the patched files there. */
  readonly direction: 'from' | 'to'
  readonly folder: string
  readonly json: boolean
}

/** Throws a {@link UsageError} for missing or conflicting arguments. */
export function parsePatchArgs(
  positionals: readonly string[],
  flagValues: ReadonlyMap<string, readonly string[]>,
): PatchArgs {
  const [lab, exercise, name = 'solution', extra] = positionals
  if (lab === undefined || exercise === undefined)
    throw new UsageError('Missing lab or exercise ID. Use patch <lab> <id> [<name>].')
  if (extra !== undefined)
    throw new UsageError(`Unexpected argument "${extra}". patch takes one patch name.`)
  if (flagValues.has('from') === flagValues.has('to')) {
    throw new UsageError(
      'Use either --from DIR to write the patch or --to DIR to write the patched files.',
    )
  }
  const direction = flagValues.has('from') ? 'from' : 'to'
  const folder = flagValues.get(direction)![0]!
  const json = flagValues.has('json')
  return { lab, exercise, name: name.replace(/\.patch$/, ''), direction, folder, json }
}
