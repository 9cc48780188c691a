/** Describes the learner's notes to the search. */
import { formatNotebookUrlHash } from '../../app/content/notebook/notebook-url.ts'
import { convertHtmlToText } from '../../app/content/notebook/tokenized-notes.ts'
import type { SearchHitLocation } from '../../app/content/search/lab-documents.ts'
import type { SearchDocument } from '../../app/content/search/search-index.ts'
import { getTokens, type StoredFile } from './file-sections.ts'
import { listPages } from './list-pages.ts'
import type { NotebookLibrary } from './notebook-library.ts'

/** The index takes much more memory than its text, so further files have only their headings. */
const maxIndexedLength = 4 << 20

interface SearchableFile {
  readonly key: string
  /** Changes whenever the documents do. */
  readonly version: string
  createDocuments(): SearchDocument<SearchHitLocation>[]
}

function createDocuments(
  file: StoredFile,
  includesText: boolean,
): SearchDocument<SearchHitLocation>[] {
  const name = file.path.replace(/\.\w+$/, '')
  return listPages(file)
    .flatMap(({ sections }) => sections)
    .map(({ id, heading, range }) => ({
      kind: 'own note',
      lab: null,
      title: `/${name}`.endsWith(`/${heading}`) ? name : `${heading} · ${name}`,
      text: includesText
        ? `${heading}\n${convertHtmlToText(getTokens(file).render(range.start, range.end))}`
        : heading,
      place: { kind: 'notebook', source: formatNotebookUrlHash(file.notebook, id) },
    }))
}

export function listSearchableFiles(library: NotebookLibrary): SearchableFile[] {
  let remaining = maxIndexedLength
  return library
    .list()
    .filter(({ isRemoved }) => !isRemoved)
    .sort((a, b) => Date.parse(b.at) - Date.parse(a.at))
    .flatMap(({ notebook }) => library.copies.list(notebook))
    .map((file) => {
      const includesText = file.text.length <= remaining
      if (includesText) remaining -= file.text.length
      return {
        key: `${file.notebook} ${file.path}`,
        version: `${file.at} ${includesText}`,
        createDocuments: () => createDocuments(file, includesText),
      }
    })
}
