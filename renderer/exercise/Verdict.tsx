import { CodeText } from '../controls/CodeText.tsx'
import { Icon } from '../controls/Icon.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { formatFaultDescription } from '../run-settings/fault-descriptions.ts'
import { revealSourceLocation } from '../store/editor-position.ts'
import { labStore } from '../store/lab.ts'
import { switchWorkspace } from '../store/switch-workspace.ts'
import { userVariant } from '../store/variant-files.ts'
import { getExerciseWorkspace } from '../store/workspaces.ts'
import {
  type GradingAttempt,
  type GradingOutcome as GradingVerdict,
  getGradedEdits,
  isBeingGraded,
  showGradingFailure,
} from './grading-store.ts'

type Failed = NonNullable<GradingVerdict['failed']>

/** Shows the grading progress or result, with a link to the failure. */
export function ExerciseVerdictView({ attempt }: { attempt: GradingAttempt | null }) {
  return (
    <div className="verdict" role="status">
      {attempt &&
        (isBeingGraded(attempt) ? (
          <GradingProgress attempt={attempt} />
        ) : (
          <GradingResult attempt={attempt} />
        ))}
    </div>
  )
}

function GradingProgress({ attempt: { progress } }: { attempt: GradingAttempt }) {
  return (
    <p>
      {progress === null
        ? t('exercise.startingFirstRun')
        : t('exercise.runsPassed', { done: progress.done, total: progress.total })}
      <i className="busy-line" />
    </p>
  )
}

function GradingResult({ attempt }: { attempt: GradingAttempt }) {
  const { verdict, problem, code } = attempt
  const edits = useStore(labStore, (state) => getGradedEdits(state, attempt.exercise))
  const isStale = JSON.stringify(edits) !== JSON.stringify(code)
  const staleNotice = isStale && <p className="dim">{t('exercise.resultOutdated')}</p>
  if (verdict === null)
    return (
      <StatusLine isSuccess={false}>
        <CodeText text={problem ?? ''} />
      </StatusLine>
    )
  const { solved, runs, failed, error } = verdict
  if (solved) {
    return (
      <>
        <StatusLine isSuccess>{t('exercise.allRunsPassed', { runs })}</StatusLine>
        {staleNotice}
      </>
    )
  }
  const { file, line } = error ?? {}
  return (
    <>
      <StatusLine isSuccess={false}>
        <b>{t('exercise.notSolved')}</b> <CodeText text={error?.message ?? failed?.because ?? ''} />
      </StatusLine>
      {failed && <FailureDetails failed={failed} runs={runs} />}
      <p>
        {failed && (
          <button type="button" className="link" onClick={() => showGradingFailure(attempt)}>
            {failed.event > 0 ? t('exercise.showFailure') : t('exercise.showThisRun')}
            <Icon name="jump" size={12} />
          </button>
        )}
        {file !== undefined && line !== undefined && (
          <button
            type="button"
            className="link"
            onClick={() => revealGradedLine(attempt, file, line)}
          >
            {file}:{line}
            <Icon name="jump" size={12} />
          </button>
        )}
      </p>
      {staleNotice}
    </>
  )
}

function revealGradedLine({ exercise }: GradingAttempt, file: string, line: number): void {
  switchWorkspace(getExerciseWorkspace(labStore.get().contents, exercise))
  revealSourceLocation({ variant: userVariant, file, line }, true)
}

function StatusLine({ isSuccess, children }: { isSuccess: boolean; children: React.ReactNode }) {
  return (
    <p className={isSuccess ? 'said' : 'said failed'}>
      <Icon name={isSuccess ? 'check' : 'cross'} size={14} />
      <span>{children}</span>
    </p>
  )
}

/** Identifies the run that failed and the check that it violated. */
function FailureDetails({ failed, runs }: { failed: Failed; runs: number }) {
  const scenarios = useStore(labStore, ({ contents }) => contents?.summary.description?.scenarios)
  const { scenario, seed, faults, knobs, check } = failed
  const title = scenarios?.find(({ id }) => id === scenario)?.title ?? scenario
  const settings = [
    t('exercise.seed', { seed }),
    ...Object.entries(knobs).map(([id, value]) => `${id} ${value}`),
    ...faults.map(formatFaultDescription),
  ]
  return (
    <p className="dim">
      <CodeText
        text={
          check === null
            ? t('exercise.observedInRun', { run: runs, title, settings: settings.join(', ') })
            : t('exercise.checkFailedInRun', {
                check,
                run: runs,
                title,
                settings: settings.join(', '),
              })
        }
      />
    </p>
  )
}
