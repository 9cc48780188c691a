import type { FailedRequestGroup } from '../../../app/analysis/compare/failed-requests.ts'
import type { NewException } from '../../../app/analysis/compare/new-exception.ts'
import { invalidatesMeasurements } from '../../../app/judge/plan-experiment.ts'
import { deriveExperimentVerdict, deriveProgressVerdict } from '../../../app/judge/verdict.ts'
import { hasInputSettings } from '../../../app/model/protocol/input-settings.ts'
import type { LiveResult } from '../../../app/model/protocol/live-types.ts'
import type { RunResult } from '../../../app/model/protocol/run-types.ts'
import { isCheckViolated, type RunProblem } from '../../../app/model/protocol/run-types.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { formatShortcut } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import type { Experiment } from '../../base/store/code-tab.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { findOpenLabScenario } from '../../base/store/lab.ts'
import type { RunStatus } from '../../workspace/current-run/run-verdict.ts'
import {
  getRunStatus,
  listUnevaluatedChecks,
  verdictIcons,
} from '../../workspace/current-run/run-verdict.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { openInTrace } from '../../workspace/stepping/stepping-store.ts'
import { HeldRequirements, VerdictStatus } from '../verdict/VerdictView.tsx'
import { CheckFindings } from './CheckFindings.tsx'
import { CopyRunFailure } from './CopyRunFailure.tsx'
import { EditChanges, isSuggestedCode } from './EditChanges.tsx'
import {
  describeShortfall,
  ExperimentVerdictLine,
  FurtherRunRow,
} from './ExperimentVerdictLine.tsx'
import { usePreparedSuggestion } from './execute-experiment-runs.ts'
import { OtherScenarios } from './OtherScenarios.tsx'
import { useFailsElsewhere } from './other-scenarios-store.ts'
import { useComparisonWithoutInputs } from './use-edit-comparison.ts'
import { isAwaitingVerdict } from './use-experiment-verdict.ts'
import type { RunFindings } from './use-run-findings.ts'

const maxRequestGroups = 3

/** The Result tab: the verdict, what went wrong, and what the edit changed. */
export function ResultSummary(props: {
  findings: RunFindings
  experiment: Experiment | undefined
  isOutdated: boolean
}) {
  const { findings, experiment, isOutdated } = props
  const { comparison, judging, exception, failedRequests, unreadQueues } = findings
  const status = useRun(getRunStatus)
  const result = useRun((run) => (run.isWaiting || run.refused ? null : run.result))
  const isSuggested = comparison !== null && isSuggestedCode(findings, experiment)
  const request = experiment && comparison?.edited.spec
  const omitsInputs = request !== undefined && hasInputSettings(request)
  const withoutInputs = useComparisonWithoutInputs(
    omitsInputs ? request : undefined,
    experiment?.suggestion.expected,
  )
  const shown = omitsInputs ? withoutInputs : comparison
  usePreparedSuggestion(experiment, isOutdated)
  const { verdict, problem, progress, cancel } = judging ?? {}
  const checking = isAwaitingVerdict(judging) ? deriveProgressVerdict(progress) : null
  const isDone = verdict?.isDone === true
  const hidesQuantity =
    checking !== null ||
    verdict?.forgottenAwait !== undefined ||
    verdict?.shortfalls.some(invalidatesMeasurements) === true
  const expectedFailures = verdict?.isOfDisplayedRun ? verdict.expectedFailures : []
  const changes = shown && (
    <EditChanges comparison={shown} {...{ findings, experiment, isDone, hidesQuantity }} />
  )
  // A finished experiment leads with the quantity that its question asks about.
  const leadsWithChanges = isSuggested || (isDone && !exception)
  const isFailure = verdict ? !isDone : status === 'failed' || exception !== undefined
  const experimentStatus = verdict ? deriveExperimentVerdict(verdict).status : 'inconclusive'
  const shownStatus = checking ? 'running' : judging ? experimentStatus : status
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section className="edit-outcome" aria-label={t('editOutcome.title')} tabIndex={0}>
      <div className="result-verdict" data-status={shownStatus} aria-live="polite">
        {checking && (
          <VerdictStatus verdict={checking}>
            <span className="grow">{t('tryIt.judging')}</span>
            <Button weight="quiet" onClick={cancel}>
              {t('own.cancel')}
            </Button>
          </VerdictStatus>
        )}
        {verdict && experiment && (
          <ExperimentVerdictLine suggestion={experiment.suggestion} {...{ verdict, isOutdated }} />
        )}
        {problem && (
          <>
            <Icon name="warning" size={14} />
            <span>
              {t('tryIt.noVerdict')} <span className="verdict-reason">{problem}</span>
            </span>
          </>
        )}
        {judging === null && (
          <>
            {isOutdated ? <Icon name="clock" size={14} /> : <VerdictIcon findings={findings} />}
            <span>{describeVerdict(status, result)}</span>
          </>
        )}
      </div>
      {checking && <HeldRequirements verdict={checking} />}
      {verdict && <FurtherRunRow verdict={verdict} />}
      {result?.live?.divergence && <Divergence {...result.live.divergence} />}
      {leadsWithChanges && changes}
      {exception && <Exception {...exception} />}
      {unreadQueues.map(({ name, count }) => (
        <p key={name}>
          <CodeText text={t('result.unreadQueue', { name, count })} />
        </p>
      ))}
      {failedRequests.slice(0, maxRequestGroups).map((group) => (
        <FailedRequests
          key={group.firstRow}
          {...group}
          isExpected={expectedFailures.some(
            ({ name, status }) => name === group.name && status === group.status,
          )}
        />
      ))}
      {result && !checking && status !== 'aborted' && status !== 'refused' && (
        <>
          <CheckFindings
            // The divergence above is the reason for all checks that were not evaluated.
            checks={result.live?.divergence ? result.checks.filter(isCheckViolated) : result.checks}
            original={comparison?.original.result.checks}
            verdict={verdict?.isOfDisplayedRun ? verdict : undefined}
          />
          {!isSuggested && judging === null && (
            <OtherScenarios {...{ findings, result, isOutdated }} />
          )}
        </>
      )}
      {isFailure && result && !checking && (
        <CopyRunFailure
          {...{ findings, experiment, result }}
          verdict={
            experiment &&
            verdict?.shortfalls[0] &&
            describeShortfall(verdict.shortfalls[0], experiment.suggestion)
          }
        />
      )}
      {findings.isPending && <p className="dim">{t('result.comparing')}</p>}
      {!leadsWithChanges && changes}
    </section>
  )
}

function describeVerdict(status: RunStatus, result: RunResult | null): string {
  if (result === null || status === 'refused')
    return status === 'unchecked'
      ? t('instrument.pressRun', { keys: formatShortcut('run') ?? '' })
      : t('checks.runStatus', { state: status })
  const { checks, scenario } = result
  const counted =
    status === 'failed' ? checks.filter(isCheckViolated) : listUnevaluatedChecks(checks)
  const title = findOpenLabScenario(scenario)?.title ?? scenario
  const source = result.live ? 'live' : 'scenario'
  return t('result.verdict', { source, status, count: counted.length, scenario: title })
}

/** Checks can pass because no request succeeded, so a new error withholds the check mark. */
export function VerdictIcon({ findings }: { findings: RunFindings }) {
  const status = useRun(getRunStatus)
  const failsElsewhere = useFailsElsewhere()
  if (status === 'running' || status === 'covered') return null
  const isPending = status === 'passed' && findings.isPending
  if (isPending || isAwaitingVerdict(findings.judging)) return <Icon name="clock" size={14} />
  const hasErrors = findings.exception || findings.failedRequests.length > 0 || failsElsewhere
  const icon = status === 'refused' ? 'cross' : verdictIcons[status]
  return <Icon name={status === 'passed' && hasErrors ? 'warning' : icon} size={14} />
}

function Exception(exception: NewException & Pick<RunProblem, 'parts'>) {
  const { message, file, line, count, cause, parts } = exception
  if (parts) return parts.map((part) => <Exception key={part.message} {...part} count={1} />)
  return (
    <p className="edit-exception">
      {file && line ? (
        <button type="button" onClick={() => revealSourceLocation({ file, line }, true)}>
          {file}:{line}
        </button>
      ) : null}{' '}
      <CodeText text={message.replace(`${file}, line ${line}: `, '')} />{' '}
      {count > 1 && <small>{t('result.times', { count })}</small>}
      {cause && <span className="result-cause">{t('result.brokerReason', { cause })}</span>}
    </p>
  )
}

function FailedRequests(props: FailedRequestGroup & { isExpected: boolean }) {
  const { name, status, count, firstRow, isExpected } = props
  const key = typeof status === 'number' ? 'result.requestsWithStatus' : 'result.failedRequests'
  return (
    <p className="result-row">
      <span className="grow">
        <CodeText text={t(key, { name, count, status: String(status) })} />
        {isExpected && <span className="dim"> {t('tryIt.expectedFailure')}</span>}
      </span>
      <Button weight="quiet" onClick={() => openInTrace(firstRow)}>
        {t('result.showFirst')}
      </Button>
    </p>
  )
}

function Divergence({ atMs, title, event }: NonNullable<LiveResult['divergence']>) {
  return (
    <p className="result-row">
      <span className="grow">{t('live.divergence', { time: formatTime(atMs * 1000), title })}</span>
      <Button weight="quiet" onClick={() => openInTrace(event)}>
        {t('send.step')}
      </Button>
    </p>
  )
}
