/** Tracks unsaved text and the version of the file that each edit started from. */

import { hashVersion } from '../../../app/contract/compared-texts.ts'
import { OrreryError } from '../../../app/contract/errors.ts'
import { holdSave, isConnectionLost } from './held-saves.ts'
import { delayPageLeave } from './save-on-page-leave.ts'

/** Sends a text to the main process. `baseHash` is null if the file did not exist. */
export type SaveDraftCallback = (baseHash: string | null) => Promise<unknown>

interface Draft {
  readonly text: string | null
  readonly send: SaveDraftCallback
}

interface FileState {
  /** The last version that this window loaded or that the main process accepted from it. */
  confirmedHash: string | null
  /** The version in the latest request. The next request builds on it while it is in flight. */
  sentHash: string | null
  requests: number
  unsent: Draft | null
  /** The value of the edit counter when the file was last edited or a save of it ended. */
  touchedAt: number
}

/** The drafts of a set of files, each identified by a key. */
export class FileDraftTracker {
  readonly #files = new Map<string, FileState>()
  readonly #inFlight = new Set<Promise<unknown>>()
  readonly #onSaved: () => void
  #counter = 0
  /** The first failure has been reported. */
  readonly #flushAgain = (): Promise<void> => this.flush().catch(() => {})

  /** `onSaved` is called when drafts have been saved, also by a retry. */
  constructor(onSaved: () => void = () => {}) {
    this.#onSaved = onSaved
  }

  #file(key: string): FileState {
    let file = this.#files.get(key)
    if (file === undefined) {
      file = { confirmedHash: null, sentHash: null, requests: 0, unsent: null, touchedAt: 0 }
      this.#files.set(key, file)
    }
    return file
  }

  /** Marks the start of a read from disk. Pass the result to {@link accept}. */
  startRead(): number {
    return this.#counter
  }

  /**
   * Makes a text that was read from disk the base of later edits. Returns false if the user has
   * changes that the read may have missed. The file then keeps its old base, so the next save
   * detects the conflict.
   */
  accept(key: string, text: string | null | undefined, readAt = this.#counter): boolean {
    return this.acceptHash(key, hashVersion(text), readAt)
  }

  acceptHash(key: string, hash: string | null, readAt = this.#counter): boolean {
    const file = this.#file(key)
    if (this.isSaving(key) || file.unsent !== null || file.touchedAt > readAt) return false
    file.confirmedHash = hash
    return true
  }

  /** Returns the hash of the version that the next save starts from. */
  getBaseHash(key: string): string | null {
    const file = this.#file(key)
    return file.requests > 0 ? file.sentHash : file.confirmedHash
  }

  /** Replaces the unsent text of a file. A null text deletes the file. */
  edit(key: string, text: string | null, send: SaveDraftCallback): void {
    const file = this.#file(key)
    file.unsent = { text, send }
    file.touchedAt = ++this.#counter
  }

  /** Drops the unsent text of a file, so that it is not sent again. */
  discard(key: string): void {
    this.#file(key).unsent = null
  }

  /** Whether a save of the file, or without a key of any file, is in flight. */
  isSaving(key?: string): boolean {
    if (key !== undefined) return this.#file(key).requests > 0
    return this.#inFlight.size > 0
  }

  /** Whether the file, or without a key any file, has text that has not been sent. */
  hasUnsent(key?: string): boolean {
    if (key !== undefined) return this.#file(key).unsent !== null
    return [...this.#files.values()].some(({ unsent }) => unsent !== null)
  }

  /** Sends all unsent text. A draft that fails is sent again by the next call. */
  async flush(): Promise<void> {
    const unsent = [...this.#files].filter(([, file]) => file.unsent !== null)
    await Promise.all(
      unsent.map(([key]) => {
        const request = this.#send(key).finally(() => this.#inFlight.delete(request))
        this.#inFlight.add(request)
        delayPageLeave(request)
        return request
      }),
    )
    if (unsent.length > 0) this.#onSaved()
  }

  /** Resolves when the saves that are in flight now have succeeded or failed. */
  async settled(): Promise<void> {
    await Promise.allSettled([...this.#inFlight])
  }

  async #send(key: string): Promise<void> {
    const file = this.#file(key)
    const draft = file.unsent!
    const hash = hashVersion(draft.text)
    const baseHash = this.getBaseHash(key)
    file.unsent = null
    file.sentHash = hash
    file.requests++
    try {
      await draft.send(baseHash)
      file.confirmedHash = hash
    } catch (error) {
      // The main process keeps a text that the disk rejected, so the retry builds on that text.
      if (error instanceof OrreryError && error.code === 'storage') file.confirmedHash = hash
      if (file.sentHash === hash) file.unsent ??= draft
      if (isConnectionLost(error)) holdSave(this.#flushAgain)
      throw error
    } finally {
      file.requests--
      file.touchedAt = ++this.#counter
    }
  }
}
