/** Determines the code that grading runs for a submission. */

import {
  expandSharedServiceFiles,
  type LabFileMap,
  resolveVariantFiles,
} from '../../../model/lab/lab-files.ts'
import { getPatchPath } from '../../../model/lab/patch-files.ts'
import type { ExerciseSubmission } from '../../../model/protocol/exercise-types.ts'
import type { RunProblem } from '../../../model/protocol/run-types.ts'
import {
  buildAnswerCode,
  type EditableExercise,
  findReadOnlyViolation,
  getExerciseVariant,
  resolveStartingCode,
  selectStartFiles,
} from './exercise-files.ts'
import { resolveExerciseEdits, solutionPatchName } from './exercise-folder.ts'
import type { PlainExercise } from './plain-exercise.ts'

/** All sets of files override those of the variant. */
export interface GradedCode {
  readonly variant: string
  readonly answer: LabFileMap
  /** The files with which a window's runs of an answer begin. */
  readonly start: LabFileMap
  /** The reference solution, or null if the exercise does not compare answers with it. */
  readonly reference: LabFileMap | null
}

const hasSolution = (lab: LabFileMap, { id, solution }: PlainExercise): boolean =>
  solution !== undefined || Object.hasOwn(lab, getPatchPath(id, solutionPatchName))

/**
 * Fills in `editable`, whose default is every file of the exercise's variant. Such an exercise
 * needs no solution.
 */
export function addDefaultEditable<Given extends PlainExercise>(
  lab: LabFileMap,
  exercise: Given,
): Given & EditableExercise {
  if (exercise.editable !== undefined) return { ...exercise, editable: exercise.editable }
  const editable = Object.keys(resolveVariantFiles(lab, getExerciseVariant(lab, exercise)) ?? {})
  return { ...exercise, editable, ...(!hasSolution(lab, exercise) && { privateSolution: true }) }
}

/** Without its solution, an exercise would give other verdicts than in the complete lab. */
function assertHasSolution(lab: LabFileMap, exercise: PlainExercise): void {
  const { id, privateSolution } = exercise
  if (privateSolution || hasSolution(lab, exercise)) return
  const patch = getPatchPath(id, solutionPatchName)
  throw new Error(
    `The exercise '${id}' cannot be graded, because ${patch} is missing. Add it, or set ` +
      'privateSolution: true in every copy of the lab.',
  )
}

/** Returns a problem if the submission changes a read-only file or if the exercise is invalid. */
export function resolveGradedCode(
  { lab, code }: ExerciseSubmission,
  exercise: PlainExercise & EditableExercise,
): GradedCode | RunProblem {
  const variant = getExerciseVariant(lab.files, exercise)
  try {
    assertHasSolution(lab.files, exercise)
    const { start, solution } = resolveExerciseEdits(lab.files, exercise)
    const fileSpec = { ...exercise, start }
    const { files, overrides } = resolveStartingCode(lab.files, fileSpec)
    const reference = buildAnswerCode(lab.files, fileSpec, solution)
    const mistake = findReadOnlyViolation(exercise, files, reference)
    if (mistake !== null) {
      throw new Error(
        `The solution of the exercise '${exercise.id}' changes ${mistake.file}, which is not editable.`,
      )
    }
    const answer = { ...overrides, ...expandSharedServiceFiles(code) }
    const graded = {
      variant,
      answer,
      start: selectStartFiles(lab.files, fileSpec, { files, overrides }),
      reference: exercise.privateSolution ? null : reference,
    }
    return findReadOnlyViolation(exercise, files, code) ?? graded
  } catch (error) {
    const file = `${lab.id}/exercises.ts`
    return { code: 'lab', message: `${file}: ${(error as Error).message}`, file }
  }
}
