import { useMemo } from 'react'
import { stripCodeSpans } from '../../../base/controls/code-spans.ts'
import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { locateFailedChecks } from '../../../workspace/current-run/locate-failed-checks.ts'
import {
  describeUnevaluatedChecks,
  getRunStatus,
  listUnevaluatedChecks,
  verdictIcons,
} from '../../../workspace/current-run/run-verdict.ts'
import { useRun, useRunStore } from '../../../workspace/current-run/use-run.ts'
import { useRunProblem } from '../../../workspace/run-history/use-run-problem.ts'
import { useChosenFailure } from '../../story/chosen-failure.ts'
import './run-status-row.css'

/**
 * States the result of the run: the chosen check until it fails, the latest failed check at the
 * cursor, or else the first one. The row has the same height in every state, so that the views
 * beside it never move.
 */
export function RunStatusRow() {
  const store = useRunStore()
  // A covered run has no result, so the row cannot give away the answer to a prediction.
  const checks = useRun((run) => run.result?.checks)
  const rows = useRun((run) => run.reader.count)
  const failures = useMemo(() => locateFailedChecks(checks ?? [], rows), [checks, rows])
  const chosen = useChosenFailure()
  const failure = useRun(({ cursorRow }) => {
    const upcoming = failures.find(({ check, row }) => check === chosen && row >= cursorRow)
    if (upcoming) return upcoming
    const latest = failures.findLast(({ row }) => row <= cursorRow) ?? failures[0]
    // If several checks fail at the same event, the lab lists the most important one first.
    return failures.find(({ row }) => row === latest?.row)
  })
  const state = useRun(getRunStatus)
  const problem = useRunProblem()
  const unevaluated = stripCodeSpans(describeUnevaluatedChecks(checks ?? []))
  const error = stripCodeSpans(problem?.message ?? '')
  if (failure === undefined || state === 'refused' || state === 'aborted') {
    const isVerdict = state !== 'running' && state !== 'covered'
    const summary = state === 'unevaluated' ? unevaluated : t('checks.runStatus', { state })
    return (
      <div className="run-status" data-state={state}>
        {isVerdict && <Icon name={state === 'refused' ? 'cross' : verdictIcons[state]} size={14} />}
        <p title={`${summary}\n${error}`.trim()}>
          {summary}{' '}
          {problem && (
            <span className="failed" role="status">
              {error}
            </span>
          )}
        </p>
      </div>
    )
  }
  const { check, row } = failure
  const heading = t('checks.failedHeading', { name: stripCodeSpans(check.name) })
  const message = stripCodeSpans(check.witness?.because ?? '')
  const goToViolation = () => {
    store.pause()
    store.seek(row)
  }
  return (
    <div className="run-status" data-failed="true">
      <Icon name="cross" size={14} />
      <p title={[heading, message, error, unevaluated].filter(Boolean).join('\n')}>
        <b>{heading}</b> {message}{' '}
        {problem && (
          <span className="failed" role="status">
            {error}
          </span>
        )}
      </p>
      {unevaluated && (
        <span title={unevaluated}>
          {t('runs.verdictCount', {
            count: listUnevaluatedChecks(checks ?? []).length,
            word: 'not judged',
          })}
        </span>
      )}
      <button type="button" className="link" onClick={goToViolation}>
        {t('checks.goToViolation')}
      </button>
    </div>
  )
}
