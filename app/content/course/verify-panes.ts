/** Verifies the lines, the request, the charts, the slider, and the edit of a course note. */

import { buildChart, hasChartData } from '../../analysis/charts/build-chart.ts'
import {
  type ChartDefinition,
  type LabCharts,
  labChartsSchema,
} from '../../analysis/charts/chart-definition.ts'
import type { ChartRun } from '../../analysis/charts/chart-types.ts'
import { formatCostValue } from '../../analysis/compare/format-cost.ts'
import { measureQuantity, nameTotal } from '../../analysis/compare/measure-quantity.ts'
import { findNewHandlerError } from '../../analysis/compare/new-exception.ts'
import {
  listOutcomeChanges,
  listTotals,
  nameChange,
  type OutcomeChanges,
} from '../../analysis/compare/outcome-changes.ts'
import { countLineExecutions } from '../../analysis/stepping/line-executions.ts'
import type { SteppedRun } from '../../analysis/stepping/stepped-run.ts'
import { type LabFileMap, resolveVariantFiles } from '../../model/lab/lab-files.ts'
import { suggestAlternatives } from '../../model/lab/name-suggestions.ts'
import { isProtoFile } from '../../model/protobuf/generate-module.ts'
import type { LabDescription } from '../../model/protocol/lab-description.ts'
import {
  isCheckViolated,
  type RunDoneReport,
  type RunSpec,
} from '../../model/protocol/run-types.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { formatTime } from '../../model/trace/text/format-value.ts'
import { applyCodeChange } from '../lesson/code-change.ts'
import { type CodeExcerpt, findCodeExcerpt } from '../lesson/code-excerpts.ts'
import { type ResolvedRunReference, resolveRunReference } from '../lesson/resolve-run-reference.ts'
import { findNoteStep, resolveNoteRequest } from './find-note-step.ts'
import {
  listRemovedKnobs,
  type NoteEdit,
  type NotePanes,
  type NoteSuggestion,
  parseNotePanes,
} from './note-panes.ts'
import { createStartingCode, type StartingCode } from './starting-code.ts'

export interface LocatedPanes {
  readonly panes: NotePanes
  readonly excerpt: CodeExcerpt
  readonly stop: CodeExcerpt
  readonly charts: readonly ChartDefinition[]
  /** The files that the suggested edit changes. */
  readonly code: LabFileMap
  /** Null unless the learner can write the edit. */
  readonly start: StartingCode | null
}

type DoneRun = RunDoneReport & { trace: TraceReader }

export interface PanesRunner {
  /** Throws if the run does not complete. The report includes the changes of all rows. */
  run(run: ResolvedRunReference & Pick<RunSpec, 'code' | 'faults'>): Promise<DoneRun>
  /** Records at least the request of the event at `row`. */
  record(run: ResolvedRunReference, row: number): Promise<SteppedRun>
  /** Judges an answer to the experiment, and returns nothing if it is done. */
  listReasonsNotDone(
    attempt: LabFileMap,
    located: LocatedPanes,
    run: ResolvedRunReference,
  ): Promise<string[]>
}

export interface PanesReport {
  /** What the runs showed, for the author. */
  readonly found: string[]
  readonly problems: string[]
}

/** Does everything that needs no run. `variant` is that of the note's run. */
export function locatePanes(
  block: string | null,
  labFiles: LabFileMap,
  variant: string,
  labCharts: LabCharts | undefined,
): LocatedPanes | string {
  if (block === null) return 'A note with a run needs a panes block before its closing link.'
  const panes = parseNotePanes(block)
  if (typeof panes === 'string') return panes
  const getFiles = (name: string) => resolveVariantFiles(labFiles, name)
  const missing = [variant, ...panes.variants].find((name) => !getFiles(name))
  if (missing !== undefined) return `The lab has no variant ${missing}.`
  const files = getFiles(variant)!
  const excerpt = findCodeExcerpt(panes.excerpt, files)
  if (typeof excerpt === 'string') return excerpt
  const stop = panes.stop ? findCodeExcerpt(panes.stop, files) : excerpt
  if (typeof stop === 'string') return stop
  const ids = labCharts?.charts.map(({ id }) => id) ?? []
  const unknown = panes.charts.find((chart) => typeof chart === 'string' && !ids.includes(chart))
  if (typeof unknown === 'string')
    return `Unknown chart "${unknown}": ${suggestAlternatives(unknown, ids)}`
  const { data, error } = labChartsSchema.safeParse({
    charts: panes.charts.map((chart) => labCharts?.charts.find(({ id }) => id === chart) ?? chart),
  })
  if (error) return `${error.issues[0]!.path.join('.')}: ${error.issues[0]!.message}`
  const code = panes.edit ? applyCodeChange(panes.edit.change, files, getFiles) : {}
  if (typeof code === 'string') return code
  const start = panes.edit ? createStartingCode(panes.edit, files, code) : null
  if (typeof start === 'string') return start
  return { panes, excerpt, stop, charts: data.charts, code, start }
}

export async function verifyPanes(
  located: LocatedPanes,
  run: ResolvedRunReference,
  lab: LabDescription,
  runner: PanesRunner,
): Promise<PanesReport> {
  const verifier = new PanesVerifier(run, lab, runner, located.charts)
  const { slider, sliderSuggestion, compare, edit, captions } = located.panes
  // Until the experiment has run, its chart can be empty unless a caption describes it.
  const { source } = (edit ?? sliderSuggestion)?.quantity ?? {}
  const canBeEmpty = ({ id }: ChartDefinition, index: number): boolean =>
    typeof source === 'object' && source.chart === id && (index > 0 || !captions.charts)
  const steps = [
    () => verifier.verifyRequest(located),
    ...located.charts.map(
      (chart, i) => () => verifier.verifyChart(chart, compare, canBeEmpty(chart, i)),
    ),
    async () => slider && verifier.verifySlider(`${slider.knob}=${slider.value}`, sliderSuggestion),
    async () => edit && verifier.verifyEdit(edit, located.code),
    async () => edit && verifier.verifyVerdicts(located),
  ]
  const problems: string[] = []
  for (const step of steps) await step().catch((error: Error) => problems.push(error.message))
  return { found: verifier.found, problems }
}

export function unwrap<Value extends object>(valueOrProblem: Value | string): Value {
  if (typeof valueOrProblem === 'string') throw new Error(valueOrProblem)
  return valueOrProblem
}

export const toChartRun = (done: DoneRun): ChartRun & DoneRun => ({
  ...done,
  lastRow: done.trace.count,
  endMs: done.result.virtualMs,
})

/** Each method throws the problem that it finds. */
class PanesVerifier {
  readonly found: string[] = []
  readonly #run: ResolvedRunReference
  readonly #lab: LabDescription
  readonly #runner: PanesRunner
  readonly #charts: readonly ChartDefinition[]

  constructor(
    run: ResolvedRunReference,
    lab: LabDescription,
    runner: PanesRunner,
    charts: readonly ChartDefinition[],
  ) {
    this.#charts = charts
    this.#run = run
    this.#lab = lab
    this.#runner = runner
  }

  async verifyRequest({ panes, excerpt, stop }: LocatedPanes): Promise<void> {
    const original = await this.#runner.run(this.#run)
    const request = unwrap(resolveNoteRequest(panes.request, this.#lab, original))
    const stepped = await this.#runner.record(this.#run, request.event)
    const line = excerpt.markedLines[0]!
    // A `.proto` file only declares, so its note names a `stop`, which is verified below.
    if (!isProtoFile(excerpt.file) && !countLineExecutions(stepped.steps, excerpt.file).get(line))
      throw new Error(`The run never executes line ${line} of ${excerpt.file}. Mark another line.`)
    const place = { file: stop.file, line: stop.markedLines[0]! }
    const { origin, step } = unwrap(findNoteStep(stepped, place, request))
    const { steps } = stepped
    const stops = stepped
      .getRoute(origin)
      .stops.map(({ kind, lane }) => (kind === 'code' ? steps.trace.lane(lane).name : kind))
    const subject =
      `${stepped.origins.get(origin)!.kind} ${origin > 0 ? steps.trace.name(origin) : ''}`.trim()
    this.found.push(
      `Trace: ${subject} at ${formatTime(steps.timeUs(step))}, through ${[...new Set(stops)].join(', ')}`,
      `Values: ${[...steps.values(step).values()].reverse().join(' · ').slice(0, 200)}`,
    )
  }

  /** `change` is a variant or `knob=value`. */
  #vary(change: string): ResolvedRunReference {
    const [name = '', value] = change.split('=')
    const reference = value ? { knobs: { [name]: value } } : { knobs: {}, variant: name }
    const varied = unwrap(resolveRunReference({ ...this.#run, ...reference }, this.#lab))
    return { ...varied, knobs: { ...this.#run.knobs, ...varied.knobs } }
  }

  async verifyChart(
    definition: ChartDefinition,
    compare: string | undefined,
    canBeEmpty: boolean,
  ): Promise<void> {
    const runs = []
    for (const run of compare ? [this.#run, this.#vary(compare)] : [this.#run]) {
      runs.push(toChartRun(await this.#runner.run(run)))
    }
    const chart = buildChart(definition, runs)
    if (!hasChartData(chart) && !canBeEmpty)
      throw new Error(`The chart "${definition.title}" has no data.`)
    const lines = chart.lines.slice(0, 8).map(({ name, run, steps, dots }) => {
      const points = [...steps, ...dots]
      const highest = points.reduce((most, { value }) => Math.max(most, value), 0)
      return `${name}${run ? ` (${compare})` : ''} has ${points.length} points up to ${formatCostValue(highest)}`
    })
    this.found.push(`Chart "${definition.title}": ${lines.join('; ')}`)
  }

  async verifySlider(setting: string, suggestion: NoteSuggestion | undefined): Promise<void> {
    const original = await this.#runner.run(this.#run)
    const varied = await this.#runner.run(this.#vary(setting))
    const { checks, totals } = listOutcomeChanges(original, varied)
    if (checks.length + totals.length === 0)
      throw new Error(`${setting} changes no check and no total. Remove the slider.`)
    if (suggestion) this.#verifyExpected(suggestion, { checks, totals }, [original, varied])
  }

  async verifyEdit(edit: NoteEdit, code: LabFileMap): Promise<void> {
    const original = await this.#runner.run(this.#run)
    const edited = await this.#runner.run({ ...this.#run, code })
    const exception = findNewHandlerError(original.trace, edited.trace)
    if (exception) this.found.push(`New exception: ${exception.message}`)
    if (original.result.uncaught.length === 0 && edited.result.uncaught.length > 0)
      throw new Error(`The edited code throws an error: ${edited.result.uncaught[0]!.message}`)
    const changes = listOutcomeChanges(original, edited)
    this.#verifyExpected(edit, changes, [original, edited])
    const [knob] = listRemovedKnobs(edit)
    const unexpected = changes.checks
      .filter(isCheckViolated)
      .map(nameChange)
      .filter((name) => !edit.expected.includes(name))
    if (knob !== undefined && unexpected.length > 0)
      throw new Error(
        `The edit replaces knob('${knob}'), which checks can still read, and ${unexpected.join(', ')}. Suggest a slider's value instead, or add each correct failure to "expect".`,
      )
  }

  /** The suggested code must count as done, and the starting code must not. */
  async verifyVerdicts(located: LocatedPanes): Promise<void> {
    const { code, start } = located
    const judge = async (attempt: LabFileMap): Promise<string> =>
      (await this.#runner.listReasonsNotDone(attempt, located, this.#run)).join('; ')
    const unmet = await judge(code)
    if (unmet) throw new Error(`The suggested code does not count as done: ${unmet}.`)
    if (start === null) return
    const remaining = await judge(start.code)
    if (!remaining)
      throw new Error('The starting code counts as done. Select the decisive lines in "write".')
    this.found.push(`Starting code (${start.file}:${start.line}): ${remaining}`)
  }

  #verifyExpected(
    { expected, quantity, limit, exact }: NoteSuggestion,
    { checks, totals }: OutcomeChanges,
    [original, changed]: readonly [DoneRun, DoneRun],
  ): void {
    const changes = [
      ...checks.map(nameChange),
      ...totals.map(
        (total) =>
          `${nameChange(total)} (${formatCostValue(total.before)} → ${formatCostValue(total.after)})`,
      ),
    ]
    this.found.push(`Edit: ${changes.join('; ') || 'nothing changes'}`)
    const names = [...checks, ...totals].map(nameChange)
    const missing = expected.find((name) => !names.includes(name))
    if (missing) throw new Error(`The edit does not cause "${missing}". Correct the note.`)
    const known = listTotals(original, changed).map(nameTotal)
    for (const [setting, name] of Object.entries({ limit, exact }))
      if (name && !known.includes(name))
        throw new Error(`The run has no total "${name}". Correct "${setting}".`)
    if (quantity === undefined) return
    const runs = [toChartRun(original), toChartRun(changed)] as const
    const { before = 0, after = 0 } = measureQuantity(quantity, runs, this.#charts, totals) ?? {}
    if (before === after)
      throw new Error(
        `"${quantity.name}" does not change. Name a changed total or a chart of the note.`,
      )
    this.found.push(`${quantity.name}: ${formatCostValue(before)} → ${formatCostValue(after)}`)
  }
}
