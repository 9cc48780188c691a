import { randomUUID } from 'node:crypto'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { decodeNotes, NotesFileError } from '../../app/content/notebook/decode-notes.ts'
import { pairSections } from '../../app/content/notebook/pair-sections.ts'
import type { PairingIndex } from '../../app/content/search/pairing-index.ts'
import type { ApiParams } from '../../app/contract/api.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import type { notebookMethods } from '../../app/contract/notebooks.ts'
import { takeGrantedPath } from '../notebooks/granted-paths.ts'
import { type FilePage, listPages } from '../notebooks/list-pages.ts'
import { NotebookCopies, type OriginalFiles } from '../notebooks/notebook-copies.ts'
import { listNotesFolder, type NotesFolder, readImage } from '../notebooks/notes-folder.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'
import { describeFsError, isFileNotFoundError } from '../storage/fs-errors.ts'

const describeProblem = (error: unknown): string =>
  error instanceof NotesFileError
    ? error.message
    : `The notes could not be read: ${describeFsError(error)}.`

export function createNotebookHandlers(
  { notebooks: records, notebookFiles, notebookSources: sources }: StudyStore,
  getIndex: () => PairingIndex,
): Pick<ApiHandlers, keyof typeof notebookMethods> {
  const copies = new NotebookCopies(notebookFiles)
  const folders = new Map<string, NotesFolder>()
  const pairings = new WeakMap<FilePage, { choices: string; labs: (string | null)[] }>()
  const listNotebooks = () => records.all().filter((record) => record.kind === 'notebook')

  async function readSource(
    { source }: ApiParams<'addNotebook'>,
    location: string | undefined,
  ): Promise<OriginalFiles> {
    if ('grant' in source) return copies.readOriginals(await listNotesFolder(location!))
    return new Map(source.files.map((file) => [file.path, decodeNotes(file.path, file.bytes)]))
  }

  /** Notes that have moved rejoin their copy, but only an identical file proves that they did. */
  function findKnown(location: string | undefined, originals: OriginalFiles): string | undefined {
    const ids = listNotebooks().map(({ notebook }) => notebook)
    const texts = new Set([...originals.values()].map(({ text }) => text))
    const hasMoved = (id: string): boolean =>
      !existsSync(sources.find(id)?.location ?? '') &&
      copies.list(id).filter(({ text }) => text && texts.has(text)).length >
        copies.list(id).length / 2
    return (
      ids.find((id) => location && sources.find(id)?.location === location) ?? ids.find(hasMoved)
    )
  }

  async function reload(notebook: string): Promise<OriginalFiles> {
    const location = sources.find(notebook)?.location
    if (location === undefined) return new Map()
    try {
      folders.set(notebook, await listNotesFolder(location))
      return await copies.readOriginals(folders.get(notebook)!)
    } catch (error) {
      return new Map(isFileNotFoundError(error) ? [] : [['', { warning: describeProblem(error) }]])
    }
  }

  function pair(notebook: string, page: FilePage) {
    const chosen = new Map(
      records
        .all()
        .flatMap((record) =>
          record.kind === 'pairing' && record.notebook === notebook
            ? [[record.section, record.choice] as const]
            : [],
        ),
    )
    const sections = [...page.ancestors, ...page.sections].map((section) => ({
      ...section,
      choice: chosen.get(section.id),
    }))
    const choices = sections.map(({ choice }) => String(choice)).join()
    if (pairings.get(page)?.choices !== choices)
      pairings.set(page, { choices, labs: pairSections(getIndex(), sections) })
    const { labs } = pairings.get(page)!
    return sections
      .map(({ line: _, ...section }, at) => ({ ...section, lab: labs[at]! }))
      .slice(page.ancestors.length)
  }

  return {
    listNotebooks: () => ({
      notebooks: listNotebooks().flatMap(({ notebook: id, name, isRemoved }) =>
        isRemoved ? [] : { id, name },
      ),
    }),
    addNotebook: async (params) => {
      const location = 'grant' in params.source ? takeGrantedPath(params.source.grant) : undefined
      const name =
        'name' in params.source ? params.source.name : path.basename(location!) || location!
      const originals = await readSource(params, location).catch((error) => {
        throw createOrreryError('invalid', describeProblem(error))
      })
      const files = [...originals.values()]
      if (files.every(({ text }) => text === undefined))
        throw createOrreryError(
          'invalid',
          files[0]?.warning ?? `${name} has no Markdown or text files. Choose another folder.`,
        )
      const notebook = findKnown(location, originals) ?? randomUUID()
      await Promise.all([
        copies.update(notebook, originals),
        records.add({
          kind: 'notebook',
          notebook,
          name,
          isRemoved: false,
          at: new Date().toISOString(),
        }),
        location && sources.add({ notebook, location }),
      ])
      return { id: notebook }
    },
    openNotebook: async ({ notebook, section }, { emit }) => {
      const originals = await reload(notebook)
      // The new text is in memory, so reading does not wait for the disk.
      copies
        .update(notebook, originals)
        .catch(({ message, detail }) => emit('notice', { message, detail }))
      const pages = copies.list(notebook).flatMap(listPages)
      const { name } = listNotebooks().find((record) => record.notebook === notebook) ?? {}
      if (name === undefined || pages.length === 0)
        throw createOrreryError(
          'not-found',
          'Orrery has no copy of these notes. Open them again from Study.',
        )
      const position = records.find(`position ${notebook}`)
      const wanted = section ?? (position?.kind === 'position' ? position.section : undefined)
      const found = pages.find(({ sections }) => sections.some(({ id }) => id === wanted))
      const page = found ?? pages[0]!
      const first = page.sections.find(({ markdown }) => markdown.trim()) ?? page.sections[0]!
      return {
        name,
        pages: pages.map(({ path, part, sections }) => ({ path, part, section: sections[0]!.id })),
        page: pages.indexOf(page),
        section: found ? wanted! : first.id,
        sections: pair(notebook, page),
        isCopy: originals.get(page.path)?.text === undefined,
        warnings: [...originals].flatMap(([file, { text, warning = [] }]) =>
          text === undefined || file === page.path ? warning : [],
        ),
      }
    },
    saveNotebookRecord: async ({ record }) => {
      await records.add(record)
      return {}
    },
    readNotebookImage: async ({ notebook, file, source }) => ({
      url: folders.has(notebook) ? await readImage(folders.get(notebook)!, file, source) : null,
    }),
    findPairedNote: ({ lab, heading, markdown }) => ({
      note: getIndex().findNote(lab, heading, markdown) ?? null,
    }),
  }
}
