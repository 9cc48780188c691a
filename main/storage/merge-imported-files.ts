/** Merges an imported file with the existing file of the same name. */
import type { ImportConflictChoice } from '../../app/contract/import-export.ts'
import { type Json, labProgressSchema } from '../../app/model/protocol/input-schemas.ts'
import {
  type DecodedLine,
  decodeFileLines,
  decodeLooseJson,
  encodeFileLines,
  isJsonObject,
  type JsonObject,
} from './decode-damaged-files.ts'
import { entryTypes, type JsonLinesEntryType } from './entry-types.ts'

/** Returns the readable part of a file that should hold a JSON object, or null if there is none. */
export function readJsonObject(bytes: Buffer): JsonObject | null {
  const { value, lost } = decodeLooseJson(bytes)
  if (!isJsonObject(value)) return null
  return lost.length > 0 && Object.keys(value).length === 0 ? null : value
}

const stages: readonly Json[] = labProgressSchema.options

/** A value never replaces an object or lowers the progress of a lab. */
export function mergeJsonObjects(
  file: string,
  existing: JsonObject,
  imported: JsonObject,
  onConflict: ImportConflictChoice,
): JsonObject {
  const mergeValues = (before: Json | undefined, value: Json): Json => {
    if (before === undefined) return value
    if (isJsonObject(before))
      return isJsonObject(value) ? mergeJsonObjects(file, before, value, onConflict) : before
    if (file === 'progress.json')
      return stages.indexOf(before) > stages.indexOf(value) ? before : value
    return onConflict === 'keep' ? before : value
  }
  const merged = new Map(Object.entries(existing))
  for (const [key, value] of Object.entries(imported))
    merged.set(key, mergeValues(merged.get(key), value))
  return Object.fromEntries(merged)
}

interface KeyedLine {
  readonly line: DecodedLine
  readonly key?: string
  readonly work?: string | null
  readonly isRemoved?: boolean
}

function describeLine(type: JsonLinesEntryType<unknown> | undefined, line: DecodedLine): KeyedLine {
  const value = parseJsonLineObject(line)
  if (!type?.isValid(value)) return { line }
  if (type.getUndatedKey) return { line, key: type.getUndatedKey(value), work: line.text }
  return {
    line,
    key: type.getKey?.(value),
    work: type.formatWork?.(value),
    isRemoved: value.isRemoved === true,
  }
}

/**
 * Returns the existing lines that stay and the imported lines to add. If the user's work in an
 * entry differs, only the chosen side keeps that entry, whichever is newer. Without a choice, both
 * lines stay, and the later one applies.
 */
export function chooseLines(
  file: string,
  existing: Buffer | null,
  imported: Buffer,
  onConflict: ImportConflictChoice | undefined,
): { kept: DecodedLine[]; added: DecodedLine[] } {
  const types: Readonly<Record<string, JsonLinesEntryType<unknown>>> = entryTypes
  const read = (bytes: Buffer): KeyedLine[] =>
    decodeFileLines(bytes).map((line) => describeLine(types[file], line))
  const [ours, theirs] = [existing ? read(existing) : [], read(imported)]
  const [ourLatest, theirLatest] = [findLatest(ours), findLatest(theirs)]
  const hasConflict = ({ key }: KeyedLine): boolean => {
    const [own, other] = [ourLatest.get(key), theirLatest.get(key)]
    if (key === undefined || own === undefined || other === undefined) return false
    return own.work !== other.work || own.isRemoved !== other.isRemoved
  }
  // An entry without a date has no later version.
  const choice = onConflict ?? (types[file]?.getUndatedKey && 'replace')
  const kept = ours.filter((entry) => choice !== 'replace' || !hasConflict(entry))
  const known = new Set(kept.map(({ line }) => line.text))
  const added = theirs
    .filter((entry) => choice !== 'keep' || !hasConflict(entry))
    .filter((entry) => !isOverriddenWork(entry, theirLatest))
    .filter(({ line }) => !known.has(line.text) && known.add(line.text))
  return {
    kept: kept
      .filter((entry) => types[file]?.getUndatedKey || !isOverriddenWork(entry, ourLatest))
      .map(({ line }) => line),
    added: added.map(({ line }) => line),
  }
}

const findLatest = (lines: readonly KeyedLine[]): Map<string | undefined, KeyedLine> =>
  new Map(lines.map((entry) => [entry.key, entry]))

/** Sorting by date would revive such a line if the clock was set back after it was written. */
const isOverriddenWork = (entry: KeyedLine, latest: ReturnType<typeof findLatest>): boolean =>
  entry.work !== undefined && latest.get(entry.key) !== entry

/**
 * Joins the lines of a JSON Lines file in the order of their dates. Damaged lines go to the end,
 * where they cannot affect the detection of the file's encoding.
 */
export function joinLinesByDate(lines: readonly DecodedLine[]): Buffer {
  const dated = lines
    .filter(({ isDamaged }) => !isDamaged)
    .map((line) => ({ ...line, at: getDate(line) }))
    .sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0))
  const damaged = lines.filter(({ isDamaged }) => isDamaged)
  return encodeFileLines([...dated, ...damaged])
}

/** Returns the object in a line, or an empty object if the line does not hold one. */
export function parseJsonLineObject({ text, isDamaged }: DecodedLine): JsonObject {
  try {
    const value: unknown = isDamaged ? null : JSON.parse(text)
    return isJsonObject(value) ? value : {}
  } catch {
    return {}
  }
}

function getDate(line: DecodedLine): string {
  const { at } = parseJsonLineObject(line)
  return typeof at === 'string' ? at : ''
}
