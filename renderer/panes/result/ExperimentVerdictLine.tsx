import type { Shortfall } from '../../../app/judge/plan-experiment.ts'
import { isRepair } from '../../../app/judge/plan-experiment.ts'
import type { TrialProblem } from '../../../app/judge/plan-other-scenarios.ts'
import { deriveExperimentVerdict } from '../../../app/judge/verdict.ts'
import { getCheckResultLabel } from '../../../app/model/protocol/run-types.ts'
import { toSentence } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { t } from '../../base/i18n/translate.ts'
import type { Suggestion } from '../../base/store/code-tab.ts'
import { getRunCacheKey } from '../../base/store/run-settings.ts'
import { explainCheck } from '../../workspace/current-run/check-labels.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { VerdictStatus } from '../verdict/VerdictView.tsx'
import { describeTotal, formatQuantity } from './lead-result.ts'
import { TrialRow } from './OtherScenarios.tsx'
import type { ExperimentVerdict } from './use-experiment-verdict.ts'

export function describeShortfall(shortfall: Shortfall, suggestion: Suggestion): string {
  if (shortfall.kind === 'error') return t('tryIt.throws')
  if (shortfall.kind === 'renamed') {
    const { name, newName, file, line } = shortfall.rename
    return t('tryIt.renamed', { name, newName, file, line: String(line) })
  }
  if (shortfall.kind === 'check') {
    const { check } = shortfall
    const result = getCheckResultLabel(check)
    const happened = check.judged || check.isRenamed ? explainCheck(check) : undefined
    const text = happened ?? check.never
    return text ? toSentence(text) : t('tryIt.check', { result, name: toSentence(check.name) })
  }
  const { name, quantity } =
    shortfall.kind === 'total'
      ? describeTotal(shortfall.goal, [])
      : { name: suggestion.quantity!.name, quantity: shortfall.goal }
  if (shortfall.value === undefined) return t('tryIt.notRecorded', { name })
  const format = (value: number) => formatQuantity(value, quantity.unit)
  return t('tryIt.value', { name, value: format(shortfall.value), goal: format(quantity.after) })
}

/**
 * Says whether the learner's code does what the experiment asks, or gives the first reason why not.
 */
export function ExperimentVerdictLine(props: {
  verdict: ExperimentVerdict
  suggestion: Suggestion
  isOutdated: boolean
}) {
  const { verdict, suggestion, isOutdated } = props
  const { isDone, shortfalls, failedIn, forgottenAwait } = verdict
  const [first] = shortfalls
  const kind = isRepair(suggestion.expected ?? []) ? 'repair' : 'effect'
  const failsOwnRun = first !== undefined && failedIn === undefined
  const notDone = failsOwnRun ? 'tryIt.notDone' : 'tryIt.almostDone'
  const heading = isDone ? 'tryIt.done' : verdict.isWithheld ? 'tryIt.noVerdict' : notDone
  // A missing `await` comes first, because it usually causes the other shortfalls.
  const reason = forgottenAwait
    ? t('tryIt.missingAwait', { file: forgottenAwait.file, line: String(forgottenAwait.line) })
    : first && describeShortfall(first, suggestion)
  return (
    <VerdictStatus verdict={deriveExperimentVerdict(verdict)} isOutdated={isOutdated}>
      <span>
        {t(heading, { kind })}{' '}
        <span className="verdict-reason">
          <CodeText text={reason ?? t('tryIt.doneBecause', { kind })} />
          {!verdict.isOfDisplayedRun && ` ${t('tryIt.ownRun')}`}
        </span>
      </span>
    </VerdictStatus>
  )
}

/** Names the further run in which the learner's code is not done, and offers to display it. */
export function FurtherRunRow({ verdict }: { verdict: ExperimentVerdict }) {
  const { failedIn, shortfalls } = verdict
  const [first] = shortfalls
  const isDisplayed = useRun(
    ({ runRequest }) =>
      runRequest !== null &&
      failedIn !== undefined &&
      getRunCacheKey(runRequest) === getRunCacheKey(failedIn.request),
  )
  if (failedIn === undefined || first === undefined || isDisplayed) return null
  const problem: TrialProblem =
    first.kind === 'check'
      ? {
          id: first.check.name,
          kind: first.check.judged ? 'failed' : 'unevaluated',
          // The verdict above already says what happened.
          text: t('tryIt.requirement', { name: toSentence(first.check.name) }),
        }
      : { id: first.kind, kind: 'error', text: first.kind === 'error' ? first.message : '' }
  return <TrialRow {...failedIn} problem={{ ...problem, isNew: true }} />
}
