import { statSync } from 'node:fs'
import { describeFsError } from './fs-errors.ts'

/** Returns a text that changes whenever the file does, without reading the file. */
export function getFileStamp(file: string): string {
  try {
    const { mtimeMs, size, ino, mode } = statSync(file)
    return `${mtimeMs} ${size} ${ino} ${mode}`
  } catch (error) {
    return describeFsError(error)
  }
}
