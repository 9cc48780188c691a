/** Opens the list of the open lab's code backups, and restores one of them. */
import type { CodeBackup } from '../../../app/contract/code-backups.ts'
import { getStoredWorkspaceId } from '../../../app/contract/released-workspace-names.ts'
import { formatWorkspaceId, type WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { t } from '../../base/i18n/translate.ts'
import { updateLabFiles } from '../../base/store/displayed-code.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { reloadLabFiles } from '../../base/store/file-sync.ts'
import { labNoticeTopic, labStore } from '../../base/store/lab.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { saveTypedCode } from '../../base/store/save-code.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { showWindowView, windowViewStore } from '../../base/store/window-view.ts'
import { getDefaultWorkspace } from '../../base/store/workspaces.ts'
import { createStore } from '../../create-store.ts'
import { exitLessonFollowMode } from '../current-run/lesson-follow-mode.ts'

/** `stage` is the stage whose passed design the dialog selects first. */
export const codeBackupsStore = createStore<{ stage: number | undefined }>({ stage: undefined })

export function showCodeBackups(stage?: number): void {
  codeBackupsStore.set({ stage })
  windowViewStore.set({ dialog: 'code-backups' })
}

export function getBackupWorkspace({ exercise, origin }: CodeBackup): WorkspaceId {
  if (exercise !== undefined) return getStoredWorkspaceId(exercise)
  if (origin !== undefined) return formatWorkspaceId({ kind: 'variant', variant: origin })
  return getDefaultWorkspace(labStore.get())
}

/** Restores a backup and shows the restored code. `location` is the first change. */
export async function restoreCodeBackup(
  lab: string,
  backup: CodeBackup,
  location: { file: string; line: number } | undefined,
): Promise<void> {
  // The main process can back up only the text that it has received.
  if (!(await saveTypedCode())) return showNotice(t('backups.hasUnsavedChanges'))
  const { replaced } = await getRpcClient().restoreCodeBackup({ lab, id: backup.id })
  if (labStore.get().id !== lab) return
  await reloadLabFiles()
  if (backup.target !== 'lab') {
    // The lesson would otherwise switch to the variant of its next paragraph.
    exitLessonFollowMode()
    switchWorkspace(getBackupWorkspace(backup))
    updateLabFiles({ variant: userVariant, comparedVariant: null, removed: null })
    if (location !== undefined && location.file in labStore.get().edits)
      revealSourceLocation({ variant: userVariant, ...location }, true)
    showWindowView('code')
  }
  if (replaced === null) return showNotice(t('backups.restored'), { topic: labNoticeTopic })
  const run = () =>
    void restoreCodeBackup(lab, { ...backup, id: replaced }, location).catch(showError)
  const action = { label: t('store.undo'), run }
  showNotice(t('backups.restoredAndKept'), { topic: labNoticeTopic, action })
}
