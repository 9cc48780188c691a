/** Continues the user's experiment in a copy of the open lab. */

import { t } from '../../base/i18n/translate.ts'
import { reloadCatalogue } from '../../base/store/catalog.ts'
import { codeTabStore } from '../../base/store/code-tab.ts'
import { updateLabFiles } from '../../base/store/displayed-code.ts'
import { copyVariantToUserEdits } from '../../base/store/edit-code.ts'
import { editorPositionStore } from '../../base/store/editor-position.ts'
import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { isCodeLocked } from '../../base/store/locked-variant.ts'
import { openLab } from '../../base/store/open-lab.ts'
import { getRpcClient, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { saveTypedCode } from '../../base/store/save-code.ts'
import { copyInputsToLab } from '../../base/store/saved-inputs.ts'
import { showSuggestedCode } from '../../base/store/temporary-variants.ts'
import { panesStore, showRunView } from '../../base/store/visible-panes.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { exitLessonFollowMode, lessonFollowModeStore } from '../current-run/lesson-follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { getNextRunRequest, startNextRun } from '../run-settings/start-and-stop-run.ts'

/**
 * Copies the lab with all of its workspaces, and opens the copy with the same layout, code, and
 * settings. Returns its folder, or null if it did not open. The caller starts the first run.
 */
export async function copyOpenLab(): Promise<string | null> {
  const { id } = labStore.get()
  if (id === null) return null
  // The main process can copy only the text that it has received.
  if (!(await saveTypedCode())) throw new Error(t('own.unsavedBeforeCopy'))
  const { lab, folder } = await getRpcClient().copyLab({
    lab: id,
    keepsWorkspaces: true,
  })
  await reloadCatalogue()
  const before = labStore.get()
  if (before.id !== id) return null
  const { workspace, file, isEmbedded } = before
  const request = getNextRunRequest()
  const settings = runSettingsStore.get()
  const panes = panesStore.get()
  const { line } = editorPositionStore.get()
  const { isLeading } = lessonFollowModeStore.get()
  // A course note belongs to the shipped lab, so its experiment continues in Explore.
  const layout = isEmbedded ? 'explore' : labLayoutStore.get().layout
  copyInputsToLab(lab)
  await openLab({ lab, layout, workspace, variant: request?.variant ?? before.variant })
  if (labStore.get().contents?.summary.id !== lab) return null

  if (!isLeading || isEmbedded) exitLessonFollowMode()
  codeTabStore.set({ excerpt: null, suggestion: null, mode: 'editor' })
  runSettingsStore.set(settings)
  if (!isEmbedded) panesStore.set(panes)
  else {
    panesStore.set({ showsAllPanes: true, showsFigure: true })
    showRunView(panes.instrument?.view ?? 'code')
  }
  // The code of a suggestion or a replay exists only in this window.
  if (request?.code && request.workspace === undefined && !isCodeLocked(before)) {
    showSuggestedCode(request.variant, request.code)
    copyVariantToUserEdits()
  }
  updateLabFiles({ file, isFilePinned: before.isFilePinned })
  editorPositionStore.set({ revealRequest: { file, line, focus: false } })
  return folder
}

/** Copies the open lab, and repeats the user's run in the copy. */
export async function duplicateOpenLab(): Promise<void> {
  windowViewStore.set({ dialog: null })
  const hadRun = runStore.state.result !== null
  const folder = await copyOpenLab()
  if (folder === null) return
  if (hadRun && !lessonFollowModeStore.get().isLeading) startNextRun()
  showNotice(t('own.labCopied', { folder }))
}
