/** Opens the learner's own notes from a dialog or a drop. */
import { notesFilePattern } from '../../../app/content/notebook/decode-notes.ts'
import { formatNotebookUrlHash } from '../../../app/content/notebook/notebook-url.ts'
import type { ApiParams } from '../../../app/contract/api.ts'
import { maxSocketCallBytes } from '../../../app/contract/size-limits.ts'
import { clickFileInput } from '../../base/controls/choose-file.ts'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { isDesktopApp } from '../../platform.ts'

declare global {
  interface Window {
    /** Returns a token for a dropped file or folder, or null if it is not on the disk. */
    grantDroppedFile?(file: File): Promise<string | null>
  }
}

async function addNotebook(source: ApiParams<'addNotebook'>['source']): Promise<void> {
  const { id, section } = await getRpcClient().addNotebook({ source })
  location.hash = formatNotebookUrlHash(id, section)
}

/** A browser reveals no paths, so it sends the contents. */
async function upload(all: readonly File[]): Promise<void> {
  const name = all[0]!.webkitRelativePath.split('/')[0] || all[0]!.name
  const chosen = all.filter(
    ({ webkitRelativePath: path }) =>
      !path || (notesFilePattern.test(path) && !/\/(\.|node_modules\/)/.test(path)),
  )
  if (chosen.reduce((sum, { size }) => sum + size, 0) > maxSocketCallBytes)
    return showNotice(t('notebook.tooLargeForBrowser', { name, size: maxSocketCallBytes >> 20 }), {
      isPersistent: true,
    })
  const files = chosen.map(async (file) => ({
    path: file.webkitRelativePath.slice(name.length + 1) || file.name,
    bytes: new Uint8Array(await file.arrayBuffer()),
  }))
  await addNotebook({ name, files: await Promise.all(files) })
}

export async function chooseNotes(isFolder: boolean): Promise<void> {
  if (!isDesktopApp)
    return upload(
      await clickFileInput({ accept: '.md,.markdown,.mdx,.txt', webkitdirectory: isFolder }),
    )
  const { grant } = await getRpcClient().chooseNotes({ title: t('notebook.open'), isFolder })
  if (grant !== null) await addNotebook({ grant })
}

export async function openDroppedNotes(file: File, isFolder: boolean): Promise<void> {
  const grant = await window.grantDroppedFile?.(file)
  if (grant) await addNotebook({ grant })
  else if (isFolder) showNotice(t('notebook.chooseFolderInstead'))
  else await upload([file])
}
