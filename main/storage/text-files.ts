/** Text files that the reader writes here or in any editor: read in the form they were saved in. */
import { mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { fail } from '../../app/contract/errors.ts'
import { textOfFile } from '../../app/formats/decode-text.ts'
import { hashText } from '../../app/formats/text-hash.ts'
import type { Writer } from './atomic-writer.ts'
import { isMissing, reasonOf } from './fs-errors.ts'
import type { Say } from './json-file.ts'

/** How a save deals with a version of the file that its author has not seen. */
export interface SaveOptions {
  /**
   * The hash of the text that the edit started from, or null if the file did not exist. If it is
   * omitted, the save replaces whatever the file contains at the time of the call.
   */
  readonly baseHash?: string | null | undefined
  /** The path of a copy, without its time stamp. The default is the path of the file. */
  readonly copyPrefix?: string
  /** Receives the path of the copy in which another version was kept. */
  readonly onConflict: (copy: string) => void
}

interface Version {
  readonly hash: string
  readonly content: string | Buffer
}

/** The reader's text files. */
export class Texts {
  readonly #writer: Writer
  readonly #say: Say
  /** Files that are there and could not be read: what is not known is not written over. */
  readonly #unread = new Set<string>()
  /** For each file with a pending write, the hashes of the versions that the write may replace. */
  readonly #replaceable = new Map<string, readonly (string | undefined)[]>()

  constructor(writer: Writer, say: Say) {
    this.#writer = writer
    this.#say = say
  }

  /** What was last saved, whether the disk has it yet or not; null where nothing can be read. */
  async read(file: string): Promise<string | null> {
    const unsaved = this.#writer.unsaved(file)
    if (unsaved !== undefined) return unsaved
    let reason = 'it is no text in UTF-8 or UTF-16; save it as UTF-8'
    try {
      const text = textOfFile(await readFile(file))
      if (text !== null) {
        this.#unread.delete(file)
        return text
      }
    } catch (error) {
      if (isMissing(error)) return null
      reason = reasonOf(error)
    }
    this.#unread.add(file)
    this.#say(`${path.basename(file)} could not be read and is left as it is: ${reason}.`, file)
    return null
  }

  /**
   * Saves a text, or removes the file for null, and resolves when the change is on disk. The last
   * save wins, but any version that its author has not seen is first kept in a copy.
   */
  async save(file: string, text: string | null, options: SaveOptions): Promise<void> {
    if (this.#unread.has(file)) this.#setAside(file)
    const pending = this.#writer.unsaved(file)
    const current = pending === undefined ? this.#readVersion(file) : versionOf(pending)
    const { baseHash = current?.hash } = options
    if (current !== null && current.hash !== baseHash && current.hash !== versionOf(text)?.hash) {
      try {
        keepCopy(file, current, options)
      } catch (error) {
        const reason = `it was changed elsewhere, and that version could not be copied: ${reasonOf(error)}`
        throw fail('storage', `${path.basename(file)} could not be saved: ${reason}.`, file)
      }
    }
    if (pending === undefined) this.#replaceable.set(file, [current?.hash])
    await this.#writer.save(file, text, (written) => this.#beforeReplace(file, written, options))
  }

  /** The writer delays each write, and an external editor can change the file during the delay. */
  #beforeReplace(file: string, text: string | null, options: SaveOptions): void {
    const onDisk = this.#readVersion(file)
    const hash = versionOf(text)?.hash
    const replaceable = [...(this.#replaceable.get(file) ?? []), hash]
    if (onDisk !== null && !replaceable.includes(onDisk.hash)) keepCopy(file, onDisk, options)
    // The write can still fail, so the next attempt may find either version.
    this.#replaceable.set(file, [onDisk?.hash, hash])
  }

  /** Reads synchronously, so that no other save can come between the check and its write. */
  #readVersion(file: string): Version | null {
    try {
      const content = readFileSync(file)
      return { content, hash: hashText(textOfFile(content) ?? content.toString('utf8')) }
    } catch {
      if (isFile(file)) this.#setAside(file)
      return null
    }
  }

  #setAside(file: string): void {
    const name = path.basename(file)
    const aside = copyNameOf(name)
    try {
      renameSync(file, path.join(path.dirname(file), aside))
      this.#say(`The ${name} that could not be read is kept as ${aside}.`, file)
    } catch (error) {
      const reason = `it is there, can’t be read, and can’t be moved: ${reasonOf(error)}`
      if (!isMissing(error)) throw fail('storage', `${name} could not be saved: ${reason}.`, file)
    }
    this.#unread.delete(file)
  }
}

function versionOf(text: string | null): Version | null {
  return text === null ? null : { content: text, hash: hashText(text) }
}

function isFile(file: string): boolean {
  try {
    return statSync(file).isFile()
  } catch {
    return false
  }
}

function copyNameOf(name: string): string {
  return `${name}.as-it-was-${new Date().toISOString().replace(/[:.]/g, '-')}`
}

function keepCopy(file: string, { content }: Version, options: SaveOptions): void {
  const name = copyNameOf(options.copyPrefix ?? file)
  let copy = name
  for (let number = 2; isFile(copy); number++) copy = `${name}-${number}`
  mkdirSync(path.dirname(copy), { recursive: true, mode: 0o700 })
  writeFileSync(copy, content, { flag: 'wx', mode: 0o600, flush: true })
  options.onConflict(copy)
}
