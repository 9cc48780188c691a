/** Determines whether work from one revision of a lab also applies to another. */

import { type KnobNames, replaceKnobAliases } from '../../model/lab/knob-names.ts'
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import {
  type ExerciseFileSpec,
  resolveStartingCode,
} from '../../simulation/exercise/exercise-files.ts'

/** An exercise, together with the files of the revision that it belongs to. */
export interface RevisionExercise {
  readonly files: LabFileMap
  readonly exercise: ExerciseFileSpec
  readonly knobs: readonly KnobNames[]
}

/**
 * Returns whether each named file is identical in both versions, or missing from both. The ID and
 * the alias of a parameter count as the same name.
 */
export function areFilesUnchanged(
  names: readonly string[],
  before: LabFileMap,
  after: LabFileMap,
  knobs: readonly KnobNames[],
): boolean {
  const [a, b] = [replaceKnobAliases(knobs, before), replaceKnobAliases(knobs, after)]
  // A Windows checkout may use CRLF line endings, but the archive comes from Git.
  const read = (files: LabFileMap, name: string) => files[name]?.replace(/\r\n/g, '\n')
  return names.every((name) => read(a, name) === read(b, name))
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
