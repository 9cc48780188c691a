/**
 * Stores JSON Lines files such as `reviews.jsonl` and `cards.jsonl`, with the oldest entry first.
 */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { createOrreryError } from '../../app/contract/errors.ts'
import { AtomicWriter } from './atomic-writer.ts'
import { backUpFile } from './backup-copies.ts'
import { decodeFileLines } from './decode-damaged-files.ts'
import { describeFsError, isFileNotFoundError } from './fs-errors.ts'
import type { NotifyUser } from './json-file.ts'

export interface JsonLinesEntryType<Value> {
  /** The name of the file's contents in error messages, such as `Your card reviews`. */
  readonly label: string
  isValid(value: unknown): value is Value
}

/** The file is read again for every operation because the user may edit it. */
export class JsonLinesFile<Value extends object> {
  readonly #file: string
  readonly #entryType: JsonLinesEntryType<Value>
  readonly #writer: AtomicWriter
  readonly #notify: NotifyUser
  /** The numbers of the lines that the last read could not decode. */
  #damagedLines: readonly number[] = []

  constructor(
    file: string,
    entryType: JsonLinesEntryType<Value>,
    writer = new AtomicWriter(),
    notify: NotifyUser = () => {},
  ) {
    this.#notify = notify
    this.#file = file
    this.#entryType = entryType
    this.#writer = writer
  }

  /** Returns the valid entries. Unrecognized lines are ignored but preserved. */
  all(): Value[] {
    return this.#readLines().flatMap((line) => this.#parseEntry(line) ?? [])
  }

  /** Appends an entry and resolves when it is on disk. */
  add(value: Value): Promise<void> {
    return this.#save([...this.#readLines(), JSON.stringify(value)])
  }

  /** Replaces the last matching entry, or appends the entry if none matches. */
  put(value: Value, matches: (value: Value) => boolean): Promise<void> {
    const lines = this.#readLines()
    const index = this.#findLastIndex(lines, matches)
    lines.splice(index < 0 ? lines.length : index, 1, JSON.stringify(value))
    return this.#save(lines)
  }

  /**
   * Appends an entry and removes the last matching one. If a limit is exceeded, the oldest entries
   * are evicted, but never the new one.
   */
  appendBounded(
    value: Value,
    matches: (value: Value) => boolean,
    limits: { readonly entries: number; readonly characters: number },
  ): Promise<void> {
    const old = this.#readLines()
    const matchIndex = this.#findLastIndex(old, matches)
    const lines = old.filter((_, index) => index !== matchIndex)
    const isEntry = lines.map((line) => this.#parseEntry(line) !== null)
    const last = JSON.stringify(value)
    let entries = 1 + isEntry.filter(Boolean).length
    let characters = lines.reduce((sum, { length }) => sum + length, last.length)
    const retained = lines.filter((line, index) => {
      const isWithin = entries <= limits.entries && characters <= limits.characters
      if (isWithin || !isEntry[index]) return true
      entries -= 1
      characters -= line.length
      return false
    })
    return this.#save([...retained, last])
  }

  /** Removes and returns the last matching entry. */
  async remove(matches: (value: Value) => boolean = () => true): Promise<Value | null> {
    const lines = this.#readLines()
    const index = this.#findLastIndex(lines, matches)
    if (index < 0) return null
    const [line] = lines.splice(index, 1)
    await this.#save(lines)
    return this.#parseEntry(line!)
  }

  /** Resolves when every pending write has completed or failed. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** Writes all pending changes synchronously. */
  flushNow(): void {
    this.#writer.flushNow()
  }

  #readLines(): string[] {
    const unsaved = this.#writer.unsaved(this.#file)
    return unsaved?.split('\n').filter((line) => line !== '') ?? this.#readFromDisk()
  }

  #findLastIndex(lines: readonly string[], matches: (value: Value) => boolean): number {
    return lines.findLastIndex((line) => {
      const value = this.#parseEntry(line)
      return value !== null && matches(value)
    })
  }

  #parseEntry(line: string): Value | null {
    try {
      const value: unknown = JSON.parse(line)
      return this.#entryType.isValid(value) ? value : null
    } catch {
      return null
    }
  }

  /** The new content lacks the damaged lines, so the file is copied first. */
  async #save(lines: readonly string[]): Promise<void> {
    if (this.#damagedLines.length > 0) this.#backUp()
    await this.#writer.save(this.#file, lines.map((line) => `${line}\n`).join(''))
  }

  #backUp(): void {
    const name = path.basename(this.#file)
    try {
      const copy = backUpFile(this.#file)
      this.#damagedLines = []
      this.#notify(`The damaged ${name} was backed up as ${path.basename(copy)}.`, copy)
    } catch (error) {
      const reason = `it is damaged, and a backup copy could not be written (${describeFsError(error)})`
      throw createOrreryError('storage', `${name} could not be saved: ${reason}.`, this.#file)
    }
  }

  /** Throws if the file exists but cannot be opened, so that it is never overwritten. */
  #readFromDisk(): string[] {
    let bytes = Buffer.alloc(0)
    try {
      bytes = readFileSync(this.#file)
    } catch (error) {
      if (!isFileNotFoundError(error)) {
        const message = `${this.#entryType.label} could not be read: ${describeFsError(error)}.`
        throw createOrreryError('storage', message, this.#file)
      }
    }
    const lines = decodeFileLines(bytes)
    const damaged = lines.filter(({ isDamaged }) => isDamaged).map(({ number }) => number)
    if (damaged.length > 0 && String(damaged) !== String(this.#damagedLines)) {
      const where = `line ${damaged[0]} of ${path.basename(this.#file)}`
      const total = damaged.length > 1 ? ` The file has ${damaged.length} such lines.` : ''
      this.#notify(`Orrery skipped ${where} because it is not valid text.${total}`, this.#file)
    }
    this.#damagedLines = damaged
    return lines.filter(({ isDamaged }) => !isDamaged).map(({ text }) => text)
  }
}
