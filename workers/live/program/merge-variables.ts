/** Computes the variables that a program would have without Orrery, whichever file it loads. */
import path from 'node:path'
import { namesAddress } from './addresses/redirect-addresses.ts'
import type { EnvFile } from './read-env-files.ts'

export interface UserVariables {
  readonly inherited: NodeJS.ProcessEnv
  readonly files: readonly EnvFile[]
  /** The values of `--env`. */
  readonly chosen: Readonly<Record<string, string>>
}

const referencePattern = /\$\{(\w+)(?::?-([^{}]*))?\}|\$([A-Za-z_]\w*)/g
/** These bounds end a cycle of references. */
const maxDepth = 5
const maxValueCharacters = 10_000

const isForDeployment = ({ name }: EnvFile): boolean => /prod|stag/.test(name)

/** As in most loaders, `.env.local` comes before `.env.development`, and that before `.env`. */
function rankFile(file: EnvFile): number {
  if (isForDeployment(file)) return 3
  if (file.name.endsWith('.local')) return 0
  return path.basename(file.name) === '.env' ? 2 : 1
}

/**
 * `pinned` has the names that must be set even if their value is no address, because a file for
 * production would otherwise supply one.
 */
export function mergeVariables({ inherited, files, chosen }: UserVariables): {
  values: Map<string, string>
  pinned: string[]
} {
  const given = new Map(Object.entries({ ...inherited, ...chosen }) as [string, string][])
  const definitions = Map.groupBy(
    files
      .toSorted((a, b) => rankFile(a) - rankFile(b))
      .flatMap((file) =>
        Object.entries(file.variables).map(([name, text]) => ({ file, name, text })),
      ),
    ({ name }) => name,
  )

  function expand(text: string, depth = 0): string {
    let length = text.length
    return text.replace(referencePattern, (reference, braced, fallback = '', bare) => {
      const name: string = braced ?? bare
      const definition = definitions.get(name)?.[0]?.text
      if (depth === maxDepth || length > maxValueCharacters) return ''
      const value = given.get(name) ?? (definition && expand(definition, depth + 1))
      length += (value?.length ?? 0) + maxValueCharacters / 20
      // A password can contain a dollar sign.
      return value === undefined && bare !== undefined ? reference : value || fallback
    })
  }

  const values = new Map(given)
  const pinned: string[] = []
  for (const [name, list] of definitions) {
    if (given.has(name)) continue
    const expanded = list.map(({ file, text }) => ({ file, value: expand(text) }))
    const address = expanded.find(({ value }) => namesAddress(name, value))
    const isPreferred = address !== undefined && !isForDeployment(address.file)
    values.set(name, isPreferred ? address.value : expanded[0]!.value)
    if (address !== undefined) pinned.push(name)
  }
  return { values, pinned }
}
