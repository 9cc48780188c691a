/**
 * The user's variant shows one workspace at a time: the lab's own edits, those of a further
 * variant, or the answer to an exercise that declares `editable`. Its ID is null for the first.
 */

import type { ApiParams, LabContents } from '../../../app/contract/api.ts'
import type { ExerciseCode } from '../../../app/contract/exercises.ts'
import {
  getVariantOfWorkspace,
  getVariantWorkspaceId,
} from '../../../app/contract/variant-workspaces.ts'
import { getBaseVariant } from './suggested-code.ts'
import {
  type FileTextsByName,
  patternVariantName,
  startingCodeVariant,
  userVariant,
} from './variant-files.ts'

type RunRequest = ApiParams<'startRun'>

export interface WorkspaceState {
  /** Holds the edits of the inactive workspaces. Its copy of the active one can be outdated. */
  contents: LabContents | null
  /** The ID of the active answer or of a further variant's edits, or null for the lab's own. */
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
  return stored?.edits ?? state.contents?.variantEdits?.[exercise ?? ''] ?? noEdits
}

/** Returns the exercise whose answer is active, or null while the lab's code is. */
export function getAnsweredExercise({ exercise }: Pick<WorkspaceState, 'exercise'>): string | null {
  return getVariantOfWorkspace(exercise) === undefined ? exercise : null
}

const hasEdits = (state: WorkspaceState, id: string | null): boolean =>
  Object.keys(getWorkspaceEdits(state, id)).length > 0

/** Returns the built-in variant that the edits of a workspace started from. */
export function getEditedVariant(state: WorkspaceState, id = state.exercise): string {
  if (id !== null) return getVariantOfWorkspace(id) ?? findExerciseCode(state.contents, id)!.variant
  return (hasEdits(state, null) && state.contents?.origin) || patternVariantName
}

/** Returns the built-in variant that the code of a run started from. */
export function getRunOrigin(
  contents: LabContents,
  { variant, base }: Pick<RunRequest, 'variant' | 'base'>,
): string {
  if (variant !== userVariant) return variant
  return base ?? contents.origin ?? patternVariantName
}

/** Lists the active workspace and, unless it is an answer, every other one that has edits. */
export function listOpenableWorkspaces(state: WorkspaceState): (string | null)[] {
  if (getAnsweredExercise(state) !== null) return [state.exercise]
  const ids = [null, ...Object.keys(state.contents?.variantEdits ?? {})]
  return ids.filter((id) => id === state.exercise || hasEdits(state, id))
}

/**
 * Returns the workspace that holds the edits of a built-in variant, or undefined if it has none.
 */
export function findVariantEdits(
  state: WorkspaceState,
  variant: string,
): string | null | undefined {
  if (getAnsweredExercise(state) !== null || variant === userVariant) return undefined
  return [state.exercise, getVariantWorkspaceId(variant), null].find(
    (id) => hasEdits(state, id) && getEditedVariant(state, id) === variant,
  )
}

/**
 * Returns the empty workspace for the first edit of a variant, or undefined if it cannot get one.
 */
export function findFreeWorkspace(
  state: WorkspaceState,
  displayed: string,
): string | null | undefined {
  const variant = getBaseVariant(displayed)
  if (variant === userVariant) return hasEdits(state, state.exercise) ? undefined : state.exercise
  if (findVariantEdits(state, variant) !== undefined) return undefined
  if (!hasEdits(state, null)) return null
  const id = getVariantWorkspaceId(variant)
  return state.contents?.variantEdits?.[id] === undefined ? undefined : id
}

/** Returns the state in which another workspace is active. */
export function exchangeWorkspace(
  { contents, exercise, edits }: WorkspaceState,
  id: string | null,
): WorkspaceState & { contents: LabContents } {
  return selectWorkspace(withWorkspaceEdits(contents!, exercise, edits), id)
}

/** Returns the lab with other edits in one workspace. */
export function withWorkspaceEdits(
  contents: LabContents,
  exercise: string | null,
  edits: FileTextsByName,
): LabContents {
  if (exercise === null) return { ...contents, edits }
  if (getVariantOfWorkspace(exercise))
    return { ...contents, variantEdits: { ...contents.variantEdits, [exercise]: edits } }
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
    const edits = getVariantOfWorkspace(exercise) && contents.variantEdits?.[exercise!]
    if (edits) return { contents: lab, exercise: exercise!, edits }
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

/** Returns the fields that the active workspace changes in a request for a variant, if any. */
export function getExerciseRunFields(state: WorkspaceState, variant: string): Partial<RunRequest> {
  const base = getVariantOfWorkspace(state.exercise)
  // The request has every file, because the lab's stored edits would replace an omitted one.
  if (base !== undefined && variant === userVariant)
    return { base, code: { ...state.contents?.variants.pattern, ...state.edits } }
  const code = findExerciseCode(state.contents, state.exercise)
  if (code === undefined || !isWorkspaceVariant(variant)) return {}
  return getAnswerRunFields(code, variant === userVariant ? state.edits : {})
}

/**
 * Prepares the request of an earlier run for repetition. A file that the request omits would get
 * its stored edits, which are newer than that run.
 */
export function omitLaterEdits(state: WorkspaceState, request: RunRequest): RunRequest {
  const { variant, base = 'pattern', code = {} } = request
  if (variant !== userVariant || request.lab !== state.contents?.summary.id) return request
  const originals = Object.entries(state.contents.variants[base] ?? {}).filter(
    ([file]) => Object.hasOwn(state.edits, file) && !Object.hasOwn(code, file),
  )
  if (originals.length === 0) return request
  return { ...request, code: { ...Object.fromEntries(originals), ...code } }
}

/** Returns the workspace whose code a run used, or null for the lab's own code. */
export function getRunWorkspace(
  contents: LabContents | null,
  { variant, exercise, base }: Pick<RunRequest, 'variant' | 'exercise' | 'base'>,
): string | null {
  const id = getVariantWorkspaceId(base ?? '')
  const stored = Object.keys(contents?.variantEdits?.[id] ?? {})
  if (variant === userVariant && exercise === undefined && stored.length > 0) return id
  return isWorkspaceVariant(variant) ? getExerciseWorkspace(contents, exercise) : null
}
