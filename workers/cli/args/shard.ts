/** Defines and parses `--shard K/N` and the arguments of the `merge` command. */
import type { SweepShare } from '../../../app/model/protocol/sweep-types.ts'
import type { CliFlagDefinition } from './flag-definition.ts'
import { type CliFlagValues, UsageError } from './usage-error.ts'

const maxShards = 10_000

export const shardFlag: CliFlagDefinition = {
  value: 'K/N',
  help: 'Run only shard K of N, for example on one machine of a CI matrix.',
}

/** Shards are numbered from 1 on the command line and from 0 internally. */
export function parseShardArg(flagValues: CliFlagValues): { shard?: SweepShare } {
  const [text] = flagValues.get('shard') ?? []
  if (text === undefined) return {}
  const [number = 0, of = 0] = /^\d+\/\d+$/.test(text) ? text.split('/').map(Number) : []
  if (number < 1 || number > of || of > maxShards) {
    throw new UsageError(
      `--shard must have the form K/N, such as 1/4, where K is from 1 to N and N is at most ${maxShards}, but it is "${text}".`,
    )
  }
  return { shard: { index: number - 1, of } }
}

export const formatShard = ({ index, of }: SweepShare): string => `${index + 1}/${of}`

export interface MergeArgs {
  /** Result files, or folders that contain them. */
  readonly paths: readonly string[]
  /** The folder of the verified lab, if it is not a shipped lab. */
  readonly lab?: string
  readonly json: boolean
  readonly failOnViolation?: true
}
