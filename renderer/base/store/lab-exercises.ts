/** Lists the exercises of an open lab. */
import type { LabContents } from '../../../app/contract/api.ts'
import type { ExerciseDescription } from '../../../app/model/protocol/exercise-types.ts'

export const listExercises = ({ summary }: LabContents): readonly ExerciseDescription[] =>
  summary.description?.exercises ?? []

/** Omits the incidents, which have their own list, except for `current` and in a custom lab. */
export function listLabExercises(
  contents: LabContents,
  current?: ExerciseDescription,
): readonly ExerciseDescription[] {
  return listExercises(contents).filter(
    (exercise) => exercise === current || !exercise.incident || contents.summary.own,
  )
}
