import { readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { readUserText, TextEncodingError } from '../app/analysis/formats/decode-text.ts'
import type { EmitApiEvent } from '../app/contract/dispatcher.ts'
import type { OpenedReplayFile } from '../app/contract/replays.ts'
import { maxReplayCharacters } from '../app/model/protocol/input-limits.ts'
import { describeFsError, isFileNotFoundError } from './storage/fs-errors.ts'

export const isReplayPath = (arg: string): boolean => /^[^-].*\.orrery$/i.test(arg)

/** Returns the absolute path for an argument, which a desktop entry can pass as a `file:` URL. */
export function resolveReplayPath(arg: string): string {
  try {
    return /^file:/i.test(arg) ? fileURLToPath(arg) : path.resolve(arg)
  } catch {
    // The URL names no local file, which is reported when the file is read.
    return arg
  }
}

/**
 * Queues replay files that are opened by double-click or from the command line until a window
 * requests them. Each file is delivered to exactly one window.
 */
export class ReplayOpenQueue {
  readonly #broadcast: EmitApiEvent
  readonly #queue: OpenedReplayFile[] = []

  constructor(broadcast: EmitApiEvent) {
    this.#broadcast = broadcast
  }

  /** Queues the files and emits `replayGiven`. An unreadable file emits a `notice` instead. */
  async open(files: readonly string[]): Promise<void> {
    for (const file of files) {
      const name = path.basename(file)
      try {
        const { size } = await stat(file)
        const text =
          size > 2 * maxReplayCharacters ? null : readUserText(name, await readFile(file))
        if (text !== null) this.#queue.push({ name, text })
        else this.#reportError(`${name} is not a replay file.`, file)
      } catch (error) {
        const reason = isFileNotFoundError(error) ? 'it does not exist' : describeFsError(error)
        const message =
          error instanceof TextEncodingError
            ? error.message
            : `${name} could not be read: ${reason}.`
        this.#reportError(message, file)
      }
    }
    if (this.#queue.length > 0) this.#broadcast('replayGiven', {})
  }

  take(): OpenedReplayFile | null {
    return this.#queue.shift() ?? null
  }

  #reportError(message: string, detail: string): void {
    this.#broadcast('notice', { message, detail })
  }
}
