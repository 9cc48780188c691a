/** Determines whether work from one revision of a lab also applies to another. */

import { type KnobNames, replaceKnobAliases } from '../../model/lab/knob-names.ts'
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import {
  type ExerciseFileSpec,
  resolveStartingCode,
} from '../../simulation/judging/exercise/exercise-files.ts'
import { isSameCode } from './normalize-code.ts'

/** An exercise, together with the files of the revision that it belongs to. */
export interface RevisionExercise {
  readonly files: LabFileMap
  readonly exercise: ExerciseFileSpec
  readonly knobs: readonly KnobNames[]
}

/**
 * Returns whether each named file has the same code in both versions, or is missing from both.
 * Comments and formatting do not count, and the ID and the alias of a parameter are the same name.
 */
export function areFilesUnchanged(
  names: readonly string[],
  before: LabFileMap,
  after: LabFileMap,
  knobs: readonly KnobNames[],
): boolean {
  const [a, b] = [replaceKnobAliases(knobs, before), replaceKnobAliases(knobs, after)]
  return names.every((name) => isSameCode(a[name], b[name]))
}

/** Returns whether two versions of an exercise give the learner the same files to edit. */
export function haveSameEditableCode(a: RevisionExercise, b: RevisionExercise): boolean {
  if (a.exercise.editable === undefined || b.exercise.editable === undefined) return false
  return areFilesUnchanged(
    [...a.exercise.editable, ...b.exercise.editable],
    resolveStartingCode(a.files, a.exercise).files,
    resolveStartingCode(b.files, b.exercise).files,
    [...a.knobs, ...b.knobs],
  )
}

/**
 * Omits an answer's copies of read-only files that differ only in comments and formatting, because
 * a release can change those without a new revision.
 */
export function omitRewordedCopies(
  { editable }: Pick<ExerciseFileSpec, 'editable'>,
  starting: LabFileMap,
  code: LabFileMap,
): LabFileMap {
  const isCopy = (file: string) =>
    editable?.includes(file) === false && isSameCode(starting[file], code[file])
  return Object.fromEntries(Object.entries(code).filter(([file]) => !isCopy(file)))
}
