/** Arranges a notebook as a tree of folders, files, and the headings of the displayed page. */
import { listParents } from '../../../app/content/notebook/list-parents.ts'
import { formatNotebookUrlHash } from '../../../app/content/notebook/notebook-url.ts'
import type { NotebookPage } from '../../../app/contract/notebooks.ts'
import { t } from '../../base/i18n/translate.ts'
import type { OutlineItem } from '../read/Outline.tsx'

export function namePage({ path, part }: NotebookPage['pages'][number]): string {
  const name = path.replace(/^.*\/|\.\w+$/g, '')
  return part === 1 ? name : t('notebook.part', { name, part })
}

export function outlineHeadings(
  { sections }: NotebookPage,
  current: number,
  select: (index: number) => void,
): OutlineItem[] {
  // The text before the first heading and a file's only title would merely indent everything else.
  const allParents = listParents(sections)
  const hasOneRoot = allParents.lastIndexOf(-1) === 0
  const parents = allParents.map((parent) => (hasOneRoot && parent === 0 ? -1 : parent))
  const path = new Set<number>()
  for (let at = current; at >= 0; at = parents[at]!) path.add(at)
  const listChildren = (parent: number): OutlineItem[] =>
    sections.flatMap(({ id, heading }, index) =>
      parents[index] === parent
        ? {
            key: id,
            label: heading,
            target: () => select(index),
            isCurrent: path.has(index),
            children: parents[index + 1] === index ? listChildren(index) : undefined,
          }
        : [],
    )
  return listChildren(-1)
}

export function outlineFiles(
  notebook: string,
  { pages, page, deletedFiles }: NotebookPage,
  headings: readonly OutlineItem[],
): OutlineItem[] {
  const deleted = new Set(deletedFiles)
  const folders = new Map<string, OutlineItem[]>([['', []]])
  /** Returns the items of the folder that contains a path, and adds that folder if it is new. */
  const getSiblings = (path: string): OutlineItem[] => {
    const folder = path.replace(/\/?[^/]*$/, '')
    if (!folders.has(folder)) {
      folders.set(folder, [])
      getSiblings(folder).push({
        key: `${folder}/`,
        label: folder.replace(/^.*\//, ''),
        isCurrent: pages[page]!.path.startsWith(`${folder}/`),
        children: folders.get(folder),
      })
    }
    return folders.get(folder)!
  }
  for (const [index, other] of pages.entries()) {
    const name = namePage(other)
    getSiblings(other.path).push({
      key: `${other.path} ${other.part}`,
      label: deleted.has(other.path) ? t('notebook.deletedFile', { name }) : name,
      target: formatNotebookUrlHash(notebook, other.section),
      isCurrent: index === page,
      children: index === page && headings.length > 1 ? headings : undefined,
    })
  }
  return folders.get('')!
}
