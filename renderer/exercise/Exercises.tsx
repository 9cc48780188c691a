import { useMemo, useState } from 'react'
import type { LabContents } from '../../app/contract/api.ts'
import { parseBlocks } from '../../app/note/parse-blocks.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { Button } from '../controls/Button.tsx'
import { Icon } from '../controls/Icon.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { Prose, type ProseWorld } from '../note/Prose.tsx'
import { setUpExercise } from '../run-settings/actions.ts'
import { answersStore, answerTo, isTried, stopTrying, tryAnswer } from './grading-store.ts'
import { MoreSeeds, Results, Stars, useResults } from './Results.tsx'
import { Solution } from './Solution.tsx'
import { Verdict } from './Verdict.tsx'
import './exercise.css'

type Exercise = LabDescription['exercises'][number]

/** The lab's exercises: a task, the reader's own code, and what many runs say of it. */
export function Exercises({ contents, world }: { contents: LabContents; world: ProseWorld }) {
  const { id, description, solved } = contents.summary
  const exercises = description?.exercises ?? []
  if (exercises.length === 0) return null
  return (
    <section aria-label={t('exercise.exercisesWithChecks')}>
      {exercises.map((exercise) => (
        <ExerciseCard
          key={exercise.id}
          lab={id}
          exercise={exercise}
          isSolved={solved.includes(exercise.id)}
          world={world}
        />
      ))}
    </section>
  )
}

function ExerciseCard(props: {
  lab: string
  exercise: Exercise
  /** Once, with whatever code. */
  isSolved: boolean
  world: ProseWorld
}) {
  const { lab, exercise, isSolved, world } = props
  const [hinted, setHinted] = useState(false)
  const [shown, setShown] = useState(false)
  const task = useMemo(() => parseBlocks(exercise.task), [exercise.task])
  const hint = useMemo(() => parseBlocks(exercise.hint), [exercise.hint])
  const answer = useStore(answersStore, (state) => answerTo(state, lab, exercise.id))
  const busy = answer !== null && isTried(answer)
  const results = useResults(lab, exercise.id, answer?.verdict ?? null)
  const hasTried = isSolved || shown || answer?.verdict
  return (
    <div className="exercise" data-exercise={exercise.id}>
      <h3>
        {exercise.title}
        {isSolved && (
          <span className="solved">
            <Icon name="check" size={13} />
            {t('exercise.solved')}
          </span>
        )}
        <Stars results={results} />
      </h3>
      <Prose blocks={task} world={world} />
      {hinted && (
        <div className="hint">
          <Prose blocks={hint} world={world} />
        </div>
      )}
      <Verdict answer={answer} />
      <Results results={results} />
      <footer>
        {/* One button for both, or the focus would be lost with the one that goes. */}
        <Button
          icon={busy ? 'stop' : 'check'}
          onClick={() => (busy ? stopTrying(answer) : void tryAnswer(exercise.id))}
        >
          {busy ? t('exercise.stopChecking') : t('exercise.checkMySolution')}
        </Button>
        <MoreSeeds
          isSolved={answer?.verdict?.solved === true}
          results={results}
          onTry={(seeds) => void tryAnswer(exercise.id, seeds)}
        />
        <Button weight="quiet" onClick={() => setUpExercise(exercise.id)}>
          {t('exercise.goToTheCode')}
        </Button>
        {exercise.hint !== '' && (
          <Button weight="quiet" aria-expanded={hinted} onClick={() => setHinted(!hinted)}>
            {hinted ? t('exercise.hideTheHint') : t('exercise.hint')}
          </Button>
        )}
        {hasTried && (
          <Button weight="quiet" aria-expanded={shown} onClick={() => setShown(!shown)}>
            {shown ? t('exercise.hideTheSolution') : t('exercise.showASolution')}
          </Button>
        )}
      </footer>
      {shown && <Solution lab={lab} exercise={exercise} world={world} />}
    </div>
  )
}
