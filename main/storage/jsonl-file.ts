/**
 * Stores JSON Lines files such as `reviews.jsonl` and `cards.jsonl`, with the oldest entry first.
 */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { isUnmarkedUtf16, TextEncodingError } from '../../app/analysis/formats/decode-text.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import { AtomicWriter, type PreparedWrite } from './atomic-writer.ts'
import { backUpDamagedFile, findBackupPath } from './backup-copies.ts'
import {
  type DecodedLine,
  decodeFileLines,
  encodeFileLines,
  isUnfinishedObject,
} from './decode-damaged-files.ts'
import type { JsonLinesEntryType } from './entry-types.ts'
import { getFileStamp } from './file-stamp.ts'
import { describeFsError, isFileNotFoundError } from './fs-errors.ts'
import type { NotifyUser } from './json-file.ts'

interface Line<Value> {
  readonly text: string
  /** Null if this version does not recognize the line. */
  readonly value: Value | null
}

/** A valid entry and the length of its line. */
export interface SizedEntry<Value> {
  readonly value: Value
  readonly characters: number
}

/** A change that is not on disk yet. It is applied again if another program changes the file. */
interface Change {
  apply(): void
  /** Set if appending this line stores the change. */
  readonly line?: string
}

/** A smaller file is always replaced, which is atomic and takes about as long as an append. */
const minAppendBytes = 64 << 10

const joinLines = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('')

export class JsonLinesFile<Value extends object> {
  readonly #file: string
  readonly #entryType: JsonLinesEntryType<Value>
  readonly #writer: AtomicWriter
  readonly #notify: NotifyUser
  readonly #lines = new Map<string | symbol, Line<Value>>()
  readonly #changes = new Set<Change>()
  #stamp = ''
  #readError: string | null = null
  #isWriting = false
  /** The size of the file, or 0 if the next write must replace it. */
  #appendAt = 0
  #overriddenBytes = 0
  /** True if the file has lines that are not text, which the next write drops. */
  #needsBackup = false
  /** The remains of interrupted appends, which the next write moves to a separate file. */
  #unfinished: DecodedLine[] = []
  #lastNotice = ''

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

  /** Returns the valid entries, which the caller must not modify. Other lines are reported. */
  all(): Value[] {
    this.#requireReadable()
    return Array.from(this.#lines.values(), ({ value }) => value).filter((value) => value !== null)
  }

  /** Returns the entry with a key, or null if there is none or the file cannot be read. */
  find(key: string): Value | null {
    this.#reloadIfChanged()
    return this.#lines.get(key)?.value ?? null
  }

  /** Resolves when the entry is on disk. On average, the cost is independent of the file's size. */
  add(value: Value): Promise<void> {
    const line = JSON.stringify(value)
    return this.#save({ apply: () => this.#setLine(line), line })
  }

  /** Replaces the last matching entry, or appends the entry if none matches. */
  put(value: Value, matches: (value: Value) => boolean): Promise<void> {
    return this.#save({
      apply: () => this.#setLine(JSON.stringify(value), this.#findLast(matches)?.[0]),
    })
  }

  /**
   * Appends an entry and removes the last matching one. `selectEvicted` then receives all entries,
   * with the new one last, and returns those to remove.
   */
  appendBounded(
    value: Value,
    matches: (value: Value) => boolean,
    selectEvicted: (entries: readonly SizedEntry<Value>[]) => readonly SizedEntry<Value>[],
  ): Promise<void> {
    const last = JSON.stringify(value)
    const apply = (): void => {
      this.#deleteLast(matches)
      this.#setLine(last)
      const keys = new Map<SizedEntry<Value>, string | symbol>()
      for (const [key, line] of this.#lines)
        if (line.value !== null) keys.set({ value: line.value, characters: line.text.length }, key)
      for (const entry of selectEvicted([...keys.keys()])) this.#lines.delete(keys.get(entry)!)
    }
    return this.#save({ apply })
  }

  /** Removes and returns the last matching entry. */
  async remove(matches: (value: Value) => boolean): Promise<Value | null> {
    this.#requireReadable()
    const removed = this.#findLast(matches)?.[1]
    if (removed === undefined) return null
    await this.#save({ apply: () => this.#deleteLast((_, text) => text === removed.text) })
    return removed.value
  }

  /** Rewrites the file without the matching lines, whether or not they are valid entries. */
  removeLines(matches: (line: string) => boolean): Promise<void> {
    const apply = (): void => {
      for (const [key, { text }] of this.#lines) if (matches(text)) this.#lines.delete(key)
    }
    return this.#save({ apply })
  }

  /** Resolves when every pending write has completed or failed. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** Writes all pending changes synchronously. */
  flushNow(): void {
    this.#writer.flushNow()
  }

  #findLast(matches: (value: Value, text: string) => boolean) {
    return [...this.#lines].findLast(([, { value, text }]) => value && matches(value, text))
  }

  #deleteLast(matches: (value: Value, text: string) => boolean): void {
    const found = this.#findLast(matches)
    if (found) this.#lines.delete(found[0])
  }

  /** Returns whether the line is a valid entry. */
  #setLine(text: string, replacedKey?: string | symbol): boolean {
    const value = this.#parseEntry(text)
    const key = (value && this.#entryType.getKey?.(value)) ?? replacedKey ?? Symbol()
    this.#overriddenBytes += Buffer.byteLength(this.#lines.get(key)?.text ?? '')
    this.#lines.set(key, { text, value })
    return value !== null
  }

  #parseEntry(line: string): Value | null {
    try {
      const value: unknown = JSON.parse(line)
      return this.#entryType.isValid(value) ? value : null
    } catch {
      return null
    }
  }

  #format(): string {
    return joinLines([...this.#lines.values()].map(({ text }) => text))
  }

  #save(change: Change): Promise<void> {
    this.#reloadIfChanged()
    change.apply()
    this.#changes.add(change)
    return this.#scheduleWrite()
  }

  #scheduleWrite(): Promise<void> {
    return this.#writer.save(this.#file, {
      read: () => this.#format(),
      prepare: () => this.#prepareWrite(),
    })
  }

  #prepareWrite(): PreparedWrite {
    this.#reloadIfChanged()
    if (this.#readError !== null) throw new Error(this.#readError)
    if (this.#needsBackup) backUpDamagedFile(this.#file, this.#notify)
    this.#needsBackup = false
    if (this.#unfinished.length > 0)
      this.#writer.writeNow(findBackupPath(this.#file), encodeFileLines(this.#unfinished))
    this.#unfinished = []
    const changes = [...this.#changes]
    const added = changes.flatMap(({ line }) => line ?? [])
    // The file is compacted when half of it is overridden.
    const appends =
      added.length === changes.length &&
      this.#appendAt >= Math.max(minAppendBytes, 2 * this.#overriddenBytes)
    const text = appends ? joinLines(added) : this.#format()
    const offset = appends ? this.#appendAt : 0
    if (!appends) this.#overriddenBytes = 0
    this.#appendAt = 0
    this.#isWriting = true
    const onSettled = (isWritten: boolean): void => {
      this.#isWriting = false
      this.#stamp = getFileStamp(this.#file)
      if (!isWritten) return
      this.#appendAt = offset + Buffer.byteLength(text)
      for (const change of changes) this.#changes.delete(change)
    }
    return { text, onSettled, ...(appends && { appendAt: offset }) }
  }

  #requireReadable(): void {
    this.#reloadIfChanged()
    if (this.#readError === null) return
    const message = `${this.#entryType.label} could not be read: ${this.#readError}.`
    throw createOrreryError('storage', message, this.#file)
  }

  #reloadIfChanged(): void {
    const stamp = getFileStamp(this.#file)
    if (this.#isWriting || (stamp === this.#stamp && this.#readError === null)) return
    this.#stamp = stamp
    this.#readError = null
    let bytes = Buffer.alloc(0)
    try {
      const content = readFileSync(this.#file)
      if (isUnmarkedUtf16(content)) throw new TextEncodingError('it', content)
      bytes = content
    } catch (error) {
      if (!isFileNotFoundError(error)) this.#readError = describeFsError(error)
    }
    this.#lines.clear()
    this.#overriddenBytes = 0
    const skipped: DecodedLine[] = []
    const lines = decodeFileLines(bytes)
    // Only a large file is appended to, and version 0.7.0 wrote further lines after the remains.
    const canBeInterrupted = (line: DecodedLine): boolean =>
      bytes.length >= minAppendBytes ||
      (line === lines.at(-1) && !line.isDamaged && bytes.at(-1) !== 0x0a)
    this.#unfinished = []
    for (const line of lines) {
      const key = Symbol()
      if (!line.isDamaged && this.#setLine(line.text, key)) continue
      if (canBeInterrupted(line) && isUnfinishedObject(line.text)) {
        this.#lines.delete(key)
        this.#unfinished.push(line)
      } else skipped.push(line)
    }
    this.#needsBackup = skipped.some(({ isDamaged }) => isDamaged)
    // A file in UTF-16 contains NUL bytes.
    const canAppend = !this.#needsBackup && bytes.at(-1) === 0x0a && !bytes.includes(0)
    this.#appendAt = canAppend && this.#unfinished.length === 0 ? bytes.length : 0
    for (const change of this.#changes) change.apply()
    // The writer retries a failed write by itself.
    if (this.#unfinished.length > 0) this.#scheduleWrite().catch(() => {})
    const name = path.basename(this.#file)
    const interruption = `A save to ${name} was interrupted. Orrery keeps the complete lines, and moves the unfinished one to a backup in the same folder.`
    const notice =
      `${this.#unfinished.length > 0 ? interruption : ''} ${describeSkippedLines(name, skipped)}`.trim()
    if (notice !== '' && notice !== this.#lastNotice) this.#notify(notice, this.#file)
    this.#lastNotice = notice
  }
}

function describeSkippedLines(name: string, [first, ...others]: readonly DecodedLine[]): string {
  if (first === undefined) return ''
  const reason = first.isDamaged
    ? 'it is not valid UTF-8. If you edited the file, save it as UTF-8.'
    : 'it is damaged or from a newer version. The line stays in the file until you correct or delete it.'
  const total = others.length > 0 ? ` In all, ${others.length + 1} lines were skipped.` : ''
  return `Orrery skipped line ${first.number} of ${name} because ${reason}${total}`
}
