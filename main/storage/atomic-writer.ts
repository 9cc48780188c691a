/** Text files that survive a crash at any moment: whole and new, or whole and old. */

import {
  closeSync,
  fsyncSync,
  mkdirSync,
  openSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { mkdir, open, rename, rm } from 'node:fs/promises'
import path from 'node:path'
import { fail } from '../../app/contract/errors.ts'
import { realClock } from '../../workers/fork-lab-process.ts'
import { reasonOf } from './fs-errors.ts'

/** How long after the last change a file is written, ms. */
const quietMs = 250
/**
 * And at the latest after the first change that is not on the disk, ms: what a second has room for
 * when the disk needs a while as well.
 */
const latestMs = 500
/** How long after a refusal the disk is tried again, ms: it may have been given room. */
const againMs = 5_000

/** Ends the names of files that are being written; such a file left behind means nothing. */
export const temporaryEnd = '.writing'

/** Called right before a file is replaced or removed. If it throws, the write fails. */
export type BeforeReplace = (text: string | null) => void

/** Changes that are not on the disk yet. */
interface Pending {
  /** Null removes the file. */
  text: string | null
  beforeReplace?: BeforeReplace | undefined
  firstMs: number
  /** The disk would not have it, and is tried again. */
  refused: boolean
  cancel: () => void
  waiting: { resolve(): void; reject(error: Error): void }[]
}

/** Time, injected so that tests need not wait. */
export interface WriterClock {
  now(): number
  after(ms: number, task: () => void): () => void
}

/** The writers that have unsaved changes. Each part of the data folder has its own writer. */
const busyWriters = new Set<Writer>()

/** Returns whether any writer in this process is still going to overwrite a file. */
export function hasUnsavedChanges(file: string): boolean {
  return [...busyWriters].some((writer) => writer.unsaved(file) !== undefined)
}

/** Writes files a moment after their last change, each one atomically, never two at once. */
export class Writer {
  readonly #clock: WriterClock
  readonly #pending = new Map<string, Pending>()
  /** Files being written, so that a later write of the same file comes after. */
  readonly #writing = new Map<string, Promise<void>>()

  constructor(clock: WriterClock = realClock) {
    this.#clock = clock
  }

  /**
   * Keeps `text` as the file's content, or removes the file for null. Resolves when that, or
   * something later, is on the disk; rejects with `storage` when the disk refuses, keeps the text,
   * and goes on trying.
   */
  save(file: string, text: string | null, beforeReplace?: BeforeReplace): Promise<void> {
    const now = this.#clock.now()
    const pending = this.#pending.get(file) ?? newPending(now)
    pending.text = text
    pending.beforeReplace = beforeReplace
    pending.cancel()
    const dueMs = Math.min(quietMs, Math.max(0, pending.firstMs + latestMs - now))
    pending.cancel = this.#clock.after(dueMs, () => void this.#write(file))
    this.#pending.set(file, pending)
    busyWriters.add(this)
    return new Promise((resolve, reject) => pending.waiting.push({ resolve, reject }))
  }

  /** What {@link save} was last given and the disk does not have yet; undefined for nothing. */
  unsaved(file: string): string | null | undefined {
    return this.#pending.get(file)?.text
  }

  /** Whether what is unsaved of a file was refused by the disk. */
  isRefused(file: string): boolean {
    return this.#pending.get(file)?.refused === true
  }

  /** Files with something unsaved. */
  unsavedFiles(): string[] {
    return [...this.#pending.keys()]
  }

  /** Writes everything now; resolves when all of it is on the disk or was refused. */
  async flush(): Promise<void> {
    await Promise.all([...this.#pending.keys()].map((file) => this.#write(file)))
    await Promise.all(this.#writing.values())
  }

  /** Writes everything before it returns: for a process that has no time left. */
  flushNow(): void {
    for (const [file, pending] of this.#pending) {
      pending.cancel()
      try {
        pending.beforeReplace?.(pending.text)
        replaceNow(file, pending.text)
        this.#markSaved(file)
      } catch {
        // The next file may fit where this one did not, and there is nobody left to tell.
      }
    }
  }

  /**
   * Replaces a file atomically and durably before it returns, or throws the file system's error.
   * A failed write is not retried.
   */
  writeNow(file: string, bytes: Uint8Array): void {
    // The file's own name can be too long to be part of another name.
    replaceNow(file, bytes, path.join(path.dirname(file), temporaryEnd))
    syncFolderNow(path.dirname(file))
  }

  #markSaved(file: string): void {
    this.#pending.delete(file)
    if (this.#pending.size === 0) busyWriters.delete(this)
  }

  async #write(file: string): Promise<void> {
    const pending = this.#pending.get(file)
    if (pending === undefined) return
    pending.cancel()
    const before = this.#writing.get(file)
    if (before !== undefined) {
      await before
      return this.#write(file)
    }
    const { text } = pending
    const waiting = pending.waiting.splice(0)
    // What changes from here on is the first that this write will not have.
    pending.firstMs = this.#clock.now()
    const writing = replace(file, text, pending.beforeReplace).then(
      () => {
        // Only what was written is saved.
        if (pending.text === text && pending.waiting.length === 0) this.#markSaved(file)
        for (const { resolve } of waiting) resolve()
      },
      (error: Error) => {
        const message = `${path.basename(file)} could not be saved: ${reasonOf(error)}.`
        pending.refused = true
        for (const { reject } of waiting) reject(fail('storage', message, file))
        // A change made meanwhile has its own timer.
        if (pending.waiting.length > 0) return
        pending.cancel = this.#clock.after(againMs, () => void this.#write(file))
      },
    )
    this.#writing.set(file, writing)
    await writing
    this.#writing.delete(file)
  }
}

function newPending(firstMs: number): Pending {
  return { text: null, firstMs, refused: false, cancel: () => {}, waiting: [] }
}

/**
 * The name is fixed, so that a crash leaves at most one such file beside each; `how` keeps the two
 * ways of writing apart, of which one may overtake the other when the process ends.
 */
const temporaryOf = (file: string, how: 'later' | 'now') =>
  path.join(path.dirname(file), `.${path.basename(file)}.${how}${temporaryEnd}`)

async function replace(file: string, text: string | null, before?: BeforeReplace): Promise<void> {
  if (text === null) {
    before?.(text)
    await rm(file, { force: true })
    return
  }
  const temporary = temporaryOf(file, 'later')
  await mkdir(path.dirname(file), { recursive: true, mode: 0o700 })
  try {
    const handle = await open(temporary, 'w', 0o600)
    try {
      await handle.writeFile(text)
      await handle.sync()
    } finally {
      await handle.close()
    }
    before?.(text)
    await rename(temporary, file)
  } catch (error) {
    // Half a file on a full disk only takes room.
    await rm(temporary, { force: true })
    throw error
  }
  await syncFolder(path.dirname(file))
}

/** Makes the rename itself last; Windows can't open folders and needs no such thing. */
async function syncFolder(folder: string): Promise<void> {
  if (process.platform === 'win32') return
  const handle = await open(folder, 'r')
  try {
    await handle.sync()
  } finally {
    await handle.close()
  }
}

function syncFolderNow(folder: string): void {
  if (process.platform === 'win32') return
  const descriptor = openSync(folder, 'r')
  try {
    fsyncSync(descriptor)
  } finally {
    closeSync(descriptor)
  }
}

function replaceNow(
  file: string,
  content: string | Uint8Array | null,
  temporary = temporaryOf(file, 'now'),
): void {
  if (content === null) {
    rmSync(file, { force: true })
    return
  }
  mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 })
  const descriptor = openSync(temporary, 'w', 0o600)
  try {
    try {
      // Unlike `writeSync`, this call never stops silently after a part of the content.
      writeFileSync(descriptor, content)
      fsyncSync(descriptor)
    } finally {
      closeSync(descriptor)
    }
    renameSync(temporary, file)
  } catch (error) {
    rmSync(temporary, { force: true })
    throw error
  }
}
