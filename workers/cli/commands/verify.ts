/** The `verify` command reports where a lab does not meet the standard for labs. */
import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import type { VerificationProgress } from '../../../app/content/verify/verification-jobs.ts'
import type { VerificationExecutor } from '../../../app/content/verify/verification-part.ts'
import {
  createShardExecutor,
  type VerificationRecord,
} from '../../../app/content/verify/verification-shards.ts'
import { verifyLab } from '../../../app/content/verify/verify-lab.ts'
import type { LabFiles } from '../../../app/model/protocol/run-types.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { mergeRaceSummaries } from '../../../app/simulation/judging/sweep/race-candidates.ts'
import { sourceAnalyzer } from '../../mutation/source-analyzer.ts'
import { readGlossary } from '../../read-labs.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import type { VerifyArgs } from '../args/verify.ts'
import { loadLab } from '../load-lab.ts'
import { formatProblemLine } from '../output/run-report.ts'
import { formatElapsedMs, groupDigits } from '../output/table.ts'
import { formatPartReport, formatReproduceCommand } from '../output/verification-report.ts'
import { listRaceGaps, reportVerdict } from '../output/violation-exit-code.ts'
import {
  assertKnownName,
  type CliCommandContext,
  InvalidLabError,
  requireExercise,
} from '../resolve-run-arguments.ts'
import { describeShard } from '../shards/shard-files.ts'
import { serializeVerificationShard } from '../shards/verification-shards.ts'
import { getProcessCount } from './sweep.ts'

/**
 * Returns the exit code: 1 if a part did not finish, 3 if there are findings, 4 if required race
 * tests did not run, and otherwise 0.
 */
export function executeVerifyCommand(
  context: CliCommandContext,
  request: Extract<CliRequest, { command: 'verify' }>,
): Promise<number> {
  return verifyAndReport(context, loadLab(context, request.lab), request)
}

/** If `recorded` is given, it supplies the results of all runs. */
export async function verifyAndReport(
  context: CliCommandContext,
  lab: LabFiles,
  request: VerifyArgs & { readonly json: boolean },
  recorded?: VerificationExecutor,
): Promise<number> {
  const { only, variant, scenario, sample, shard, json } = request
  const { terminal, supervisor } = context
  const startedMs = performance.now()
  const formatElapsed = () => formatElapsedMs(performance.now() - startedMs)
  const glossary = readGlossary(context.folder)
  if (!glossary.ok) {
    for (const problem of glossary.problems) terminal.printError(`glossary.md: ${problem}`)
    return 1
  }
  const { lab: description, solutions = [], error } = await supervisor.describe(lab)
  if (description === null) throw new InvalidLabError(error!, lab)
  const exercise =
    request.exercise === null ? null : requireExercise(description, request.exercise).id
  if (variant !== null) assertKnownName('variant', variant, description.variants)
  const scenarioIds = description.scenarios.map(({ id }) => id)
  if (scenario !== null) assertKnownName('scenario', scenario, scenarioIds)

  const record: VerificationRecord = { sweeps: {}, verdicts: {} }
  let status = ''
  let endProgress = () => {}
  const parts = await verifyLab({
    lab,
    description,
    glossary: glossary.value,
    solutions,
    sample,
    only,
    exercise,
    variant,
    scenario,
    ...(shard ? { shard } : {}),
    wrapExecutor: (executor) =>
      recorded ?? (shard ? createShardExecutor(executor, shard, record) : executor),
    supervisor,
    analyzer: sourceAnalyzer,
    processCount: getProcessCount(),
    onJob: context.setActiveJob,
    onProgress: ({ id }, progress) => {
      status = `Verifying the ${id} of ${lab.id} …${formatProgress(progress)}`
      if (progress !== null || recorded) return
      const withoutTerminal = json ? 'never' : 'once'
      endProgress = terminal.progress(() => `${status} ${formatElapsed()}`, withoutTerminal)
    },
  })
  endProgress()

  const findingCount = parts.reduce((sum, { findings }) => sum + findings.length, 0)
  const errors = parts.flatMap((part) => part.error ?? [])
  if (json) {
    const reports = parts.map((part) => ({
      ...part,
      findings: part.findings.map((finding) => ({
        ...finding,
        reproduce: formatReproduceCommand(lab, part.id, finding),
      })),
    }))
    const passed = findingCount === 0 && errors.length === 0
    const report = { lab: lab.id, passed, sample, parts: reports }
    await terminal.print(
      shard
        ? serializeVerificationShard(report, shard, lab, request, record)
        : stringifyLosslessJson(report),
    )
  } else {
    await terminal.print(
      terminal.style('bold', lab.id),
      ...parts
        .filter(({ id }) => (only ?? id) === id)
        .flatMap((part) => formatPartReport(terminal, lab, part)),
      '',
      `${pluralize(findingCount, 'finding')}${recorded ? '' : ` in ${formatElapsed()}`}.`,
      ...(shard ? [describeShard(shard)] : []),
    )
  }
  for (const problem of errors)
    terminal.printError(terminal.style('red', formatProblemLine(problem, { lab })))
  if (errors.length > 0) return 1
  if (findingCount > 0) return 3
  const gaps = listRaceGaps(mergeRaceSummaries(parts))
  return reportVerdict(terminal, { violations: [], gaps })
}

function formatProgress(progress: VerificationProgress | null): string {
  if (progress === null || progress.total === 0) return ''
  const { done, total, unit, violations } = progress
  const failed = violations === undefined ? '' : ` ${groupDigits(violations)} failed,`
  return ` ${groupDigits(done)} of ${groupDigits(total)} ${unit},${failed}`
}
