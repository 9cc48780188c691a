/** Discards the user's edits and undoes that. */
import { hashText } from '../../../app/analysis/formats/text-hash.ts'
import { isModuleFile } from '../../../app/model/lab/lab-files.ts'
import { t } from '../i18n/translate.ts'
import { updateLabFiles } from './displayed-code.ts'
import { getNextLabRevision, isLabOpen, labNoticeTopic, labStore } from './lab.ts'
import { closeNotice, getRpcClient, noticeStore, showNotice } from './rpc-client-and-notices.ts'
import {
  codeDrafts,
  discardDrafts,
  flushPendingCodeEdits,
  getFileDraftKey,
  queueEdits,
} from './save-code.ts'
import { isUserAddedModule } from './variant-files.ts'
import { getWorkspace } from './workspace-kinds.ts'
import { getWorkspaceEdits, withWorkspaceEdits } from './workspaces.ts'

/**
 * Discards the user's edits to one file or to the active workspace, which deletes the modules that
 * the user created. {@link undoUserEditsReset} restores them, and the main process keeps a backup.
 */
export async function resetUserEdits(file?: string): Promise<void> {
  const before = labStore.get()
  if (!isLabOpen(before)) return
  const { contents, edits, workspace } = before
  const { address, describeReset } = getWorkspace(before)
  await flushPendingCodeEdits()
  await codeDrafts.settled()
  const baseHashes = Object.fromEntries(
    Object.entries(edits).map(([name, text]) => [name, hashText(text)]),
  )
  const target = file === undefined ? address : { ...address, file }
  const getKey = (name: string) => getFileDraftKey(address.lab, name, workspace)
  // A text that could not be saved, such as one that is too long, exists only in this window.
  const unsaved = Object.entries(edits).filter(
    ([name]) => name === (file ?? name) && codeDrafts.hasUnsent(getKey(name)),
  )
  const response = await getRpcClient().resetFile({ ...target, baseHashes })
  const removed = { ...response.removed, ...Object.fromEntries(unsaved) }
  discardDrafts(unsaved.map(([name]) => getKey(name)))
  for (const name of Object.keys(removed)) codeDrafts.accept(getKey(name), null)
  const state = labStore.get()
  if (state.id !== before.id) return
  const remaining = Object.fromEntries(
    Object.entries(getWorkspaceEdits(state, workspace)).filter(
      ([name]) => file !== undefined && name !== file,
    ),
  )
  if (state.workspace !== workspace) {
    labStore.set({
      contents: state.contents && withWorkspaceEdits(state.contents, workspace, remaining),
    })
    return
  }
  updateLabFiles({ edits: remaining, removed, revision: getNextLabRevision(), saving: 'saved' })
  const deleted = Object.keys(removed).filter((name) => isUserAddedModule(contents, removed, name))
  const message =
    file === undefined ? describeReset(deleted.length) : describeFileReset(file, deleted.length > 0)
  const action = { label: t('store.undo'), run: undoUserEditsReset }
  showNotice(message, { topic: labNoticeTopic, action, detail: t('backups.kept') })
  const notice = noticeStore.get().notices.at(-1)!
  // After the next edit, Undo would do nothing.
  const unsubscribe = labStore.subscribe(() => {
    if (labStore.get().removed !== null) return
    unsubscribe()
    closeNotice(notice)
  })
}

function describeFileReset(file: string, isDeleted: boolean): string {
  return isDeleted ? t('store.moduleDeleted', { file }) : t('store.fileReset', { file })
}

/** Restores the edits that the last reset discarded. */
export function undoUserEditsReset(): void {
  const state = labStore.get()
  if (!isLabOpen(state)) return
  const { isEnvironmentFile } = getWorkspace(state)
  // A reset also removes copies of read-only files that another editor put into an answer.
  const removed = Object.fromEntries(
    Object.entries(state.removed ?? {}).filter(([file]) => !isEnvironmentFile(file)),
  )
  if (Object.keys(removed).length === 0) return
  const [first, ...others] = Object.keys(removed)
  updateLabFiles({
    // Deleting a module moved the editor to another file, so undoing that returns to the module.
    ...(others.length === 0 && isModuleFile(first!) ? { file: first! } : {}),
    ...queueEdits(state, removed),
    revision: getNextLabRevision(),
  })
  void flushPendingCodeEdits()
}
