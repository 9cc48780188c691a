/**
 * A JSON object among the reader's files, read entry by entry. Each change is laid over what the
 * disk has now, so that what somebody else wrote there, by hand or with a later Orrery, stays.
 */
import { copyFileSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { fail } from '../../app/contract/errors.ts'
import type { Json } from '../../app/protocol/schemas.ts'
import type { Writer } from './atomic-writer.ts'
import { decodeLooseJson, isJsonObject } from './damaged-text.ts'
import { isMissing, reasonOf } from './fs-errors.ts'

/** Says something about a file to the reader: a sentence, and what a bug report needs. */
export type Say = (message: string, detail: string) => void

/** Entry → value; undefined removes it. */
export type Changes = Readonly<Record<string, Json | undefined>>

/** One such file. */
export class Entries {
  readonly #file: string
  readonly #writer: Writer
  readonly #say: Say
  #entries: ReadonlyMap<string, Json> = new Map()
  /** Tells whether the disk has another file than the one that was read last. */
  #stamp = ''
  /** Why it can't be read: what is not known is not written over. */
  #barred: string | null = null
  /** Its text says more than the entries do, and is copied before it is replaced. */
  #saysMore = false

  constructor(file: string, writer: Writer, say: Say) {
    this.#file = file
    this.#writer = writer
    this.#say = say
  }

  /** All entries, also those nobody here understands. */
  all(): ReadonlyMap<string, Json> {
    // What is not on the disk yet is newer than what is.
    if (this.#writer.unsaved(this.#file) === undefined) this.#look()
    return this.#entries
  }

  /** Resolves when the changes are on the disk; has them also when it rejects with `storage`. */
  async change(changes: Changes): Promise<void> {
    const entries = new Map(this.all())
    for (const [key, value] of Object.entries(changes)) {
      if (value === undefined) entries.delete(key)
      else entries.set(key, value)
    }
    this.#entries = entries
    if (this.#barred !== null) {
      throw fail('storage', `${this.#name} could not be saved: ${this.#barred}.`, this.#file)
    }
    if (this.#saysMore && this.#copy() === null) {
      const reason = 'it is damaged, and a backup copy could not be written'
      throw fail('storage', `${this.#name} could not be saved: ${reason}.`, this.#file)
    }
    const text = `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`
    await this.#writer.save(this.#file, text)
  }

  get #name(): string {
    return path.basename(this.#file)
  }

  #look(): void {
    const stamp = stampOf(this.#file)
    if (stamp === this.#stamp) return
    this.#stamp = stamp
    this.#entries = new Map()
    this.#barred = null
    this.#saysMore = false
    try {
      this.#read(readFileSync(this.#file))
    } catch (error) {
      if (isMissing(error)) return
      this.#barred = reasonOf(error)
      this.#say(`${this.#name} could not be read: ${this.#barred}.`, this.#file)
    }
  }

  #read(bytes: Buffer): void {
    const { value, lost, isStrict, isText } = decodeLooseJson(bytes)
    const isObject = isJsonObject(value)
    if (isObject) this.#entries = new Map(Object.entries(value))
    this.#saysMore = !isStrict || !isObject || !isText
    if (isObject && lost.length === 0 && isText) return
    const copy = this.#copy()
    const what = isObject
      ? 'is damaged: what can be read of it is taken'
      : 'could not be understood'
    const where = copy === null ? '.' : `; the file as it was is kept as ${copy}.`
    this.#say(`${this.#name} ${what}${where}`, lost.join('\n'))
    // With all of it in the copy, the next start may find a sound file.
    if (copy !== null) this.change({}).catch(() => {})
  }

  /** Answers the copy's name; null where the disk refuses one. */
  #copy(): string | null {
    const stamp = new Date().toISOString().replace(/[:.]/g, '-')
    const name = `${path.basename(this.#file, '.json')}.as-it-was-${stamp}.json`
    try {
      copyFileSync(this.#file, path.join(path.dirname(this.#file), name))
      this.#saysMore = false
      return name
    } catch {
      return null
    }
  }
}

function stampOf(file: string): string {
  try {
    const { mtimeMs, size, ino } = statSync(file)
    return `${mtimeMs} ${size} ${ino}`
  } catch (error) {
    return reasonOf(error)
  }
}
