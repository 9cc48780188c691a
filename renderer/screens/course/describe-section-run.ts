/** Collects what the displayed run has recorded, for the copy of a section. */
import { buildChart } from '../../../app/analysis/charts/build-chart.ts'
import type { ChartDefinition } from '../../../app/analysis/charts/chart-definition.ts'
import type { ChartPoint, ChartRun } from '../../../app/analysis/charts/chart-types.ts'
import { computeRunCosts } from '../../../app/analysis/compare/run-costs.ts'
import { toStoryWitness } from '../../../app/analysis/story/story-input.ts'
import type { SectionRunResults } from '../../../app/content/course/format-section-markdown.ts'
import type { LabContents } from '../../../app/contract/api.ts'
import {
  type CheckResult,
  getCheckResultLabel,
  isCheckViolated,
} from '../../../app/model/protocol/run-types.ts'
import { formatInputTitle } from '../../../app/model/protocol/user-inputs.ts'
import { toSentence } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { formatPatch } from '../../../app/simulation/judging/exercise/format-patch.ts'
import { t } from '../../base/i18n/translate.ts'
import { getRunOrigin } from '../../base/store/run-code.ts'
import {
  findLabCharts,
  resolveNoteCharts,
  toChartRun,
} from '../../panes/instruments/charts/use-run-charts.ts'
import { describeLessonRun } from '../../panes/lesson/prediction-evidence.ts'
import { formatQuantity } from '../../panes/result/lead-result.ts'
import { collectCopiedOutput } from '../../panes/story/copy-failure.ts'
import { explainCheck } from '../../workspace/current-run/check-labels.ts'
import type { RunState } from '../../workspace/current-run/run-state.ts'
import { tellRunStory } from '../../workspace/current-run/tell-run-story.ts'
import { formatFaultDescription } from '../../workspace/run-settings/fault-descriptions.ts'
import type { DisplayedNote } from './parse-note-text.ts'

function describeCheck(check: CheckResult): string {
  const label = t('editOutcome.verdict', { result: getCheckResultLabel(check) })
  const reason = check.held ? undefined : explainCheck(check)
  const outcome = `${label}: ${toSentence(check.name)}`
  return reason ? `${outcome} (${reason})` : outcome
}

const listValues = (points: readonly ChartPoint[]): number[] =>
  points.map(({ value }) => value).filter((value) => !Number.isNaN(value))

/** Reduces each line of a chart to a few numbers. A band of states has none. */
function summarizeChart(definition: ChartDefinition, run: ChartRun): string[] {
  const { form, lines } = buildChart(definition, [run])
  if (form === 'states') return []
  const { title, unit = '' } = definition
  const format = (value: number | undefined): string =>
    formatQuantity(value!, /^(ms|s|%)$/.test(unit) ? unit : '')
  return lines.flatMap(({ name, percentile, dots, steps }) => {
    // A window with too few samples for a percentile is drawn as dots.
    const isSamples = listValues(steps).length === 0
    const values = listValues(isSamples ? dots : steps)
    if (values.length === 0) return []
    const sorted = values.toSorted((a, b) => a - b)
    const [lowest, highest] = [format(sorted[0]), format(sorted.at(-1))]
    const isPercentile = form === 'percentile' && !isSamples
    const qualifiers = [lines.length > 1 && name, isPercentile && `P${percentile}`]
    const subject = [title, ...qualifiers].filter(Boolean).join(', ')
    if (isSamples) {
      const median = format(sorted[Math.ceil(sorted.length / 2) - 1])
      return t('course.copy.samples', { subject, count: values.length, lowest, median, highest })
    }
    if (form === 'rate') return t('course.copy.rate', { subject, highest })
    if (form !== 'total' && form !== 'steps')
      return t('course.copy.windows', { subject, lowest, highest })
    const last = format(values.at(-1))
    return t(last === highest ? 'course.copy.last' : 'course.copy.peak', { subject, last, highest })
  })
}

function listRequestTotals({ reader, result }: RunState): string[] {
  const totals = result ? [...computeRunCosts(reader, result).loadTotals] : []
  return totals.map(([subject, { count, failed, p50, p99 }]) =>
    t('course.copy.requests', {
      subject,
      count,
      failed,
      p50: formatQuantity(p50 ?? 0, 'ms'),
      p99: formatQuantity(p99 ?? 0, 'ms'),
    }),
  )
}

/** The run must have ended, and no prediction may cover it. */
export function describeSectionRun(
  note: DisplayedNote,
  contents: LabContents,
  run: RunState,
): SectionRunResults {
  const request = run.runRequest!
  const lab = contents.summary.description!
  const variant = getRunOrigin(request)
  const { checks = [], inputs = [], error = run.problem } = run.result ?? {}
  const isSectionScenario = request.scenario === note.links[0]?.run?.scenario
  const pairing = isSectionScenario ? note.pairing : null
  const charts = pairing ? resolveNoteCharts(pairing, findLabCharts(request.lab, contents)) : []
  const refusal = run.refused?.problem.message
  const failed = checks.find(isCheckViolated)
  const { about } = lab.scenarios.find(({ id }) => id === request.scenario) ?? {}
  return {
    name: describeLessonRun({ ...request, variant }, lab),
    patch: formatPatch(contents.variants[variant] ?? {}, request.code ?? {}),
    findings: {
      refusal: refusal ? [refusal] : [],
      scenario: about ? [about] : [],
      faults: run.faults.map(formatFaultDescription),
      inputs: inputs.map((input) => `${input.to}: ${formatInputTitle(input)}`),
      error: error ? [error.message] : [],
      requests: listRequestTotals(run),
      charts: charts.flatMap((chart) => summarizeChart(chart, toChartRun(run))),
      requirements: checks.map(describeCheck),
    },
    story: failed ? tellRunStory(run, toStoryWitness(failed)) : null,
    // The shipped code prints routine lines, which the section does not discuss.
    output: request.code ? collectCopiedOutput(failed?.witness?.event ?? 0) : null,
  }
}
