/** `run`: one run, told to a person, to a script, or as it happens. */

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
import { grouped, span } from '../output/table.ts'
import type { Terminal } from '../output/terminal.ts'
import { checkFile, makeFolder } from '../output/write-file.ts'
import { type Bench, type Prepared, prepare, refuse } from '../resolve-run.ts'

/** Runs, prints, and answers the exit code. */
export async function run(
  bench: Bench,
  request: Extract<Request, { command: 'run' }>,
): Promise<number> {
  const { terminal } = bench
  const { csv, save, exercise } = request
  if (csv !== undefined) makeFolder(csv)
  if (save !== undefined) checkFile(save, '--save')
  const prepared = await prepare(bench, request.run)
  // Tables are written as Postgres prints them, which only their history has.
  const spec = {
    ...prepared.spec,
    ...(csv === undefined ? {} : { history: true }),
    ...(exercise === undefined ? {} : { exercise }),
  }
  if (exercise !== undefined) {
    const exercises = prepared.description.exercises.map(({ id }) => id)
    refuse('exercise', exercise, exercises)
  }
  const watcher = request.output === 'watch' ? new Watcher(terminal) : null
  const isForPerson = request.output !== 'json'
  if (isForPerson) await terminal.print(titleLine(terminal, prepared.title, spec))
  const wantsTrace = isForPerson || save !== undefined
  const { trace, done } = await follow(bench, spec, wantsTrace, (part) => watcher?.show(part))
  if (watcher !== null) await watcher.finish()
  const compared = request.comparisons ? await judgeComparisons(bench, spec) : null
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
      ...hint(
        terminal,
        prepared,
        done.result.error === null && done.result.checks.every((check) => check.held),
      ),
    )
  }
  if (csv !== undefined) {
    const lines = await writeCsv(csv, done)
    if (isForPerson) await terminal.print(...lines)
    else for (const line of lines) terminal.tell(line)
  }
  if (save !== undefined) {
    const line = await saveReplay(save, spec, trace, done)
    if (isForPerson) await terminal.print(line)
    else terminal.tell(line)
  }
  const error = done.result.error ?? compared?.error ?? null
  if (error === null) return 0
  terminal.tell(terminal.style('red', problemLine(error)))
  return 1
}

/** Starts a run; for a person gathers its trace and shows a progress line when it takes long. */
export async function follow(
  bench: Bench,
  spec: RunSpec,
  isForPerson: boolean,
  onPart: (trace: TraceReader) => void = () => {},
) {
  const trace = new TraceReader()
  const startedMs = performance.now()
  let latest: Progress | null = null
  let stands = ''
  const line = () =>
    stands === ''
      ? progressLine(spec, latest, performance.now() - startedMs)
      : `${stands}; Ctrl-C stops it`
  const end = bench.terminal.progress(line, isForPerson ? 'once' : 'never')
  const listener = (report: Report) => {
    if (report.type === 'progress') latest = report
    if (report.type === 'alive') stands = standing(report.at, report.stillMs ?? 0)
    if (report.type === 'trace' && isForPerson) {
      trace.append(report satisfies TracePart)
      onPart(trace)
    }
  }
  const work = bench.supervisor.run(spec, listener)
  bench.working(work)
  const done = await work.done
  end()
  return { trace, done }
}

function progressLine(spec: RunSpec, latest: Progress | null, passedMs: number): string {
  const name = `${spec.lab.id} · ${spec.variant} · ${spec.scenario}`
  if (latest === null || latest.phase !== 'running') {
    return `${latest?.phase ?? 'starting'} ${name} … ${span(passedMs)}`
  }
  const { virtualMs, endMs, events } = latest
  return `running ${name} … ${span(virtualMs)} of ${span(endMs)}, ${grouped(events)} events`
}

/** A scenario that is meant for another variant says little about this one. */
function hint(terminal: Terminal, { spec, description }: Prepared, isFine: boolean): string[] {
  const scenario = description.scenarios.find(({ id }) => id === spec.scenario)
  if (scenario === undefined || scenario.variant === spec.variant || !isFine) return []
  return [
    terminal.style('dim', `This scenario is meant to be seen with --variant ${scenario.variant}.`),
  ]
}

/** Prints the trace while it grows, no faster than it is read. */
class Watcher {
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
