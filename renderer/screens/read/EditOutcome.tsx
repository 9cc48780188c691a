import { useContext, useMemo, useState } from 'react'
import type { ChartDefinition } from '../../../app/analysis/charts/chart-definition.ts'
import { findNewException, type NewException } from '../../../app/analysis/compare/edit-effects.ts'
import { nameTotal } from '../../../app/analysis/compare/measure-quantity.ts'
import type { ChangedTotal } from '../../../app/analysis/compare/outcome-changes.ts'
import {
  type CheckResult,
  getCheckResultLabel,
  isCheckViolated,
} from '../../../app/model/protocol/run-types.ts'
import { toSentence } from '../../../app/simulation/exercise/exercise-task.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import { t } from '../../base/i18n/translate.ts'
import type { Suggestion } from '../../base/store/code-tab.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import type { OpenLabState } from '../../base/store/lab.ts'
import { getRunOrigin } from '../../base/store/run-code.ts'
import { type FileTextsByName, userVariant } from '../../base/store/variant-files.ts'
import { PrintedOutput } from '../../panes/editor/PrintedOutput.tsx'
import { ChartChoiceContext } from '../../panes/instruments/charts/chart-choice.ts'
import { MarkdownText } from '../../panes/lesson/MarkdownBlocks.tsx'
import { CheckStory } from '../../panes/story/RunStory.tsx'
import { getCheckIcon } from '../../workspace/current-run/check-labels.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { openInTrace } from '../../workspace/stepping/stepping-store.ts'
import {
  chooseLeadResult,
  describeTotal,
  formatQuantity,
  type LeadResult,
  listExperimentCharts,
} from './lead-result.ts'
import { ResultHeadline } from './ResultHeadline.tsx'
import type { EditComparison } from './use-edit-comparison.ts'
import type { EditRecording } from './use-edit-recording.ts'
import './edit-outcome.css'

const Chart = createLazyComponent(
  async () => (await import('../../panes/instruments/charts/Charts.tsx')).SingleRunChart,
)

interface OutcomeProps {
  readonly state: OpenLabState
  readonly comparison: EditComparison | null
  readonly recording: EditRecording
  readonly suggestion: Suggestion | null
  readonly suggestedCode: FileTextsByName | undefined
  /** The check whose history is open. */
  readonly explained: string | null
  readonly onExplain: (check: string | null) => void
}

/** Says what a suggestion or the learner's own edit changed, and charts both runs. */
export function EditOutcome(props: OutcomeProps) {
  const { state, suggestion, explained } = props
  const problem = useRun(
    (run) => run.refused?.problem ?? (run.phase === 'failed' ? run.problem : null),
  )
  const isRefused = useRun((run) => run.refused !== null)
  const spec = useRun((run) => run.spec)
  const comparison = isRefused ? null : props.comparison
  const original = spec && state.contents.variants[getRunOrigin(spec)]
  const files = Object.keys(spec?.code ?? {}).filter(
    (file) => spec!.code![file] !== original?.[file],
  )
  const choice = useContext(ChartChoiceContext)
  const charts = useMemo(() => listExperimentCharts(state.contents, choice), [state.id, choice])
  const lead = useMemo(
    () => comparison && chooseLeadResult(comparison, suggestion ?? {}, charts),
    [comparison, suggestion, charts],
  )
  return (
    <div className="edit-result">
      <section className="edit-outcome" aria-label={t('editOutcome.title')}>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
        <div className="edit-outcome-body" tabIndex={0} aria-live="polite">
          <small>
            {t(
              spec?.variant === userVariant || isRefused
                ? 'editOutcome.ownRun'
                : 'editOutcome.suggestedRun',
            )}
          </small>
          {comparison ? (
            <Changes {...props} {...{ comparison, lead, charts, files }} />
          ) : problem ? (
            <Exception {...problem} />
          ) : (
            <p className="dim">{t('figure.running')}</p>
          )}
        </div>
        {!isRefused && explained === null && <PrintedOutput files={files} event={0} />}
      </section>
      {comparison && explained === null && (
        <div className="edit-picture">
          <Chart id={lead?.chart} />
        </div>
      )}
    </div>
  )
}

function Exception({ message, file, line }: NewException) {
  return (
    <p className="edit-exception">
      <CodeText text={message.replace(`${file}, line ${line}: `, '')} />{' '}
      {file && line && (
        <button type="button" onClick={() => revealSourceLocation({ file, line }, true)}>
          {t('exercise.fileAndLine', { file, line })}
        </button>
      )}
    </p>
  )
}

function describeExecutions(changed: EditRecording['changed']): string {
  const ran = changed.filter(({ count }) => count > 0).length
  if (changed.length === 0) return t('editOutcome.noStatement')
  if (ran === 0) return t('editOutcome.neverRan', { count: changed.length })
  if (changed.length === 1) return t('editOutcome.lineRan', { count: changed[0]!.count })
  return t('editOutcome.linesRan', { ran, count: changed.length })
}

const compact = (code = ''): string => code.replace(/\/\/.*|[\s;]/g, '').replaceAll('"', "'")

function Changes(
  props: OutcomeProps & {
    comparison: EditComparison
    lead: LeadResult | null
    charts: readonly ChartDefinition[]
    /** The files that differ from the original. */
    files: readonly string[]
  },
) {
  const { lead, suggestion, suggestedCode = {}, explained, onExplain } = props
  const { original, edited, checks, totals, firstEffect } = props.comparison
  const { steps, changed } = props.recording
  const [showsAll, setShowsAll] = useState(false)
  const exception = useMemo(
    () => findNewException(original.indexes.trace, edited.indexes.trace, steps, changed),
    [original, edited, steps, changed],
  )
  // The written answer explains the suggested code, so any other code must not show it.
  const isSuggested = [...props.files, ...Object.keys(suggestedCode)].every(
    (file) => compact(edited.spec.code?.[file]) === compact(suggestedCode[file]),
  )
  const isIdentical = original.result.fingerprint === edited.result.fingerprint
  const summary = isIdentical ? 'identical' : firstEffect === 0 ? 'onlyOutput' : 'similar'
  // A check that now fails is never hidden behind a quantity that has improved.
  const isLeadingCheck = lead !== null && 'check' in lead
  const failed = isSuggested || isLeadingCheck ? [] : checks.filter(isCheckViolated).slice(0, 1)
  return (
    <>
      {exception && !isSuggested && <Exception {...exception} />}
      {lead ? (
        <ResultHeadline lead={lead} original={original} />
      ) : (
        <p>
          {t(`editOutcome.${summary}`)} {steps && describeExecutions(changed)}
        </p>
      )}
      {isSuggested && suggestion?.result && (
        <p>
          <MarkdownText markdown={suggestion.result} />
        </p>
      )}
      {(showsAll ? checks : failed).map((check) => (
        <ChangedCheck
          key={check.name}
          check={check}
          hasStory={isCheckViolated(check)}
          isOpen={explained === check.name}
          onToggle={() => onExplain(explained === check.name ? null : check.name)}
        />
      ))}
      {showsAll && totals.length > 0 && <TotalTable totals={totals} charts={props.charts} />}
      <div className="edit-links">
        {firstEffect > 0 && (
          <Button weight="quiet" onClick={() => openInTrace(firstEffect)}>
            {t('editOutcome.firstEvent')}
          </Button>
        )}
        {checks.length + totals.length > 0 && (
          <Button
            weight="quiet"
            aria-expanded={showsAll}
            onClick={() => {
              setShowsAll(!showsAll)
              onExplain(null)
            }}
          >
            {t(showsAll ? 'editOutcome.showLess' : 'editOutcome.showAll')}
          </Button>
        )}
      </div>
    </>
  )
}

function ChangedCheck(props: {
  check: CheckResult
  hasStory: boolean
  isOpen: boolean
  onToggle: () => void
}) {
  const { check, hasStory, isOpen } = props
  return (
    <>
      <p className="changed-check" data-failed={isCheckViolated(check) || undefined}>
        <Icon name={getCheckIcon(check)} size={14} />
        <span className="grow">
          <b>{t('editOutcome.check', { result: getCheckResultLabel(check) })}</b>{' '}
          <CodeText text={toSentence(check.name)} />
        </span>
        {hasStory && (
          <Button weight="quiet" aria-expanded={isOpen} onClick={props.onToggle}>
            {t(isOpen ? 'editOutcome.showLess' : 'editOutcome.showWhy')}
          </Button>
        )}
      </p>
      {hasStory && isOpen && <CheckStory check={check} />}
    </>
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
