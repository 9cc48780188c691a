/** Lists, copies, and exports the user's work on earlier versions of labs. */
import { useEffect, useState } from 'react'
import { createZipArchive } from '../../../app/analysis/formats/zip.ts'
import type { ApiResult } from '../../../app/contract/api.ts'
import type { EarlierWork } from '../../../app/contract/earlier-work.ts'
import { startingTextSuffix } from '../../../app/contract/starting-text-names.ts'
import { parseWorkspaceId, type WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { downloadFile } from '../../base/controls/download.ts'
import { t } from '../../base/i18n/translate.ts'
import { updateLabFiles } from '../../base/store/displayed-code.ts'
import { labNoticeTopic } from '../../base/store/lab.ts'
import { openLab } from '../../base/store/open-lab.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { saveTypedCode } from '../../base/store/save-code.ts'
import { userVariant } from '../../base/store/variant-files.ts'
import { showWindowView, windowViewStore } from '../../base/store/window-view.ts'
import { createStore } from '../../create-store.ts'
import { exitLessonFollowMode } from '../current-run/lesson-follow-mode.ts'

/** `lab` is the lab whose work the dialog lists. If it is undefined, the dialog lists all labs. */
export const earlierWorkStore = createStore<{ lab: string | undefined }>({ lab: undefined })

export function showEarlierWork(lab?: string): void {
  earlierWorkStore.set({ lab })
  windowViewStore.set({ dialog: 'earlier-work' })
}

/** Loads the earlier work of a lab, or else of all labs. Returns undefined until it has loaded. */
export function useEarlierWork(lab?: string): readonly EarlierWork[] | undefined {
  const [loaded, setLoaded] = useState<{ lab: string | undefined; items: EarlierWork[] }>()
  useEffect(() => {
    let isCurrent = true
    getRpcClient()
      .listEarlierWork({ lab })
      .then(({ items }) => isCurrent && setLoaded({ lab, items }), showError)
    return () => {
      isCurrent = false
    }
  }, [lab])
  return loaded?.lab === lab ? loaded?.items : undefined
}

/** Copies earlier work into a workspace of its lab, and shows the copy. */
export async function copyEarlierWork(
  { lab, id }: EarlierWork,
  workspace: WorkspaceId,
): Promise<void> {
  // The main process can back up only the text that it has received.
  if (!(await saveTypedCode())) return showNotice(t('earlierWork.hasUnsavedChanges'))
  const { copied, rejected, replaced } = await getRpcClient().copyEarlierWork({
    lab,
    id,
    workspace,
  })
  const subject = parseWorkspaceId(workspace)
  await openLab(
    subject.kind === 'exercise'
      ? { lab, layout: 'solve', exercise: subject.exercise }
      : { lab, layout: 'explore', workspace, variant: userVariant },
  )
  // The lesson would otherwise switch to the variant of its next paragraph.
  exitLessonFollowMode()
  updateLabFiles({ variant: userVariant, file: copied[0]! })
  showWindowView('code')
  const sentences = [t('earlierWork.copied', { files: copied.join(', ') })]
  if (rejected.length > 0) sentences.push(describeRejectedFiles(rejected))
  if (replaced !== null) sentences.push(t('earlierWork.previousCodeKept'))
  showNotice(sentences.join(' '), { topic: labNoticeTopic, isPersistent: rejected.length > 0 })
}

export const describeRejectedFiles = (files: readonly string[]): string =>
  t('earlierWork.rejected', { files: files.join(', '), count: files.length })

/** Saves the files, and the starting text of each, as a ZIP archive. */
export function exportEarlierWork(
  { lab }: EarlierWork,
  { files, startingTexts }: ApiResult<'readEarlierWork'>,
): void {
  const texts = [
    ...Object.entries(files),
    ...Object.entries(startingTexts).map(([file, text]) => [file + startingTextSuffix, text]),
  ]
  const encoder = new TextEncoder()
  const entries = texts.map(([name, text]) => ({ name: name!, bytes: encoder.encode(text) }))
  downloadFile(`${lab}-earlier-work.zip`, [createZipArchive(entries)])
}
