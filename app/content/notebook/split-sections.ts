/** Divides the tokens of a learner's Markdown or plain text at its headings. */

import { escapeHtml } from './displayed-html.ts'
import { convertHtmlToText, type NotesBlock, TokenizedNotes } from './tokenized-notes.ts'

export interface TextSection {
  /** The heading as plain text. */
  readonly heading: string
  /** 1 to 6 for a heading. The text before the first heading has 0. */
  readonly level: number
  /** The line at which the section starts, counted from 1. */
  readonly line: number
  readonly markdown: string
}

export interface ParsedSection extends TextSection {
  readonly headingHtml: string
  /** The offsets of `markdown` in the tokenized text. A long section has several ranges. */
  readonly ranges: readonly TextRange[]
}

export interface TextRange {
  readonly start: number
  readonly end: number
}

/** The settings of the Obsidian vault that contains a file. */
export interface VaultSettings {
  readonly strictLineBreaks: boolean
}

interface Heading extends TextRange {
  readonly html: string
  readonly level: number
}

const maxHeadingLength = 300
/** A range ends with the first block after this length, or inside a block at the maximum. */
const usualRangeLength = 60_000
const maxRangeLength = 200_000

const countLineBreaks = (text: string): number => text.split('\n').length - 1

function readFrontMatter(text: string): string {
  return /^\s*(---|\+\+\+) *\n[\w-]+ ?[:=][\s\S]*?\n *\1 *(?:\n|$)/.exec(text)?.[0] ?? ''
}

/** Omits the blocks inside `<details>`. An element that is never closed ends with its section. */
function listUnfoldedBlocks(blocks: readonly NotesBlock[]): NotesBlock[] {
  const unfolded: NotesBlock[] = []
  const openedAt: number[] = []
  for (const block of blocks) {
    unfolded.push(block)
    if (block.token.type === 'code' || block.token.type === 'space') continue
    const tags = block.token.raw.matchAll(/`[^`\n]*`|<!--[\s\S]*?(?:-->|$)|<(\/?)details\b/gi)
    for (const [, slash] of tags) {
      if (slash === '') openedAt.push(unfolded.length)
      else if (slash === '/') unfolded.length = openedAt.pop() ?? unfolded.length
    }
  }
  return unfolded
}

function findHeadings(notes: TokenizedNotes, blocks: readonly NotesBlock[]): Heading[] {
  return blocks.flatMap(({ token, start }) => {
    if (token.type !== 'heading' || token.text.length > maxHeadingLength) return []
    if (token.text === '' || token.text.includes('\n')) return []
    const html = notes.renderInline(token.text.replace(/\s*\{#[\w-]+\}$/, ''))
    const end = start + token.raw.replace(/\n\s*$/, '').length + 1
    return { html, level: token.depth, start, end }
  })
}

/** In a file without headings, a short line without a link or a full sentence serves as one. */
function guessHeadings(notes: TokenizedNotes, blocks: readonly NotesBlock[]): Heading[] {
  return blocks.flatMap(({ token, start }) => {
    const [line = ''] = token.raw.split('\n', 1)
    if (token.type !== 'paragraph' || line.length > maxHeadingLength) return []
    const isBold = /^\*\*[^*]+\*\*:?\s*$/.test(line)
    if (!isBold && !/^\p{L}[^.,;=]{0,47}$/u.test(line)) return []
    const html = notes.renderInline(line)
    return html.includes('<a ') ? [] : { html, level: 1, start, end: start + line.length + 1 }
  })
}

function divideRange(
  text: string,
  blocks: readonly NotesBlock[],
  { start, end }: TextRange,
): TextRange[] {
  const ranges: TextRange[] = []
  let from = start
  while (end - from > usualRangeLength) {
    const earliest = from + usualRangeLength
    let cut = Math.min(end, blocks.find((block) => block.start >= earliest)?.start ?? end)
    if (cut - from > maxRangeLength)
      cut = from + (text.slice(from, earliest).lastIndexOf('\n') + 1 || usualRangeLength)
    if (text.slice(cut, end).trim() === '') break
    ranges.push({ start: from, end: cut })
    from = cut
  }
  return [...ranges, { start: from, end }]
}

/** `name` is the name of the file, which titles any text before the first heading. */
export function parseNotes(
  source: string,
  name: string,
  vault?: VaultSettings,
): { notes: TokenizedNotes; sections: ParsedSection[] } {
  const normalized = source.replace(/\r\n?/g, '\n')
  const frontMatter = readFrontMatter(normalized)
  const text = normalized.slice(frontMatter.length)
  const isPlainText = /\.te?xt$/i.test(name) && !/^#{2,6} /m.test(text)
  const notes = new TokenizedNotes(text, isPlainText || vault?.strictLineBreaks === false)
  const blocks = listUnfoldedBlocks(notes.blocks)
  const marked = findHeadings(notes, blocks)
  const [, title = name.replace(/^.*[\\/]|\.\w+$/g, '')] =
    /^title ?[:=] *["']?([^"\n]{0,300}[^"'\s])/m.exec(frontMatter) ?? []
  const headings: Heading[] = [
    { html: escapeHtml(title), level: 0, start: 0, end: 0 },
    ...(marked.length > 0 || vault ? marked : guessHeadings(notes, blocks)),
  ]
  let line = 1 + countLineBreaks(frontMatter)
  const sections = headings.map(({ html, level, start, end }, index): ParsedSection => {
    line += countLineBreaks(text.slice(headings[index - 1]?.start, start))
    const next = headings[index + 1]
    const body = { start: end, end: Math.max(end, next ? next.start - 1 : text.length) }
    return {
      heading: convertHtmlToText(html),
      headingHtml: html,
      level,
      line,
      markdown: text.slice(body.start, body.end),
      ranges: divideRange(text, blocks, body),
    }
  })
  const startsWithHeading = sections.length > 1 && sections[0]!.markdown.trim() === ''
  return { notes, sections: startsWithHeading ? sections.slice(1) : sections }
}
