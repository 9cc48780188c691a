/** Formats numbers, tables, and wrapped text for the terminal. */

/**
 * Formats a number with about three significant digits and thousands separators: `0.412`, `12.3`,
 * `1,204`.
 */
export function formatSignificantDigits(value: number): string {
  if (!Number.isFinite(value)) return '–'
  const size = Math.abs(value)
  const digits = size >= 100 || Number.isInteger(value) ? 0 : size >= 10 ? 1 : size >= 1 ? 2 : 3
  return groupDigits(value.toFixed(digits))
}

/** Adds thousands separators to a number. */
export function groupDigits(value: number | string): string {
  const [whole, part] = String(value).split('.') as [string, string?]
  const spaced = whole.replace(/\B(?=(\d{3})+$)/g, ',')
  return part === undefined ? spaced : `${spaced}.${part}`
}

/** Formats a duration, such as `412 ms`, `2.50 s`, or `20 s`. */
export function formatElapsedMs(ms: number): string {
  return ms < 1_000
    ? `${formatSignificantDigits(Math.round(ms))} ms`
    : `${formatSignificantDigits(Math.round(ms / 10) / 100)} s`
}

/** Aligns rows of cells, with the first column on the left and the others on the right. */
export function formatTextTable(rows: readonly (readonly string[])[], gap = '   '): string[] {
  const widths: number[] = []
  for (const row of rows) {
    for (const [i, cell] of row.entries()) widths[i] = Math.max(widths[i] ?? 0, cell.length)
  }
  return rows.map((row) =>
    row
      .map((cell, i) => (i === 0 ? cell.padEnd(widths[i]!) : cell.padStart(widths[i]!)))
      .join(gap)
      .trimEnd(),
  )
}

/** Wraps text at spaces into lines of at most `width` characters. */
export function wrapText(text: string, width: number): string[] {
  const lines: string[] = []
  let line = ''
  for (const word of text.split(/\s+/)) {
    if (line !== '' && line.length + 1 + word.length > width) {
      lines.push(line)
      line = word
    } else line = line === '' ? word : `${line} ${word}`
  }
  if (line !== '') lines.push(line)
  return lines
}
