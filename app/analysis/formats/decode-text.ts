/** Decodes every file that a user brings: UTF-8 or UTF-16, with or without a byte order mark. */

/** Every host provides this class, but the ECMAScript library types do not declare it. */
declare class TextDecoder {
  constructor(label: string, options: { fatal: boolean })
  decode(bytes: Uint8Array): string
}

/**
 * Decodes a file and removes its byte order mark. Returns null if the bytes are not valid Unicode.
 */
export function decodeTextFile(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder(detectTextEncoding(bytes), { fatal: true }).decode(bytes)
  } catch {
    return null
  }
}

/**
 * Detects UTF-16 from a byte order mark or from a NUL byte in the first character. Defaults to
 * UTF-8.
 */
export function detectTextEncoding([first = 1, second = 1]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return 'utf-16le'
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return 'utf-16be'
  return 'utf-8'
}

/** A file is not Unicode text. The message names the file, the line, and the remedy. */
export class TextEncodingError extends Error {
  override readonly name = 'TextEncodingError'
}

/** Throws a {@link TextEncodingError} instead of replacing a character. */
export function readUserText(name: string, bytes: Uint8Array): string {
  const text = decodeTextFile(bytes)
  if (text !== null) return text
  const encoding = detectTextEncoding(bytes)
  const damaged = new TextDecoder(encoding, { fatal: false }).decode(bytes)
  const { line, excerpt } = locate(damaged, /\uFFFD/)
  throw new TextEncodingError(
    `${name} is not valid ${encoding === 'utf-8' ? 'UTF-8' : 'UTF-16'}. ` +
      `Line ${line} would be read as “${excerpt}”. Save the file as UTF-8.`,
  )
}

export interface ImportedText {
  readonly text: string
  /** The first line that depends on the guess, if the file was read as Windows-1252. */
  readonly guessed?: TextLocation
}

/**
 * Also accepts Windows-1252, which older Windows editors write. That is a guess, so it is only for
 * a file that Orrery copies and never changes, and the user must be told.
 */
export function readImportedText(name: string, bytes: Uint8Array): ImportedText {
  if (decodeTextFile(bytes) !== null || !resemblesWindows1252(bytes))
    return { text: readUserText(name, bytes) }
  const text = decodeWindows1252(bytes)
  return { text, guessed: locate(text, /[^\p{ASCII}]/u) }
}

/** Damaged UTF-8 still has valid sequences, and other alphabets have whole words of high bytes. */
function resemblesWindows1252(bytes: Uint8Array): boolean {
  if (detectTextEncoding(bytes) !== 'utf-8' || bytes.includes(0)) return false
  const asUtf8 = new TextDecoder('utf-8', { fatal: false }).decode(bytes)
  const hasByteOrderMark = bytes[0] === 0xef && bytes[1] === 0xbb
  return !hasByteOrderMark && !/[^\p{ASCII}\uFFFD]|\uFFFD{4}/u.test(asUtf8)
}

/** The bytes 0x80 to 0x9F, which some versions of Node.js decode as Latin-1. */
const windows1252Symbols = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8DŽ\x8F\x90‘’“”•–—˜™š›œ\x9DžŸ'

export function decodeWindows1252(bytes: Uint8Array): string {
  return Array.from(
    bytes,
    (byte) => windows1252Symbols[byte - 0x80] ?? String.fromCharCode(byte),
  ).join('')
}

interface TextLocation {
  readonly line: number
  readonly excerpt: string
}

const excerptLength = 40

function locate(text: string, pattern: RegExp): TextLocation {
  const lines = text.split('\n')
  const index = lines.findIndex((line) => pattern.test(line))
  const found = lines[index] ?? ''
  const from = Math.max(0, found.search(pattern) - excerptLength / 2)
  return { line: index + 1, excerpt: found.slice(from, from + excerptLength).trim() }
}
