/** Converts a section to HTML, together with the notes that it embeds. */
import {
  createFileFinder,
  findHeading,
  splitLink,
} from '../../app/content/notebook/resolve-link.ts'
import type { TextRange } from '../../app/content/notebook/split-sections.ts'
import { convertHtmlToText } from '../../app/content/notebook/tokenized-notes.ts'
import { getTokens, listSections, type StoredFile } from './file-sections.ts'

/** Further embeds in a section remain links, and so do the embeds inside an embed. */
const maxEmbeddedLength = 60_000

/** Returns the range of a whole file, of a block such as `^id`, or of a heading's subtree. */
function findRange(file: StoredFile, anchor: string): TextRange | undefined {
  const { text, blocks } = getTokens(file)
  if (anchor === '') return { start: 0, end: text.length }
  if (anchor.startsWith('^')) {
    const at = blocks.findIndex(({ token }) => token.raw.split(/\s/).includes(anchor))
    return blocks.slice(0, at + 1).findLast(({ token }) => token.type !== 'space')
  }
  const sections = listSections(file)
  const first = findHeading(sections, anchor)
  if (first === undefined) return undefined
  const next = sections.findIndex(({ line, level }) => line > first.line && level <= first.level)
  const last = sections.at(next < 0 ? -1 : next - 1)!
  return { start: first.ranges[0]!.start, end: last.ranges.at(-1)!.end }
}

export type RenderSection = (file: StoredFile, range: TextRange) => string

export function createSectionRenderer(files: readonly StoredFile[]): RenderSection {
  const findFile = createFileFinder(files)
  return (file, { start, end }) => {
    let remaining = maxEmbeddedLength
    const embed = (link: string, href: string): string => {
      const { path, anchor } = splitLink(convertHtmlToText(href))
      const target = path === '' ? file : findFile(file.path, path)
      const range = target && findRange(target, anchor)
      if (!range || range.end - range.start > remaining) return link
      remaining -= range.end - range.start
      return `<blockquote><p>${link}</p>${getTokens(target).render(range.start, range.end)}</blockquote>`
    }
    return getTokens(file)
      .render(start, end)
      .replace(/<a data-embed href="([^"]*)">[^<]*<\/a>/g, embed)
  }
}
