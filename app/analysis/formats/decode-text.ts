/** Decodes every file that a user brings. It is UTF-8 unless a byte order mark says otherwise. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js'

/** Every host provides this class, but the ECMAScript library types do not declare it. */
declare class TextDecoder {
  constructor(label: string, options: { fatal: boolean })
  decode(bytes: Uint8Array): string
}

export const getTextEncoding = (bytes: Uint8Array): string => getBOMEncoding(bytes) ?? 'utf-8'

const decode = (bytes: Uint8Array, options: { fatal: boolean }): string =>
  new TextDecoder(getTextEncoding(bytes), options).decode(bytes)

/** Such a file is often valid UTF-8 too, in which every other character is NUL. */
export function isUnmarkedUtf16(bytes: Uint8Array): boolean {
  const start = String.fromCharCode(...bytes.subarray(0, 4))
  return getBOMEncoding(bytes) === null && /^(?:[^\0]\0){2}|^(?:\0[^\0]){2}/.test(start)
}

/** Returns the text without its byte order mark, or null if the file cannot be read. */
export function decodeTextFile(bytes: Uint8Array): string | null {
  try {
    return isUnmarkedUtf16(bytes) ? null : decode(bytes, { fatal: true })
  } catch {
    return null
  }
}

/** Replaces whatever cannot be decoded with U+FFFD. */
export const decodeDamagedText = (bytes: Uint8Array): string => decode(bytes, { fatal: false })

/** A file cannot be decoded. The message names the file, the cause, and the remedy. */
export class TextEncodingError extends Error {
  override readonly name = 'TextEncodingError'

  constructor(file: string, bytes: Uint8Array) {
    super(`${file} ${describeCause(bytes)}. Save the file as UTF-8.`)
  }
}

/** Throws a {@link TextEncodingError} instead of replacing a character. */
export function readUserText(name: string, bytes: Uint8Array): string {
  const text = decodeTextFile(bytes)
  if (text === null) throw new TextEncodingError(name, bytes)
  return text
}

const excerptLength = 40
/** A whole export can be longer than the longest string. */
const maxSearchBytes = 256 << 20

function describeCause(bytes: Uint8Array): string {
  if (isUnmarkedUtf16(bytes)) return 'appears to be UTF-16 without a byte order mark'
  const cause = `is not valid ${getTextEncoding(bytes) === 'utf-8' ? 'UTF-8' : 'UTF-16'}`
  if (bytes.length > maxSearchBytes) return cause
  const lines = decodeDamagedText(bytes).split('\n')
  const index = lines.findIndex((line) => line.includes('\uFFFD'))
  const line = lines[index] ?? ''
  const from = Math.max(0, line.indexOf('\uFFFD') - excerptLength / 2)
  const excerpt = line.slice(from, from + excerptLength).replace(/\p{Cc}/gu, ' ')
  return `${cause}. Line ${index + 1} would be read as “${excerpt.trim()}”`
}
