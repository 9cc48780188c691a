/** Reads the file that the user chose last. The page refers to it by an ID, never by its path. */
import type { Stats } from 'node:fs'
import { open, stat } from 'node:fs/promises'
import path from 'node:path'
import type { ChosenFileInfo } from '../../app/contract/desktop.ts'
import { createOrreryError, type OrreryError } from '../../app/contract/errors.ts'
import { describeFsError, isFileNotFoundError } from '../storage/fs-errors.ts'

/** Each chunk of an export is passed on to `uploadImport`, which accepts at most this size. */
const chunkBytes = 2 << 20

export class ChosenFileReader {
  #chosen: { readonly id: number; readonly file: string; readonly stats: Stats } | null = null
  #nextId = 1

  /** Makes this file readable instead of the previous one. */
  async select(file: string): Promise<ChosenFileInfo> {
    this.forget()
    try {
      const stats = await stat(file)
      if (!stats.isFile()) throw new Error('it is not a regular file')
      const id = this.#nextId++
      this.#chosen = { id, file, stats }
      return { id, name: path.basename(file), sizeBytes: stats.size }
    } catch (error) {
      throw createReadError(file, error)
    }
  }

  /** Returns the chunk that starts at a byte offset. The last chunk ends the access. */
  async read(id: number, offset: number): Promise<Uint8Array> {
    if (this.#chosen?.id !== id)
      throw createOrreryError('not-found', 'The file is no longer open. Choose it again.')
    const { file, stats } = this.#chosen
    if (offset + chunkBytes >= stats.size) this.forget()
    return readChunk(file, stats, offset).catch((error: unknown) => {
      throw createReadError(file, error)
    })
  }

  forget(): void {
    this.#chosen = null
  }
}

/** Opens the file for each chunk, so that an abandoned transfer does not keep it open. */
async function readChunk(file: string, chosen: Stats, offset: number): Promise<Uint8Array> {
  const bytes = new Uint8Array(Math.max(0, Math.min(chunkBytes, chosen.size - offset)))
  const handle = await open(file)
  try {
    const { bytesRead } = await handle.read(bytes, 0, bytes.length, offset)
    const { size, mtimeMs } = await handle.stat()
    if (bytesRead < bytes.length || size !== chosen.size || mtimeMs !== chosen.mtimeMs)
      throw new Error('it changed after you chose it')
    return bytes
  } finally {
    await handle.close()
  }
}

function createReadError(file: string, error: unknown): OrreryError {
  const reason = isFileNotFoundError(error) ? 'it does not exist' : describeFsError(error)
  return createOrreryError('storage', `${path.basename(file)} could not be read: ${reason}.`, file)
}
