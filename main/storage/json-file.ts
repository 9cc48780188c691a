/**
 * Stores a JSON object in the data folder. Each change is merged into the current file, which
 * preserves entries that were written by hand or by a later version of Orrery.
 */
import { copyFileSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { TextEncodingError } from '../../app/analysis/formats/decode-text.ts'
import type { Json } from '../../app/model/protocol/input-schemas.ts'
import type { AtomicWriter, PreparedWrite } from './atomic-writer.ts'
import { decodeLooseJson, isJsonObject } from './decode-damaged-files.ts'
import { getFileStamp } from './file-stamp.ts'
import { describeFsError, isFileNotFoundError } from './fs-errors.ts'
import { mergeJsonObjects } from './merge-imported-files.ts'

/** Shows the user a message about a file, with details for a bug report. */
export type NotifyUser = (message: string, detail: string) => void

/** New values by key. An undefined value removes the key. */
export type JsonFileChanges = Readonly<Record<string, Json | undefined>>

export class JsonObjectFile {
  readonly #file: string
  readonly #writer: AtomicWriter
  readonly #notify: NotifyUser
  readonly #isValid: (value: Json) => boolean
  #isWriting = false
  #entries: ReadonlyMap<string, Json> = new Map()
  /** Identifies the last version that was read, in order to detect changes on disk. */
  #stamp = ''
  /** The reason that the file cannot be read. An unreadable file is never overwritten. */
  #readError: string | null = null
  /**
   * True if rewriting the entries would lose part of the file, which must then be backed up first.
   */
  #needsBackup = false

  /** An entry that fails `isValid` is reported, and the file is copied before its next change. */
  constructor(
    file: string,
    writer: AtomicWriter,
    notify: NotifyUser,
    isValid: (value: Json) => boolean = () => true,
  ) {
    this.#isValid = isValid
    this.#file = file
    this.#writer = writer
    this.#notify = notify
  }

  /** Returns all entries, including those that this version does not recognize. */
  all(): ReadonlyMap<string, Json> {
    // Unsaved changes are newer than the file on disk.
    if (!this.#writer.unsavedFiles().includes(this.#file)) this.#reloadIfChanged()
    return this.#entries
  }

  /**
   * Resolves when the changes are on disk. They still apply in memory if it rejects with `storage`.
   */
  async change(changes: JsonFileChanges): Promise<void> {
    const entries = new Map(this.all())
    for (const [key, value] of Object.entries(changes)) {
      if (value === undefined) entries.delete(key)
      else entries.set(key, value)
    }
    this.#entries = entries
    await this.#writer.save(this.#file, {
      read: () => this.#format(),
      prepare: () => this.#prepareWrite(),
    })
  }

  #format(): string {
    return `${JSON.stringify(Object.fromEntries(this.#entries), null, 2)}\n`
  }

  #prepareWrite(): PreparedWrite {
    const unsaved = this.#entries
    if (!this.#isWriting) this.#reloadIfChanged()
    if (this.#entries !== unsaved) {
      // The file has changed, or has become readable, while the write was pending.
      this.#needsBackup ||= this.#entries.size > 0
      const stored = Object.fromEntries(this.#entries)
      const merged = mergeJsonObjects(this.#name, stored, Object.fromEntries(unsaved), 'replace')
      this.#entries = new Map(Object.entries(merged))
    }
    if (this.#readError !== null) throw new Error(this.#readError)
    if (this.#needsBackup && this.#backUp() === null)
      throw new Error('the existing file could not be backed up')
    this.#isWriting = true
    const onSettled = (): void => {
      this.#isWriting = false
      this.#stamp = getFileStamp(this.#file)
    }
    return { text: this.#format(), onSettled }
  }

  get #name(): string {
    return path.basename(this.#file)
  }

  #reloadIfChanged(): void {
    const stamp = getFileStamp(this.#file)
    const previousError = this.#readError
    if (stamp === this.#stamp && previousError === null) return
    this.#stamp = stamp
    this.#entries = new Map()
    this.#readError = null
    this.#needsBackup = false
    try {
      this.#read(readFileSync(this.#file))
    } catch (error) {
      if (isFileNotFoundError(error)) return
      this.#readError = describeFsError(error)
      if (this.#readError !== previousError)
        this.#notify(`${this.#name} could not be read: ${this.#readError}.`, this.#file)
    }
  }

  #read(bytes: Buffer): void {
    const { value, lost, isStrict, hasWrongEncoding } = decodeLooseJson(bytes)
    if (hasWrongEncoding) throw new TextEncodingError('it', bytes)
    const isObject = isJsonObject(value)
    if (isObject) this.#entries = new Map(Object.entries(value))
    const skipped = [...this.#entries].flatMap(([key, entry]) => (this.#isValid(entry) ? [] : key))
    if (skipped.length > 0) {
      const problem = `Orrery cannot read all of ${skipped.join(', ')} in ${this.#name}`
      this.#notify(`${problem}. It backs up the file before the next change.`, this.#file)
    }
    this.#needsBackup = !isStrict || !isObject || skipped.length > 0
    if (isObject && lost.length === 0) return
    const copy = this.#backUp()
    const problem = isObject
      ? 'is damaged, so only its readable entries were loaded'
      : 'could not be parsed'
    const backupNote = copy === null ? '.' : `. The original file was backed up as ${copy}.`
    this.#notify(`${this.#name} ${problem}${backupNote}`, lost.join('\n'))
    // The backup has the original content, so the file can be rewritten as valid JSON.
    if (copy !== null) this.change({}).catch(() => {})
  }

  /** Returns the name of the backup, or null if it could not be written. */
  #backUp(): string | null {
    const stamp = new Date().toISOString().replace(/[:.]/g, '-')
    const name = `${path.basename(this.#file, '.json')}.as-it-was-${stamp}.json`
    try {
      copyFileSync(this.#file, path.join(path.dirname(this.#file), name))
      this.#needsBackup = false
      return name
    } catch {
      return null
    }
  }
}
