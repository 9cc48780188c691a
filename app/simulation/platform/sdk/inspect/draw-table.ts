/** Draws the table of `console.table` as Node.js does. */
import { inspectValue } from './inspect-value.ts'

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null

function formatCell(value: unknown): string {
  const isLarge = isObject(value) && !Array.isArray(value) && Object.keys(value).length > 2
  return inspectValue(value, { depth: isLarge ? -1 : 0, maxArrayLength: 3, breakLength: Infinity })
}

/** Returns the header and the rows. */
function listCells(data: object, columns: unknown): string[][] {
  if (data instanceof Map || data instanceof Set) {
    const rows = [...data].map((item, i) => [i, ...(data instanceof Map ? item : [item])])
    const names = data instanceof Map ? ['Key', 'Values'] : ['Values']
    return [['(iteration index)', ...names], ...rows.map((row) => row.map(formatCell))]
  }
  const rows = Object.entries(data)
  const records = rows.map(([, row]) => row).filter(isObject)
  const found = Array.isArray(columns) ? columns : records.flatMap((row) => Object.keys(row))
  const names = Object.keys(Object.fromEntries(found.map((name) => [name, true])))
  const hasValues = records.length < rows.length && !Array.isArray(columns)
  return [
    ['(index)', ...names, ...(hasValues ? ['Values'] : [])],
    ...rows.map(([index, row]) => [
      index,
      ...names.map((name) =>
        isObject(row) && Object.hasOwn(row, name) ? formatCell(Reflect.get(row, name)) : '',
      ),
      ...(hasValues ? [isObject(row) ? '' : formatCell(row)] : []),
    ]),
  ]
}

/** Returns one text for the header and one for each row. The first and last include the borders. */
export function drawTable(data: object, columns: unknown, maxRows: number): string[] {
  const cells = listCells(data, columns).slice(0, maxRows + 1)
  const widths = cells[0]!.map((_, column) => Math.max(...cells.map((row) => row[column]!.length)))
  const drawBorder = ([left, middle, right]: string): string =>
    left + widths.map((width) => '─'.repeat(width + 2)).join(middle) + right
  const lines = cells.map((row) => `│ ${row.map((it, i) => it.padEnd(widths[i]!)).join(' │ ')} │`)
  lines[0] = `${drawBorder('┌┬┐')}\n${lines[0]}\n${drawBorder('├┼┤')}`
  lines[lines.length - 1] += `\n${drawBorder('└┴┘')}`
  return lines
}
