/**
 * Reads and saves text files that the user edits in Orrery or another editor, in UTF-8 or UTF-16.
 */
import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import {
  decodeTextFile,
  readUserText,
  TextEncodingError,
} from '../../app/analysis/formats/decode-text.ts'
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import { renameWithRetriesSync } from '../../workers/retry-rename.ts'
import type { AtomicWriter } from './atomic-writer.ts'
import { describeFsError, isFileNotFoundError } from './fs-errors.ts'
import type { NotifyUser } from './json-file.ts'

/** How a save deals with a version of the file that its author has not seen. */
export interface TextFileSaveOptions {
  /**
   * The hash of the text that the edit started from, or null if the file did not exist. If it is
   * omitted, the save replaces whatever the file contains at the time of the call.
   */
  readonly baseHash?: string | null | undefined
  /** The path of a copy, without its time stamp. The default is the path of the file. */
  readonly copyPrefix?: string
  /** Keeps the other version in another place than a copy, and returns that path or null. */
  readonly keepElsewhere?: (text: string) => string | null
  /** Receives the path of the copy in which another version was kept. */
  readonly onConflict: (copy: string) => void
}

interface Version {
  readonly hash: string
  readonly content: string | Buffer
}

export class TextFileStore {
  readonly #writer: AtomicWriter
  readonly #notify: NotifyUser
  /** Files that exist but could not be read. They are renamed instead of overwritten. */
  readonly #unreadable = new Set<string>()
  /** For each file with a pending write, the hashes of the versions that the write may replace. */
  readonly #replaceable = new Map<string, readonly (string | undefined)[]>()

  constructor(writer: AtomicWriter, notify: NotifyUser) {
    this.#writer = writer
    this.#notify = notify
  }

  /** Returns the latest text, including unsaved changes, or null if the file cannot be read. */
  async read(file: string): Promise<string | null> {
    const unsaved = this.#writer.unsaved(file)
    if (unsaved !== undefined) return unsaved
    const name = path.basename(file)
    try {
      const text = readUserText(name, await readFile(file))
      this.#unreadable.delete(file)
      return text
    } catch (error) {
      if (isFileNotFoundError(error)) return null
      this.#unreadable.add(file)
      const message =
        error instanceof TextEncodingError
          ? `${error.message} The file was left unchanged, and what you see and run does not include it.`
          : `${name} could not be read and was left unchanged: ${describeFsError(error)}.`
      this.#notify(message, file)
      return null
    }
  }

  /**
   * Saves a text, or removes the file for null, and resolves when the change is on disk. The last
   * save wins, but any version that its author has not seen is first kept in a copy.
   */
  async save(file: string, text: string | null, options: TextFileSaveOptions): Promise<void> {
    try {
      this.#keepUnseenVersion(file, text, options)
    } catch {
      // The write now has to copy whatever it finds, and it stays pending until it can.
      this.#replaceable.set(file, [])
    }
    await this.#writer.save(file, text, (written) => this.#beforeReplace(file, written, options))
  }

  #keepUnseenVersion(file: string, text: string | null, options: TextFileSaveOptions): void {
    if (this.#unreadable.has(file)) this.#moveToBackup(file)
    const pending = this.#writer.unsaved(file)
    const current = pending === undefined ? this.#readVersion(file) : createVersion(pending)
    const { baseHash = current?.hash } = options
    if (
      current !== null &&
      current.hash !== baseHash &&
      current.hash !== createVersion(text)?.hash
    ) {
      try {
        saveConflictCopy(file, current, options)
      } catch (error) {
        if (pending === undefined) throw error
        // The other version exists only in memory, so its copy becomes a pending write too.
        const copy = getBackupName(options.copyPrefix ?? file)
        this.#writer.save(copy, pending).catch(() => {})
        options.onConflict(copy)
      }
    }
    if (pending === undefined) this.#replaceable.set(file, [current?.hash])
  }

  /** The writer delays each write, and an external editor can change the file during the delay. */
  #beforeReplace(file: string, text: string | null, options: TextFileSaveOptions): void {
    if (this.#unreadable.has(file)) this.#moveToBackup(file)
    const onDisk = this.#readVersion(file)
    const hash = createVersion(text)?.hash
    const replaceable = [...(this.#replaceable.get(file) ?? []), hash]
    if (onDisk !== null && !replaceable.includes(onDisk.hash))
      saveConflictCopy(file, onDisk, options)
    // The write can still fail, so the next attempt may find either version.
    this.#replaceable.set(file, [onDisk?.hash, hash])
  }

  /** Reads synchronously, so that no other save can come between the check and its write. */
  #readVersion(file: string): Version | null {
    try {
      const content = readFileSync(file)
      return { content, hash: hashText(decodeTextFile(content) ?? content.toString('utf8')) }
    } catch {
      if (isFile(file)) this.#moveToBackup(file)
      return null
    }
  }

  #moveToBackup(file: string): void {
    const name = path.basename(file)
    const backupName = getBackupName(name)
    try {
      renameWithRetriesSync(file, path.join(path.dirname(file), backupName))
      this.#notify(`The unreadable ${name} was renamed to ${backupName}.`, file)
    } catch (error) {
      const reason = `the existing file is unreadable and could not be renamed: ${describeFsError(error)}`
      if (!isFileNotFoundError(error)) throw new Error(reason)
    }
    this.#unreadable.delete(file)
  }
}

function createVersion(text: string | null): Version | null {
  return text === null ? null : { content: text, hash: hashText(text) }
}

function isFile(file: string): boolean {
  try {
    return statSync(file).isFile()
  } catch {
    return false
  }
}

function getBackupName(name: string): string {
  return `${name}.as-it-was-${new Date().toISOString().replace(/[:.]/g, '-')}`
}

function saveConflictCopy(file: string, { content }: Version, options: TextFileSaveOptions): void {
  const text = typeof content === 'string' ? content : decodeTextFile(content)
  const kept = text !== null && options.keepElsewhere?.(text)
  if (kept) {
    options.onConflict(kept)
    return
  }
  const name = getBackupName(options.copyPrefix ?? file)
  let copy = name
  for (let number = 2; isFile(copy); number++) copy = `${name}-${number}`
  mkdirSync(path.dirname(copy), { recursive: true, mode: 0o700 })
  writeFileSync(copy, content, { flag: 'wx', mode: 0o600, flush: true })
  options.onConflict(copy)
}
