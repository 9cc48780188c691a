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

/** The arguments of `patch --rebase`. */
export interface RebaseArgs {
  readonly lab: string
  readonly direction: 'rebase'
  /** A Git commit or a folder that has the lab before the change. */
  readonly base: string
  readonly mergesVariants: boolean
  readonly conflictFolder: string | undefined
  readonly json: boolean
}

function parseRebaseArgs(
  [lab, extra]: readonly string[],
  flagValues: ReadonlyMap<string, readonly string[]>,
): RebaseArgs {
  if (lab === undefined) throw new UsageError('Missing lab. Use patch <lab> --rebase.')
  if (extra !== undefined)
    throw new UsageError(`Unexpected argument "${extra}". --rebase applies to the whole lab.`)
  const other = ['from', 'title', 'told'].find((flag) => flagValues.has(flag))
  if (other) throw new UsageError(`--${other} cannot be combined with --rebase.`)
  return {
    lab,
    direction: 'rebase',
    base: flagValues.get('base')?.[0] ?? 'HEAD',
    mergesVariants: flagValues.has('variants'),
    conflictFolder: flagValues.get('to')?.[0],
    json: flagValues.has('json'),
  }
}

/** Throws a {@link UsageError} for missing or conflicting arguments. */
export function parsePatchArgs(
  positionals: readonly string[],
  flagValues: ReadonlyMap<string, readonly string[]>,
): PatchArgs | RebaseArgs {
  if (flagValues.has('rebase')) return parseRebaseArgs(positionals, flagValues)
  const stray = ['base', 'variants'].find((flag) => flagValues.has(flag))
  if (stray) throw new UsageError(`--${stray} requires --rebase.`)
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
