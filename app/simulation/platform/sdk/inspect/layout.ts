/** Arranges the formatted entries of an object on one or more lines, as `util.inspect` does. */

export interface Layout {
  /** The text before the opening brace, such as the stack of an error. */
  readonly base: string
  readonly open: string
  readonly close: string
  readonly entries: readonly string[]
  readonly indent: number
  readonly breakLength: number
  /** False if the entries contain too many levels of nested objects to share a line. */
  readonly canShareLine: boolean
}

/** The columns that Node.js reserves for the key of an object. */
const reservedColumns = 10
const separatorLength = 2
const maxColumns = 12
/** A character is about 2.5 times as high as it is wide. */
const characterAspect = 2.5

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)

export function joinEntries(layout: Layout): string {
  const { base, open, close, entries, indent, breakLength, canShareLine } = layout
  const head = base === '' ? open : `${base} ${open}`
  const width = sum(entries.map(({ length }) => length + separatorLength))
  if (canShareLine && width + indent + open.length + base.length + reservedColumns <= breakLength) {
    const line = `${head} ${entries.join(', ')} ${close}`
    if (!line.includes('\n')) return line
  }
  const lineBreak = `\n${' '.repeat(indent)}`
  return `${head}${lineBreak}  ${entries.join(`,${lineBreak}  `)}${lineBreak}${close}`
}

interface ColumnOptions extends Pick<Layout, 'indent' | 'breakLength'> {
  /** Whether the last entry only counts the omitted items. */
  readonly hasRemainder: boolean
  readonly alignsRight: boolean
}

/** Arranges the short items of a long array in a roughly square grid, and returns its rows. */
export function arrangeInColumns(entries: string[], options: ColumnOptions): string[] {
  const { indent, breakLength, hasRemainder, alignsRight } = options
  const items = hasRemainder ? entries.slice(0, -1) : entries
  const widths = items.map(({ length }) => length + separatorLength)
  const widest = widths.reduce((a, b) => Math.max(a, b))
  const total = sum(widths)
  const areSimilar = total / widest > 5 || widest <= 6 + separatorLength
  if (entries.length <= 6 || widest * 3 + indent >= breakLength || !areSimilar) return entries
  const cellWidth = Math.max(widest - 3 - Math.sqrt(widest - total / entries.length), 1)
  const columns = Math.min(
    Math.round(Math.sqrt(characterAspect * cellWidth * items.length) / cellWidth),
    Math.floor((breakLength - indent) / widest),
    maxColumns,
  )
  if (columns <= 1) return entries
  const columnWidths = Array.from({ length: columns }, (_, column) =>
    widths.reduce((most, width, i) => (i % columns === column ? Math.max(most, width) : most), 0),
  )
  const rows: string[] = []
  for (let start = 0; start < items.length; start += columns) {
    const cells = items.slice(start, start + columns).map((item, column, row) => {
      const width = columnWidths[column]!
      if (column === row.length - 1)
        return alignsRight ? item.padStart(width - separatorLength) : item
      return alignsRight ? `${item}, `.padStart(width) : `${item}, `.padEnd(width)
    })
    rows.push(cells.join(''))
  }
  return [...rows, ...entries.slice(items.length)]
}
