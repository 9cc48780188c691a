/** Defines and parses the flags of the `verify` command. */

import { verificationParts } from '../../../app/content/verify/verify-lab.ts'
import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import type { VerificationSample } from '../../../app/model/protocol/fault-verification-types.ts'
import type { SweepShare } from '../../../app/model/protocol/sweep-types.ts'
import type { CliFlagTable } from './flag-definition.ts'
import { parseShardArg, shardFlag } from './shard.ts'
import { type CliFlagValues, parseIntegerFlag, UsageError } from './usage-error.ts'

export interface VerifyArgs {
  /** The ID of the only part to run, or null for all parts. */
  readonly only: string | null
  /** The ID of the only exercise to verify, or null for all exercises. */
  readonly exercise: string | null
  /** The variant to test under faults, or null for the reference solution. */
  readonly variant: string | null
  /** The only scenario to test under faults, or null for all scenarios. */
  readonly scenario: string | null
  readonly sample: VerificationSample | null
  readonly shard?: SweepShare
}

const partIds = verificationParts.map(({ id }) => id)

export const verifyFlags: CliFlagTable = {
  only: { value: 'PART', help: `Run one part (${partIds.join(', ')}).` },
  exercise: { value: 'ID', help: 'Grade the solutions and mutants of only this exercise.' },
  variant: { value: 'NAME', help: 'Test this variant under faults (default: pattern).' },
  scenario: { value: 'NAME', help: 'Test only this scenario under faults.' },
  sample: { value: 'N', help: 'Limit each part to a sample of N runs or answers.' },
  seed: { value: 'N', help: 'Draw the sample with this seed (default: 1).' },
  shard: shardFlag,
}

export function parseVerifyArgs(flagValues: CliFlagValues): VerifyArgs {
  const read = (name: string) => flagValues.get(name)?.[0]
  const [only = null, size, seed] = ['only', 'sample', 'seed'].map(read)
  const [exercise = null, variant = null] = ['exercise', 'variant'].map(read)
  const scenario = read('scenario') ?? null
  const selection = { only, exercise, variant, scenario, ...parseShardArg(flagValues) }
  if (only !== null && !partIds.includes(only))
    throw new UsageError(`Unknown part "${only}": ${suggestAlternatives(only, partIds)}`)
  if (size === undefined) {
    if (seed === undefined) return { ...selection, sample: null }
    throw new UsageError('--seed selects a sample, so it requires --sample N.')
  }
  const sample = {
    size: parseIntegerFlag('--sample', size, 1, 1_000_000),
    seed: parseIntegerFlag('--seed', seed ?? '1', 0, Number.MAX_SAFE_INTEGER),
  }
  return { ...selection, sample }
}
