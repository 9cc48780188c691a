/** Converts the text form of a result into the object that `pg` returns. */
import type { DriverField, DriverResult } from '../../../postgres/wire/response-parser.ts'

export type TypeParser = (text: string) => unknown

/** The part of `pg-types` that the client uses. A service can supply its own implementation. */
export interface TypeParsers {
  getTypeParser(oid: number, format?: string): TypeParser
}

export interface PgResult {
  readonly command: string | null
  readonly rowCount: number | null
  readonly oid: number | null
  readonly rows: unknown[]
  readonly fields: readonly DriverField[]
}

const tagPattern = /^([A-Za-z]+)(?: (\d+))?(?: (\d+))?/

/** Throws if a type parser throws. */
export function createPgResult(
  { tag, fields, rows }: DriverResult,
  types: TypeParsers,
  rowMode: unknown,
): PgResult {
  const [, command = null, first, second] = tagPattern.exec(tag) ?? []
  const count = second ?? first
  const parsers = fields.map(({ dataTypeID }) => types.getTypeParser(dataTypeID, 'text'))
  const parseCell = (cell: string | null, i: number): unknown =>
    cell === null ? null : parsers[i]!(cell)
  const parseRow = (cells: readonly (string | null)[]): unknown =>
    rowMode === 'array'
      ? cells.map(parseCell)
      : Object.fromEntries(cells.map((cell, i) => [fields[i]!.name, parseCell(cell, i)]))
  return {
    command,
    rowCount: count === undefined ? null : Number(count),
    oid: second === undefined ? null : Number(first),
    rows: rows.map(parseRow),
    fields,
  }
}
