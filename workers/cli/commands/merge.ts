/** The `merge` command combines the JSON results of the shards of a sweep or a verification. */
import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import { createMergingExecutor } from '../../../app/content/verify/verification-shards.ts'
import type { MergeArgs } from '../args/shard.ts'
import { UsageError } from '../args/usage-error.ts'
import { formatSweepCoverage } from '../output/sweep-coverage.ts'
import {
  formatSweepFindings,
  formatSweepTitle,
  reportSweepOutcome,
} from '../output/sweep-report.ts'
import { isVerdictExitCode } from '../output/violation-exit-code.ts'
import type { CliCommandContext } from '../resolve-run-arguments.ts'
import { readShardFiles, type ShardFile } from '../shards/shard-files.ts'
import { mergeSweepShards } from '../shards/sweep-shards.ts'
import { loadVerificationShards } from '../shards/verification-shards.ts'
import { verifyAndReport } from './verify.ts'

/** Prints what the command would have printed without `--shard`, and returns its exit code. */
export async function executeMergeCommand(
  context: CliCommandContext,
  args: MergeArgs,
): Promise<number> {
  const files = readShardFiles(args.paths)
  if (files[0]!.shard.settings.command === 'sweep') return mergeSweep(context, files, args)
  const { lab, selection, records } = loadVerificationShards(context, files, args.lab)
  const executor = createMergingExecutor(records)
  const request = { ...selection, json: args.json }
  const exitCode = await verifyAndReport(context, lab, request, executor)
  return isVerdictExitCode(exitCode) && !args.failOnViolation ? 0 : exitCode
}

async function mergeSweep(
  { terminal }: CliCommandContext,
  files: readonly ShardFile[],
  args: MergeArgs,
): Promise<number> {
  if (args.lab !== undefined)
    throw new UsageError('--lab applies only to the results of verify. Remove the option.')
  const failOnViolation = args.failOnViolation === true
  const { title, spec, code, result } = mergeSweepShards(files, failOnViolation)
  if (args.json) await terminal.print(stringifyLosslessJson(result))
  else {
    await terminal.print(
      formatSweepTitle(terminal, title, spec),
      ...formatSweepFindings(terminal, spec, result, code),
      ...formatSweepCoverage(spec.mode, result, terminal.width),
    )
  }
  return reportSweepOutcome(terminal, spec, result, code, args)
}
