/** Formats concurrent work with one column for each session or request. */
import { wrapText } from './table.ts'

export interface ColumnEntry {
  readonly column: number
  readonly paragraphs: readonly string[]
}

/** Formats entries in the order of time, each in its own column. */
export function formatColumns(
  headings: readonly string[],
  entries: readonly ColumnEntry[],
  totalWidth: number,
): string[] {
  const width = Math.floor((Math.min(totalWidth, 120) - 2) / headings.length) - 3
  const formatLine = (cells: readonly string[]): string =>
    `  ${cells.map((cell) => cell.padEnd(width)).join(' │ ')}`.trimEnd()
  const wrap = (text: string): string[] =>
    wrapText(text, width).flatMap((line) => line.match(new RegExp(`.{1,${width}}`, 'gu')) ?? [])
  const body = entries.flatMap(({ column, paragraphs }) =>
    paragraphs.flatMap(wrap).map((text) => headings.map((_, i) => (i === column ? text : ''))),
  )
  return [headings, headings.map(() => '─'.repeat(width)), ...body].map(formatLine)
}
