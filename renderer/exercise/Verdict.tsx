import { Icon } from '../controls/Icon.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { faultText } from '../run-settings/fault-text.ts'
import { showPlace } from '../store/editor-position.ts'
import { labStore } from '../store/lab.ts'
import { mine } from '../store/variant-files.ts'
import { type Answer, isTried, type Verdict as Said, showFailure } from './grading-store.ts'

type Failed = NonNullable<Said['failed']>

/** What is said of the reader's answer, and the way to where it fails. */
export function Verdict({ answer }: { answer: Answer | null }) {
  return (
    <div className="verdict" role="status">
      {answer && (isTried(answer) ? <Trying answer={answer} /> : <Judged answer={answer} />)}
    </div>
  )
}

function Trying({ answer: { progress } }: { answer: Answer }) {
  return (
    <p>
      {progress === null
        ? t('exercise.startingTheFirstRun')
        : t('exercise.runsPassed', { done: progress.done, total: progress.total })}
      <i className="busy-line" />
    </p>
  )
}

function Judged({ answer }: { answer: Answer }) {
  const { verdict, problem, code } = answer
  const edits = useStore(labStore, (state) => state.edits)
  const isOld = JSON.stringify(edits) !== JSON.stringify(code)
  const old = isOld && <p className="dim">{t('exercise.yourCodeHasChanged')}</p>
  if (verdict === null) return <Line isGood={false}>{problem}</Line>
  const { solved, runs, failed, error } = verdict
  if (solved) {
    return (
      <>
        <Line isGood>{t('exercise.solvedWentWell', { runs })}</Line>
        {old}
      </>
    )
  }
  const { file, line } = error ?? {}
  return (
    <>
      <Line isGood={false}>
        <b>{t('exercise.notYet')}</b> {error?.message ?? failed?.because}
      </Line>
      {failed && <Where failed={failed} runs={runs} />}
      <p>
        {failed && (
          <button type="button" className="link" onClick={() => showFailure(answer)}>
            {failed.event > 0 ? t('exercise.showWhereItFails') : t('exercise.showThisRun')}
            <Icon name="jump" size={12} />
          </button>
        )}
        {file !== undefined && line !== undefined && (
          <button
            type="button"
            className="link"
            onClick={() => showPlace({ variant: mine, file, line }, true)}
          >
            {file}:{line}
            <Icon name="jump" size={12} />
          </button>
        )}
      </p>
      {old}
    </>
  )
}

function Line({ isGood, children }: { isGood: boolean; children: React.ReactNode }) {
  return (
    <p className={isGood ? 'said' : 'said failed'}>
      <Icon name={isGood ? 'check' : 'cross'} size={14} />
      <span>{children}</span>
    </p>
  )
}

/** Which of the runs it was, and what it promises that did not hold. */
function Where({ failed, runs }: { failed: Failed; runs: number }) {
  const scenarios = useStore(labStore, ({ contents }) => contents?.summary.description?.scenarios)
  const { scenario, seed, faults, knobs, check } = failed
  const title = scenarios?.find(({ id }) => id === scenario)?.title ?? scenario
  const settings = [
    t('exercise.seed', { seed }),
    ...Object.entries(knobs).map(([id, value]) => `${id} ${value}`),
    ...faults.map(faultText),
  ]
  return (
    <p className="dim">
      {check === null
        ? t('exercise.seenInRun', { run: runs, title, settings: settings.join(', ') })
        : t('exercise.doesNotHoldIn', { check, run: runs, title, settings: settings.join(', ') })}
    </p>
  )
}
