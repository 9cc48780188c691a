/** Adds, reloads, and deletes notebooks. A file belongs to one notebook, which has all its work. */
import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { NotesFileError } from '../../app/content/notebook/decode-notes.ts'
import { findRenamedFiles } from '../../app/content/notebook/find-renamed-files.ts'
import type { NotebookRecord } from '../../app/contract/notebooks.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'
import { describeFsError, isFileNotFoundError } from '../storage/fs-errors.ts'
import { NotebookCopies } from './notebook-copies.ts'
import { NotebookWork } from './notebook-work.ts'
import { listNotesFolder, type NotesFolder } from './notes-folder.ts'
import { listReadableFiles, type OriginalFiles, OriginalsReader } from './originals-reader.ts'

type Notebook = Extract<NotebookRecord, { kind: 'notebook' }>

export const describeNotesProblem = (error: unknown): string =>
  error instanceof NotesFileError
    ? error.message
    : `The notes could not be read: ${describeFsError(error)}.`

/** Returns the path of `inner` in the folder `outer`, with slashes, if it is in that folder. */
function findRelativePath(
  outer: string | undefined,
  inner: string | undefined,
): string | undefined {
  if (outer === undefined || !inner?.startsWith(path.join(outer, path.sep))) return undefined
  return path.relative(outer, inner).replaceAll(path.sep, '/')
}

const isWithin = (file: string, fileOrFolder: string): boolean =>
  `${file}/`.startsWith(`${fileOrFolder}/`)

export class NotebookLibrary {
  readonly copies: NotebookCopies
  readonly work: NotebookWork
  readonly reader = new OriginalsReader()
  /** The folder of each notebook, as it was last read. */
  readonly folders = new Map<string, NotesFolder>()
  readonly #study: StudyStore

  constructor(study: StudyStore) {
    this.#study = study
    this.copies = new NotebookCopies(study.notebookFiles)
    this.work = new NotebookWork(study, this.copies)
  }

  /** Includes the removed notebooks whose copies still exist. */
  list(): Notebook[] {
    return this.#study.notebooks.all().filter((record) => record.kind === 'notebook')
  }

  find(id: string): Notebook | undefined {
    return this.list().find(({ notebook }) => notebook === id)
  }

  /** `originals` is absent if the file or the folder is not available. */
  async readOriginals(notebook: string): Promise<{ originals?: OriginalFiles; problem?: string }> {
    const location = this.#getLocation(notebook)
    if (location === undefined) return {}
    try {
      const folder = await listNotesFolder(location)
      this.folders.set(notebook, folder)
      return { originals: await this.reader.read(folder) }
    } catch (error) {
      return isFileNotFoundError(error) ? {} : { problem: describeNotesProblem(error) }
    }
  }

  /** Each step changes the memory before it returns, so a reader need not wait for the disk. */
  async update(
    notebook: string,
    originals: OriginalFiles | undefined,
    isConfirmed = false,
  ): Promise<void> {
    await Promise.all([
      this.work.remember(notebook),
      originals && this.copies.update(notebook, originals, isConfirmed),
      // A file that has just turned out to be missing no longer shares its keys with its successor.
      this.work.remember(notebook, ({ file }) => file.isMissing === true),
      this.work.reattach(notebook),
    ])
  }

  /**
   * `replaces` is the user's answer to `resembles`: the ID of that notebook, or null to keep both.
   * If the answer is needed but absent, nothing is added.
   */
  async add(
    name: string,
    location: string | undefined,
    originals: OriginalFiles,
    replaces?: string | null,
  ): Promise<{ id: string; section?: string } | { resembles: Notebook }> {
    const known = this.#study.notebookSources.all().find((source) => source.location === location)
    const isListed = known !== undefined && this.find(known.notebook)?.isRemoved === false
    const enclosing = isListed ? undefined : await this.#findInOpenFolder(location)
    if (enclosing) return enclosing

    const { parts, similar } = this.#findParts(name, location, originals)
    const confirmed = similar.find(({ notebook }) => notebook === replaces)
    if (confirmed) parts.set(confirmed.notebook, '')
    const moved = [...parts].find(([, prefix]) => prefix === '')?.[0]
    if (!known && !moved && similar[0] && replaces === undefined) return { resembles: similar[0] }
    const notebook = known?.notebook ?? moved ?? randomUUID()
    parts.delete(notebook)
    const at = new Date().toISOString()
    await Promise.all([
      this.#study.notebooks.add({ kind: 'notebook', notebook, name, isRemoved: false, at }),
      location && this.#study.notebookSources.add({ notebook, location }),
      ...[...parts].flatMap(([part, prefix]) => [
        this.work.remember(part),
        this.copies.copy(part, notebook, prefix),
      ]),
      this.update(notebook, originals, confirmed !== undefined),
      this.work.adopt(notebook, [...parts.keys()]),
      this.work.reattach(notebook),
    ])
    for (const part of parts.keys()) await this.deleteCopies(part)
    return { id: notebook }
  }

  /** Lists the files of which Orrery's copy may be the only one. */
  async listOnlyCopies(notebook: string): Promise<string[]> {
    const { originals } = await this.readOriginals(notebook)
    const paths = this.copies.list(notebook).map((file) => file.path)
    return paths.filter((file) => originals?.get(file)?.text === undefined)
  }

  /** Deletes some files or the whole notebook. Highlights, cards, and pairings stay. */
  async deleteCopies(notebook: string, files?: readonly string[]): Promise<void> {
    await Promise.all([this.work.remember(notebook), this.#study.deleteNotes(notebook, files)])
    this.copies.release(notebook)
  }

  #getLocation(notebook: string): string | undefined {
    return this.#study.notebookSources.find(notebook)?.location
  }

  async #findInOpenFolder(
    location: string | undefined,
  ): Promise<{ id: string; section: string } | undefined> {
    for (const { notebook, isRemoved } of this.list()) {
      const relative = findRelativePath(this.#getLocation(notebook), location)
      if (isRemoved || relative === undefined) continue
      const { originals } = await this.readOriginals(notebook)
      await this.update(notebook, originals)
      const { pages } = this.copies.read(notebook)
      const page = pages.find((page) => originals?.has(page.path) && isWithin(page.path, relative))
      if (page) return { id: notebook, section: page.sections[0]!.id }
    }
    return undefined
  }

  /**
   * `parts` are the notebooks that the opened notes contain, each with the path of its folder.
   * `similar` are those that they may be a new version of, with the likeliest first.
   */
  #findParts(
    openedName: string,
    location: string | undefined,
    originals: OriginalFiles,
  ): { parts: Map<string, string>; similar: Notebook[] } {
    const readable = listReadableFiles(originals)
    const parts = new Map<string, string>()
    const similar: { record: Notebook; likelihood: number }[] = []
    const texts = new Set(readable.map(({ text }) => text))
    for (const record of this.list()) {
      const { notebook, name, isRemoved } = record
      const earlier = this.#getLocation(notebook)
      const relative = findRelativePath(location, earlier)
      if (relative !== undefined && readable.some((file) => isWithin(file.path, relative))) {
        parts.set(
          notebook,
          originals.has(relative) ? relative.replace(/[^/]*$/, '') : `${relative}/`,
        )
      } else if (!existsSync(earlier ?? '')) {
        const files = this.copies.list(notebook).filter(({ text, isMissing }) => text && !isMissing)
        if (files.length === 0) continue
        // If every file is here unchanged, the opened notes replace no text.
        if (files.every(({ text }) => texts.has(text))) {
          parts.set(notebook, '')
          continue
        }
        // Removed notes return only as a whole, because their other files would enter exports.
        const needed = isRemoved ? files.length : Math.floor(files.length / 2) + 1
        const isSimilar = findRenamedFiles(files, readable).size >= needed
        const hasSameName = name === openedName
        if (isRemoved ? hasSameName && isSimilar : hasSameName || isSimilar)
          similar.push({ record, likelihood: 2 * Number(hasSameName) + Number(isSimilar) })
      }
    }
    similar.sort((a, b) => b.likelihood - a.likelihood)
    return { parts, similar: similar.map(({ record }) => record) }
  }
}
