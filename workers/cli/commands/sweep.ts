/**
 * The `sweep` command searches many runs for a failed check and prints the smallest failing
 * schedule.
 */
import { availableParallelism } from 'node:os'
import { stringifyLosslessJson } from '../../../app/formats/lossless-json.ts'
import type { LabProcessReport } from '../../../app/protocol/lab-process-messages.ts'
import type {
  ShrunkViolation,
  SweepMode,
  SweepProgress,
  SweepResult,
  SweepSpec,
  SweepViolation,
} from '../../../app/protocol/sweep-types.ts'
import { sweepAndShrink } from '../../../app/supervisor/sweep-and-shrink.ts'
import { pluralize } from '../../../app/trace/text/format-value.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import { UsageError } from '../args/usage-error.ts'
import { formatComparisonResults } from '../output/comparisons-report.ts'
import { formatFaultForTerminal } from '../output/format-fault.ts'
import { formatProblemLine, formatRerunCommand, formatRunTitle } from '../output/run-report.ts'
import { saveReplayFile } from '../output/save-replay.ts'
import { formatSweepCoverage } from '../output/sweep-coverage.ts'
import {
  formatElapsedMs,
  formatSignificantDigits,
  formatTextTable,
  groupDigits,
  wrapText,
} from '../output/table.ts'
import { evaluateSweep, reportVerdict } from '../output/violation-exit-code.ts'
import { assertWritableFile } from '../output/write-file.ts'
import {
  type CliCommandContext,
  type ResolvedCliRun,
  resolveCliRun,
} from '../resolve-run-arguments.ts'
import { runWithProgress } from './run.ts'

/**
 * Returns the exit code. Finding violations is the purpose of a sweep, so they make it fail only
 * with `--fail-on-violation`.
 */
export async function executeSweepCommand(
  context: CliCommandContext,
  request: Extract<CliRequest, { command: 'sweep' }>,
): Promise<number> {
  const { terminal } = context
  const { file } = request.sweep
  if (file !== undefined) assertWritableFile(file)
  const prepared = await resolveCliRun(context, request.run)
  const spec = createSweepSpec(prepared, request)
  // Comparisons define their own runs, so the title omits the settings of the base run.
  const title =
    spec.mode === 'comparisons'
      ? terminal.style('bold', prepared.title)
      : formatRunTitle(terminal, prepared.title, spec.base)
  if (!request.json) await terminal.print(title)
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
  if (request.json) await terminal.print(stringifyLosslessJson(result))
  else {
    const findings = formatSummary(context, spec, result, request.run.code)
    await terminal.print(...findings, ...formatSweepCoverage(spec.mode, result, terminal.width))
  }
  if (file !== undefined)
    terminal.printError(await saveSmallestFailure(context, file, spec, result))
  if (result.error !== null) {
    terminal.printError(terminal.style('red', formatProblemLine(result.error, spec.base)))
    return 1
  }
  if (!request.failOnViolation) return 0
  const exitCode = reportVerdict(terminal, evaluateSweep(spec, result))
  const uncaught = result.audit?.uncaught
  if (!uncaught) return exitCode
  // As in a single run, an uncaught error takes precedence over the results of the checks.
  const problem = formatProblemLine(uncaught.problem, spec.base)
  const message = `${pluralize(uncaught.count, 'run')} had an uncaught error: ${problem}`
  terminal.printError(terminal.style('red', message))
  terminal.printError(`  reproduce    ${formatScheduleCommand(spec, uncaught, request.run.code)}`)
  return 1
}

/** Returns the shell command that repeats one run of a sweep. */
function formatScheduleCommand(
  { base, mode }: SweepSpec,
  { seed, faults }: Pick<SweepViolation, 'seed' | 'faults'>,
  code: string | null,
): string {
  const scenarioFaults = mode === 'seeds' ? {} : { withoutScenarioFaults: true }
  return formatRerunCommand({ ...base, ...scenarioFaults, seed }, { code, faults })
}

function createSweepSpec(
  { spec: base, description }: ResolvedCliRun,
  { sweep, failOnViolation }: Extract<CliRequest, { command: 'sweep' }>,
): SweepSpec {
  const { file: _, ...options } = sweep
  for (const name of options.services ?? []) {
    if (description.services.includes(name)) continue
    const known = description.services.join(', ')
    throw new UsageError(
      `Unknown service "${name}". The services of ${description.id} are: ${known}.`,
    )
  }
  return { base, ...options, ...(failOnViolation ? { audit: true } : {}) }
}

/** Repeats the smallest failing schedule and saves it as a replay. Returns a status message. */
async function saveSmallestFailure(
  context: CliCommandContext,
  file: string,
  { base, mode }: SweepSpec,
  { shrunk, first }: SweepResult,
): Promise<string> {
  const found = shrunk[0] ?? first
  if (found === null) return `${file} was not written because no check failed.`
  const faults = [...(base.faults ?? []), ...found.faults]
  const scenarioFaults = mode === 'seeds' ? {} : { withoutScenarioFaults: true }
  const spec = { ...base, ...scenarioFaults, seed: found.seed, faults }
  const { trace, done } = await runWithProgress(context, spec, true)
  return saveReplayFile(file, spec, trace, done)
}

function formatProgress(latest: SweepProgress | null, elapsedMs: number): string {
  if (latest === null) return `Starting the sweep … ${formatElapsedMs(elapsedMs)}`
  const { done, total, violations, reducing } = latest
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

const nouns: Readonly<Record<SweepMode, readonly [singular: string, plural: string]>> = {
  seeds: ['seed', 'seeds'],
  'crash-points': ['crash point', 'crash points'],
  messages: ['message fault plan', 'message fault plans'],
  orders: ['delivery order', 'delivery orders'],
  mix: ['mixed fault plan', 'mixed fault plans'],
  comparisons: ['run', 'runs'],
}

function formatSummary(
  { terminal }: CliCommandContext,
  spec: SweepSpec,
  result: SweepResult,
  code: string | null,
): string[] {
  if (result.schedules === 0 && result.comparisons === undefined) return []
  if (result.comparisons !== undefined) {
    return formatComparisonResults(terminal, spec.base.lab, result.comparisons, code)
  }
  const count = pluralize(result.schedules, ...nouns[spec.mode])
  const head = `${count} (${formatSignificantDigits(result.perSecond)} per second)`
  const verdict =
    result.violations === 0
      ? terminal.style('green', 'no check failed')
      : terminal.style('red', `${groupDigits(result.violations)} failed a check`)
  const lines = ['', `${head}: ${verdict}`, ...formatCaveats(result)]
  if (result.violations === 0) return lines
  const byCheck = Object.entries(result.byCheck).map(([name, times]) => [
    `  ${name}`,
    groupDigits(times),
  ])
  lines.push('', ...formatTextTable(byCheck))
  for (const example of result.examples) {
    const found = result.shrunk.find(({ check }) => check === example.check) ?? example
    // The shrunk schedule may fail the check with a different message than the original.
    const { check, because } = found
    lines.push('', `${terminal.style('red', '✗')} ${terminal.style('bold', check)}`)
    for (const line of wrapText(because, terminal.width - 4)) lines.push(`  ${line}`)
    lines.push(...formatFinding(spec, result, found, code))
  }
  return lines
}

/** Describes the schedules that were pruned, skipped, or left without a verdict. */
function formatCaveats({ pruned, limited, unfinished }: SweepResult): string[] {
  const lines: string[] = []
  if (pruned > 0) {
    lines.push(`  Skipped ${pluralize(pruned, 'equivalent order')}.`)
  }
  if (limited) lines.push('  More schedules are available. Increase --max to run them.')
  if (unfinished !== null) {
    lines.push(
      `  ${pluralize(unfinished.count, 'run')} could not be evaluated: ${unfinished.because}`,
    )
  }
  return lines
}

function formatFinding(
  spec: SweepSpec,
  result: SweepResult,
  found: SweepViolation | ShrunkViolation,
  code: string | null,
): string[] {
  const { seed, faults, event } = found
  const lines: string[] = []
  if ('tries' in found && found.from > 0) lines.push(`  shrunk to    ${formatShrinkResult(found)}`)
  lines.push(`  seed         ${seed}`)
  for (const fault of faults) lines.push(`  fault        ${formatFaultForTerminal(fault)}`)
  lines.push(`  event        ${groupDigits(event)}`)
  const { first } = result
  const isFirst = first !== null && first.schedule === found.schedule && first.check === found.check
  const fingerprint = 'tries' in found ? found.fingerprint : isFirst ? first.fingerprint : ''
  if (fingerprint !== '') lines.push(`  fingerprint  ${fingerprint}`)
  lines.push(`  reproduce    ${formatScheduleCommand(spec, found, code)}`)
  return lines
}

/** Describes how far a schedule was shrunk. */
function formatShrinkResult({ faults, from, tries }: ShrunkViolation): string {
  return `${faults.length} of ${pluralize(from, 'fault')} in ${pluralize(tries, 'attempt')}`
}
