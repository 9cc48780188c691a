/** Reads a file that the user chose or dropped, in the same way on the desktop and in a browser. */
import type { ChosenFileInfo } from '../../../app/contract/desktop.ts'
import { createOrreryError } from '../../../app/contract/errors.ts'
import { getRpcClient } from '../store/rpc-client-and-notices.ts'

export interface ChosenFile {
  readonly name: string
  readonly sizeBytes: number
  /** Returns the chunk of at most 2 MiB that starts at a byte offset. */
  readChunk(offset: number): Promise<Uint8Array>
}

/** A message to the main process can have at most 4 MiB. */
const chunkBytes = 2 << 20

export function wrapDesktopFile({ id, name, sizeBytes }: ChosenFileInfo): ChosenFile {
  const readChunk = async (offset: number): Promise<Uint8Array> =>
    (await getRpcClient().readChosenFile({ id, offset })).bytes
  return { name, sizeBytes, readChunk }
}

export function wrapBrowserFile(file: File): ChosenFile {
  const readChunk = async (offset: number): Promise<Uint8Array> => {
    try {
      return new Uint8Array(await file.slice(offset, offset + chunkBytes).arrayBuffer())
    } catch (error) {
      // The browser throws this if the file was moved or changed after the user chose it.
      throw error instanceof DOMException ? createOrreryError('storage', error.message) : error
    }
  }
  return { name: file.name, sizeBytes: file.size, readChunk }
}

export async function readWholeFile(file: ChosenFile): Promise<Uint8Array> {
  const bytes = new Uint8Array(file.sizeBytes)
  for (let offset = 0; offset < bytes.length;) {
    const chunk = await file.readChunk(offset)
    bytes.set(chunk, offset)
    offset += chunk.length
  }
  return bytes
}
