/** Converts cells from PostgreSQL's text format to JSON. */
import { parseLosslessJson } from '../../app/analysis/formats/lossless-json.ts'

const numericTypePattern = /^(smallint|integer|real|double precision)$/

/**
 * Converts a cell to a JSON value. Exactly representable numbers, booleans, and JSON are parsed;
 * other cells remain strings.
 */
export function convertSqlCellToJson(cell: string | null, type: string): unknown {
  if (cell === null) return null
  if (numericTypePattern.test(type)) {
    const value = Number(cell)
    return Number.isFinite(value) ? value : cell
  }
  if (type === 'bigint') return Number.isSafeInteger(Number(cell)) ? Number(cell) : cell
  if (type === 'boolean') return cell === 't'
  if (type !== 'json' && type !== 'jsonb') return cell
  try {
    return parseLosslessJson(cell)
  } catch {
    // The cell was truncated, so it is not valid JSON.
    return cell
  }
}
