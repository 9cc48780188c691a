/**
 * Writes files atomically, so that a crash leaves either the complete old version or the complete
 * new one. A store passes every change to a writer, even if it cannot be written, because the
 * pending changes are what an export rescues and what both hosts check before they quit.
 */

import { closeSync, fsyncSync, mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs'
import { mkdir, open, rm, truncate } from 'node:fs/promises'
import path from 'node:path'
import { createOrreryError } from '../../app/contract/errors.ts'
import { systemClock } from '../../workers/fork-lab-process.ts'
import { renameWithRetries, renameWithRetriesSync } from '../../workers/retry-rename.ts'
import { describeFsError } from './fs-errors.ts'

/** The delay between the last change and the write. */
const debounceMs = 250
/**
 * The maximum delay after the first unsaved change. With a slow disk, the write still completes
 * within one second.
 */
const maxDelayMs = 500
/** The delay before a failed write is retried, because disk space may have been freed. */
const retryDelayMs = 5_000

/** The suffix of temporary files. A leftover temporary file can be deleted safely. */
export const temporaryFileSuffix = '.writing'

/** Called right before a file is replaced or removed. If it throws, the write fails. */
export type BeforeFileReplaceHook = (text: string | null) => void

export interface PreparedWrite {
  /** Null deletes the file. */
  readonly text: string | null
  /** The size of the file, if the text is appended. A crash can leave only a part of that text. */
  readonly appendAt?: number
  onSettled?(isWritten: boolean): void
}

/** Content that depends on the state of the file at the time of the write. */
interface DeferredContent {
  /** Returns the complete text. */
  read(): string
  /** Called before each attempt. If it throws, the write fails. */
  prepare(): PreparedWrite
}

/** A change that is not on disk yet. */
interface PendingWrite {
  content: string | null | DeferredContent
  beforeReplace?: BeforeFileReplaceHook | undefined
  firstMs: number
  /** True if a write has failed and is being retried. */
  refused: boolean
  cancel: () => void
  waiting: { resolve(): void; reject(error: Error): void }[]
}

/** The clock is injected so that tests do not have to wait. */
export interface AtomicWriterClock {
  now(): number
  after(ms: number, task: () => void): () => void
}

/** The writers that have unsaved changes. Each part of the data folder has its own writer. */
const busyWriters = new Set<AtomicWriter>()

/** Returns whether any writer in this process is still going to overwrite a file. */
export function hasUnsavedChanges(file: string): boolean {
  return [...busyWriters].some((writer) => writer.unsavedFiles().includes(file))
}

/**
 * Returns the changes in a folder that are not on disk yet, by their path in it with `/`
 * separators. Null is a deletion.
 */
export function listUnsavedChanges(folder: string): Map<string, string | null> {
  const changes = new Map<string, string | null>()
  for (const writer of busyWriters) {
    for (const file of writer.unsavedFiles()) {
      const names = path.relative(folder, file).split(path.sep)
      if (names[0] !== '..') changes.set(names.join('/'), writer.unsaved(file) ?? null)
    }
  }
  return changes
}

export async function flushAllWriters(): Promise<void> {
  await Promise.all([...busyWriters].map((writer) => writer.flush()))
}

/** Debounces writes and performs them atomically. Writes to the same file never overlap. */
export class AtomicWriter {
  readonly #clock: AtomicWriterClock
  readonly #onRecovered: (file: string) => void
  readonly #pending = new Map<string, PendingWrite>()
  /** The writes in progress, which a later write to the same file waits for. */
  readonly #writing = new Map<string, Promise<void>>()

  /** `onRecovered` receives each file that has been written after a failed attempt. */
  constructor(
    clock: AtomicWriterClock = systemClock,
    onRecovered: (file: string) => void = () => {},
  ) {
    this.#clock = clock
    this.#onRecovered = onRecovered
  }

  /**
   * Schedules a write, or a deletion for null. Resolves when this content or a later one is
   * on disk. If the write fails, rejects with `storage`, keeps the text, and continues to retry.
   */
  save(
    file: string,
    content: PendingWrite['content'],
    beforeReplace?: BeforeFileReplaceHook,
  ): Promise<void> {
    const now = this.#clock.now()
    const pending = this.#pending.get(file) ?? createPendingWrite(now)
    pending.content = content
    pending.beforeReplace = beforeReplace
    pending.cancel()
    const dueMs = Math.min(debounceMs, Math.max(0, pending.firstMs + maxDelayMs - now))
    pending.cancel = this.#clock.after(dueMs, () => void this.#write(file))
    this.#pending.set(file, pending)
    busyWriters.add(this)
    return new Promise((resolve, reject) => pending.waiting.push({ resolve, reject }))
  }

  /** Returns the latest text that is not on disk yet, or undefined if there is none. */
  unsaved(file: string): string | null | undefined {
    const content = this.#pending.get(file)?.content
    return isDeferred(content) ? content.read() : content
  }

  /** Returns whether a pending write of this file has failed. */
  hasWriteFailed(file: string): boolean {
    return this.#pending.get(file)?.refused === true
  }

  unsavedFiles(): string[] {
    return [...this.#pending.keys()]
  }

  /** Starts all pending writes and resolves when each has completed or failed. */
  async flush(): Promise<void> {
    await Promise.all([...this.#pending.keys()].map((file) => this.#write(file)))
    await Promise.all(this.#writing.values())
  }

  /** Writes all pending changes synchronously, for use while the process exits. */
  flushNow(): void {
    for (const [file, pending] of this.#pending) {
      pending.cancel()
      try {
        writeContentNow(file, pending)
        this.#markSaved(file)
      } catch {
        // The next file may still succeed, and there is no window left to report the error to.
      }
    }
  }

  /**
   * Replaces a file atomically and durably before it returns, or throws the file system's error.
   * A failed write is not retried.
   */
  writeNow(file: string, bytes: Uint8Array): void {
    // The file's own name can be too long to be part of another name.
    replaceNow(file, bytes, path.join(path.dirname(file), temporaryFileSuffix))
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
    const { content } = pending
    const waiters = pending.waiting.splice(0)
    // Any change from now on is the first one that this write does not include.
    pending.firstMs = this.#clock.now()
    const writing = writeContent(file, pending).then(
      () => {
        // The entry stays pending if the text changed during the write.
        if (pending.content === content && pending.waiting.length === 0) this.#markSaved(file)
        if (pending.refused) this.#onRecovered(file)
        pending.refused = false
        for (const { resolve } of waiters) resolve()
      },
      (error: Error) => {
        const message = `${path.basename(file)} could not be saved: ${describeFsError(error).replace(/\.$/, '')}.`
        pending.refused = true
        for (const { reject } of waiters) reject(createOrreryError('storage', message, file))
        // A change that was made during the write has its own timer.
        if (pending.waiting.length > 0) return
        pending.cancel = this.#clock.after(retryDelayMs, () => void this.#write(file))
      },
    )
    this.#writing.set(file, writing)
    await writing
    this.#writing.delete(file)
  }
}

function createPendingWrite(firstMs: number): PendingWrite {
  return { content: null, firstMs, refused: false, cancel: () => {}, waiting: [] }
}

const isDeferred = (content: PendingWrite['content'] | undefined): content is DeferredContent =>
  typeof content === 'object' && content !== null

const prepareWrite = (content: PendingWrite['content']): PreparedWrite =>
  isDeferred(content) ? content.prepare() : { text: content }

async function writeContent(file: string, { content, beforeReplace }: PendingWrite): Promise<void> {
  const { text, appendAt, onSettled } = prepareWrite(content)
  let isWritten = false
  try {
    if (text !== null && appendAt !== undefined) await append(file, text, appendAt)
    else await replace(file, text, beforeReplace)
    isWritten = true
  } finally {
    onSettled?.(isWritten)
  }
}

function writeContentNow(file: string, { content, beforeReplace }: PendingWrite): void {
  const { text, appendAt, onSettled } = prepareWrite(content)
  let isWritten = false
  try {
    beforeReplace?.(text)
    if (text !== null && appendAt !== undefined)
      writeFileSync(file, text, { flag: 'a', flush: true })
    else replaceNow(file, text)
    isWritten = true
  } finally {
    onSettled?.(isWritten)
  }
}

async function append(file: string, text: string, sizeBytes: number): Promise<void> {
  const handle = await open(file, 'a', 0o600)
  try {
    await handle.writeFile(text)
    await handle.sync()
  } catch (error) {
    // A full disk can accept a part of the text.
    await truncate(file, sizeBytes).catch(() => {})
    throw error
  } finally {
    await handle.close()
  }
}

/**
 * The name is deterministic, so crashes do not accumulate temporary files. `mode` separates the
 * synchronous and asynchronous writes, which can overlap while the process exits.
 */
const getTemporaryPath = (file: string, mode: 'later' | 'now') =>
  path.join(path.dirname(file), `.${path.basename(file)}.${mode}${temporaryFileSuffix}`)

async function replace(
  file: string,
  text: string | null,
  before?: BeforeFileReplaceHook,
): Promise<void> {
  if (text === null) {
    before?.(text)
    await rm(file, { force: true })
    return
  }
  const temporary = getTemporaryPath(file, 'later')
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
    await renameWithRetries(temporary, file)
  } catch (error) {
    // A partial file would only waste space on a full disk.
    await rm(temporary, { force: true })
    throw error
  }
  await syncFolder(path.dirname(file))
}

/** Makes the rename durable. Windows cannot open folders and does not need this step. */
async function syncFolder(folder: string): Promise<void> {
  if (process.platform === 'win32') return
  const handle = await open(folder, 'r')
  try {
    await handle.sync()
  } finally {
    await handle.close()
  }
}

export function syncFolderNow(folder: string): void {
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
  temporary = getTemporaryPath(file, 'now'),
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
    renameWithRetriesSync(temporary, file)
  } catch (error) {
    rmSync(temporary, { force: true })
    throw error
  }
}
