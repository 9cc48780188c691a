/** The `run` command executes one run and prints it as a report, as JSON, or as a live trace. */

import { standing } from '../../../app/contract/stall-message.ts'
import { toJson } from '../../../app/formats/json.ts'
import type { Report } from '../../../app/protocol/messages.ts'
import type { Progress, RunSpec } from '../../../app/protocol/run.ts'
import type { TracePart } from '../../../app/trace/format.ts'
import { TraceReader } from '../../../app/trace/reader.ts'
import { laneWidthOf, rowText } from '../../../app/trace/text/format-trace.ts'
import type { Request } from '../args/request.ts'
import { comparisonLines, judgeComparisons, openComparisons } from '../output/claims-report.ts'
import { writeCsv } from '../output/csv.ts'
import {
  checksSection,
  footer,
  idleSection,
  latencySection,
  problemLine,
  remarksSection,
  replayCommand,
  titleLine,
  traceSection,
  uncaughtSection,
} from '../output/run-report.ts'
import { saveReplay } from '../output/save-replay.ts'
import { groupDigits, span } from '../output/table.ts'
import type { Terminal } from '../output/terminal.ts'
import { checkFile, makeFolder } from '../output/write-file.ts'
import { type CommandContext, type Prepared, prepare, refuse } from '../resolve-run.ts'

/** Returns the exit code. */
export async function run(
  context: CommandContext,
  request: Extract<Request, { command: 'run' }>,
): Promise<number> {
  const { terminal } = context
  const { csv, save, exercise } = request
  if (csv !== undefined) makeFolder(csv)
  if (save !== undefined) checkFile(save, '--save')
  const prepared = await prepare(context, request.run)
  // Only the table history contains values in the Postgres text format, which the CSV files use.
  const spec = {
    ...prepared.spec,
    ...(csv === undefined ? {} : { history: true }),
    ...(exercise === undefined ? {} : { exercise }),
  }
  if (exercise !== undefined) {
    const exercises = prepared.description.exercises.map(({ id }) => id)
    refuse('exercise', exercise, exercises)
  }
  const watcher = request.output === 'watch' ? new LiveTracePrinter(terminal) : null
  const isTextOutput = request.output !== 'json'
  if (isTextOutput) await terminal.print(titleLine(terminal, prepared.title, spec))
  const wantsTrace = isTextOutput || save !== undefined
  const { trace, done } = await follow(context, spec, wantsTrace, (part) => watcher?.show(part))
  if (watcher !== null) await watcher.finish()
  const compared = request.comparisons ? await judgeComparisons(context, spec) : null
  const { comparisons = [] } = compared ?? {}
  if (request.output === 'json') {
    await terminal.print(toJson(compared === null ? done.result : { ...done.result, comparisons }))
  } else {
    const claims =
      compared === null
        ? openComparisons(terminal, prepared.description)
        : comparisonLines(terminal, spec.lab, comparisons, request.run.code)
    await terminal.print(
      ...(watcher === null ? traceSection(terminal, trace, done) : []),
      ...checksSection(terminal, trace, done),
      ...claims,
      ...latencySection(terminal, done),
      ...uncaughtSection(terminal, done),
      ...idleSection(terminal, done),
      ...remarksSection(terminal, done),
      ...footer(terminal, done, replayCommand(spec, { code: request.run.code })),
      ...formatVariantHint(
        terminal,
        prepared,
        done.result.error === null && done.result.checks.every((check) => check.held),
      ),
    )
  }
  if (csv !== undefined) {
    const lines = await writeCsv(csv, done)
    if (isTextOutput) await terminal.print(...lines)
    else for (const line of lines) terminal.tell(line)
  }
  if (save !== undefined) {
    const line = await saveReplay(save, spec, trace, done)
    if (isTextOutput) await terminal.print(line)
    else terminal.tell(line)
  }
  const error = done.result.error ?? compared?.error ?? null
  if (error === null) return 0
  terminal.tell(terminal.style('red', problemLine(error)))
  return 1
}

/**
 * Executes a run. If `isInteractive` is true, it collects the trace and shows progress even without
 * a terminal.
 */
export async function follow(
  context: CommandContext,
  spec: RunSpec,
  isInteractive: boolean,
  onPart: (trace: TraceReader) => void = () => {},
) {
  const trace = new TraceReader()
  const startedMs = performance.now()
  let latest: Progress | null = null
  let stallMessage = ''
  const line = () =>
    stallMessage === ''
      ? formatProgress(spec, latest, performance.now() - startedMs)
      : `${stallMessage}. Press Ctrl-C to stop the run.`
  const end = context.terminal.progress(line, isInteractive ? 'once' : 'never')
  const listener = (report: Report) => {
    if (report.type === 'progress') latest = report
    if (report.type === 'alive') stallMessage = standing(report.at, report.stillMs ?? 0)
    if (report.type === 'trace' && isInteractive) {
      trace.append(report satisfies TracePart)
      onPart(trace)
    }
  }
  const work = context.supervisor.run(spec, listener)
  context.working(work)
  const done = await work.done
  end()
  return { trace, done }
}

function formatProgress(spec: RunSpec, latest: Progress | null, elapsedMs: number): string {
  const name = `${spec.lab.id} · ${spec.variant} · ${spec.scenario}`
  if (latest === null || latest.phase !== 'running') {
    const phase = latest?.phase ?? 'starting'
    return `${phase[0]!.toUpperCase()}${phase.slice(1)} ${name} … ${span(elapsedMs)}`
  }
  const { virtualMs, endMs, events } = latest
  return `Running ${name} … ${span(virtualMs)} of ${span(endMs)}, ${groupDigits(events)} events`
}

/**
 * Suggests the variant that the scenario is designed for, because passing with another variant
 * shows little.
 */
function formatVariantHint(
  terminal: Terminal,
  { spec, description }: Prepared,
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
      const width = laneWidthOf(trace)
      const to = Math.min(trace.count, this.#shown + 500)
      const lines: string[] = []
      for (let row = this.#shown + 1; row <= to; row++) lines.push(rowText(trace, row, width))
      this.#shown = to
      await this.#terminal.print(...lines)
    }
  }
}
