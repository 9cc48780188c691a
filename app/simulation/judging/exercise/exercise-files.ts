/** Resolves the starting code of an exercise and protects the files that are not editable. */

import { hasOwnSystem } from '../../../model/lab/exercise-systems.ts'
import {
  expandSharedServiceFiles,
  isModuleFile,
  type LabFileMap,
  patternVariantId,
  resolveVariantFiles,
} from '../../../model/lab/lab-files.ts'
import { formatList } from '../../../model/lab/name-suggestions.ts'
import type { RunProblem } from '../../../model/protocol/run-types.ts'
import type { Edit, Exercise } from '../../../model/sdk/orrery.d.ts'
import { applyExerciseEdits } from './apply-edits.ts'
import { PatchError } from './parse-patch.ts'

/** The fields that determine an exercise's files. A lab's description also contains them. */
export type ExerciseFileSpec = Pick<Exercise, 'id' | 'variant' | 'editable' | 'start'>

/** An exercise whose `editable` has received its default. */
export type EditableExercise = ExerciseFileSpec & { readonly editable: readonly string[] }

/** The files that a learner receives. */
export interface StartingCode {
  /** Every service file and module. */
  readonly files: LabFileMap
  /** The files that `start` changes or creates. A run needs them in addition to the variant. */
  readonly overrides: LabFileMap
}

/** Returns the variant that the runs of an exercise use. */
export const getExerciseVariant = (lab: LabFileMap, { id, variant }: ExerciseFileSpec): string =>
  hasOwnSystem(lab, id) ? id : (variant ?? patternVariantId)

/** Returns the starting code of an exercise. Throws if the exercise does not match the lab. */
export function resolveStartingCode(lab: LabFileMap, exercise: ExerciseFileSpec): StartingCode {
  const { id, editable = [], start = [] } = exercise
  const variant = getExerciseVariant(lab, exercise)
  const base = resolveVariantFiles(lab, variant)
  if (base === null) throw new Error(`The exercise '${id}' uses the unknown variant '${variant}'.`)
  const overrides = applyNamedEdits(base, start, `The starting code of the exercise '${id}'`)
  const files = { ...base, ...overrides }
  const unknown = editable.find((file) => !Object.hasOwn(files, file))
  if (unknown !== undefined) {
    throw new Error(
      `The exercise '${id}' lists ${unknown} as editable, but its starting code has no such file. ` +
        `The files are ${formatList(Object.keys(files))}.`,
    )
  }
  return { files, overrides }
}

/** Returns the part of the starting code that a window cannot take from the lab's variants. */
export function selectStartFiles(
  lab: LabFileMap,
  { id, editable }: EditableExercise,
  { files, overrides }: StartingCode,
): LabFileMap {
  if (hasOwnSystem(lab, id)) return files
  return { ...overrides, ...Object.fromEntries(editable.map((file) => [file, files[file]!])) }
}

/**
 * Applies a solution or a wrong answer to the starting code. Returns the files that differ from the
 * exercise's variant, which is the `code` of a run or a submission.
 */
export function buildAnswerCode(
  lab: LabFileMap,
  exercise: ExerciseFileSpec,
  edits: readonly Edit[],
): LabFileMap {
  const { files, overrides } = resolveStartingCode(lab, exercise)
  const subject = `An answer to the exercise '${exercise.id}'`
  return { ...overrides, ...applyNamedEdits(files, edits, subject) }
}

function applyNamedEdits(files: LabFileMap, edits: readonly Edit[], subject: string): LabFileMap {
  try {
    return applyExerciseEdits(files, edits)
  } catch (error) {
    // The error of a patch already names its file and line.
    if (error instanceof PatchError) throw error
    throw new Error(`${subject} is invalid. ${(error as Error).message}`)
  }
}

/** Editors can change line endings and the final newline when they save an unchanged file. */
const normalizeCopy = (text: string): string => text.replace(/\r\n/g, '\n').trimEnd()

/** Returns a problem for the first submitted file that alters the environment, or null. */
export function findReadOnlyViolation(
  { editable }: EditableExercise,
  starting: LabFileMap,
  submitted: LabFileMap,
): RunProblem | null {
  const isReadOnly = (file: string) => Object.hasOwn(starting, file) && !editable.includes(file)
  const explain = (file: string, text: string): string | null => {
    if (Object.hasOwn(starting, file)) {
      return isReadOnly(file) && normalizeCopy(text) !== normalizeCopy(starting[file]!)
        ? 'This file is read-only in this exercise, but the answer changes it. Restore or remove your copy.'
        : null
    }
    if (!isModuleFile(file)) return 'An answer cannot add a service file. Remove this file.'
    // An import of `./lib/load` prefers `lib/load.ts` to `lib/load/index.ts`.
    const hidden = file.replace(/\.ts$/, '/index.ts')
    return isReadOnly(hidden)
      ? `This module would replace the read-only module ${hidden} in imports. Rename it.`
      : null
  }
  for (const [file, text] of Object.entries(expandSharedServiceFiles(submitted))) {
    const reason = explain(file, text)
    if (reason === null) continue
    const message = `${file}: ${reason} You can edit ${formatList(editable)} and add new modules.`
    return { code: 'lab', message, file }
  }
  return null
}
