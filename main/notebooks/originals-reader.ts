/** Reads the text of the learner's files, and decodes only those that have changed. */
import { readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import {
  decodeNotes,
  NotesFileError,
  notebookLimits,
  requireNotesFileSize,
} from '../../app/content/notebook/decode-notes.ts'
import type { VaultSettings } from '../../app/content/notebook/split-sections.ts'
import { describeFsError } from '../storage/fs-errors.ts'
import type { NotesFolder } from './notes-folder.ts'

/** A file without `text` could not be read, and `warning` says why. */
interface OriginalFile {
  readonly text?: string
  readonly warning?: string
  readonly vault?: VaultSettings
}
export type OriginalFiles = ReadonlyMap<string, OriginalFile>

export const listReadableFiles = (
  originals: OriginalFiles,
): { path: string; text: string; vault?: VaultSettings }[] =>
  [...originals].flatMap(([path, { text, vault }]) =>
    text === undefined ? [] : { path, text, vault },
  )

export class OriginalsReader {
  /** The files of the notebook that was read last, by their path, time, and size. */
  #decoded = new Map<string, string>()

  async read({ root, notes, vault }: NotesFolder): Promise<OriginalFiles> {
    const originals = new Map<string, OriginalFile>()
    const decoded = new Map<string, string>()
    let totalBytes = 0
    for (const name of notes) {
      try {
        const location = path.join(root, name)
        const { size, ctimeMs } = await stat(location)
        requireNotesFileSize(name, size)
        totalBytes += size
        const key = `${location} ${ctimeMs} ${size}`
        decoded.set(key, this.#decoded.get(key) ?? decodeNotes(name, await readFile(location)))
        originals.set(name, { text: decoded.get(key), vault })
      } catch (error) {
        const warning =
          error instanceof NotesFileError
            ? error.message
            : `${name} could not be read: ${describeFsError(error)}.`
        originals.set(name, { warning })
      }
      if (totalBytes > notebookLimits.totalMb << 20)
        throw new NotesFileError(
          `${path.basename(root)} has more than ${notebookLimits.totalMb} MB of notes. Open one of its subfolders.`,
        )
    }
    this.#decoded = decoded
    return originals
  }
}
