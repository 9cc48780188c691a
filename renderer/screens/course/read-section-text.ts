/**
 * Converts the text of a displayed section to Markdown. Reading the page, instead of the source,
 * gives the live numbers as they appear, and it omits whatever a question still hides.
 */
import { fenceText } from '../../../app/analysis/story/format-failure-markdown.ts'

/** These parts operate the page or belong to other texts. */
const omittedParts =
  '[hidden], h2, svg, footer, .btn, .icon-btn, .note-reference, .go-deeper, .course-try-actions'

/** A hint gives away a part of the solution, so the learner must have opened it. */
const closedHint = '.course-try-hint:not([open])'

const isCopied = (node: Node): boolean =>
  !(node instanceof Element && (node.matches(omittedParts) || node.matches(closedHint)))

const escapeText = (text: string): string =>
  text.replace(/\s+/g, ' ').replace(/[\\`*[\]<|~]|\b_|_\b|&(?=#?\w+;)/g, '\\$&')

function readInline(node: Node): string {
  if (!isCopied(node)) return ''
  if (!(node instanceof Element)) return escapeText(node.textContent ?? '')
  if (node.matches('code')) return formatCodeSpan(node.textContent)
  const text = [...node.childNodes].map(readInline).join('')
  if (['strong', 'b'].includes(node.localName)) return `**${text.trim()}**`
  if (node.matches('em')) return `*${text.trim()}*`
  if (node.matches('small')) return `(${text})`
  // The other links work only in the app.
  const href = node.getAttribute('href')
  return href?.startsWith('https://') ? `[${text}](${href})` : text
}

const formatCodeSpan = (code: string): string =>
  code.includes('`') ? `\`\` ${code} \`\`` : `\`${code}\``

const listCells = (table: Element): Element[][] =>
  [...table.querySelectorAll('tr')].map((row) => [...row.children])

function readTable(table: Element): string {
  const [head = [], ...rows] = listCells(table).map((cells) => cells.map(readInline))
  return [head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |`).join('\n')
}

function readList(list: Element): string {
  const items = [...list.children].map((item, index) => {
    const marker = list instanceof HTMLOListElement ? `${list.start + index}. ` : '- '
    const text = item.querySelector(':scope > p') ? readSectionText(item) : readInline(item)
    return marker + text.trim().replace(/\n(?=.)/g, `\n${' '.repeat(marker.length)}`)
  })
  return items.join('\n')
}

/** The learner can edit the SQL, so its result and its error also stay in a code block. */
function readSqlBlock(block: Element): string {
  const rows = listCells(block).map((cells) => cells.map((cell) => cell.textContent).join(' | '))
  const status = [...block.querySelectorAll('p')].map(({ textContent }) => textContent)
  const sql = fenceText('sql', block.querySelector('textarea')!.value)
  return `${sql}\n\n${fenceText('text', [...rows, ...status].join('\n'))}`.trim()
}

function readResponses(list: Element): string {
  const lines = [...list.querySelectorAll('li > *')].map(
    (line) => (line.matches('samp') ? '  ' : '') + line.textContent,
  )
  return fenceText('text', lines.join('\n'))
}

function readBlock(block: Element): string {
  const code = block.getAttribute('data-code')
  if (code !== null) return fenceText(block.getAttribute('data-language') ?? '', code)
  if (block.matches('.note-sql')) return readSqlBlock(block)
  if (block.matches('.course-send ol')) return readResponses(block)
  if (block.matches('pre')) return fenceText('text', block.textContent)
  if (block.matches('table')) return readTable(block)
  if (['ol', 'ul'].includes(block.localName)) return readList(block)
  if (block.matches('summary')) return `**${readInline(block)}:**`
  if (block.matches('p, b, h3')) return readInline(block).trim()
  const text = readSectionText(block)
  return block.matches('blockquote, .question')
    ? text.replace(/^/gm, '> ').replace(/ $/gm, '')
    : text
}

export function readSectionText(section: Element): string {
  return [...section.children].filter(isCopied).map(readBlock).filter(Boolean).join('\n\n')
}
