/** Chooses what the result of an experiment leads with, and the chart that shows it. */
import type { ChartDefinition } from '../../../app/analysis/charts/chart-definition.ts'
import {
  measureQuantity,
  nameTotal,
  type Quantity,
} from '../../../app/analysis/compare/measure-quantity.ts'
import {
  type ChangedTotal,
  isLatency,
  listTotals,
  nameChange,
  type OutcomeChanges,
} from '../../../app/analysis/compare/outcome-changes.ts'
import type { NoteSuggestion } from '../../../app/content/course/note-panes.ts'
import type { LabContents } from '../../../app/contract/api.ts'
import type { CheckResult } from '../../../app/model/protocol/run-types.ts'
import { toSentence } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { t } from '../../base/i18n/translate.ts'
import { formatMetricLabel } from '../../workspace/current-run/metric-labels.ts'
import type { RunRecord } from '../../workspace/run-history/finished-runs.ts'
import type { ChartChoice } from '../instruments/charts/chart-choice.ts'
import {
  findLabCharts,
  resolveNoteCharts,
  toChartRun,
} from '../instruments/charts/use-run-charts.ts'

export type LeadResult = { readonly name: string; readonly chart: string | undefined } & (
  | { readonly quantity: Quantity }
  | { readonly check: CheckResult }
)

type ComparedRuns = OutcomeChanges & { readonly original: RunRecord; readonly edited: RunRecord }

/** Returns the charts of the note and then those of the lab. */
export function listExperimentCharts(
  contents: LabContents,
  note: Pick<ChartChoice, 'charts'> | null,
): ChartDefinition[] {
  const file = findLabCharts(contents.summary.id, contents)
  return [...(note ? resolveNoteCharts(note, file) : []), ...(file?.charts ?? [])]
}

/** Finds a chart that draws only this metric, because its title and unit describe the metric. */
function findMetricChart(metric: string, charts: readonly ChartDefinition[]) {
  const draws = (name = '') => name !== '' && `.${metric}`.endsWith(`.${name.replace(/^=/, '')}`)
  return charts.find(({ lines }) => lines.every((line) => draws(line.metric) && !line.factor))
}

export function describeTotal(
  total: ChangedTotal,
  charts: readonly ChartDefinition[],
): LeadResult & { quantity: Quantity } {
  const { measure, metric } = total
  const isFailure = measure === 'failed'
  const chart = findMetricChart(isFailure ? `${metric}.failed` : metric, charts)
  const isPlain = ['mean', 'value', 'count'].includes(measure) && chart?.as !== 'rate'
  const [, load, method] = /^([^.]+)\.(.+)/.exec(metric) ?? []
  const subject =
    (isFailure || isLatency(total)) && load && method
      ? t('changedTotals.fromLoad', { load, method })
      : (isPlain && chart?.title) || formatMetricLabel(metric)
  const name = t(`changedTotals.${measure}`, { subject })
  const hasUnit = measure !== 'count' && isPlain && /^(ms|s|%)$/.test(chart?.unit ?? '')
  const unit = isLatency(total) ? 'ms' : hasUnit ? chart!.unit! : ''
  return {
    name: name.charAt(0).toUpperCase() + name.slice(1),
    quantity: { ...total, unit },
    chart: chart?.id ?? (isFailure ? undefined : metric || undefined),
  }
}

/** Prefers the quantity that the question names, and then the first change that it expects. */
export function chooseLeadResult(
  { original, edited, checks, totals }: ComparedRuns,
  { quantity: setting, expected = [] }: Partial<NoteSuggestion>,
  charts: readonly ChartDefinition[],
): LeadResult | null {
  const runs = [toChartRun(original), toChartRun(edited)] as const
  // The question's quantity is shown even if the edit has not changed it.
  const all =
    typeof setting?.source === 'string'
      ? listTotals({ ...runs[0], result: original.result }, { ...runs[1], result: edited.result })
      : []
  const quantity = setting && measureQuantity(setting, runs, charts, all)
  if (setting && quantity) {
    const { name, source } = setting
    if (typeof source !== 'string') return { name, quantity, chart: source.chart }
    const described = describeTotal(all.find((total) => nameTotal(total) === source)!, charts)
    return { ...described, name }
  }
  const total = totals.find((other) => expected.includes(nameChange(other)))
  if (total) return describeTotal(total, charts)
  const check = checks.find((other) => expected.includes(nameChange(other))) ?? checks[0]
  if (check) return { name: toSentence(check.name), check, chart: undefined }
  return totals[0] ? describeTotal(totals[0], charts) : null
}

/** Rounds to three digits, and writes a long time in seconds or minutes. */
export function formatQuantity(value: number, unit: string): string {
  const round = (exact: number) =>
    t('charts.number', {
      value: Math.abs(exact) < 100 ? Number(exact.toPrecision(3)) : Math.round(exact),
    })
  if (unit === 'ms' && value >= 120_000) return `${round(value / 60_000)} min`
  if (unit === 'ms' && value >= 1_000) return `${round(value / 1_000)} s`
  return unit === '%' ? `${round(value)}%` : `${round(value)} ${unit}`.trim()
}
