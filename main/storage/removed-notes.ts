/** Keeps removed notes out of exports, and deleted notes out of backups. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { isBackupName } from '../../app/contract/data-folder-paths.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import type { AtomicWriter } from './atomic-writer.ts'
import { type DecodedLine, decodeFileLines, encodeFileLines } from './decode-damaged-files.ts'
import { describeFsError } from './fs-errors.ts'
import { parseJsonLineObject } from './merge-imported-files.ts'

/** Matches the files that have the text or the names of notes, and their backups. */
export const notebookStorePattern = /(?:^|[\\/])(?:notebook-files|notebooks)\.jsonl[^\\/]*$/

/** Reads a field without parsing the line, which an interrupted save may have cut off. */
const readField = (line: string, name: string): string | undefined =>
  new RegExp(String.raw`"${name}":\s*("(?:[^"\\]|\\.)*")`).exec(line)?.[1]

/** Returns a test for the lines of these notebooks or of some of their files, except pairings. */
export function matchNotes(
  notebooks: readonly string[],
  files?: readonly string[],
): (line: string) => boolean {
  const quote = (texts: readonly string[]) => new Set(texts.map((text) => JSON.stringify(text)))
  const [ids, paths] = [quote(notebooks), files && quote(files)]
  return (line) =>
    ids.has(readField(line, 'notebook') ?? '') &&
    (paths ? paths.has(readField(line, 'path') ?? '') : readField(line, 'kind') !== '"pairing"')
}

function omitLines(bytes: Buffer, matches: (line: string) => boolean): Buffer {
  const toText = ({ text, isDamaged }: DecodedLine): string =>
    isDamaged ? Buffer.from(text, 'latin1').toString() : text
  const lines = decodeFileLines(bytes)
  const kept = lines.filter((line) => !matches(toText(line)))
  return kept.length === lines.length ? bytes : encodeFileLines(kept)
}

/** `records` is the current content of `notebooks.jsonl`. */
export function omitRemovedNotes(bytes: Buffer, records: Buffer): Buffer {
  const removed = new Set<string>()
  for (const { kind, notebook, isRemoved } of decodeFileLines(records).map(parseJsonLineObject)) {
    if (kind !== 'notebook') continue
    if (isRemoved) removed.add(String(notebook))
    else removed.delete(String(notebook))
  }
  return removed.size === 0 ? bytes : omitLines(bytes, matchNotes([...removed]))
}

export function deleteNotesFromBackups(
  folder: string,
  writer: AtomicWriter,
  matches: (line: string) => boolean,
): void {
  const list = (parent: string, recursive: boolean): string[] =>
    existsSync(parent)
      ? readdirSync(parent, { recursive, encoding: 'utf8' }).map((name) => path.join(parent, name))
      : []
  const backups = [
    ...list(folder, false).filter((file) => isBackupName(path.basename(file))),
    ...list(path.join(folder, 'backups'), true),
  ]
  for (const file of backups.filter((name) => notebookStorePattern.test(name))) {
    try {
      const bytes = readFileSync(file)
      const kept = omitLines(bytes, matches)
      if (kept !== bytes) writer.writeNow(file, kept)
    } catch (error) {
      const message = `The notes could not be deleted from a backup: ${describeFsError(error)}.`
      throw createOrreryError('storage', message, file)
    }
  }
}
