/** Replay files that the system hands over: by a double click, or as a word of the command. */
import { readFile, stat } from 'node:fs/promises'
import path from 'node:path'
import type { Emit } from '../app/contract/dispatcher.ts'
import type { GivenReplay } from '../app/contract/replays.ts'
import { textOfFile } from '../app/formats/decode-text.ts'
import { replayCharacters } from '../app/replay/replay.ts'
import { reasonOf } from './storage/fs-errors.ts'

/** Whether a word of the command names such a file. */
export const isReplayWord = (word: string): boolean => /^[^-].*\.orrery$/i.test(word)

/** Files wait here until a window asks for them; each is given to one window, once. */
export class Given {
  readonly #broadcast: Emit
  readonly #waiting: GivenReplay[] = []

  constructor(broadcast: Emit) {
    this.#broadcast = broadcast
  }

  /** Reads files and tells the windows; one that can't be read is said in a sentence. */
  async open(files: readonly string[]): Promise<void> {
    for (const file of files) {
      const name = path.basename(file)
      try {
        const { size } = await stat(file)
        const text = size > 2 * replayCharacters ? null : textOfFile(await readFile(file))
        if (text !== null) this.#waiting.push({ name, text })
        else this.#refuse(`${name} is no replay file.`, file)
      } catch (error) {
        this.#refuse(`${name} could not be read: ${reasonOf(error)}.`, file)
      }
    }
    if (this.#waiting.length > 0) this.#broadcast('replayGiven', {})
  }

  /** The next one, if any waits. */
  take(): GivenReplay | null {
    return this.#waiting.shift() ?? null
  }

  #refuse(message: string, detail: string): void {
    this.#broadcast('notice', { message, detail })
  }
}
