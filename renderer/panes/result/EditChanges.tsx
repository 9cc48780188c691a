import { useContext, useMemo, useState } from 'react'
import type { ChartDefinition } from '../../../app/analysis/charts/chart-definition.ts'
import { nameTotal } from '../../../app/analysis/compare/measure-quantity.ts'
import type { ChangedTotal } from '../../../app/analysis/compare/outcome-changes.ts'
import { getCheckResultLabel, isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { Button } from '../../base/controls/Button.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import type { Experiment } from '../../base/store/code-tab.ts'
import { usePreference } from '../../base/store/preferences.ts'
import { openInTrace } from '../../workspace/stepping/stepping-store.ts'
import { ChartChoiceContext } from '../instruments/charts/chart-choice.ts'
import { MarkdownText } from '../lesson/MarkdownBlocks.tsx'
import { CheckRow } from './CheckFindings.tsx'
import {
  chooseLeadResult,
  describeTotal,
  formatQuantity,
  listExperimentCharts,
} from './lead-result.ts'
import { ResultHeadline } from './ResultHeadline.tsx'
import type { EditComparison } from './use-edit-comparison.ts'
import type { EditRecording } from './use-edit-recording.ts'
import type { RunFindings } from './use-run-findings.ts'
import './result.css'

const Chart = createLazyComponent(
  async () => (await import('../instruments/charts/Charts.tsx')).SingleRunChart,
)

function describeExecutions(changed: EditRecording['changed']): string {
  const ran = changed.filter(({ count }) => count > 0).length
  if (changed.length === 0) return t('editOutcome.noStatement')
  if (ran === 0) return t('editOutcome.neverRan', { count: changed.length })
  if (changed.length === 1) return t('editOutcome.lineRan', { count: changed[0]!.count })
  return t('editOutcome.linesRan', { ran, count: changed.length })
}

const compact = (code = ''): string => code.replace(/\/\/.*|[\s;]/g, '').replaceAll('"', "'")

/** Returns whether the run has the suggested code, apart from its comments and formatting. */
export function isSuggestedCode(
  { comparison, editedFiles }: RunFindings,
  experiment: Experiment | undefined,
): boolean {
  if (experiment === undefined) return false
  return [...editedFiles, ...Object.keys(experiment.code)].every(
    (file) => compact(comparison?.edited.spec.code?.[file]) === compact(experiment.code[file]),
  )
}

/** Says which quantities an edit changed, and charts both runs. */
export function EditChanges(props: {
  findings: RunFindings
  comparison: EditComparison
  experiment: Experiment | undefined
  isDone: boolean
  /** True if the quantity could be mistaken for an improvement. */
  hidesQuantity: boolean
}) {
  const { findings, comparison, experiment, isDone, hidesQuantity } = props
  const { contents, recording } = findings
  const { original, edited, totals, firstEffect } = comparison
  const isDisplayed = comparison === findings.comparison
  const [showsAll, setShowsAll] = useState(false)
  const choice = useContext(ChartChoiceContext)
  const charts = useMemo(() => listExperimentCharts(contents, choice), [contents, choice])
  const suggestion = experiment?.suggestion
  const guess = usePreference('guesses')[suggestion?.noteId ?? '']?.trim()
  const lead = useMemo(
    () => chooseLeadResult(comparison, suggestion ?? {}, charts),
    [comparison, suggestion, charts],
  )
  // The checks that fail or were not evaluated are always listed with the verdict.
  const checks = comparison.checks.filter((check) => check.judged && !isCheckViolated(check))
  // In a copy of a lab, the only change can be to `lab.ts`.
  const hasEditedServices = !edited.spec.definition || recording.changed.length > 0
  const isIdentical = original.result.fingerprint === edited.result.fingerprint
  // Metrics are not part of the fingerprint.
  const addsMetric = Object.keys(edited.result.metrics).some(
    (name) => !(name in original.result.metrics),
  )
  const unchanged = addsMetric ? 'onlyMetric' : 'identical'
  const summary = isIdentical ? unchanged : firstEffect === 0 ? 'onlyOutput' : 'similar'
  return (
    <div className="edit-changes">
      <div className="edit-numbers">
        {lead ? (
          !(hidesQuantity && 'quantity' in lead) && (
            <ResultHeadline lead={lead} original={original} />
          )
        ) : (
          <p>
            {t(`editOutcome.${summary}`)}{' '}
            {recording.steps && hasEditedServices && describeExecutions(recording.changed)}
          </p>
        )}
        {isDone && guess && <p className="dim">{t('tryIt.guessed', { guess })}</p>}
        {suggestion?.result && isDone && (
          <p>
            {/* The written answer explains the suggested code, which can differ from this code. */}
            {!isSuggestedCode(findings, experiment) && `${t('tryIt.withSuggestion')} `}
            <MarkdownText markdown={suggestion.result} />
          </p>
        )}
        {showsAll &&
          checks.map((check) => (
            <CheckRow
              key={check.name}
              check={check}
              label={t('editOutcome.check', { result: getCheckResultLabel(check) })}
            />
          ))}
        {showsAll && totals.length > 0 && <TotalTable totals={totals} charts={charts} />}
        {!isDisplayed && <p className="dim">{t('send.withoutInputs')}</p>}
        <div className="edit-links">
          {firstEffect > 0 && isDisplayed && (
            <Button weight="quiet" onClick={() => openInTrace(firstEffect)}>
              {t('editOutcome.firstEvent')}
            </Button>
          )}
          {checks.length + totals.length > 0 && (
            <Button weight="quiet" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
              {t(showsAll ? 'editOutcome.showLess' : 'editOutcome.showAll')}
            </Button>
          )}
        </div>
      </div>
      <div className="edit-picture">{isDisplayed && <Chart id={lead?.chart} />}</div>
    </div>
  )
}

function TotalTable(props: {
  totals: readonly ChangedTotal[]
  charts: readonly ChartDefinition[]
}) {
  return (
    <table className="changed-totals num">
      <thead>
        <tr>
          <th>{t('editOutcome.wholeRun')}</th>
          <th>{t('editOutcome.original')}</th>
          <th>{t('editOutcome.edited')}</th>
        </tr>
      </thead>
      <tbody>
        {props.totals.map((total) => {
          const { name, quantity } = describeTotal(total, props.charts)
          return (
            <tr key={nameTotal(total)}>
              <td>{name}</td>
              <td>{formatQuantity(total.before, quantity.unit)}</td>
              <td>{formatQuantity(total.after, quantity.unit)}</td>
            </tr>
          )
        })}
      </tbody>
    </table>
  )
}
