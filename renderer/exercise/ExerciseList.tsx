import { useMemo, useState } from 'react'
import type { LabContents } from '../../app/contract/api.ts'
import { parseMarkdownBlocks } from '../../app/note/parse-markdown-blocks.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { Button } from '../controls/Button.tsx'
import { Icon } from '../controls/Icon.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { type LessonContext, MarkdownBlocks } from '../note/MarkdownBlocks.tsx'
import { goToExerciseCode } from './go-to-exercise-code.ts'
import {
  cancelGrading,
  findGradingAttempt,
  gradingStore,
  isBeingGraded,
  submitExercise,
} from './grading-store.ts'
import {
  ExerciseResultsTable,
  ExerciseStars,
  NextStarHint,
  TryMoreSeedsButton,
  useExerciseResults,
} from './Results.tsx'
import { ExerciseSolutionView } from './Solution.tsx'
import { ExerciseVerdictView } from './Verdict.tsx'
import './exercise.css'

type Exercise = LabDescription['exercises'][number]

/** Lists the lab's exercises, each with its task and grading results. */
export function ExerciseList({
  contents,
  context,
}: {
  contents: LabContents
  context: LessonContext
}) {
  const { id, description, solved } = contents.summary
  const exercises = description?.exercises ?? []
  if (exercises.length === 0) return null
  const solvedElsewhere = new Map(Object.entries(contents.solvedElsewhere ?? {}))
  return (
    <section aria-label={t('exercise.gradedExercises')}>
      {exercises.map((exercise) => (
        <ExerciseCard
          key={exercise.id}
          lab={id}
          exercise={exercise}
          isSolved={solved.includes(exercise.id)}
          solvedElsewhere={solvedElsewhere.get(exercise.id)}
          context={context}
        />
      ))}
    </section>
  )
}

function ExerciseCard(props: {
  lab: string
  exercise: Exercise
  /** True if the exercise was ever solved, with any code. */
  isSolved: boolean
  /** The revision in which it was solved, if that is not the displayed one. */
  solvedElsewhere: number | undefined
  context: LessonContext
}) {
  const { lab, exercise, isSolved, context } = props
  const [isHintVisible, setHintVisible] = useState(false)
  const [isSolutionVisible, setSolutionVisible] = useState(false)
  const task = useMemo(() => parseMarkdownBlocks(exercise.task), [exercise.task])
  const hint = useMemo(() => parseMarkdownBlocks(exercise.hint), [exercise.hint])
  const attempt = useStore(gradingStore, (state) => findGradingAttempt(state, lab, exercise.id))
  const busy = attempt !== null && isBeingGraded(attempt)
  const results = useExerciseResults(lab, exercise.id, attempt?.verdict ?? null)
  // The lab is not loaded again when the exercise is solved, but its results are.
  const revision = results.some(({ solved }) => solved) ? undefined : props.solvedElsewhere
  const isSolvedHere = isSolved && revision === undefined
  const hasTried = isSolvedHere || isSolutionVisible || attempt?.verdict
  return (
    <div className="exercise" data-exercise={exercise.id}>
      <h3>
        {exercise.title}
        {isSolved && (
          <span className={isSolvedHere ? 'solved' : 'solved-elsewhere'}>
            {isSolvedHere && <Icon name="check" size={13} />}
            {revision === undefined ? t('exercise.solved') : t('revisions.solvedIn', { revision })}
          </span>
        )}
        <ExerciseStars results={results} />
      </h3>
      <MarkdownBlocks blocks={task} context={context} />
      {isHintVisible && (
        <div className="hint">
          <MarkdownBlocks blocks={hint} context={context} />
        </div>
      )}
      <ExerciseVerdictView attempt={attempt} />
      <ExerciseResultsTable results={results} />
      <NextStarHint results={results} />
      <footer>
        {/*
         * One button both starts and stops grading, because replacing the button would lose the
         * focus.
         */}
        <Button
          icon={busy ? 'stop' : 'check'}
          onClick={() => (busy ? cancelGrading(attempt) : void submitExercise(exercise.id))}
        >
          {busy ? t('exercise.stopChecking') : t('exercise.checkMySolution')}
        </Button>
        <TryMoreSeedsButton
          isSolved={attempt?.verdict?.solved === true}
          results={results}
          onTry={(seeds) => void submitExercise(exercise.id, seeds)}
        />
        <Button weight="quiet" onClick={() => void goToExerciseCode(exercise.id)}>
          {t('exercise.goToCode')}
        </Button>
        {exercise.hint !== '' && (
          <Button
            weight="quiet"
            aria-expanded={isHintVisible}
            onClick={() => setHintVisible(!isHintVisible)}
          >
            {isHintVisible ? t('exercise.hideHint') : t('exercise.hint')}
          </Button>
        )}
        {hasTried && (
          <Button
            weight="quiet"
            aria-expanded={isSolutionVisible}
            onClick={() => setSolutionVisible(!isSolutionVisible)}
          >
            {isSolutionVisible ? t('exercise.hideSolution') : t('exercise.showSolution')}
          </Button>
        )}
      </footer>
      {isSolutionVisible && (
        <ExerciseSolutionView lab={lab} exercise={exercise} context={context} />
      )}
    </div>
  )
}
