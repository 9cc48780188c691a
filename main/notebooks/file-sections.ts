/** Derives the sections of a stored file, and caches them for as long as that version exists. */
import { hashText } from '../../app/analysis/formats/text-hash.ts'
import { listSectionKeys, type SectionKeys } from '../../app/content/notebook/section-anchors.ts'
import { type ParsedSection, parseNotes } from '../../app/content/notebook/split-sections.ts'
import type { TokenizedNotes } from '../../app/content/notebook/tokenized-notes.ts'
import type { NotebookFile } from '../../app/contract/notebooks.ts'

export type StoredFile = NotebookFile & { readonly text: string }

interface ParsedFile {
  readonly sections: readonly ParsedSection[]
  keys?: readonly SectionKeys[]
}

const parsedFiles = new WeakMap<NotebookFile, ParsedFile>()
/** Tokens take many times the memory of their text, so only the last files keep theirs. */
const recentTokens = new Map<readonly ParsedSection[], TokenizedNotes>()
const maxRecentFiles = 2

function keepTokens(sections: readonly ParsedSection[], notes: TokenizedNotes): void {
  recentTokens.delete(sections)
  recentTokens.set(sections, notes)
  if (recentTokens.size > maxRecentFiles) recentTokens.delete(recentTokens.keys().next().value!)
}

function parse(file: StoredFile): ParsedFile {
  if (!parsedFiles.has(file)) {
    const { notes, sections } = parseNotes(file.text, file.path, file.vault)
    parsedFiles.set(file, { sections })
    keepTokens(sections, notes)
  }
  return parsedFiles.get(file)!
}

export const listSections = (file: StoredFile): readonly ParsedSection[] => parse(file).sections

export const getSectionId = (file: StoredFile, line: number): string =>
  file.sections[line] ?? `${hashText(file.path)}-${line}`

export function listKeys(file: StoredFile): readonly SectionKeys[] {
  const parsed = parse(file)
  parsed.keys ??= listSectionKeys(file.path, file.text, parsed.sections)
  return parsed.keys
}

export function getTokens(file: StoredFile): TokenizedNotes {
  const { sections } = parse(file)
  const notes = recentTokens.get(sections) ?? parseNotes(file.text, file.path, file.vault).notes
  keepTokens(sections, notes)
  return notes
}

/** Lets another record of the same path and text use what has been parsed. */
export function shareSections(from: StoredFile, to: NotebookFile): void {
  const parsed = parsedFiles.get(from)
  if (parsed) parsedFiles.set(to, parsed)
}
