/** Keeps the recording of a live run on disk, in another folder if its own has no room. */
import { randomBytes } from 'node:crypto'
import { rm, writeFile } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { renameWithRetries } from '../retry-rename.ts'

/** Replaces a file atomically. Only its owner can read it, because inputs can be private. */
export async function writePrivateFile(file: string, text: string): Promise<void> {
  const temporary = `${file}.${randomBytes(4).toString('hex')}.tmp`
  try {
    await writeFile(temporary, text, { flag: 'wx', mode: 0o600, flush: true })
    await renameWithRetries(temporary, file)
  } catch (error) {
    await rm(temporary, { force: true }).catch(() => {})
    const { code, message } = error as NodeJS.ErrnoException
    const reason = code === 'ENOSPC' ? 'the disk is full' : message
    throw new Error(`${file} could not be saved: ${reason}.`, { cause: error })
  }
}

/** Returns a name that no other recording has, such as `live-retry-2026-05-04-3fa2c1d0.orrery`. */
export const createRecordingName = (lab: string): string =>
  `live-${lab}-${new Date().toISOString().slice(0, 10)}-${randomBytes(4).toString('hex')}.orrery`

export interface SaveOutcome {
  readonly isSaved: boolean
  /** Set if the text is not in its own place. It says why, and where the text is instead. */
  readonly problem?: string
}

export class RecordingFile {
  readonly #write: (text: string) => Promise<unknown>
  readonly #spareFiles: readonly string[]
  /** The spare file that holds the latest text, if the last write to the own place failed. */
  #spare: string | undefined

  /** `write` saves a text in its own place, or fails with a sentence that says why it cannot. */
  constructor(
    name: string,
    write: (text: string) => Promise<unknown>,
    spareFolders: readonly string[] = [os.homedir(), os.tmpdir()],
  ) {
    this.#write = write
    this.#spareFiles = spareFolders.map((folder) => path.join(folder, name))
  }

  /** Never rejects. Wait for one call before the next. */
  async save(text: string): Promise<SaveOutcome> {
    try {
      await this.#write(text)
    } catch (error) {
      return this.#saveElsewhere(text, (error as Error).message)
    }
    await this.#replaceSpare(undefined)
    return { isSaved: true }
  }

  async #saveElsewhere(text: string, reason: string): Promise<SaveOutcome> {
    for (const file of this.#spareFiles) {
      try {
        await writePrivateFile(file, text)
      } catch {
        continue
      }
      await this.#replaceSpare(file)
      return { isSaved: true, problem: `${reason} The recording is in ${file} instead.` }
    }
    const earlier = this.#spare === undefined ? '' : ` An earlier part is in ${this.#spare}.`
    const advice = 'No other folder could take the recording, so free some disk space.'
    return { isSaved: false, problem: `${reason} ${advice}${earlier}` }
  }

  async #replaceSpare(file: string | undefined): Promise<void> {
    if (this.#spare !== undefined && this.#spare !== file)
      await rm(this.#spare, { force: true }).catch(() => {})
    this.#spare = file
  }
}
