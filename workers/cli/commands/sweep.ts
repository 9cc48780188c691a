/**
 * The `sweep` command searches many runs for a failed check and prints the smallest failing
 * schedule.
 */

import { availableParallelism } from 'node:os'
import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import { sweepAndShrink } from '../../../app/judge/sweep-and-shrink.ts'
import type { LabProcessReport } from '../../../app/model/protocol/lab-process-messages.ts'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import type {
  SweepProgress,
  SweepResult,
  SweepSpec,
} from '../../../app/model/protocol/sweep-types.ts'
import { parseDatabaseTarget } from '../../../app/model/trace/fault-target-names.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import { UsageError } from '../args/usage-error.ts'
import { describeCheckFailure, saveFailureReport } from '../output/save-failure-report.ts'
import { saveReplayFile } from '../output/save-replay.ts'
import { formatCheckStory } from '../output/story-report.ts'
import { formatSweepCoverage } from '../output/sweep-coverage.ts'
import {
  formatSweepFindings,
  formatSweepTitle,
  reportSweepOutcome,
} from '../output/sweep-report.ts'
import { formatElapsedMs, formatSignificantDigits, groupDigits } from '../output/table.ts'
import { assertWritableFile } from '../output/write-file.ts'
import { executeProgramSweep } from '../program/sweep-program.ts'
import {
  type CliCommandContext,
  type ResolvedCliRun,
  resolveCliRun,
} from '../resolve-run-arguments.ts'
import { describeShard } from '../shards/shard-files.ts'
import { serializeSweepShard } from '../shards/sweep-shards.ts'
import { runWithProgress } from './run.ts'

/** Returns the exit code. */
export async function executeSweepCommand(
  context: CliCommandContext,
  request: Extract<CliRequest, { command: 'sweep' }>,
): Promise<number> {
  const { terminal } = context
  const { file } = request.sweep
  const { report } = request
  if (file !== undefined) assertWritableFile(file)
  if (report !== undefined) assertWritableFile(report, '--report')
  const prepared = await resolveCliRun(context, request.run)
  if (request.service !== undefined) return executeProgramSweep(context, prepared, request)
  const spec = createSweepSpec(prepared, request)
  const { title } = prepared
  const { code } = request.run
  if (!request.json) await terminal.print(formatSweepTitle(terminal, title, spec))
  const startedMs = performance.now()
  let latest: SweepProgress | null = null
  const end = terminal.progress(
    () => formatProgress(latest, performance.now() - startedMs),
    request.json ? 'never' : 'once',
  )
  const work = sweepAndShrink(
    context.supervisor,
    spec,
    getProcessCount(),
    (report: LabProcessReport) => {
      if (report.type === 'sweep-progress') latest = report
    },
  )
  context.setActiveJob(work)
  const { result } = await work.done
  end()
  const { shard } = spec
  const wantsStory = !request.json && !shard && result.error === null
  const failure =
    wantsStory || (file ?? report) !== undefined
      ? await repeatSmallestFailure(context, spec, result)
      : null
  if (!request.json) {
    const story =
      wantsStory && failure
        ? formatCheckStory(terminal, failure.spec, failure.run, failure.check)
        : []
    const scope = shard
      ? ['', describeShard(shard)]
      : formatSweepCoverage(spec.mode, result, terminal.width)
    await terminal.print(...formatSweepFindings(terminal, spec, result, code), ...story, ...scope)
  } else if (shard) await terminal.print(serializeSweepShard(result, shard, { title, spec, code }))
  else await terminal.print(stringifyLosslessJson(result))
  const failed = failure ? { ...failure.run, spec: failure.spec } : undefined
  if (file !== undefined) terminal.printError(await saveReplayFile(context, file, failed))
  if (report !== undefined) {
    const described = failed && describeCheckFailure(title, failed, failure!.check)
    terminal.printError(await saveFailureReport(report, described))
  }
  return reportSweepOutcome(terminal, spec, result, code, request)
}

function createSweepSpec(
  { spec: base, description }: ResolvedCliRun,
  { sweep, failOnViolation }: Extract<CliRequest, { command: 'sweep' }>,
): SweepSpec {
  const { file: _, ...options } = sweep
  for (const name of options.services ?? []) {
    if (description.services.includes(name) || parseDatabaseTarget(name) !== null) continue
    const known = description.services.join(', ')
    throw new UsageError(
      `Unknown service "${name}". The services of ${description.id} are: ${known}.`,
    )
  }
  // A shard cannot know whether `merge` will give a verdict.
  return { base, ...options, ...(failOnViolation || options.shard ? { audit: true } : {}) }
}

async function repeatSmallestFailure(
  context: CliCommandContext,
  { base, mode }: SweepSpec,
  { shrunk, first }: SweepResult,
) {
  const found = shrunk[0] ?? first
  if (found === null) return null
  const faults = [...(base.faults ?? []), ...found.faults]
  const scenarioFaults = mode === 'seeds' ? {} : { withoutScenarioFaults: true }
  const spec = { ...base, ...scenarioFaults, seed: found.seed, faults, history: true }
  const run = await runWithProgress(context, spec, true)
  const check = run.done.result.checks
    .filter(isCheckViolated)
    .find(({ name }) => name === found.check)
  return { spec, run, check }
}

function formatProgress(latest: SweepProgress | null, elapsedMs: number): string {
  if (latest === null) return `Starting the sweep … ${formatElapsedMs(elapsedMs)}`
  const { done, total, violations, reducing, racing } = latest
  if (racing) return `Testing races between transactions … ${done} of ${total} runs`
  if (reducing) return `Shrinking the failing schedules … ${pluralize(done, 'attempt')}`
  const perSecond = formatSignificantDigits(done / Math.max(0.001, elapsedMs / 1000))
  const counts = `${groupDigits(done)} of ${groupDigits(total)} schedules, ${perSecond} per second`
  return `${counts}, ${groupDigits(violations)} violations`
}

/**
 * Uses one process per core. Each has its own databases, so the count is capped to limit memory
 * use.
 */
export function getProcessCount(): number {
  return Math.min(8, availableParallelism())
}
