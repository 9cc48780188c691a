import type { Ref } from 'react'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showLabLayout } from '../../base/store/lab-layout.ts'
import { NextStepLink } from '../study/NextStepLink.tsx'
import { AnswerOutput, CodeWarnings } from './CodeFeedback.tsx'
import { formatReproduction } from './describe-injection.ts'
import { FailureSummary, OutdatedNote } from './FailureSummary.tsx'
import { isBeingGraded, submitExercise } from './grading-store.ts'
import { Markdown } from './Markdown.tsx'
import { ResultFrame } from './ResultFrame.tsx'
import { ClosingQuestion } from './Solution.tsx'
import { StarProgress } from './Stars.tsx'
import {
  type SequenceItem,
  showSequenceItem,
  useExerciseSequence,
} from './use-exercise-sequence.ts'
import type { ExerciseState } from './use-exercise-state.ts'

interface ResultProps {
  readonly state: ExerciseState
  readonly momentButton: Ref<HTMLButtonElement>
  /** False if the task pane has the details of a success. */
  readonly showsDetails: boolean
  readonly solvedFigure: { readonly isShown: boolean; readonly toggle: () => void }
}

/** Shows the progress or the result of the latest submission below the editor. */
export function ResultPanel(props: ResultProps) {
  const { attempt, verdict, report, displayed } = props.state
  if (attempt === null) return null
  if (isBeingGraded(attempt)) {
    const heading = (
      <>
        <h2>{t('exercise.checking')}</h2>
        <OutdatedNote state={props.state} />
      </>
    )
    return <ResultFrame verdict={displayed} heading={heading} />
  }
  if (verdict === null) {
    return (
      <ResultFrame verdict={null} heading={<h2>{t('exercise.couldNotCheck')}</h2>}>
        <p className="solve-result-body">
          <CodeText text={attempt.problem ?? ''} />
        </p>
      </ResultFrame>
    )
  }
  return report.failure ? <FailureSummary state={props.state} /> : <Success {...props} />
}

/** Returns the text that a screen reader announces when grading starts and ends. */
export function announceResult({ attempt, verdict, report: { failure } }: ExerciseState): string {
  if (attempt === null) return ''
  if (isBeingGraded(attempt)) return t('exercise.checking')
  if (verdict?.solved) return t('exercise.allRunsPassed', { runs: verdict.runs })
  if (failure === null) return `${t('exercise.couldNotCheck')} ${attempt.problem}`
  return `${t('exercise.notSolved')} ${failure.exception?.message ?? failure.observed}`
}

/** A section of the task pane with the command that repeats the failed run. */
export function Reproduction({ state: { attempt, hidesFaults } }: { state: ExerciseState }) {
  if (!attempt?.verdict?.failed || hidesFaults) return null
  return (
    <details>
      <summary>{t('exercise.reproduce')}</summary>
      <p>
        <CodeText text={t('exercise.reproduceHelp')} />
      </p>
      <pre className="solve-command">{formatReproduction(attempt)}</pre>
    </details>
  )
}

function Success({ state, solvedFigure, momentButton, showsDetails }: ResultProps) {
  const { contents, exercise, verdict } = state
  const { kind, next } = useExerciseSequence(contents, exercise)
  const showLabel = exercise.incident ? 'incident.showDebrief' : 'exercise.showFigure'
  const leavesLab = !next && (kind !== 'lab' || contents.cards.length === 0)
  const actions = (
    <>
      <OutdatedNote state={state} />
      <Button ref={momentButton} onClick={solvedFigure.toggle}>
        {t(solvedFigure.isShown ? 'exercise.backToCode' : showLabel)}
      </Button>
      {leavesLab ? (
        <NextStepLink after={kind === 'lab' ? contents.summary.id : undefined} />
      ) : (
        <NextStep next={next} />
      )}
    </>
  )
  const heading = <h2>{t('exercise.allRunsPassed', { runs: verdict!.runs })}</h2>
  return (
    <ResultFrame verdict={state.displayed} {...{ heading, actions }}>
      {showsDetails && (
        <>
          {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
          <div className="solve-result-body" tabIndex={0}>
            <SuccessDetails state={state} />
          </div>
          <AnswerOutput state={state} />
        </>
      )}
    </ResultFrame>
  )
}

export function SuccessDetails({ state }: { state: ExerciseState }) {
  const { contents, exercise, task, solution, results } = state
  const { kind, next } = useExerciseSequence(contents, exercise)
  // The exercises after the warm-up are optional, so the path also continues from here.
  const offersPath = next && kind === 'lab' && exercise.level === 'warm-up' && !contents.summary.own
  return (
    <>
      <CodeWarnings state={state} />
      {exercise.success && <Markdown text={exercise.success} />}
      {solution && <ClosingQuestion question={task.question} answer={solution.answer} />}
      {offersPath && (
        <p className="solve-section">
          {t('exercise.othersOptional')} <NextStepLink after={contents.summary.id} isQuiet />
        </p>
      )}
      {exercise.level !== 'warm-up' && (
        <StarProgress
          results={results}
          onTry={(seeds) => void submitExercise(exercise.id, seeds)}
        />
      )}
    </>
  )
}

/** The button disappears with the result, so the focus moves to the new task. */
function showNextExercise(next: SequenceItem): void {
  showSequenceItem(next)
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.solve-task-body')?.focus())
}

function NextStep({ next }: { next: SequenceItem | undefined }) {
  return (
    <Button
      weight="primary"
      className="solve-next"
      onClick={() => (next ? showNextExercise(next) : showLabLayout('cards'))}
    >
      <span className="cut">
        {next ? t('exercise.nextStep', { title: next.title }) : t('exercise.reviewCards')}
      </span>
      <Icon name="right" size={14} />
    </Button>
  )
}
