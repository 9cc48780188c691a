import { readFileSync, statSync } from 'node:fs'
import { readUserText } from '../../../app/analysis/formats/decode-text.ts'
import { UsageError } from './usage-error.ts'

/** Throws a {@link UsageError} that names the line if the file is not valid text. */
export function readTextArgument(name: string, bytes: Uint8Array): string {
  try {
    return readUserText(name, bytes)
  } catch (error) {
    throw new UsageError((error as Error).message)
  }
}

/** A character takes at most this many bytes, so a much larger file need not be read. */
const maxCharacterBytes = 4

export const createSizeError = (name: string, maxCharacters: number): UsageError =>
  new UsageError(
    `${name} is too large. The limit is ${maxCharacters.toLocaleString('en-US')} characters. ` +
      'Shorten the file.',
  )

/** Throws a {@link UsageError} if the file is too large or is not valid text. */
export function readLimitedText(file: string, maxCharacters: number, name = file): string {
  if (statSync(file).size > maxCharacterBytes * maxCharacters)
    throw createSizeError(name, maxCharacters)
  const text = readTextArgument(name, readFileSync(file))
  if (text.length > maxCharacters) throw createSizeError(name, maxCharacters)
  return text
}
