/** Writes and reads `orrery-data-….json`, whose format `docs/reference/files.md` describes. */

import {
  decodeTextFile,
  getTextEncoding,
  isUnmarkedUtf16,
  TextEncodingError,
} from '../../app/analysis/formats/decode-text.ts'
import { jsonLinesFiles } from '../../app/contract/data-folder-paths.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import { decodeIntactLines } from '../storage/decode-damaged-files.ts'
import { JsonSyntaxError, type JsonValue, parseStrictJson } from './strict-json.ts'

/** Maps each path in the data folder to the file's bytes. */
export interface DataFiles extends ReadonlyMap<string, Buffer> {
  /** The time of each file's last change, in ISO 8601. Exports before 0.7.0 have none. */
  readonly modifiedAt?: ReadonlyMap<string, string>
}

/** The limit for both directions, so that every export can be imported. It fits in one buffer. */
export const maxExportBytes = 2_000_000_000
/** The Base64 form of a file of this size still fits in one string. */
export const maxFileBytes = 256 << 20
/** JSON escapes can make a text six times as long, so larger files are written as Base64 only. */
const maxTextBytes = 64 << 20

const formatVersion = 1

/** Returns the text of a data file, the intact lines of a damaged JSON Lines file, or null. */
export function decodeDataFile(file: string, bytes: Buffer): string | null {
  return decodeTextFile(bytes) ?? (jsonLinesFiles.includes(file) ? decodeIntactLines(bytes) : null)
}

/**
 * `files` holds each file's text, which is all that earlier releases read. `base64` holds the exact
 * bytes of every file that its text does not reproduce.
 */
export function encodeExport(files: DataFiles): Buffer {
  const texts: Buffer[] = []
  const binaries: Buffer[] = []
  const append = (entries: Buffer[], file: string, value: string) => {
    const separator = entries.length === 0 ? '' : ','
    entries.push(Buffer.from(`${separator}\n  ${JSON.stringify(file)}: ${JSON.stringify(value)}`))
  }
  for (const [file, bytes] of files) {
    const text = bytes.length > maxTextBytes ? null : decodeDataFile(file, bytes)
    if (text !== null) append(texts, file, text)
    const isExact = text !== null && bytes.equals(Buffer.from(text))
    if (!isExact) append(binaries, file, bytes.toString('base64'))
  }
  const times: Buffer[] = []
  for (const [file, time] of files.modifiedAt ?? []) append(times, file, time)
  const parts = [
    Buffer.from(`{\n "orrery": "data",\n "format": ${formatVersion},\n "files": {`),
    ...texts,
    ...(binaries.length === 0 ? [] : [Buffer.from('\n },\n "base64": {'), ...binaries]),
    ...(times.length === 0 ? [] : [Buffer.from('\n },\n "modified": {'), ...times]),
    Buffer.from('\n }\n}\n'),
  ]
  if (parts.reduce((sum, { length }) => sum + length, 0) > maxExportBytes)
    throw createExportTooLargeError()
  return Buffer.concat(parts)
}

export function createExportTooLargeError(): Error {
  return createOrreryError(
    'invalid',
    'An export cannot exceed 2 GB. Copy the data folder itself instead.',
  )
}

/** Throws `invalid` unless the whole export is well formed. It does not check the paths. */
export function decodeExport(bytes: Buffer): DataFiles {
  const root = parse(bytes)
  if (!(root instanceof Map) || root.get('orrery') !== 'data') {
    const advice = 'Choose a file named orrery-data-….json that Orrery saved.'
    throw createOrreryError('invalid', `This file is not an Orrery data export. ${advice}`)
  }
  const format = root.has('format') ? root.get('format') : formatVersion
  if (format !== formatVersion) {
    const found =
      typeof format === 'number' ? `format ${format}` : `${describe(format)} as its format`
    const problem = `This export has ${found}, but this version of Orrery reads only format ${formatVersion}.`
    throw createOrreryError('invalid', `${problem} Update Orrery, or export the data again.`)
  }
  const files = new Map<string, Buffer>()
  for (const [file, text] of readSection('files', root.get('files'))) {
    files.set(file, Buffer.from(text))
  }
  for (const [file, base64] of readSection('base64', root.get('base64') ?? new Map())) {
    const content = Buffer.from(base64, 'base64')
    if (content.toString('base64') !== base64) {
      throw damaged(`the entry “${file}” in “base64” is not valid Base64`)
    }
    files.set(file, content)
  }
  if (!root.has('modified')) return files
  const times = readSection('modified', root.get('modified'))
  const modifiedAt = new Map(times.filter(([, time]) => !Number.isNaN(Date.parse(time))))
  return Object.assign(files, { modifiedAt })
}

function parse(bytes: Buffer): JsonValue {
  try {
    return parseStrictJson(toUtf8(bytes))
  } catch (error) {
    if (error instanceof TextEncodingError) throw createOrreryError('invalid', error.message)
    if (!(error instanceof JsonSyntaxError)) throw error
    const problem = `This file is not valid JSON at line ${error.line}, column ${error.column}`
    throw createOrreryError(
      'invalid',
      `${problem}: ${error.message}. Repair the file, or export the data again.`,
    )
  }
}

/** Editors on Windows can add a byte order mark or save the export as UTF-16. */
function toUtf8(bytes: Buffer): Buffer {
  if (getTextEncoding(bytes) === 'utf-8' && !isUnmarkedUtf16(bytes)) {
    return bytes.toString('utf8', 0, 3) === '\uFEFF' ? bytes.subarray(3) : bytes
  }
  const text = decodeTextFile(bytes)
  if (text === null) throw new TextEncodingError('This file', bytes)
  return Buffer.from(text)
}

function readSection(name: string, section: JsonValue | undefined): [string, string][] {
  if (!(section instanceof Map)) {
    throw damaged(`“${name}” must be an object, but it is ${describe(section)}`)
  }
  return [...section].map(([file, value]) => {
    if (typeof value === 'string') return [file, value]
    throw damaged(`the entry “${file}” in “${name}” must be a string, but it is ${describe(value)}`)
  })
}

function describe(value: JsonValue | undefined): string {
  if (value === undefined) return 'missing'
  if (value === null) return 'null'
  if (value instanceof Map) return 'an object'
  return Array.isArray(value) ? 'an array' : `a ${typeof value}`
}

function damaged(problem: string): Error {
  return createOrreryError('invalid', `This export is damaged: ${problem}. Export the data again.`)
}
