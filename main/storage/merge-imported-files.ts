/** Merges an imported file with the existing file of the same name. */
import type { ImportConflictChoice } from '../../app/contract/import-export.ts'
import { isStudyCard } from '../../app/contract/study.ts'
import { type Json, labProgressSchema } from '../../app/model/protocol/input-schemas.ts'
import { getStudyCardKey } from '../../app/progress/study/spaced-repetition.ts'
import {
  type DecodedLine,
  decodeFileLines,
  decodeLooseJson,
  isJsonObject,
  type JsonObject,
} from './decode-damaged-files.ts'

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

/** Omits the cards that would replace an existing one, because a card does not record its time. */
export function omitConflictingCards(
  existing: Buffer,
  added: readonly DecodedLine[],
): DecodedLine[] {
  const keys = new Set(decodeFileLines(existing).map(getCardKey))
  keys.delete(null)
  return added.filter((line) => !keys.has(getCardKey(line)))
}

/** Returns the imported lines that the existing file does not have, each one once. */
export function findNewImportedLines(existing: Buffer | null, imported: Buffer): DecodedLine[] {
  const known = new Set(existing === null ? [] : decodeFileLines(existing).map(({ text }) => text))
  return decodeFileLines(imported).filter(({ text }) => !known.has(text) && known.add(text))
}

/**
 * Adds lines to a JSON Lines file and sorts the entries by date. Damaged lines go to the end, where
 * they cannot affect the detection of the file's encoding.
 */
export function mergeImportedJsonLines(
  file: string,
  existing: Buffer,
  added: readonly DecodedLine[],
): Buffer {
  let kept = decodeFileLines(existing)
  if (file === 'cards.jsonl') {
    // A lab has one card per question, so an imported card replaces the existing one.
    const replaced = new Set(added.map(getCardKey).filter((key) => key !== null))
    kept = kept.filter((line) => !replaced.has(getCardKey(line) ?? ''))
  }
  const lines = [...kept, ...added]
  const dated = lines
    .filter(({ isDamaged }) => !isDamaged)
    .map((line) => ({ text: line.text, at: getDate(line) }))
    .sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0))
  const damaged = lines.filter(({ isDamaged }) => isDamaged)
  return Buffer.concat([
    Buffer.from(dated.map(({ text }) => `${text}\n`).join('')),
    Buffer.from(damaged.map(({ text }) => `${text}\n`).join(''), 'latin1'),
  ])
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

function getCardKey(line: DecodedLine): string | null {
  const card = parseJsonLineObject(line)
  return isStudyCard(card) ? getStudyCardKey(card) : null
}
