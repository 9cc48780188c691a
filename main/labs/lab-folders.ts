import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import {
  getTextEncoding,
  readUserText,
  TextEncodingError,
} from '../../app/analysis/formats/decode-text.ts'
import { isBackupName } from '../../app/contract/data-folder-paths.ts'
import type { Challenge } from '../../app/design/challenge/challenge-library.ts'
import { expandLabFolder, isCatalogFile, validateLabFolder } from '../../app/model/lab/lab-files.ts'
import { type AuthoredFlashcard, parseFlashcards } from '../../app/model/lab/parse-flashcards.ts'
import { type ParsedNote, parseNote } from '../../app/model/lab/parse-note.ts'
import { renameJavaScriptFiles } from '../../app/model/lab/select-code-files.ts'
import { labIdSchema } from '../../app/model/protocol/input-schemas.ts'
import type { LabDescription } from '../../app/model/protocol/lab-description.ts'
import type { LabFiles, RunProblem } from '../../app/model/protocol/run-types.ts'
import { hashLabCode } from '../../workers/hash-lab-code.ts'
import type { CustomLabStore } from './custom-labs.ts'

export interface LoadedLab {
  readonly id: string
  readonly files: LabFiles
  readonly note: ParsedNote
  readonly cards: readonly AuthoredFlashcard[]
  /** Errors in the lab's lesson, cards, or folder. A lab with errors is still listed. */
  readonly faults: readonly string[]
  /** True for a custom lab. */
  readonly own: boolean
  /** Present if the lab represents a design challenge. */
  readonly challenge?: Challenge
  /** Present if the lab consists of the files of a replay. */
  readonly replay?: ReplayOrigin
  /** Present if the lab only stands for a folder that cannot be opened, and explains why. */
  readonly folderProblem?: RunProblem
  /** The {@link hashLabCode} of the files, if the build has computed it. */
  readonly codeHash?: string
  /** The hash of all files, if the build has computed it. */
  readonly filesHash?: string
}

export interface ReplayOrigin {
  /** The ID of the lab that produced the run. */
  readonly lab: string
  readonly variant: string
  readonly description: LabDescription
  /** False if the replay has only the services of its lab, which can then only be read. */
  readonly canRun: boolean
}

/** A lab as the build has parsed it. */
export interface IndexedLab extends Omit<LoadedLab, 'files'> {
  readonly filesHash: string
}

function hashAllFiles(files: LabFiles['files']): string {
  const hash = createHash('sha1')
  for (const [name, text] of Object.entries(files))
    hash.update(`${name}\0${text.length}\0`).update(text)
  return hash.digest('hex')
}

export function indexLab({ files, ...parsed }: LoadedLab): IndexedLab {
  return { ...parsed, codeHash: hashLabCode(files), filesHash: hashAllFiles(files.files) }
}

/** The chapter that lists labs whose errors prevent them from being ordered. */
export const invalidLabsChapterName = 'Labs with errors'

/** A listing within this time trusts the index and reads no files. */
const startupMs = 5_000

/**
 * Reads a lab's files on every request and parses them only if they have changed. The reads are
 * synchronous because the files are small enough that the thread pool would be slower.
 */
export class LabFolderReader {
  readonly #folder: string
  readonly #customLabs: CustomLabStore | null
  /** The most recently parsed version of each lab, by ID. */
  readonly #cache = new Map<string, LoadedLab>()
  #index: ReadonlyMap<string, IndexedLab> = new Map()
  #indexTrustedUntilMs = 0

  /** `customLabs` is set if the folder holds custom labs. */
  constructor(folder: string, customLabs: CustomLabStore | null) {
    this.#folder = folder
    this.#customLabs = customLabs
  }

  /** Returns every lab, or throws if the folder cannot be read. */
  readAll(): LoadedLab[] {
    const isTrusted = performance.now() < this.#indexTrustedUntilMs
    return this.#listIds().flatMap(
      (id) => (isTrusted && this.#findKnown(id)) || this.read(id) || [],
    )
  }

  addIndex(labs: readonly IndexedLab[]): void {
    this.#indexTrustedUntilMs = performance.now() + startupMs
    this.#index = new Map(labs.map((lab) => [lab.id, lab]))
  }

  /** The files of an indexed lab are read when they are first used. */
  #findKnown(id: string): LoadedLab | undefined {
    const indexed = this.#index.get(id)
    if (this.#cache.has(id) || indexed === undefined) return this.#cache.get(id)
    const load = () => this.#cache.get(id) ?? this.read(id)
    return {
      ...indexed,
      get files() {
        return load()?.files ?? { id, files: {} }
      },
    }
  }

  /** Returns null if the lab does not exist. */
  read(id: string): LoadedLab | null {
    const folder = path.join(this.#folder, labIdSchema.parse(id))
    const onDisk = readFiles(folder)
    const latest = this.#customLabs?.withUnsaved(id, onDisk) ?? onDisk
    const files = expandLabFolder(renameJavaScriptFiles(latest))
    if (files['lab.ts'] === undefined) return null
    const cached = this.#cache.get(id)
    if (cached !== undefined && isDeepStrictEqual(cached.files.files, files)) return cached
    const indexed = this.#index.get(id)
    const parsed =
      indexed !== undefined && indexed.filesHash === hashAllFiles(files)
        ? { ...indexed, files: { id, files } }
        : parseLab({ id, files }, this.#customLabs !== null)
    const misread = Object.keys(onDisk).filter((name) => /\uFFFD|\0/.test(latest[name] ?? ''))
    const faults = misread.flatMap((name) => describeEncodingFault(folder, name))
    const lab = { ...parsed, faults: [...faults, ...parsed.faults] }
    this.#cache.set(id, lab)
    return lab
  }

  #listIds(): string[] {
    const entries = readdirSync(this.#folder, { withFileTypes: true })
    const folders = entries.filter((entry) => entry.isDirectory() || entry.isSymbolicLink())
    return folders.map(({ name }) => name).filter((name) => labIdSchema.safeParse(name).success)
  }
}

export function parseLab({ id, files }: LabFiles, isCustom: boolean): LoadedLab {
  const markdown = files['note.md'] ?? ''
  const note = parseNote(markdown)
  const cards = parseFlashcards(files['cards.md'] ?? '')
  const faults = [
    ...validateLabFolder(files, isCustom),
    ...(note.ok || !('note.md' in files)
      ? []
      : note.problems.map((problem) => `note.md: ${problem}`)),
    ...(cards.ok || !('cards.md' in files)
      ? []
      : cards.problems.map((problem) => `cards.md: ${problem}`)),
  ]
  // A custom lab needs no lesson, so a missing one is not an error.
  const summary = faults.length === 0 ? 'This lab has no lesson.' : blankNote.summary
  return {
    id,
    files: { id, files },
    note: note.ok ? note.value : { ...blankNote, title: id, summary, markdown },
    cards: cards.ok ? cards.value : [],
    faults,
    own: isCustom,
  }
}

export const blankNote: ParsedNote = {
  title: '',
  summary: 'This lab has errors.',
  chapter: invalidLabsChapterName,
  after: [],
  sources: [],
  models: [],
  doesNotModel: [],
  figures: {},
  markdown: '',
  blocks: [],
  footnotes: [],
  words: 0,
}

/** A lab is read only as UTF-8, because its approvals are hashes of that reading. */
function describeEncodingFault(folder: string, name: string): string[] {
  try {
    const bytes = readFileSync(path.join(folder, name))
    if (!/\.(?:[cm]?[jt]s|md|patch|json|proto)$/.test(name)) return []
    if (getTextEncoding(bytes) !== 'utf-8') return [`${name} is UTF-16. Save the file as UTF-8.`]
    readUserText(name, bytes)
    return []
  } catch (error) {
    return error instanceof TextEncodingError ? [error.message] : []
  }
}

/** Reads a folder recursively. A folder that cannot be listed is treated as empty. */
function readFiles(folder: string): Record<string, string> {
  const all = listPaths(folder, '').sort()
  return Object.fromEntries(all.map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')]))
}

function listPaths(folder: string, subfolder: string): string[] {
  try {
    return readdirSync(`${folder}/${subfolder}`, { withFileTypes: true }).flatMap((entry) => {
      if (entry.isDirectory()) return listPaths(folder, `${subfolder}${entry.name}/`)
      if (isBackupName(entry.name) || isCatalogFile(`${subfolder}${entry.name}`)) return []
      return entry.isFile() && !entry.name.startsWith('.') ? `${subfolder}${entry.name}` : []
    })
  } catch {
    return []
  }
}
