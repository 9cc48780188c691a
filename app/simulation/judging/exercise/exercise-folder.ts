/**
 * Finds the patches of an exercise in `exercises/<id>/`. Only an exercise that omits `solution`
 * reads its folder, so leftover files cannot change a lab that imports its patches. The functions
 * that parse patches throw a {@link PatchError}.
 */

import type { LabFileMap } from '../../../model/lab/lab-files.ts'
import { formatList } from '../../../model/lab/name-suggestions.ts'
import { getPatchPath, patchFolder } from '../../../model/lab/patch-files.ts'
import type { ExerciseSolution } from '../../../model/protocol/exercise-types.ts'
import type { Edit } from '../../../model/sdk/orrery.d.ts'
import { parseAlternative, parseWrongAnswers, type WrongAnswerSection } from './answer-patches.ts'
import { PatchError, parsePatch } from './parse-patch.ts'
import type { PlainExercise } from './plain-exercise.ts'

/** The patch with this name produces the starting code. */
export const startPatchName = 'start'
/** The patch with this name contains all wrong answers. */
export const wrongPatchName = 'wrong'
export const solutionPatchName = 'solution'

/** Explains {@link isFolderPatchName} in messages. */
export const folderPatchNameRule =
  "An exercise's folder can contain start.patch, solution.patch, alternative-*.patch, and wrong.patch."

export const isAlternativeName = (name: string): boolean => /^alternative-[a-z0-9-]+$/.test(name)

/** Returns whether a patch with this name is found without an import. */
export const isFolderPatchName = (name: string): boolean =>
  [startPatchName, solutionPatchName, wrongPatchName].includes(name) || isAlternativeName(name)

export const isImportedPatch = (lab: LabFileMap, patch: string): boolean =>
  lab['exercises.ts']?.includes(`./${patch}`) === true

/** Lists the names of the patches that `exercises.ts` does not import, in alphabetical order. */
function listPatchNames(lab: LabFileMap, exercise: string): string[] {
  const folder = `${patchFolder}/${exercise}/`
  return Object.keys(lab)
    .filter((file) => file.startsWith(folder) && file.endsWith('.patch'))
    .filter((file) => !isImportedPatch(lab, file))
    .map((file) => file.slice(folder.length, -'.patch'.length))
    .sort()
}

/** Lists the paths of the patches in an exercise's folder that are neither found nor imported. */
export function listUnusedPatches(lab: LabFileMap, exercise: string): string[] {
  const names = listPatchNames(lab, exercise).filter((name) => !isFolderPatchName(name))
  return names.map((name) => getPatchPath(exercise, name))
}

/** Returns the edits of a patch, or undefined if the file does not exist. */
function readPatch(lab: LabFileMap, exercise: string, name: string): Edit[] | undefined {
  const file = getPatchPath(exercise, name)
  return lab[file] === undefined ? undefined : parsePatch(file, lab[file])
}

/** Returns what grading needs. It does not read the alternatives or the wrong answers. */
export function resolveExerciseEdits(
  lab: LabFileMap,
  { id, start, solution }: PlainExercise,
): { readonly start: readonly Edit[] | undefined; readonly solution: readonly Edit[] } {
  if (solution !== undefined) return { start, solution }
  return {
    start: start ?? readPatch(lab, id, startPatchName),
    solution: readPatch(lab, id, solutionPatchName) ?? [],
  }
}

/** Lists the names that a wrong answer can use as its base. */
export function listBaseNames(lab: LabFileMap, exercise: string): string[] {
  const hasSolution = Object.hasOwn(lab, getPatchPath(exercise, solutionPatchName))
  const alternatives = listPatchNames(lab, exercise).filter(isAlternativeName)
  return [...(hasSolution ? [solutionPatchName] : []), ...alternatives, startPatchName]
}

/** Returns the edits that produce one of {@link listBaseNames} from the starting code. */
export const readBaseEdits = (lab: LabFileMap, exercise: string, base: string): Edit[] =>
  base === startPatchName ? [] : readPatch(lab, exercise, base)!

export function readWrongAnswers(lab: LabFileMap, exercise: string): WrongAnswerSection[] {
  const file = getPatchPath(exercise, wrongPatchName)
  return isImportedPatch(lab, file) ? [] : parseWrongAnswers(file, lab[file] ?? '')
}

/** Returns the edits that produce a wrong answer from the starting code. */
export function resolveWrongAnswerEdits(
  lab: LabFileMap,
  exercise: string,
  answer: WrongAnswerSection,
): Edit[] {
  assertKnownBase(exercise, answer, listBaseNames(lab, exercise))
  return [...readBaseEdits(lab, exercise, answer.base), ...answer.edits]
}

function assertKnownBase(
  exercise: string,
  { name, base, baseLine }: WrongAnswerSection,
  bases: readonly string[],
): void {
  if (bases.includes(base)) return
  const reason = `${name} is based on “${base}”, which does not exist. Set "base:" to another name. The exercise has ${formatList(bases)}.`
  throw new PatchError(getPatchPath(exercise, wrongPatchName), baseLine, reason)
}

/** Returns the answers that an exercise lists, followed by those in its folder. */
export function collectExerciseAnswers(lab: LabFileMap, exercise: PlainExercise): ExerciseSolution {
  const { id, answer = '', alternatives = [], wrong = [], equivalentMutants = {} } = exercise
  const edits = resolveExerciseEdits(lab, exercise).solution
  const withoutTrigger = exercise.incident?.withoutTrigger
  const listed = {
    exercise: id,
    edits,
    answer,
    alternatives,
    wrong,
    equivalentMutants,
    ...(withoutTrigger && { withoutTrigger }),
  }
  if (exercise.solution !== undefined) return listed

  const baseNames = listBaseNames(lab, id)
  const baseEdits = new Map([[solutionPatchName, edits]])
  const foundAlternatives = baseNames.filter(isAlternativeName).map((name) => {
    const file = getPatchPath(id, name)
    const alternative = parseAlternative(file, lab[file]!)
    baseEdits.set(name, alternative.edits)
    return alternative
  })
  const foundWrong = readWrongAnswers(lab, id).map((section) => {
    assertKnownBase(id, section, baseNames)
    const { title, told, base } = section
    return { title, told, edits: [...(baseEdits.get(base) ?? []), ...section.edits] }
  })
  return {
    ...listed,
    alternatives: [...alternatives, ...foundAlternatives],
    wrong: [...wrong, ...foundWrong],
    readsFolder: true,
  }
}
