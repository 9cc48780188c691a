/** Sends changed code to the main process while the user types. */

import type { LabContents } from '../../../app/contract/api.ts'
import type { WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { withLabFiles } from './custom-lab-files.ts'
import { FileDraftTracker } from './file-drafts.ts'
import { type LabState, labStore, type OpenLabState } from './lab.ts'
import { dismissNoticesByTopic, getRpcClient, showError } from './rpc-client-and-notices.ts'
import { customLabDefinitionStore } from './run-settings.ts'
import { SaveTimer } from './save-timer.ts'
import { type FileTextsByName, listCodeFiles, userVariant } from './variant-files.ts'
import { getWorkspace } from './workspace-kinds.ts'

/** The topic of save errors, which are dismissed when a later save succeeds. */
const saveNoticeTopic = 'save'

/** The unsaved code of all labs, because the user can leave a lab before its files are saved. */
export const codeDrafts = new FileDraftTracker(markSavedIfComplete)

/** Identifies a file in {@link codeDrafts}. A custom lab's own files have no workspace. */
export function getFileDraftKey(lab: string, file: string, workspace?: WorkspaceId): string {
  return JSON.stringify([lab, workspace, file])
}

const saveTimer = new SaveTimer(() => void flushPendingCodeEdits())

/** Records edits of the active workspace. Returns the state that shows them. */
export function queueEdits(state: OpenLabState, files: FileTextsByName): Partial<LabState> {
  const { address } = getWorkspace(state)
  for (const [file, text] of Object.entries(files)) {
    codeDrafts.edit(getFileDraftKey(address.lab, file, address.workspace), text, (baseHash) =>
      getRpcClient().saveFile({ ...address, file, text, baseHash }),
    )
  }
  saveTimer.start()
  const edits = { ...state.edits, ...files }
  return { edits, variant: userVariant, removed: null, saving: 'saving' }
}

/**
 * Records changes to the files of the open custom lab, by path. Null deletes a file. Returns the
 * state that shows the changes.
 */
export function queueLabFiles(
  contents: LabContents,
  changes: Readonly<Record<string, string | null>>,
): Partial<LabState> {
  const lab = contents.summary.id
  const definition = { ...contents.definition }
  // A deleted service can be restored only together with its entry in `lab.ts`.
  const earlier = 'lab.ts' in changes && { definition: definition['lab.ts'] }
  for (const [file, text] of Object.entries(changes)) {
    if (text === null) delete definition[file]
    else definition[file] = text
    codeDrafts.edit(getFileDraftKey(lab, file), text, (baseHash) =>
      getRpcClient().saveLabFile({ lab, file, text, baseHash, ...(text === null && earlier) }),
    )
  }
  customLabDefinitionStore.set({ lab, files: definition })
  saveTimer.start()
  return { contents: withLabFiles(contents, definition), saving: 'saving' }
}

/**
 * Drops the unsaved edits of services that a custom lab no longer has. Saving them can never
 * succeed, so every later save would be reported as failed.
 */
export function discardDraftsOfRemovedServices(): void {
  const { contents, edits, workspace } = labStore.get()
  if (!contents) return
  const files = listCodeFiles(contents, edits, userVariant)
  const keys = Object.keys(edits)
    .filter((file) => !files.includes(file))
    .map((file) => getFileDraftKey(contents.summary.id, file, workspace))
    .filter((key) => codeDrafts.hasUnsent(key))
  discardDrafts(keys)
}

/** Drops unsaved edits, so that they are not sent again. */
export function discardDrafts(keys: readonly string[]): void {
  for (const key of keys) codeDrafts.discard(key)
  if (keys.length > 0) markSavedIfComplete()
}

function markSavedIfComplete(): void {
  if (codeDrafts.hasUnsent()) return
  labStore.set({ saving: 'saved' })
  dismissNoticesByTopic(saveNoticeTopic)
}

/** Sends all unsaved edits. */
export async function flushPendingCodeEdits(): Promise<void> {
  saveTimer.cancel()
  try {
    await codeDrafts.flush()
  } catch (error) {
    // The failed text is retried on the next edit or manual save, unless newer text replaces it.
    labStore.set({ saving: 'failed' })
    showError(error, saveNoticeTopic)
    discardDraftsOfRemovedServices()
  }
}

/** Saves what the user has typed, and returns whether all of it is saved. */
export async function saveTypedCode(): Promise<boolean> {
  await flushPendingCodeEdits()
  await codeDrafts.settled()
  return !codeDrafts.hasUnsent()
}
