/** One import: its preview, and then its writes in batches. */
import { existsSync, readFileSync, rmSync, statSync, utimesSync } from 'node:fs'
import path from 'node:path'
import { decodeTextFile } from '../../app/analysis/formats/decode-text.ts'
import { findDataPathProblem, jsonLinesFiles } from '../../app/contract/data-folder-paths.ts'
import type {
  ImportConflictChoice,
  ImportedFileChange,
  ImportSummary,
  SkippedFile,
} from '../../app/contract/import-export.ts'
import {
  getEditOfStartingText,
  startingTextSuffix,
} from '../../app/contract/starting-text-names.ts'
import { type AtomicWriter, hasUnsavedChanges } from '../storage/atomic-writer.ts'
import { findBackupPath, findUnusedFilePath } from '../storage/backup-copies.ts'
import { decodeIntactLines } from '../storage/decode-damaged-files.ts'
import { describeFsError, isFileNotFoundError } from '../storage/fs-errors.ts'
import type { BeforeImportHook, ImportedFile } from './before-import-hook.ts'
import { type DataFiles, maxFileBytes } from './export-format.ts'
import { type FileImportPlan, planFileImport } from './import-plan.ts'
import { findFileNameCollisions } from './name-collisions.ts'

export interface ImportContext {
  readonly folder: string
  readonly writer: AtomicWriter
  /** Writes the app's unsaved changes to the disk. */
  readonly flush: () => Promise<unknown>
  readonly beforeImport: BeforeImportHook
  /** Runs after each batch, so that the app can refresh what it has cached. */
  readonly afterBatch: () => void
}

export interface ImportBatchResult extends ImportSummary {
  readonly remaining: number
  readonly backupFolder: string | null
}

/** A batch is written synchronously, so its size bounds how long other calls have to wait. */
const batchSize = 25
/** Another window can save a file again while its earlier changes are being flushed. */
const maxFlushes = 3

export class UserDataImportJob {
  readonly preview: ImportSummary = { files: [], rejected: [] }
  readonly #context: ImportContext
  readonly #files: DataFiles
  readonly #backups: 'in-folder' | 'next-to-file'
  /** The files that the preview showed as changing and that are not written yet. */
  readonly #queue: string[]
  /** The files that keep the user's version. The hook has not seen them, so none is written. */
  readonly #kept = new Map<string, ImportedFileChange>()
  #onConflict: ImportConflictChoice | undefined
  #choices: Readonly<Record<string, ImportConflictChoice>> = {}
  #hookResult: Promise<void> | null = null
  #backupFolder: string | null = null

  /** Creates the preview. The caller flushes unsaved changes first. */
  constructor(context: ImportContext, files: DataFiles, backups: 'in-folder' | 'next-to-file') {
    this.#context = context
    this.#files = files
    this.#backups = backups
    // A starting text shares the fate of its edit, so the user never decides about it.
    const paths = [...files.keys()]
      .filter((file) => !files.has(getEditOfStartingText(file) ?? ''))
      .sort()
    const known = paths.filter((file) => findDataPathProblem(file) === null)
    const collisions = findFileNameCollisions(known, context.folder)
    for (const file of paths) {
      const detail = collisions.get(file)
      const reason = detail === undefined ? findDataPathProblem(file) : 'name-collision'
      const outcome: FileImportPlan | SkippedFile =
        reason === null ? this.#plan(file) : { file, reason, detail: detail ?? '' }
      if ('reason' in outcome) this.preview.rejected.push(outcome)
      else this.preview.files.push(this.#addTimes(outcome.change))
    }
    const changing = this.preview.files.filter(({ action }) => action !== 'unchanged')
    this.#queue = changing.map(({ file }) => file)
  }

  #addTimes(change: ImportedFileChange): ImportedFileChange {
    if (!change.hasConflict) return change
    const existing = statSync(path.join(this.#context.folder, change.file), {
      throwIfNoEntry: false,
    })
    const importedAt = this.#files.modifiedAt?.get(change.file)
    return {
      ...change,
      ...(existing && { existingAt: existing.mtime.toISOString() }),
      ...(importedAt && { importedAt }),
    }
  }

  /** A file that cannot be written is reported, and the import continues with the next one. */
  async writeBatch(
    onConflict?: ImportConflictChoice,
    choices: Readonly<Record<string, ImportConflictChoice>> = {},
  ): Promise<ImportBatchResult> {
    // The hook sees only the files that the first choice accepts, so the choice cannot change.
    if (this.#hookResult === null) {
      this.#onConflict = onConflict
      this.#choices = choices
    }
    const { flush, afterBatch, folder } = this.#context
    this.#hookResult ??= this.#callHook()
    await this.#hookResult
    const batch = this.#takeBatch()
    for (let count = 0; count < maxFlushes; count++) {
      if (batch.some((file) => hasUnsavedChanges(path.join(folder, file)))) await flush()
    }
    // Nothing is awaited from here on, so no save can come between reading and replacing a file.
    const summary: ImportSummary = { files: [], rejected: [] }
    for (const file of batch) {
      const outcome = this.#kept.get(file) ?? this.#write(file)
      if ('reason' in outcome) summary.rejected.push(outcome)
      else summary.files.push(outcome)
    }
    afterBatch()
    return { ...summary, remaining: this.#queue.length, backupFolder: this.#backupFolder }
  }

  async #callHook(): Promise<void> {
    await this.#context.flush()
    const files = this.preview.files.flatMap(({ file }): ImportedFile | [] => {
      const outcome = this.#plan(file)
      if ('change' in outcome && outcome.change.hasConflict && outcome.content === null) {
        this.#kept.set(file, outcome.change)
        return []
      }
      const existing = 'reason' in outcome ? null : outcome.existing
      return {
        file,
        text: decodeStoredFileText(file, this.#files.get(file)!),
        existingText: existing === null ? null : decodeStoredFileText(file, existing),
      }
    })
    await this.#context.beforeImport(files)
  }

  /** A batch never ends inside a lab or a backup, so a stopped import leaves neither in part. */
  #takeBatch(): string[] {
    const queue = this.#queue
    const getLab = (file = '') => /^(?:labs|bin|workspace|answers|backups)\/[^/]+/.exec(file)?.[0]
    const lastLab = getLab(queue[batchSize - 1])
    let end = batchSize
    while (lastLab !== undefined && getLab(queue[end]) === lastLab) end++
    return queue.splice(0, end)
  }

  #plan(file: string): (FileImportPlan & { readonly existing: Buffer | null }) | SkippedFile {
    const imported = this.#files.get(file)!
    if (imported.length > maxFileBytes) return { file, reason: 'too-large', detail: '' }
    let existing: Buffer | null = null
    try {
      existing = readFileSync(path.join(this.#context.folder, file))
    } catch (error) {
      // A file that cannot be read cannot be backed up, so it must stay.
      if (!isFileNotFoundError(error))
        return { file, reason: 'unreadable', detail: describeFsError(error) }
    }
    const plan = planFileImport(file, imported, existing, this.#choices[file] ?? this.#onConflict)
    return plan === null ? { file, reason: 'malformed', detail: '' } : { ...plan, existing }
  }

  /** Plans the file again, because it can have changed since the preview. */
  #write(file: string): ImportedFileChange | SkippedFile {
    const target = path.join(this.#context.folder, file)
    if (hasUnsavedChanges(target)) {
      return { file, reason: 'write-failed', detail: 'it has changes that are not saved yet' }
    }
    const outcome = this.#plan(file)
    if ('reason' in outcome) return outcome
    const { change, content, existing } = outcome
    if (content === null) return change
    try {
      if (existing !== null) this.#backUp(file, existing)
      this.#writeStartingText(file)
      this.#context.writer.writeNow(target, content)
      if (change.action !== 'merged') restoreTime(target, this.#files.modifiedAt?.get(file))
      return change
    } catch (error) {
      return { file, reason: 'write-failed', detail: describeFsError(error) }
    }
  }

  /**
   * Replaces the starting text of an edit with the imported one, or removes it if there is none.
   */
  #writeStartingText(edit: string): void {
    const file = edit + startingTextSuffix
    if (findDataPathProblem(file) !== null) return
    const target = path.join(this.#context.folder, file)
    if (existsSync(target)) this.#backUp(file, readFileSync(target))
    const imported = this.#files.get(file)
    if (imported === undefined) rmSync(target, { force: true })
    else this.#context.writer.writeNow(target, imported)
  }

  #backUp(file: string, bytes: Buffer): void {
    const { folder, writer } = this.#context
    if (this.#backups === 'next-to-file') {
      writer.writeNow(findBackupPath(path.join(folder, file)), bytes)
      return
    }
    const backupFolder =
      this.#backupFolder ?? findUnusedFilePath(path.join(folder, 'backups/import-'))
    writer.writeNow(path.join(backupFolder, file), bytes)
    this.#backupFolder = backupFolder
  }
}

/** A later import then shows when the work was changed, and not when it was imported. */
function restoreTime(file: string, time: string | undefined): void {
  try {
    if (time !== undefined) utimesSync(file, new Date(), new Date(time))
  } catch {
    // Some file systems refuse this, and the content has been written.
  }
}

/** The files of a lab are always read as UTF-8, and all other files in their own encoding. */
export function decodeStoredFileText(file: string, bytes: Buffer): string {
  if (jsonLinesFiles.includes(file)) return decodeIntactLines(bytes)
  const text = /^(?:labs|bin)\//.test(file) ? null : decodeTextFile(bytes)
  return text ?? bytes.toString()
}
