import type { LabFileMap } from '../../model/lab/lab-files.ts'
import {
  type EditableExercise,
  findReadOnlyViolation,
} from '../../simulation/judging/exercise/exercise-files.ts'
import { isSameCode } from './normalize-code.ts'

/**
 * Omits an answer's copies of read-only files that differ only in comments and formatting, which a
 * formatter or a later release can change.
 */
export function omitRewordedCopies(
  exercise: EditableExercise,
  starting: LabFileMap,
  code: LabFileMap,
): LabFileMap {
  if (findReadOnlyViolation(exercise, starting, code) === null) return code
  const isCopy = (file: string) =>
    !exercise.editable.includes(file) && isSameCode(starting[file], code[file])
  return Object.fromEntries(Object.entries(code).filter(([file]) => !isCopy(file)))
}
