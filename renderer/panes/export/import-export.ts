/** Exports the user's data as one file, and imports such a file. */

import { toApiFailure } from '../../../app/contract/errors.ts'
import type {
  ImportConflictChoice,
  ImportSummary,
  SkippedFile,
} from '../../../app/contract/import-export.ts'
import { chooseFile } from '../../base/controls/choose-file.ts'
import type { ChosenFile } from '../../base/controls/chosen-file.ts'
import { downloadFile } from '../../base/controls/download.ts'
import { t } from '../../base/i18n/translate.ts'
import { confirmCredentials } from '../../base/store/confirm-credentials.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { flushPendingCodeEdits } from '../../base/store/save-code.ts'
import { flushPendingSaves } from '../../base/store/save-on-page-leave.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { createStore } from '../../create-store.ts'

export interface ImportResult extends ImportSummary {
  readonly step: 'result'
  readonly backupFolder: string | null
  /** The number of files that were not attempted, because the import stopped early. */
  readonly remaining: number
  /** The error that stopped the import. */
  readonly error: string | null
}

/** What the data dialog shows. */
export type ImportExportStep =
  | { readonly step: 'reading' | 'writing'; readonly done: number; readonly total: number }
  | { readonly step: 'invalid'; readonly message: string }
  | ({ readonly step: 'preview' } & ImportSummary)
  | ImportResult
  | { readonly step: 'exported'; readonly omitted: readonly SkippedFile[] }

export const importExportStore = createStore<{
  fileName: string
  transfer: ImportExportStep | null
}>({
  fileName: '',
  transfer: null,
})

/** Cancels the upload or the writes that are in progress. */
let cancellation = new AbortController()

const show = (transfer: ImportExportStep | null) => importExportStore.set({ transfer })

function openDialog(fileName: string, transfer: ImportExportStep): void {
  windowViewStore.set({ dialog: null })
  importExportStore.set({ fileName, transfer })
}

/** Sends what the user has typed, so that an export contains it and an import backs it up. */
async function saveTypedText(): Promise<void> {
  await Promise.all([flushPendingCodeEdits(), flushPendingSaves()])
}

/** Downloads the export, and names any files that it leaves out. */
export async function exportUserData(): Promise<void> {
  try {
    await saveTypedText()
    const { sizeBytes, omitted, credentials = [] } = await getRpcClient().startExport({})
    const chunks: Blob[] = []
    for (let offset = 0; offset < sizeBytes;) {
      const { bytes } = await getRpcClient().readExport({ offset })
      chunks.push(new Blob([bytes as Uint8Array<ArrayBuffer>]))
      offset += bytes.length
    }
    const fileName = `orrery-data-${new Date().toISOString().slice(0, 10)}.json`
    confirmCredentials(credentials, () => {
      downloadFile(fileName, chunks)
      if (omitted.length > 0) openDialog(fileName, { step: 'exported', omitted })
    })
  } catch (error) {
    showError(error)
  }
}

/** Asks for an export file and shows its preview. Nothing is written until the user confirms. */
export function startUserDataImport(): void {
  const title = t('actions.restore-data')
  chooseFile({ title, extension: 'json' }, (file) => void previewImport(file))
}

async function previewImport(file: ChosenFile): Promise<void> {
  cancellation.abort()
  cancellation = new AbortController()
  const { signal } = cancellation
  openDialog(file.name, { step: 'reading', done: 0, total: file.sizeBytes })
  try {
    await saveTypedText()
    let offset = 0
    do {
      const bytes = await file.readChunk(offset)
      signal.throwIfAborted()
      await getRpcClient().uploadImport({ offset, bytes })
      signal.throwIfAborted()
      offset += bytes.length
      show({ step: 'reading', done: offset, total: file.sizeBytes })
    } while (offset < file.sizeBytes)
    const preview = await getRpcClient().previewImport({})
    signal.throwIfAborted()
    show({ step: 'preview', ...preview })
  } catch (error) {
    if (signal.aborted) return
    show({ step: 'invalid', message: toApiFailure(error).message })
  }
}

/** Writes the previewed import batch by batch, until it is complete or the user stops it. */
export async function applyImport(
  preview: ImportSummary,
  choices: Readonly<Record<string, ImportConflictChoice>>,
): Promise<void> {
  const { signal } = cancellation
  const files = preview.files.filter(({ action }) => action === 'unchanged')
  const rejected = [...preview.rejected]
  const total = preview.files.length - files.length
  let remaining = total
  let backupFolder: string | null = null
  let error: string | null = null
  // Settings are no conflicts, and they follow the work only if none of the user's is kept.
  const onConflict = Object.values(choices).includes('keep') ? 'keep' : 'replace'
  try {
    while (remaining > 0 && !signal.aborted) {
      show({ step: 'writing', done: total - remaining, total })
      const batch = await getRpcClient().applyImport({ onConflict, choices })
      files.push(...batch.files)
      rejected.push(...batch.rejected)
      remaining = batch.remaining
      backupFolder = batch.backupFolder
    }
  } catch (thrown) {
    error = toApiFailure(thrown).message
  }
  show({ step: 'result', files, rejected, remaining, backupFolder, error })
}

/** Closes the dialog. During the writes, it stops the import and leaves the result to be shown. */
export function closeImportExportDialog(): void {
  const { transfer } = importExportStore.get()
  cancellation.abort()
  if (transfer?.step === 'writing') return
  if (transfer?.step === 'result') {
    // The window's stores still hold the data from before the import.
    location.reload()
    return
  }
  show(null)
  // If the connection is lost, the main process has already discarded the upload.
  getRpcClient()
    .closeImport({})
    .catch(() => {})
}
