/** Files of one entry a line, as JSON, the oldest first: `reviews.jsonl`, `cards.jsonl`. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { fail } from '../../app/contract/errors.ts'
import { Writer } from './atomic-writer.ts'
import { backUpFile } from './backup-copies.ts'
import { decodeLines } from './damaged-text.ts'
import { isMissing, reasonOf } from './fs-errors.ts'
import type { Say } from './json-file.ts'

/** What the entries of a file are. */
export interface Entry<Value> {
  /** In a sentence: `What you said to cards`. */
  readonly called: string
  isValid(value: unknown): value is Value
}

/** Such a file, read anew for each question: it is the reader's. */
export class Lines<Value extends object> {
  readonly #file: string
  readonly #entry: Entry<Value>
  readonly #writer: Writer
  readonly #say: Say
  /** The numbers of the lines that the last read could not decode. */
  #damagedLines: readonly number[] = []

  constructor(file: string, entry: Entry<Value>, writer = new Writer(), say: Say = () => {}) {
    this.#say = say
    this.#file = file
    this.#entry = entry
    this.#writer = writer
  }

  /** All entries. Lines that Orrery does not understand stay, and count for nothing. */
  all(): Value[] {
    return this.#lines().flatMap((line) => this.#entryIn(line) ?? [])
  }

  /** Adds one; resolves when it is on the disk. */
  add(value: Value): Promise<void> {
    return this.#save([...this.#lines(), JSON.stringify(value)])
  }

  /** Puts one in the place of the entry that is meant, else at the end. */
  put(value: Value, isMeant: (value: Value) => boolean): Promise<void> {
    const lines = this.#lines()
    const at = this.#lastOf(lines, isMeant)
    lines.splice(at < 0 ? lines.length : at, 1, JSON.stringify(value))
    return this.#save(lines)
  }

  /**
   * Adds one in place of the entry that is meant. Beyond the bounds the oldest entries go, but
   * never the new one.
   */
  addLast(
    value: Value,
    isMeant: (value: Value) => boolean,
    most: { readonly entries: number; readonly characters: number },
  ): Promise<void> {
    const old = this.#lines()
    const before = this.#lastOf(old, isMeant)
    const lines = old.filter((_, at) => at !== before)
    const isEntry = lines.map((line) => this.#entryIn(line) !== null)
    const last = JSON.stringify(value)
    let entries = 1 + isEntry.filter(Boolean).length
    let characters = lines.reduce((sum, { length }) => sum + length, last.length)
    const kept = lines.filter((line, at) => {
      const isWithin = entries <= most.entries && characters <= most.characters
      if (isWithin || !isEntry[at]) return true
      entries -= 1
      characters -= line.length
      return false
    })
    return this.#save([...kept, last])
  }

  /** Takes the last one away that is meant, and answers it. */
  async remove(isMeant: (value: Value) => boolean = () => true): Promise<Value | null> {
    const lines = this.#lines()
    const at = this.#lastOf(lines, isMeant)
    if (at < 0) return null
    const [line] = lines.splice(at, 1)
    await this.#save(lines)
    return this.#entryIn(line!)
  }

  /** Resolves when everything is on the disk. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }

  /** Puts everything on the disk before it returns. */
  flushNow(): void {
    this.#writer.flushNow()
  }

  #lines(): string[] {
    const unsaved = this.#writer.unsaved(this.#file)
    return unsaved?.split('\n').filter((line) => line !== '') ?? this.#readFromDisk()
  }

  #lastOf(lines: readonly string[], isMeant: (value: Value) => boolean): number {
    return lines.findLastIndex((line) => {
      const value = this.#entryIn(line)
      return value !== null && isMeant(value)
    })
  }

  #entryIn(line: string): Value | null {
    try {
      const value: unknown = JSON.parse(line)
      return this.#entry.isValid(value) ? value : null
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
      this.#say(`The damaged ${name} was backed up as ${path.basename(copy)}.`, copy)
    } catch (error) {
      const reason = `it is damaged, and a backup copy could not be written (${reasonOf(error)})`
      throw fail('storage', `${name} could not be saved: ${reason}.`, this.#file)
    }
  }

  /** Throws if the file exists but cannot be opened, so that it is never overwritten. */
  #readFromDisk(): string[] {
    let bytes = Buffer.alloc(0)
    try {
      bytes = readFileSync(this.#file)
    } catch (error) {
      if (!isMissing(error)) {
        const message = `${this.#entry.called} can’t be read: ${reasonOf(error)}.`
        throw fail('storage', message, this.#file)
      }
    }
    const lines = decodeLines(bytes)
    const damaged = lines.filter(({ isDamaged }) => isDamaged).map(({ number }) => number)
    if (damaged.length > 0 && String(damaged) !== String(this.#damagedLines)) {
      const where = `line ${damaged[0]} of ${path.basename(this.#file)}`
      const total = damaged.length > 1 ? ` The file has ${damaged.length} such lines.` : ''
      this.#say(`Orrery skipped ${where} because it is not valid text.${total}`, this.#file)
    }
    this.#damagedLines = damaged
    return lines.filter(({ isDamaged }) => !isDamaged).map(({ text }) => text)
  }
}
