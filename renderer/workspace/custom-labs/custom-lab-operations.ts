/** Operations that create, rename, and remove custom labs. */

import { isServiceCode } from '../../../app/model/lab/lab-files.ts'
import { t } from '../../base/i18n/translate.ts'
import { reloadCatalogue } from '../../base/store/catalog.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import { labStore } from '../../base/store/lab.ts'
import { formatPageUrlHash } from '../../base/store/main-pages.ts'
import { openLab } from '../../base/store/open-lab.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { flushPendingCodeEdits } from '../../base/store/save-code.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import { listCodeFiles, patternVariantName } from '../../base/store/variant-files.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { showWindowView, windowViewStore } from '../../base/store/window-view.ts'
import { exitLessonFollowMode } from '../current-run/lesson-follow-mode.ts'
import { startNextRun } from '../run-settings/start-and-stop-run.ts'

/** Creates a lab, and opens its code beside its map. */
export async function createBlankLab(): Promise<void> {
  windowViewStore.set({ dialog: null })
  try {
    const { lab, folder } = await getRpcClient().createLab({})
    await reloadCatalogue()
    await openLab({ lab, layout: 'explore' })
    // The lesson would replace the editor with its first chart.
    exitLessonFollowMode()
    panesStore.set({ showsFigure: false })
    showWindowView('code')
    startNextRun()
    showNotice(t('own.labCreated', { folder }))
  } catch (error) {
    showError(error)
  }
}

export async function renameCustomLab(lab: string, title: string): Promise<void> {
  // The title is stored in the lesson, which can have unsaved edits.
  await flushPendingCodeEdits()
  try {
    await getRpcClient().renameLab({ lab, title })
  } catch (error) {
    showError(error)
  }
}

/**
 * Moves a lab to the trash and goes to the home page. The user can undo this from the notice, or
 * later recover the lab from its folder.
 */
export async function removeCustomLab(lab: string, title: string): Promise<void> {
  await flushPendingCodeEdits()
  try {
    const { folder } = await getRpcClient().removeLab({ lab })
    location.hash = formatPageUrlHash('labs')
    await reloadCatalogue()
    showNotice(t('own.labDeleted', { title, folder }), {
      action: { label: t('own.undo'), run: () => void restoreCustomLab(lab) },
    })
  } catch (error) {
    showError(error)
  }
}

async function restoreCustomLab(lab: string): Promise<void> {
  try {
    await getRpcClient().restoreLab({ lab })
    await reloadCatalogue()
    await openLab({ lab })
  } catch (error) {
    showError(error)
  }
}

/** Closes the dialog and shows a file of the open lab, given its path within the lab's folder. */
export function openLabPath(path: string, line = 1): void {
  const { contents } = labStore.get()
  if (!contents) return
  const [folder = '', ...rest] = path.split('/')
  const variant = folder === 'services' ? patternVariantName : folder
  const file = rest.join('/')
  // A file that belongs to no variant, such as one for a deleted service, is opened by its path.
  const isCode = isServiceCode(path) && listCodeFiles(contents, {}, variant).includes(file)
  windowViewStore.set({ dialog: null })
  switchWorkspace()
  revealSourceLocation(isCode ? { variant, file, line } : { file: path, line }, true)
}
