/** Decodes files of which only a part is valid text, so that the damage stays in its line. */
import { isUtf8 } from 'node:buffer'
import {
  decodeDamagedText,
  decodeTextFile,
  getTextEncoding,
  isUnmarkedUtf16,
} from '../../app/analysis/formats/decode-text.ts'
import {
  type LenientJsonResult,
  parseLenientJson,
} from '../../app/analysis/formats/lenient-json.ts'
import type { Json } from '../../app/model/protocol/input-schemas.ts'

export interface DecodedLine {
  /** The first line of a file is line 1. */
  readonly number: number
  /** A damaged line has one character per byte, so writing it as Latin-1 keeps it as it is. */
  readonly text: string
  readonly isDamaged: boolean
}

/** A power failure can leave NUL bytes in a file, and JSON never contains them. */
const isIntact = (bytes: Buffer): boolean => isUtf8(bytes) && !bytes.includes(0)

/** Returns the lines that are not blank. */
export function decodeFileLines(content: Buffer): DecodedLine[] {
  const bytes = toUtf8(content)
  // Decoding a long file line by line is several times slower.
  const isWhole = isIntact(bytes)
  return bytes
    .toString(isWhole ? 'utf8' : 'latin1')
    .split('\n')
    .map((raw, index) => {
      const line = isWhole ? null : Buffer.from(raw, 'latin1')
      const isDamaged = line !== null && !isIntact(line)
      const text = isDamaged ? raw : (line?.toString() ?? raw).replace(/^\uFEFF|\r$/g, '')
      return { number: index + 1, text, isDamaged }
    })
    .filter(({ text, isDamaged }) => isDamaged || text.trim() !== '')
}

/** Joins lines, and keeps the bytes of the damaged ones. */
export const encodeFileLines = (lines: readonly DecodedLine[]): Buffer =>
  Buffer.concat(
    lines.map(({ text, isDamaged }) => Buffer.from(`${text}\n`, isDamaged ? 'latin1' : 'utf8')),
  )

/** Returns whether a line starts a JSON object and ends before that object does. */
export function isUnfinishedObject(line: string): boolean {
  if (!line.startsWith('{')) return false
  let [depth, isInString] = [0, false]
  for (const [symbol] of line.matchAll(/\\.|["{}]/g)) {
    if (symbol === '"') isInString = !isInString
    else if (!isInString && symbol === '{') depth++
    else if (!isInString && symbol === '}' && --depth === 0) return false
  }
  return true
}

/** Converts UTF-16 to UTF-8. A character that cannot be decoded becomes NUL and stays damaged. */
function toUtf8(bytes: Buffer): Buffer {
  if (getTextEncoding(bytes) === 'utf-8') return bytes
  return Buffer.from(decodeTextFile(bytes) ?? decodeDamagedText(bytes).replaceAll('\uFFFD', '\0'))
}

/** Returns the lines of a JSON Lines file that the app reads, each followed by a line feed. */
export function decodeIntactLines(bytes: Buffer): string {
  const intact = decodeFileLines(bytes).filter(({ isDamaged }) => !isDamaged)
  return intact.map(({ text }) => `${text}\n`).join('')
}

export type JsonObject = Record<string, Json>

export const isJsonObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

interface LooseJson extends LenientJsonResult {
  /** The file is whole but in an encoding that Orrery does not read, so the value is unreliable. */
  readonly hasWrongEncoding: boolean
}

/** Reads as much of a JSON file as possible. */
export function decodeLooseJson(bytes: Buffer): LooseJson {
  const text = decodeTextFile(bytes)
  const parsed = parseLenientJson(text ?? decodeDamagedText(bytes))
  const isWhole = parsed.lost.length === 0 || isUnmarkedUtf16(bytes)
  return { ...parsed, hasWrongEncoding: text === null && isWhole }
}
