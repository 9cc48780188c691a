import { UsageError } from './usage-error.ts'

/** The arguments of the `patch` command. */
export interface PatchArgs {
  readonly lab: string
  readonly exercise: string
  /** The name of a wrong answer, or of a patch in the exercise's folder without `.patch`. */
  readonly name: string
  /** `from` reads the edited files in `folder`, and `to` writes the patched files there. */
  readonly direction: 'from' | 'to'
  readonly folder: string
  /** The header fields to set. A field that is undefined keeps its value. */
  readonly title?: string
  readonly told?: string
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
  const [title, told] = ['title', 'told'].map((flag) => parseHeaderFlag(flagValues, flag))
  return { lab, exercise, name: name.replace(/\.patch$/, ''), direction, folder, title, told, json }
}

function parseHeaderFlag(
  flagValues: ReadonlyMap<string, readonly string[]>,
  flag: string,
): string | undefined {
  const value = flagValues.get(flag)?.[0]?.trim()
  if (value === undefined) return undefined
  if (!flagValues.has('from')) throw new UsageError(`--${flag} requires --from DIR.`)
  if (!/^.+$/.test(value)) throw new UsageError(`--${flag} requires one line of text.`)
  return value
}
