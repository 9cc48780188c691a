import { listParents } from '../../app/content/notebook/list-parents.ts'
import type { ParsedSection, TextRange } from '../../app/content/notebook/split-sections.ts'
import { getSectionId, listSections, type StoredFile } from './file-sections.ts'

export interface PageSection extends Omit<ParsedSection, 'ranges'> {
  readonly id: string
  readonly file: StoredFile
  readonly path: string
  /** The position among the sections of the file. */
  readonly index: number
  readonly range: TextRange
  /** A long section continues under the same heading, with an ID that derives from its own. */
  readonly isContinuation: boolean
}

export interface FilePage {
  readonly path: string
  readonly part: number
  /** The sections of earlier pages whose subsections continue on this one. */
  readonly ancestors: readonly PageSection[]
  readonly sections: PageSection[]
}

const maxPageLength = 250_000
const maxPageSections = 300
const pagesByFile = new WeakMap<StoredFile, readonly FilePage[]>()

/** Divides a long file, so that the window pairs and draws a limited amount of text at a time. */
export function listPages(file: StoredFile): readonly FilePage[] {
  if (pagesByFile.has(file)) return pagesByFile.get(file)!
  const sections = listSections(file).flatMap(({ ranges, ...section }, index) => {
    const [id, offset] = [getSectionId(file, section.line), ranges[0]!.start]
    return ranges.map(
      (range, part): PageSection => ({
        ...section,
        id: part === 0 ? id : `${id}-${part}`,
        markdown: section.markdown.slice(range.start - offset, range.end - offset),
        file,
        path: file.path,
        index,
        range,
        isContinuation: part > 0,
      }),
    )
  })
  const parents = listParents(sections)
  const pages: FilePage[] = []
  let length = Number.POSITIVE_INFINITY
  for (const [index, section] of sections.entries()) {
    if (length > maxPageLength || pages.at(-1)!.sections.length === maxPageSections) {
      const ancestors: PageSection[] = []
      for (let at = parents[index]!; at >= 0; at = parents[at]!) ancestors.unshift(sections[at]!)
      pages.push({ path: file.path, part: pages.length + 1, ancestors, sections: [] })
      length = 0
    }
    pages.at(-1)!.sections.push(section)
    length += section.markdown.length
  }
  pagesByFile.set(file, pages)
  return pages
}
