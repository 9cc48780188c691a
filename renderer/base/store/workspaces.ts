/** The user's variant shows one workspace at a time. These functions select it and its edits. */

import type { LabContents } from '../../../app/contract/api.ts'
import type { ExerciseCode } from '../../../app/contract/exercises.ts'
import {
  formatWorkspaceId,
  parseWorkspaceId,
  patternWorkspaceId,
  type WorkspaceId,
} from '../../../app/contract/workspace-id.ts'
import type { ExerciseDescription } from '../../../app/model/protocol/exercise-types.ts'
import {
  type LabDescription,
  selectSystemDescription,
} from '../../../app/model/protocol/lab-description.ts'
import { replayCodeStore, replayVariantName } from './replay-code.ts'
import { getBaseVariant } from './suggested-code.ts'
import {
  type FileTextsByName,
  patternVariantName,
  startingCodeVariant,
  userVariant,
} from './variant-files.ts'

export interface WorkspaceState {
  /** Holds the edits of the inactive workspaces. Its copy of the active one can be outdated. */
  contents: LabContents | null
  /** The active workspace. */
  workspace: WorkspaceId
  /** The edits of the active workspace. */
  edits: FileTextsByName
}

type OpenWorkspaceState = WorkspaceState & { contents: LabContents }

/** Returns undefined if the exercise is unknown or its starting code is invalid. */
export function findExerciseCode(
  contents: LabContents | null,
  exercise: string | null | undefined,
): ExerciseCode | undefined {
  return contents?.exerciseCode?.find((code) => code.exercise === exercise)
}

/** Returns the exercise whose answer is active, or null while other code is. */
export function getAnsweredExercise({
  workspace,
}: Pick<WorkspaceState, 'workspace'>): string | null {
  const subject = parseWorkspaceId(workspace)
  return subject.kind === 'exercise' ? subject.exercise : null
}

/** Describes the system that the active workspace runs in, which an exercise can replace. */
export function getActiveDescription(
  state: Pick<WorkspaceState, 'contents' | 'workspace'>,
): LabDescription | null {
  const lab = state.contents?.summary.description ?? null
  const exercise = lab && getAnsweredExercise(state)
  return lab && exercise ? selectSystemDescription(lab, exercise) : lab
}

/** Such a system has no variants, and the lab's settings for live runs do not describe it. */
export const hasOwnSystem = (state: Pick<WorkspaceState, 'contents' | 'workspace'>): boolean =>
  getActiveDescription(state) !== (state.contents?.summary.description ?? null)

export const isVariantWorkspace = (id: WorkspaceId): boolean =>
  parseWorkspaceId(id).kind === 'variant'

const noEdits: FileTextsByName = {}

export function getWorkspaceEdits(state: WorkspaceState, id: WorkspaceId): FileTextsByName {
  return id === state.workspace ? state.edits : (state.contents?.workspaces[id] ?? noEdits)
}

const hasEdits = (state: WorkspaceState, id: WorkspaceId): boolean =>
  Object.keys(getWorkspaceEdits(state, id)).length > 0

/** Lists the workspaces that have edits, and the active one. */
export function listWorkspaces(state: WorkspaceState): WorkspaceId[] {
  const stored = Object.keys(state.contents?.workspaces ?? {}) as WorkspaceId[]
  return [...new Set([...stored, state.workspace])].filter(
    (id) => id === state.workspace || hasEdits(state, id),
  )
}

/** Returns the workspace of the first variant that the user edited, or else an empty one. */
export function getDefaultWorkspace(state: WorkspaceState): WorkspaceId {
  const ids = listWorkspaces(state).filter(isVariantWorkspace)
  return ids.find((id) => hasEdits(state, id)) ?? ids[0] ?? patternWorkspaceId
}

/** Returns the workspace that is graded for an exercise. */
export function getExerciseWorkspace(state: WorkspaceState, exercise: string): WorkspaceId {
  return findExerciseCode(state.contents, exercise)
    ? formatWorkspaceId({ kind: 'exercise', exercise })
    : getDefaultWorkspace(state)
}

/** Returns the built-in variant that the edits of a workspace started from. */
export function getEditedVariant(state: WorkspaceState, id = state.workspace): string {
  const subject = parseWorkspaceId(id)
  if (subject.kind === 'exercise')
    return findExerciseCode(state.contents, subject.exercise)?.variant ?? patternVariantName
  // The edits of a variant overlay `pattern`, so that is what remains after a reset.
  return subject.kind === 'variant' && !hasEdits(state, id) ? patternVariantName : subject.variant
}

/** Lists the active workspace and, unless it is an answer, every variant that has edits. */
export function listOpenableWorkspaces(state: WorkspaceState): WorkspaceId[] {
  if (getAnsweredExercise(state) !== null) return [state.workspace]
  return listWorkspaces(state).filter((id) => id === state.workspace || isVariantWorkspace(id))
}

/** Returns the workspace that holds the edits of a built-in variant, if it has any. */
export function findVariantEdits(state: WorkspaceState, variant: string): WorkspaceId | undefined {
  if (getAnsweredExercise(state) !== null) return undefined
  return [state.workspace, ...listWorkspaces(state).reverse()].find(
    (id) =>
      isVariantWorkspace(id) && hasEdits(state, id) && getEditedVariant(state, id) === variant,
  )
}

/** Returns the empty workspace for the first edit of a variant, or undefined if it has edits. */
export function findFreeWorkspace(
  state: WorkspaceState,
  displayed: string,
): WorkspaceId | undefined {
  if (displayed === startingCodeVariant) return undefined
  const replayed = displayed === replayVariantName ? replayCodeStore.get().replayCode : null
  const variant = replayed?.base ?? getBaseVariant(displayed)
  if (variant !== userVariant)
    return findVariantEdits(state, variant)
      ? undefined
      : formatWorkspaceId({ kind: 'variant', variant })
  if (hasEdits(state, state.workspace)) return undefined
  const startsFromPattern =
    isVariantWorkspace(state.workspace) && !hasEdits(state, patternWorkspaceId)
  return startsFromPattern ? patternWorkspaceId : state.workspace
}

/** Returns the state in which another workspace is active. */
export function exchangeWorkspace(
  { contents, workspace, edits }: WorkspaceState,
  id: WorkspaceId,
): OpenWorkspaceState {
  return selectWorkspace(withWorkspaceEdits(contents!, workspace, edits), id)
}

/** Returns the lab with other edits in one workspace. */
export function withWorkspaceEdits(
  contents: LabContents,
  id: WorkspaceId,
  edits: FileTextsByName,
): LabContents {
  const workspaces: LabContents['workspaces'] = { ...contents.workspaces, [id]: edits }
  if (Object.keys(edits).length === 0) delete workspaces[id]
  return { ...contents, workspaces }
}

/** Returns the code that a workspace overlays, or undefined if the lab lacks its subject. */
function findOverlaidFiles(contents: LabContents, id: WorkspaceId): FileTextsByName | undefined {
  const { variants } = contents
  const subject = parseWorkspaceId(id)
  if (subject.kind === 'exercise') {
    const code = findExerciseCode(contents, subject.exercise)
    return code && { ...variants[code.variant], ...code.start }
  }
  if (!Object.hasOwn(variants, subject.variant)) return undefined
  return variants[subject.kind === 'variant' ? patternVariantName : subject.variant]
}

/**
 * Returns the state in which a workspace is active, or the default one if it is unknown. An answer
 * or an experiment adds its starting code as a variant, which the user's variant then overlays.
 */
export function selectWorkspace(contents: LabContents, id?: WorkspaceId): OpenWorkspaceState {
  const overlaid = id && findOverlaidFiles(contents, id)
  const stored = Object.keys(contents.workspaces) as WorkspaceId[]
  const workspace = id && overlaid ? id : (stored.find(isVariantWorkspace) ?? patternWorkspaceId)
  const edits = contents.workspaces[workspace] ?? noEdits
  const { [startingCodeVariant]: previous, ...variants } = contents.variants
  if (overlaid && !isVariantWorkspace(workspace)) variants[startingCodeVariant] = overlaid
  else if (previous === undefined) return { contents, workspace, edits }
  return { contents: { ...contents, variants }, workspace, edits }
}

/** Returns whether the code of a variant depends on the workspace. */
export function isWorkspaceVariant(variant: string): boolean {
  return variant === userVariant || variant === startingCodeVariant
}

/** Returns the description of the exercise whose answer is open. */
export function findAnsweredExercise(state: WorkspaceState): ExerciseDescription | undefined {
  const answered = getAnsweredExercise(state)
  return state.contents?.summary.description?.exercises.find(({ id }) => id === answered)
}
