/** Gives a record that shares its file with others the rules that a text file has. */
import path from 'node:path'
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import type { FileSavedEvent } from '../../app/contract/api.ts'
import type { EmitApiEvent } from '../../app/contract/dispatcher.ts'
import type { AtomicWriter } from './atomic-writer.ts'
import { formatFileNameTimestamp } from './backup-copies.ts'

export interface RecordChange {
  readonly subject: FileSavedEvent
  /** The hash of the version that the edit started from. If it is omitted, nothing is compared. */
  readonly baseHash: string | null | undefined
  /** The stored version and the new one, as texts to compare. Null means that there is none. */
  readonly stored: string | null
  readonly changed: string | null
  /** Returns the stored record in the format of its file. */
  formatStored(): string
  write(): Promise<void>
}

export type SaveRecord = (change: RecordChange) => Promise<void>

/** The last save wins, but a version that its author has not seen is kept in a copy. */
export function createRecordSaver(
  folder: string,
  writer: AtomicWriter,
  broadcast: EmitApiEvent,
): SaveRecord {
  let conflicts = 0
  return async ({ subject, baseHash, stored, changed, formatStored, write }) => {
    const writes: Promise<void>[] = []
    const isCompared = baseHash !== undefined && stored !== null && stored !== changed
    if (isCompared && hashText(stored) !== baseHash) {
      const time = `${formatFileNameTimestamp(new Date())}-${++conflicts}`
      const copy = path.join(folder, `${subject.file}.as-it-was-${time}`)
      writes.push(writer.save(copy, formatStored()))
      broadcast('fileConflict', { ...subject, copy })
    }
    await Promise.all([...writes, write()])
    broadcast('fileSaved', subject)
  }
}
