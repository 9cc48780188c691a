import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { listLabExercises } from '../../base/store/lab-exercises.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { useStore } from '../../create-store.ts'
import './next-exercise.css'

/** Offers the first exercise of the open lab that the user has not solved. */
export function NextExercise() {
  const contents = useStore(labStore, (state) => state.contents)
  if (contents === null) return null
  const { summary } = contents
  const exercises = listLabExercises(contents)
  const index = exercises.findIndex(({ id }) => !summary.solved.includes(id))
  const exercise = exercises[index]
  if (exercise === undefined) return null
  return (
    <a
      className="next-exercise"
      href={formatLabUrlHash({ lab: summary.id, exercise: exercise.id })}
    >
      <span>
        <small>
          {t('paths.nextExercise', {
            number: index + 1,
            count: exercises.length,
          })}
        </small>{' '}
        <b lang="en">{exercise.title}</b>
      </span>
      <Icon name="right" size={16} />
    </a>
  )
}
