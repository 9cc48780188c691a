/** Opens and resets the draft of a note's experiment, which no other code shares. */
import { getDraftKey } from '../../../app/content/course/draft-key.ts'
import {
  formatWorkspaceId,
  parseWorkspaceId,
  type WorkspaceId,
} from '../../../app/contract/workspace-id.ts'
import type { Experiment } from './code-tab.ts'
import { showVariant } from './displayed-code.ts'
import { replaceUserFiles } from './edit-code.ts'
import { labStore } from './lab.ts'
import { resetUserEdits } from './reset-edits.ts'
import { switchWorkspace } from './switch-workspace.ts'
import { type FileTextsByName, userVariant } from './variant-files.ts'
import { isWorkspaceVariant } from './workspaces.ts'

export interface Draft {
  readonly workspace: WorkspaceId
  /** The supplied files, which differ from the note's variant. */
  readonly start: FileTextsByName
}

/**
 * Edits of the applied suggestion are a second draft, so that they cannot overwrite what the
 * learner has written. A lesson's suggestion has no draft, because it uses its variant's edits.
 */
export function getDraft(experiment: Experiment, kind: 'written' | 'applied'): Draft | undefined {
  const { suggestion, variant, code, start } = experiment
  if (suggestion.noteId === undefined) return undefined
  const key = getDraftKey(suggestion.noteId, kind)
  return {
    workspace: formatWorkspaceId({ kind: 'experiment', variant, key }),
    start: kind === 'applied' ? code : (start?.code ?? {}),
  }
}

export function findDraft(
  experiment: Experiment,
  workspace: WorkspaceId | undefined,
): Draft | undefined {
  return [getDraft(experiment, 'written'), getDraft(experiment, 'applied')].find(
    (draft) => draft?.workspace === workspace,
  )
}

/** Adds the supplied files that the active draft lacks. The last reset can still be undone. */
function supplyFiles({ start }: Draft): void {
  const { edits, removed } = labStore.get()
  const missing = Object.entries(start).filter(([file]) => !(file in edits))
  if (missing.length === 0) return
  replaceUserFiles(Object.fromEntries(missing), removed)
}

export function openDraft(draft: Draft): void {
  switchWorkspace(draft.workspace)
  showVariant(userVariant)
  supplyFiles(draft)
}

export async function resetDraft(draft: Draft): Promise<void> {
  await resetUserEdits()
  if (labStore.get().workspace === draft.workspace) supplyFiles(draft)
}

/** Returns from a draft to the code that it started from. */
export function closeDraft(): void {
  const { workspace, variant } = labStore.get()
  const subject = parseWorkspaceId(workspace)
  if (subject.kind !== 'experiment') return
  switchWorkspace()
  showVariant(isWorkspaceVariant(variant) ? subject.variant : variant)
}
