/** Converts between the shards of a sweep and their result files. */
import type { SweepResult, SweepShare, SweepSpec } from '../../../app/model/protocol/sweep-types.ts'
import { mergeSweepCoverage } from '../../../app/simulation/judging/sweep/coverage.ts'
import { mergeSweepResults } from '../../../app/simulation/judging/sweep/merge-sweep-results.ts'
import { digestFiles, type ShardFile, serializeShard } from './shard-files.ts'

/** What the report of a sweep needs in addition to its result. */
interface SweepReportInputs {
  readonly title: string
  readonly spec: SweepSpec
  /** The value of `--code`. */
  readonly code: string | null
}

const omitTexts = (files: Readonly<Record<string, string>>): Record<string, string> =>
  Object.fromEntries(Object.keys(files).map((name) => [name, '']))

export function serializeSweepShard(
  result: SweepResult,
  shard: SweepShare,
  inputs: SweepReportInputs,
): string {
  const { base, shard: _, audit: __, ...options } = inputs.spec
  const { lab, code, ...run } = base
  const settings = {
    command: 'sweep',
    lab: lab.id,
    ...run,
    ...options,
    'the files of the lab': digestFiles(lab.files),
    'the files in --code': code && digestFiles(code),
  } as const
  // The report names files but never shows them, so the result contains no source code.
  const files = { lab: { ...lab, files: omitTexts(lab.files) }, code: code && omitTexts(code) }
  const spec = { ...options, base: { ...run, ...files } }
  return serializeShard(result, shard, settings, { ...inputs, spec })
}

/** Returns the result of the same sweep without shards. It runs no code. */
export function mergeSweepShards(
  files: readonly ShardFile[],
  hasAudit: boolean,
): SweepReportInputs & { readonly result: SweepResult } {
  const inputs = files[0]!.shard.data as SweepReportInputs
  const results = files.map(({ result }) => result as SweepResult)
  const failure = results.find(({ error }) => error !== null)?.error ?? null
  const { audit, ...merged } = mergeSweepResults(results, failure)
  const coverage = mergeSweepCoverage(inputs.spec, results, merged)
  return { ...inputs, result: { ...merged, coverage, ...(hasAudit && audit ? { audit } : {}) } }
}
