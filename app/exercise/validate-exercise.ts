/** Validates the fields of an exercise that declares its editable files. */
import type { Exercise } from '../sdk/orrery.d.ts'

/** Returns the rest of a sentence that starts with the exercise's name, or null if it is valid. */
export function findExerciseFieldProblem(exercise: Exercise): string | null {
  const { editable, start = [], alternatives = [] } = exercise
  const hasEdits = (answer: { edits?: unknown } | null) => Array.isArray(answer?.edits)
  if (!Array.isArray(alternatives) || !alternatives.every(hasEdits)) {
    return 'has invalid alternatives. Use an array of { title, edits }.'
  }
  if (editable === undefined) {
    return exercise.start === undefined
      ? null
      : 'sets start but not editable. List the files that the learner can edit.'
  }
  const isFileList = Array.isArray(editable) && editable.every((file) => typeof file === 'string')
  if (!isFileList || editable.length === 0) {
    return "must list at least one file under editable, as in editable: ['order.ts']."
  }
  if (!Array.isArray(start)) return 'has an invalid start. Use an array of edits.'
  return null
}
