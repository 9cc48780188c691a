/** Places an exercise among its neighbors, which depend on how the learner reached it. */
import type { LabContents } from '../../../app/contract/api.ts'
import type { ExerciseDescription } from '../../../app/model/protocol/exercise-types.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { labStore } from '../../base/store/lab.ts'
import { listLabExercises } from '../../base/store/lab-exercises.ts'
import { formatLabUrlHash } from '../../base/store/url-state.ts'
import { useStore } from '../../create-store.ts'
import { areaStore } from '../study/area-store.ts'
import { getPractice } from '../study/course-practice.ts'
import { findPracticedChapter } from '../study/find-area.ts'
import { useIncidents } from '../study/IncidentList.tsx'
import { showExercise } from './selected-exercise.ts'

export interface SequenceItem {
  readonly lab: string
  readonly exercise: string
  readonly title: string
  readonly isSolved: boolean
}

export interface ExerciseSequence {
  /** All incidents, the warm-ups of a chapter, or the exercises of a lab. */
  readonly kind: 'incidents' | 'chapter' | 'lab'
  readonly items: readonly SequenceItem[]
  readonly index: number
  /** The next unsolved item, in circular order. */
  readonly next: SequenceItem | undefined
}

export function useExerciseSequence(
  contents: LabContents,
  exercise: ExerciseDescription,
): ExerciseSequence {
  const { id: lab, solved } = contents.summary
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const studyPage = useStore(areaStore, ({ area, pages }) => area === 'study' && pages.study)
  const chapter = findPracticedChapter(catalogue, studyPage || '')
  const incidents = useIncidents().map((item) => ({ ...item, title: item.symptom }))
  const warmUps = (chapter ? getPractice(chapter).warmUps : []).map((item) => ({
    ...item,
    lab: item.lab.id,
    title: item.lab.description?.exercises.find(({ id }) => id === item.exercise)?.title ?? '',
  }))
  const exercises = listLabExercises(contents, exercise).map(({ id, title }) => ({
    lab,
    exercise: id,
    title,
    isSolved: solved.includes(id),
  }))
  const isCurrent = (item: SequenceItem) => item.lab === lab && item.exercise === exercise.id
  const arrange = (kind: ExerciseSequence['kind'], items: readonly SequenceItem[]) => {
    const index = items.findIndex(isCurrent)
    const others = [...items.slice(index + 1), ...items.slice(0, index)]
    return { kind, items, index, next: others.find(({ isSolved }) => !isSolved) }
  }
  if (incidents.some(isCurrent)) return arrange('incidents', incidents)
  if (warmUps.some(isCurrent)) return arrange('chapter', warmUps)
  return arrange('lab', exercises)
}

export function showSequenceItem({ lab, exercise }: SequenceItem): void {
  if (lab === labStore.get().id) showExercise(exercise)
  else location.assign(formatLabUrlHash({ lab, exercise }))
}
