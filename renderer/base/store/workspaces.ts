/**
 * The user's variant shows one workspace at a time: the lab's own edits, or the answer to an
 * exercise that declares `editable`. The exercise's ID identifies it, or null for the lab.
 */
import type { ApiParams, LabContents } from '../../../app/contract/api.ts'
import type { ExerciseCode } from '../../../app/contract/exercises.ts'
import { type FileTextsByName, startingCodeVariant, userVariant } from './variant-files.ts'

type RunRequest = ApiParams<'startRun'>

export interface WorkspaceState {
  /** Holds the edits of the inactive workspaces. Its copy of the active one can be outdated. */
  contents: LabContents | null
  /** The exercise whose answer is the active workspace, or null for the lab's own edits. */
  exercise: string | null
  /** The edits of the active workspace. */
  edits: FileTextsByName
}

/** Returns undefined unless the exercise stores a separate answer. */
export function findExerciseCode(
  contents: LabContents | null,
  exercise: string | null | undefined,
): ExerciseCode | undefined {
  return contents?.exerciseCode?.find((code) => code.exercise === exercise)
}

/** Returns the workspace that is graded for an exercise. */
export function getExerciseWorkspace(
  contents: LabContents | null,
  exercise: string | null | undefined,
): string | null {
  return findExerciseCode(contents, exercise)?.exercise ?? null
}

/** Returns the parameter that makes a save or a reset apply to a workspace. */
export function getWorkspaceParam(exercise: string | null): { exercise?: string } {
  return exercise === null ? {} : { exercise }
}

const noEdits: FileTextsByName = {}

export function getWorkspaceEdits(state: WorkspaceState, exercise: string | null): FileTextsByName {
  if (exercise === state.exercise) return state.edits
  const stored = exercise === null ? state.contents : findExerciseCode(state.contents, exercise)
  return stored?.edits ?? noEdits
}

/** Returns the lab with other edits in one workspace. */
export function withWorkspaceEdits(
  contents: LabContents,
  exercise: string | null,
  edits: FileTextsByName,
): LabContents {
  if (exercise === null) return { ...contents, edits }
  const exerciseCode = contents.exerciseCode?.map((code) =>
    code.exercise === exercise ? { ...code, edits } : code,
  )
  return { ...contents, exerciseCode }
}

/**
 * Returns the state in which a workspace is active. An answer adds its starting code as a variant,
 * which the user's variant then overlays. An unknown exercise selects the lab's own edits.
 */
export function selectWorkspace(
  contents: LabContents,
  exercise: string | null | undefined,
): WorkspaceState & { contents: LabContents } {
  const code = findExerciseCode(contents, exercise)
  const { [startingCodeVariant]: previous, ...variants } = contents.variants
  if (code === undefined) {
    const lab = previous === undefined ? contents : { ...contents, variants }
    return { contents: lab, exercise: null, edits: contents.edits }
  }
  const starting = { ...variants[code.variant], ...code.start }
  return {
    contents: { ...contents, variants: { ...variants, [startingCodeVariant]: starting } },
    exercise: code.exercise,
    edits: code.edits,
  }
}

/**
 * Returns the fields of a request that runs an answer. The code includes the unedited files too, so
 * that later edits cannot change the run when it is repeated.
 */
export function getAnswerRunFields(
  { exercise, variant, start }: ExerciseCode,
  edits: FileTextsByName,
): Partial<RunRequest> {
  return { exercise, base: variant, code: { ...start, ...edits } }
}

/** Returns whether the code of a variant depends on the workspace. */
export function isWorkspaceVariant(variant: string): boolean {
  return variant === userVariant || variant === startingCodeVariant
}

/** Returns the fields that the active exercise changes in a request for a variant, if any. */
export function getExerciseRunFields(state: WorkspaceState, variant: string): Partial<RunRequest> {
  const code = findExerciseCode(state.contents, state.exercise)
  if (code === undefined || !isWorkspaceVariant(variant)) return {}
  return getAnswerRunFields(code, variant === userVariant ? state.edits : {})
}

/** Returns the exercise whose answer or starting code a run used, or null for other code. */
export function getRunWorkspace(
  contents: LabContents | null,
  { variant, exercise }: Pick<RunRequest, 'variant' | 'exercise'>,
): string | null {
  return isWorkspaceVariant(variant) ? getExerciseWorkspace(contents, exercise) : null
}
