/** Reads lab folders from disk. */

import { readdirSync, readFileSync, statSync } from 'node:fs'
import path from 'node:path'
import { readUserText } from '../app/analysis/formats/decode-text.ts'
import { type GlossaryTerm, parseGlossary } from '../app/model/lab/glossary.ts'
import { expandLabFolder, isCatalogFile, validateLabFolder } from '../app/model/lab/lab-files.ts'
import { normalizeText } from '../app/model/lab/normalize-text.ts'
import { type AuthoredFlashcard, parseFlashcards } from '../app/model/lab/parse-flashcards.ts'
import { type ParsedNote, parseNote } from '../app/model/lab/parse-note.ts'
import type { ParseResult } from '../app/model/lab/parse-result.ts'
import {
  type CatalogueChapter,
  groupLabsByChapter,
  sortLabsInReadingOrder,
} from '../app/model/lab/reading-order.ts'
import { findSharedManifest } from '../app/model/lab/shared-manifest.ts'
import type { LabFiles } from '../app/model/protocol/run-types.ts'
import { getLabFolder, getResourcePath } from './content-paths.ts'

/** A lab's files, with its lesson and cards parsed. */
export interface ParsedLabFiles extends LabFiles {
  readonly note: ParsedNote
  readonly cards: readonly AuthoredFlashcard[]
}

/** All labs of a folder, in reading order. */
export interface LabLibrary {
  readonly labs: readonly ParsedLabFiles[]
  readonly chapters: readonly CatalogueChapter[]
  readonly glossary: readonly GlossaryTerm[]
}

/** Returns the IDs of the labs in a folder. Subfolders that start with `_` or `.` are skipped. */
export function listLabIds(folder: string): readonly string[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && /^[a-z0-9]/.test(entry.name))
    .map((entry) => entry.name)
    .sort()
}

/** Reads the files of one lab without parsing them. */
export function readLabFiles(folder: string, id: string): LabFiles {
  const onDisk = readTextFolder(getLabFolder(folder, id), isCatalogFile)
  const sharedManifest = findSharedManifest(onDisk)
  return { id, files: expandLabFolder(onDisk), ...(sharedManifest && { sharedManifest }) }
}

/** Reads every file below a folder. The keys are sorted relative paths with `/` separators. */
export function readTextFolder(
  folder: string,
  isOmitted: (name: string) => boolean = () => false,
): Readonly<Record<string, string>> {
  const found: [string, string][] = []
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true })) {
    const file = path.join(entry.parentPath, entry.name)
    // Dot files belong to an editor or the operating system.
    if (entry.name.startsWith('.') || !statSync(file).isFile()) continue
    const name = path.relative(folder, file).split(path.sep).join('/')
    if (isOmitted(name)) continue
    const text = decodeFile(file)
    found.push([name, name.endsWith('.md') ? normalizeText(text) : text.replace(/\r\n/g, '\n')])
  }
  found.sort(([a], [b]) => (a < b ? -1 : 1))
  return Object.fromEntries(found)
}

/** Reads and validates all labs, and reports every problem with its lab's name. */
export function readLabLibrary(folder: string): ParseResult<LabLibrary> {
  const problems: string[] = []
  const labs: ParsedLabFiles[] = []
  for (const id of listLabIds(folder)) {
    const { files } = readLabFiles(folder, id)
    const layoutProblems = validateLabFolder(files)
    problems.push(...layoutProblems.map((problem) => `${id}: ${problem}`))
    const note = parseFile(`${id}/note.md`, files['note.md'], parseNote, problems)
    const cards = parseFile(`${id}/cards.md`, files['cards.md'], parseFlashcards, problems)
    if (note !== null && cards !== null) labs.push({ id, files, note, cards })
  }
  const text = readText(getResourcePath(folder, 'glossary.md'))
  const glossary = text === null ? [] : parseFile('glossary.md', text, parseGlossary, problems)
  const ordered = sortLabsInReadingOrder(
    labs.map((lab) => ({ id: lab.id, chapter: lab.note.chapter, after: lab.note.after, lab })),
  )
  if (!ordered.ok) problems.push(...ordered.problems)
  if (!ordered.ok || glossary === null || problems.length > 0) return { ok: false, problems }
  const chapters = groupLabsByChapter(ordered.value)
  return { ok: true, value: { labs: ordered.value.map(({ lab }) => lab), chapters, glossary } }
}

/** Reads the glossary that all labs of a folder share. */
export function readGlossary(folder: string): ParseResult<readonly GlossaryTerm[]> {
  const text = readText(getResourcePath(folder, 'glossary.md'))
  return text === null ? { ok: true, value: [] } : parseGlossary(text)
}

function parseFile<T>(
  name: string,
  text: string | undefined,
  parse: (text: string) => ParseResult<T>,
  problems: string[],
): T | null {
  // A missing file is already reported with the folder's problems.
  if (text === undefined) return null
  const result = parse(text)
  if (result.ok) return result.value
  problems.push(...result.problems.map((problem) => `${name}: ${problem}`))
  return null
}

const decodeFile = (file: string): string => readUserText(file, readFileSync(file))

function readText(file: string): string | null {
  try {
    return decodeFile(file)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null
    throw error
  }
}
