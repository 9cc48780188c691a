/** Gives a record that shares its file with others the rule that a text file has for conflicts. */
import path from 'node:path'
import type { SavedFile } from '../../app/contract/api.ts'
import { hashVersion } from '../../app/contract/compared-texts.ts'
import type { EmitApiEvent } from '../../app/contract/dispatcher.ts'
import type { AtomicWriter } from './atomic-writer.ts'
import { formatFileNameTimestamp } from './backup-copies.ts'

export interface RecordChange {
  readonly subject: SavedFile
  /** The hash of the version that the edit started from. If it is omitted, nothing is compared. */
  readonly baseHash: string | null | undefined
  /** The stored version and the new one, as texts to compare. Null means that there is none. */
  readonly stored: string | null
  readonly changed: string | null
  /** The stored record, with the structure that it has in its file. */
  readonly record: unknown
}

/** The last save wins, but a version that its author has not seen is kept in a copy. */
export class ConflictCopies {
  readonly #folder: string
  readonly #writer: AtomicWriter
  readonly #broadcast: EmitApiEvent
  #count = 0

  constructor(folder: string, writer: AtomicWriter, broadcast: EmitApiEvent) {
    this.#folder = folder
    this.#writer = writer
    this.#broadcast = broadcast
  }

  /** Call this before the record is replaced. It resolves when a necessary copy is on disk. */
  async keepIfUnseen({ subject, baseHash, stored, changed, record }: RecordChange): Promise<void> {
    const isCompared = baseHash !== undefined && stored !== null && stored !== changed
    if (isCompared && hashVersion(stored) !== baseHash) await this.keep(subject, record)
  }

  keep(subject: SavedFile, record: unknown): Promise<void> {
    const time = `${formatFileNameTimestamp(new Date())}-${++this.#count}`
    const copy = path.join(this.#folder, `${subject.file}.as-it-was-${time}`)
    const indent = subject.file.endsWith('.jsonl') ? 0 : 2
    this.#broadcast('fileConflict', { ...subject, copy })
    return this.#writer.save(copy, `${JSON.stringify(record, null, indent)}\n`)
  }
}
