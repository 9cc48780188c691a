/** Writes and reads the JSON results of shards, and checks that they form one complete set. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import { hashText } from '../../../app/analysis/formats/text-hash.ts'
import { simulationVersion } from '../../../app/analysis/replay/replay-format.ts'
import { formatList } from '../../../app/model/lab/name-suggestions.ts'
import type { SweepShare } from '../../../app/model/protocol/sweep-types.ts'
import { version } from '../../../package.json' with { type: 'json' }
import { readTextArgument } from '../args/read-text-argument.ts'
import { formatShard } from '../args/shard.ts'
import { UsageError } from '../args/usage-error.ts'
import { statIfPresent } from '../lab-folder/paths.ts'

/** What all shards of one command have in common. Error messages use the keys as names. */
export type ShardSettings = { readonly command: 'sweep' | 'verify' } & Record<string, unknown>

/** The value of the key `shard` in the JSON result of a shard. */
interface ShardHeader {
  /** The K of `--shard K/N`. */
  readonly number: number
  readonly total: number
  readonly settings: ShardSettings
  /** What `merge` needs in addition to the ordinary result. */
  readonly data: unknown
}

export interface ShardFile {
  readonly path: string
  readonly shard: ShardHeader
  /** The ordinary JSON result of the command. */
  readonly result: unknown
}

const maxListedShards = 10

/** Returns a digest of the files that does not depend on their order or line endings. */
export const digestFiles = (files: Readonly<Record<string, string>>): string =>
  hashText(
    Object.keys(files)
      .sort()
      .map((name) => `${name}\0${files[name]}\0`)
      .join(''),
  )

const currentVersion = `${version} with simulation ${simulationVersion}`

/** Returns the remark that ends the text report of a shard. */
export const describeShard = (shard: SweepShare): string =>
  `This was shard ${formatShard(shard)}. To combine the shards, run them with --json and use merge.`

/** Sorts the keys, so that the checksum survives a tool that reformats the JSON. */
function computeChecksum(value: unknown): string {
  const sortKeys = (_key: string, item: unknown): unknown =>
    typeof item === 'object' && item !== null && !Array.isArray(item)
      ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1)))
      : item
  return hashText(JSON.stringify(value, sortKeys))
}

/** Adds the key `shard` to a command's JSON result. */
export function serializeShard(
  result: object,
  { index, of }: SweepShare,
  settings: ShardSettings,
  data: unknown,
): string {
  const allSettings = { 'version of Orrery': currentVersion, ...settings }
  const shard = { number: index + 1, total: of, settings: allSettings, data }
  const content = JSON.parse(stringifyLosslessJson({ ...result, shard }))
  return JSON.stringify({ ...content, checksum: computeChecksum(content) })
}

function listJsonFiles(argument: string): string[] {
  const stats = statIfPresent(argument)
  if (!stats) throw new UsageError(`Cannot merge ${argument} because it does not exist.`)
  if (!stats.isDirectory()) return [argument]
  const names = readdirSync(argument).filter((name) => /\.json$/i.test(name))
  if (names.length === 0) throw new UsageError(`The folder ${argument} contains no .json files.`)
  return names.sort().map((name) => path.join(argument, name))
}

function readShardFile(file: string): ShardFile {
  let parsed: { shard?: ShardHeader; checksum?: string } | null
  try {
    parsed = JSON.parse(readTextArgument(file, readFileSync(file)))
  } catch (error) {
    if (error instanceof UsageError) throw error
    const { code } = error as NodeJS.ErrnoException
    if (code !== undefined) throw new UsageError(`Cannot read ${file} (${code}).`)
    throw new UsageError(
      `${file} is not valid JSON. Check that its shard finished and used --json. With npm run, also use -s.`,
    )
  }
  if (parsed?.shard?.settings === undefined) {
    throw new UsageError(
      `${file} is not the result of a shard. Create it with sweep or verify and the options --shard K/N --json.`,
    )
  }
  const { checksum, ...content } = parsed
  if (checksum !== computeChecksum(content))
    throw new UsageError(`${file} was changed after it was written. Run its shard again.`)
  const { shard: _, ...result } = content
  return { path: file, shard: parsed.shard, result }
}

function assertSameSettings(first: ShardFile, other: ShardFile): void {
  const describe = ({ shard }: ShardFile): Record<string, unknown> => ({
    ...shard.settings,
    'number of shards': shard.total,
  })
  const [a, b] = [describe(first), describe(other)]
  for (const name of new Set([...Object.keys(a), ...Object.keys(b)])) {
    if (computeChecksum(a[name] ?? null) === computeChecksum(b[name] ?? null)) continue
    const values = [a, b].map((settings) => JSON.stringify(settings[name]) ?? 'not set')
    throw new UsageError(
      `${first.path} and ${other.path} differ in ${name} (${values.join(' and ')}). Run all shards with the same code and options.`,
    )
  }
}

function findGapsAndDuplicates(files: readonly ShardFile[]): string[] {
  const of = files[0]!.shard.total
  const problems: string[] = []
  const missing: string[] = []
  for (let index = 0; index < of; index++) {
    const paths = files.filter(({ shard }) => shard.number === index + 1).map((file) => file.path)
    const name = formatShard({ index, of })
    if (paths.length === 0) missing.push(name)
    if (paths.length > 1)
      problems.push(`Shard ${name} is duplicated in ${formatList(paths)}. Pass only one of them.`)
  }
  if (missing.length === 1)
    problems.push(`Shard ${missing[0]} is missing. Run it, and pass its result too.`)
  if (missing.length > 1) {
    const omitted = missing.length - maxListedShards
    const names = omitted > 0 ? [...missing.slice(0, maxListedShards), `${omitted} more`] : missing
    problems.push(`Shards ${formatList(names)} are missing. Run them, and pass their results too.`)
  }
  return problems
}

/** Returns one file for each shard, in order. Throws a {@link UsageError} if that is impossible. */
export function readShardFiles(paths: readonly string[]): ShardFile[] {
  const files = paths.flatMap(listJsonFiles).map(readShardFile)
  for (const file of files) assertSameSettings(files[0]!, file)
  const written = files[0]!.shard.settings['version of Orrery']
  if (written !== currentVersion) {
    throw new UsageError(
      `The shards ran on Orrery ${written}, but this is Orrery ${currentVersion}. Merge them with the same version.`,
    )
  }
  const problems = findGapsAndDuplicates(files)
  if (problems.length > 0) throw new UsageError(problems.join('\n'))
  return files.sort((a, b) => a.shard.number - b.shard.number)
}
