import { type ReactNode, useMemo, useState } from 'react'
import { findNewException, type NewException } from '../../../app/analysis/compare/edit-effects.ts'
import { formatCostValue } from '../../../app/analysis/compare/format-cost.ts'
import { type ChangedTotal, isLatency } from '../../../app/analysis/compare/outcome-changes.ts'
import {
  type CheckResult,
  getCheckResultLabel,
  isCheckViolated,
} from '../../../app/model/protocol/run-types.ts'
import { toSentence } from '../../../app/simulation/exercise/exercise-task.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { SegmentedControl } from '../../base/controls/SegmentedControl.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import type { OpenLabState } from '../../base/store/lab.ts'
import { listDifferingFiles, userVariant } from '../../base/store/variant-files.ts'
import { getEditedVariant } from '../../base/store/workspaces.ts'
import { PrintedOutput } from '../../panes/editor/PrintedOutput.tsx'
import { CheckStory } from '../../panes/story/RunStory.tsx'
import { getCheckIcon } from '../../workspace/current-run/check-labels.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { openInTrace } from '../../workspace/stepping/stepping-store.ts'
import { showRunOfControls } from './rerun.ts'
import type { EditComparison } from './use-edit-comparison.ts'
import type { EditRecording } from './use-edit-recording.ts'
import './edit-outcome.css'

const briefCount = 3

interface OutcomeProps {
  readonly state: OpenLabState
  readonly comparison: EditComparison | null
  readonly recording: EditRecording
  /** The check whose history is open. */
  readonly explained: string | null
  readonly onExplain: (check: string | null) => void
}

/** Says what an edit changed, and switches between the two runs. `children` follow the result. */
export function EditOutcome(props: OutcomeProps & { children?: ReactNode }) {
  const { state, comparison } = props
  const problem = useRun(
    (run) => run.refused?.problem ?? (run.phase === 'failed' ? run.problem : null),
  )
  const isRefused = useRun((run) => run.refused !== null)
  const spec = useRun((run) => run.spec)
  const code = spec?.code
  const origin = comparison?.original.spec.variant ?? getEditedVariant(state)
  const files = code ? listDifferingFiles(state.contents, code, userVariant, origin) : []
  const isCompared = comparison !== null && !isRefused
  return (
    <section className="edit-outcome" aria-label={t('editOutcome.title')}>
      <header>
        <h2>{t('editOutcome.title')}</h2>
        {comparison && (
          <SegmentedControl
            label={t('editOutcome.shownRun')}
            value={comparison.showsEdited ? userVariant : origin}
            options={[
              { value: origin, label: t('editOutcome.original') },
              { value: userVariant, label: t('editOutcome.edited') },
            ]}
            onChange={(chosen) => {
              showVariant(chosen)
              void showRunOfControls()
            }}
          />
        )}
      </header>
      <div className="edit-outcome-parts">
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
        <div className="edit-outcome-body" tabIndex={0}>
          {isCompared ? (
            <Changes {...props} comparison={comparison} />
          ) : problem ? (
            <Exception {...problem} />
          ) : (
            <p className="dim">{t(code ? 'figure.running' : 'editOutcome.empty')}</p>
          )}
        </div>
        {!isRefused && props.explained === null && <PrintedOutput files={files} event={0} />}
      </div>
      {isCompared && comparison.showsEdited && comparison.firstEffect > 0 && (
        <Button weight="quiet" onClick={() => openInTrace(comparison.firstEffect)}>
          {t(
            comparison.edited.indexes.trace.request(comparison.firstEffect)
              ? 'editOutcome.firstRequest'
              : 'editOutcome.firstEvent',
          )}
        </Button>
      )}
      {props.children}
    </section>
  )
}

function Exception({ message, file, line }: NewException) {
  return (
    <p className="edit-exception">
      <CodeText text={message} />{' '}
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

function Changes(props: OutcomeProps & { comparison: EditComparison }) {
  const { original, edited, showsEdited, checks, totals, firstEffect } = props.comparison
  const { steps, changed } = props.recording
  const [showsAll, setShowsAll] = useState(false)
  const exception = useMemo(
    () => findNewException(original.indexes.trace, edited.indexes.trace, steps, changed),
    [original, edited, steps, changed],
  )
  const limit = showsAll ? undefined : briefCount
  // The title of a check can take two lines, and the totals must stay in view.
  const briefChecks = totals.length > 0 ? 1 : briefCount
  const isIdentical = original.result.fingerprint === edited.result.fingerprint
  const summary =
    totals.length > 0
      ? 'sameChecks'
      : isIdentical
        ? 'identical'
        : firstEffect === 0
          ? 'onlyOutput'
          : 'similar'
  return (
    <>
      {exception && <Exception {...exception} />}
      {checks.length === 0 && (
        <p>
          {t(`editOutcome.${summary}`)}{' '}
          {steps && totals.length === 0 && describeExecutions(changed)}
        </p>
      )}
      {checks.slice(0, showsAll ? undefined : briefChecks).map((check) => (
        <ChangedCheck
          key={check.name}
          check={check}
          hasStory={showsEdited && isCheckViolated(check)}
          isOpen={props.explained === check.name}
          onToggle={() => props.onExplain(props.explained === check.name ? null : check.name)}
        />
      ))}
      {totals.length > 0 && <TotalTable totals={totals.slice(0, limit)} />}
      {(checks.length > briefChecks || totals.length > briefCount) && (
        <Button weight="quiet" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll
            ? t('editOutcome.showLess')
            : t('editOutcome.showAll', { count: checks.length + totals.length })}
        </Button>
      )}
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

function TotalTable({ totals }: { totals: readonly ChangedTotal[] }) {
  const format = (total: ChangedTotal, value: number) =>
    `${formatCostValue(value)}${isLatency(total) ? ' ms' : ''}`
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
        {totals.map((total) => (
          <tr key={`${total.measure} ${total.metric}`}>
            <td>
              <CodeText text={t(`changedTotals.${total.measure}`, { metric: total.metric })} />
            </td>
            <td>{format(total, total.before)}</td>
            <td>{format(total, total.after)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}
