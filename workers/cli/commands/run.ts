/** The `run` command executes one run and prints it as a report, as JSON, or as a live trace. */

import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import { formatStalledRunMessage } from '../../../app/contract/stalled-run-message.ts'
import type { LabProcessReport } from '../../../app/model/protocol/lab-process-messages.ts'
import {
  isCheckViolated,
  type RunDoneReport,
  type RunProgress,
  type RunSpec,
} from '../../../app/model/protocol/run-types.ts'
import type { TracePart } from '../../../app/model/trace/format.ts'
import { TraceReader } from '../../../app/model/trace/reader.ts'
import {
  computeLaneColumnWidth,
  formatTraceRow,
} from '../../../app/model/trace/text/format-trace.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import {
  evaluateLabComparisons,
  formatComparisonResults,
  formatUnevaluatedComparisons,
} from '../output/comparisons-report.ts'
import { writeRunCsvFiles } from '../output/export-run-csv.ts'
import { formatInputsSection } from '../output/input-report.ts'
import {
  formatChecksSection,
  formatLatencySection,
  formatProblemLine,
  formatRerunCommand,
  formatRunFooter,
  formatRunTitle,
  formatTraceSection,
  formatUncaughtErrorsSection,
  formatUntriggeredFaultsSection,
  formatWarningsSection,
} from '../output/run-report.ts'
import { describeCheckFailure, saveFailureReport } from '../output/save-failure-report.ts'
import { saveReplayFile } from '../output/save-replay.ts'
import { formatCheckStory } from '../output/story-report.ts'
import { formatElapsedMs, groupDigits } from '../output/table.ts'
import type { Terminal } from '../output/terminal.ts'
import { evaluateRun, reportVerdict } from '../output/violation-exit-code.ts'
import { assertWritableFile, ensureWritableFolder } from '../output/write-file.ts'
import { reportProgramVerdict } from '../program/format-program-report.ts'
import {
  describeProgramFailure,
  formatProgramRun,
  runWithProgram,
} from '../program/run-with-program.ts'
import {
  type CliCommandContext,
  type ResolvedCliRun,
  requireExercise,
  resolveCliRun,
} from '../resolve-run-arguments.ts'

/** Returns the exit code. */
export async function executeRunCommand(
  context: CliCommandContext,
  request: Extract<CliRequest, { command: 'run' }>,
): Promise<number> {
  const { terminal } = context
  const { csv, save, report, exercise } = request
  if (csv !== undefined) ensureWritableFolder(csv)
  if (save !== undefined) assertWritableFile(save, '--save')
  if (report !== undefined) assertWritableFile(report, '--report')
  const prepared = await resolveCliRun(context, request.run, exercise)
  // Only the table history contains values in the Postgres text format, which the CSV files use.
  // A replay also records that history.
  const planned = {
    ...prepared.spec,
    ...((csv ?? save ?? report) === undefined ? {} : { history: true }),
    ...(exercise !== undefined && { exercise: requireExercise(prepared.description, exercise).id }),
  }
  const watcher = request.output === 'watch' ? new LiveTracePrinter(terminal) : null
  const isTextOutput = request.output !== 'json'
  if (isTextOutput) await terminal.print(formatRunTitle(terminal, prepared.title, planned))
  const wantsTrace = isTextOutput || (save ?? report) !== undefined
  const show = (part: TraceReader): void => watcher?.show(part)
  const onTrace = watcher === null ? undefined : show
  const program =
    request.service && (await runWithProgram(context, planned, request.service, onTrace))
  const { trace, done } = program ?? (await runWithProgress(context, planned, wantsTrace, show))
  const spec = program?.spec ?? planned
  if (watcher !== null) await watcher.finish()
  const compared = request.comparisons ? await evaluateLabComparisons(context, spec) : null
  const { comparisons = [] } = compared ?? {}
  if (request.output === 'json') {
    const extras = {
      ...(compared && { comparisons }),
      ...(program && { verdict: program.verdict }),
    }
    await terminal.print(stringifyLosslessJson({ ...done.result, ...extras }))
  } else if (program !== undefined) {
    await terminal.print(...formatProgramRun(terminal, program))
  } else {
    const failed = done.result.checks.find(isCheckViolated)
    const ownFiles = prepared.description.exercises.find(({ id }) => id === spec.exercise)?.editable
    const run = failed ? await addRowChanges(context, spec, { trace, done }) : { trace, done }
    const claims =
      compared === null
        ? formatUnevaluatedComparisons(terminal, prepared.description)
        : formatComparisonResults(terminal, spec.lab, comparisons, request.run.code)
    await terminal.print(
      ...(watcher === null ? formatTraceSection(terminal, trace, done) : []),
      ...formatInputsSection(terminal, done.result),
      ...formatChecksSection(terminal, trace, done),
      ...claims,
      ...formatCheckStory(terminal, spec, { ...run, ownFiles }, failed),
      ...formatLatencySection(terminal, done),
      ...formatUncaughtErrorsSection(terminal, done, spec),
      ...formatUntriggeredFaultsSection(terminal, done),
      ...formatWarningsSection(terminal, done, spec),
      ...formatRunFooter(terminal, done, formatRerunCommand(spec, { code: request.run.code })),
      ...formatVariantHint(
        terminal,
        prepared,
        done.result.error === null && done.result.checks.every((check) => check.held),
      ),
    )
  }
  if (csv !== undefined) {
    const lines = await writeRunCsvFiles(csv, { spec, trace, done })
    if (isTextOutput) await terminal.print(...lines)
    else for (const line of lines) terminal.printError(line)
  }
  if (save !== undefined) {
    const line = await saveReplayFile(context, save, program ?? { spec, trace, done })
    if (isTextOutput) await terminal.print(line)
    else terminal.printError(line)
  }
  if (report !== undefined) {
    const { title } = prepared
    const failure = program
      ? describeProgramFailure(title, program)
      : describeCheckFailure(title, { spec, trace, done }, done.result.checks.find(isCheckViolated))
    terminal.printError(await saveFailureReport(report, failure))
  }
  const error = done.result.error ?? compared?.error ?? null
  if (error !== null) {
    terminal.printError(terminal.style('red', formatProblemLine(error, spec)))
    return 1
  }
  if (program !== undefined)
    return reportProgramVerdict(terminal, program.verdict, request.failOnViolation)
  if (!request.failOnViolation) return 0
  return reportVerdict(terminal, evaluateRun(done.result, !spec.withoutScenarioFaults, comparisons))
}

/**
 * Executes a run. If `isInteractive` is true, it collects the trace and shows progress even without
 * a terminal. With `quiet`, it only collects the trace.
 */
export async function runWithProgress(
  context: CliCommandContext,
  spec: RunSpec,
  isInteractive: boolean | 'quiet',
  onPart: (trace: TraceReader) => void = () => {},
) {
  const trace = new TraceReader()
  const startedMs = performance.now()
  let latest: RunProgress | null = null
  let stallMessage = ''
  const line = () =>
    stallMessage === ''
      ? formatProgress(spec, latest, performance.now() - startedMs)
      : `${stallMessage}. Press Ctrl-C to stop the run.`
  const end = context.terminal.progress(line, isInteractive === true ? 'once' : 'never')
  const listener = (report: LabProcessReport) => {
    if (report.type === 'progress') latest = report
    if (report.type === 'alive')
      stallMessage = formatStalledRunMessage(report.at, report.stillMs ?? 0)
    if (report.type === 'trace' && isInteractive) {
      trace.append(report satisfies TracePart)
      onPart(trace)
    }
  }
  const work = context.supervisor.run(spec, listener)
  context.setActiveJob(work)
  const done = await work.done
  end()
  return { trace, done }
}

/** Recording committed rows slows a run down, so only a failed run is repeated for them. */
async function addRowChanges(
  context: CliCommandContext,
  spec: RunSpec,
  run: { trace: TraceReader; done: RunDoneReport },
): Promise<typeof run> {
  const { shapes, result } = run.done
  if (spec.history || shapes.length === 0 || result.host !== 'simulation' || result.error)
    return run
  const { done } = await runWithProgress(context, { ...spec, history: true }, false)
  return done.result.fingerprint === result.fingerprint ? { ...run, done } : run
}

function formatProgress(spec: RunSpec, latest: RunProgress | null, elapsedMs: number): string {
  const name = `${spec.lab.id} · ${spec.variant} · ${spec.scenario}`
  if (latest === null || latest.phase !== 'running') {
    const phase = latest?.phase ?? 'starting'
    return `${phase[0]!.toUpperCase()}${phase.slice(1)} ${name} … ${formatElapsedMs(elapsedMs)}`
  }
  const { virtualMs, endMs, events } = latest
  return `Running ${name} … ${formatElapsedMs(virtualMs)} of ${formatElapsedMs(endMs)}, ${groupDigits(events)} events`
}

/**
 * Suggests the variant that the scenario is designed for, because passing with another variant
 * shows little.
 */
function formatVariantHint(
  terminal: Terminal,
  { spec, description }: ResolvedCliRun,
  hasPassed: boolean,
): string[] {
  const scenario = description.scenarios.find(({ id }) => id === spec.scenario)
  if (scenario === undefined || scenario.variant === spec.variant || !hasPassed) return []
  return [terminal.style('dim', `This scenario is designed for --variant ${scenario.variant}.`)]
}

/** Prints the trace as it grows, and respects backpressure from stdout. */
class LiveTracePrinter {
  readonly #terminal: Terminal
  #trace: TraceReader | null = null
  #shown = 0
  #printing: Promise<void> | null = null

  constructor(terminal: Terminal) {
    this.#terminal = terminal
  }

  show(trace: TraceReader): void {
    this.#trace = trace
    this.#printing ??= this.#print().finally(() => {
      this.#printing = null
    })
  }

  async finish(): Promise<void> {
    await this.#printing
    await this.#print()
  }

  async #print(): Promise<void> {
    const trace = this.#trace
    if (trace === null) return
    while (this.#shown < trace.count) {
      const width = computeLaneColumnWidth(trace)
      const to = Math.min(trace.count, this.#shown + 500)
      const lines: string[] = []
      for (let row = this.#shown + 1; row <= to; row++)
        lines.push(formatTraceRow(trace, row, width))
      this.#shown = to
      await this.#terminal.print(...lines)
    }
  }
}
