/**
 * Writes CSV according to RFC 4180, in UTF-8 without a byte order mark: a header row, CRLF after
 * every record, and quotes where needed. The RFC leaves two cases open.
 *
 * Null is an empty cell and an empty string is `""`, as in the output of PostgreSQL's COPY.
 *
 * Text that a spreadsheet would evaluate as a formula (it starts with `=`, `+`, `-`, `@`, a tab, or
 * a carriage return, and is not a number) is prefixed with an apostrophe, as OWASP recommends. Text
 * that already has such a prefix gets another, so that a parser can always remove exactly one.
 */
import Papa from 'papaparse'

/** The value of a cell. Callers serialize other types as JSON. */
export type CsvCell = string | number | boolean | bigint | null | undefined

const formula = /'*[=+\-@\t\r]/
const numeral = /[+-](\d+(\.\d*)?|\.\d+)([eE][+-]?\d+)?$/

const options = {
  quotes: (cell: CsvCell): boolean => cell === '',
  escapeFormulae: new RegExp(`^(?!${numeral.source})${formula.source}`),
}

/** Formats one record without its line ending. A record with a single null is empty. */
export const formatCsvLine = (cells: readonly CsvCell[]): string => Papa.unparse([cells], options)

/** Yields the header and then each record. */
export function* writeCsvChunks(
  header: readonly string[],
  records: Iterable<readonly CsvCell[]>,
): Generator<string> {
  yield `${formatCsvLine(header)}\r\n`
  for (const record of records) yield `${formatCsvLine(record)}\r\n`
}
