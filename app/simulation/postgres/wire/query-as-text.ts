/** Executes a statement for display, returning its column names, types, and cells as text. */

import { type PgMessageWriter, pgMessageTypes } from './message-writer.ts'
import { type DatabaseErrorFields, parsePgErrorAt } from './response-parser.ts'
import type { PostgresTransport } from './transport-interface.ts'

/** A column's name, type OID, and type modifier. */
export interface SqlTextResultColumn {
  readonly name: string
  readonly type: number
  readonly modifier: number
}

/** Limits on the size of a result. */
export interface SqlTextResultLimits {
  readonly rows: number
  /** The limit for all cells together. */
  readonly bytes: number
  /** The limit for one cell. A longer cell is truncated and ends with an ellipsis. */
  readonly cellBytes: number
}

/** A query result whose cells are text. */
export interface TextQueryResult {
  columns: SqlTextResultColumn[]
  rows: (string | null)[][]
  /** The command tag, such as `SELECT 3` or `SHOW`. Empty if the query was not read to its end. */
  tag: string
  error: DatabaseErrorFields | null
  /** The limit that truncated the result, or an empty string. */
  cut: 'rows' | 'bytes' | ''
  /** Whether any cell was truncated. */
  shortened: boolean
}

/**
 * The number of rows per fetch. Batching stops a result with wide rows soon after it reaches the
 * byte limit.
 */
const batchRows = 100

/**
 * Executes one statement in the open transaction and reads rows up to the limits. Rethrows the
 * port's error if the backend terminates.
 */
export function executeSqlAsText(
  port: PostgresTransport,
  wire: PgMessageWriter,
  sql: string,
  limits: SqlTextResultLimits,
): TextQueryResult {
  const reader = new TextResultReader(port, limits)
  wire.parse('', sql)
  wire.describe('')
  wire.bind('', [], [])
  for (let remaining = limits.rows + 1; ; remaining -= batchRows) {
    wire.execute(Math.min(remaining, batchRows))
    wire.sync()
    reader.read(wire.send())
    if (!reader.isSuspended || reader.result.cut !== '') return reader.result
  }
}

/** Returns the result of each statement in the response to a simple query. */
export function readTextResults(
  port: PostgresTransport,
  length: number,
  limits: SqlTextResultLimits,
): TextQueryResult[] {
  const { responseBuffer: bytes } = port
  const results: TextQueryResult[] = []
  let start = 0
  for (let offset = 0; offset < length;) {
    const kind = bytes[offset]
    offset += 1 + int32(bytes, offset + 1)
    if (kind !== pgMessageTypes.commandComplete && kind !== pgMessageTypes.error) continue
    const reader = new TextResultReader(port, limits)
    reader.read(offset, start)
    results.push(reader.result)
    start = offset
  }
  return results
}

class TextResultReader {
  readonly result: TextQueryResult = {
    columns: [],
    rows: [],
    tag: '',
    error: null,
    cut: '',
    shortened: false,
  }
  isSuspended = false
  readonly #port: PostgresTransport
  readonly #limits: SqlTextResultLimits
  #bytes = 0

  constructor(port: PostgresTransport, limits: SqlTextResultLimits) {
    this.#port = port
    this.#limits = limits
  }

  read(length: number, from = 0): void {
    const { responseBuffer } = this.#port
    this.isSuspended = false
    let offset = from
    while (offset < length) {
      this.#handleMessage(responseBuffer[offset]!, offset + 5)
      offset += 1 + int32(responseBuffer, offset + 1)
      if (responseBuffer[offset] === pgMessageTypes.ready) return
    }
  }

  #handleMessage(kind: number, body: number): void {
    const { result } = this
    switch (kind) {
      case pgMessageTypes.rowDescription:
        result.columns = this.#readColumns(body)
        break
      case pgMessageTypes.dataRow:
        this.#readRow(body)
        break
      case pgMessageTypes.commandComplete:
        result.tag = this.#readString(body)
        break
      case pgMessageTypes.suspended:
        this.isSuspended = true
        break
      case pgMessageTypes.error:
        result.error ??= parsePgErrorAt(this.#port, body)
        break
      default:
        break
    }
  }

  #readColumns(from: number): SqlTextResultColumn[] {
    const bytes = this.#port.responseBuffer
    const columns: SqlTextResultColumn[] = []
    let offset = from + 2
    for (let remaining = int16(bytes, from); remaining > 0; remaining--) {
      const end = bytes.indexOf(0, offset)
      // The name is followed by table (4 bytes), column (2), type (4), size (2), modifier (4), and
      // format (2).
      const type = int32(bytes, end + 7)
      columns.push({ name: this.#port.text(offset, end), type, modifier: int32(bytes, end + 13) })
      offset = end + 19
    }
    return columns
  }

  #readRow(from: number): void {
    const { result } = this
    const { rows, bytes: maxBytes, cellBytes } = this.#limits
    if (result.rows.length >= rows) result.cut ||= 'rows'
    else if (this.#bytes > maxBytes) result.cut ||= 'bytes'
    if (result.cut !== '') return
    const { responseBuffer: bytes } = this.#port
    const row: (string | null)[] = []
    let offset = from + 2
    for (let remaining = int16(bytes, from); remaining > 0; remaining--) {
      const length = int32(bytes, offset)
      offset += 4
      row.push(length < 0 ? null : this.#readCell(offset, length, cellBytes))
      if (length > 0) offset += length
    }
    result.rows.push(row)
  }

  #readCell(offset: number, length: number, maxBytes: number): string {
    this.#bytes += Math.min(length, maxBytes)
    if (length <= maxBytes) return this.#port.text(offset, offset + length)
    this.result.shortened = true
    // Drop a multibyte character that the limit split.
    return `${this.#port.text(offset, offset + maxBytes).replace(/\ufffd$/, '')}…`
  }

  #readString(from: number): string {
    return this.#port.text(from, this.#port.responseBuffer.indexOf(0, from))
  }
}

const int16 = (bytes: Uint8Array, offset: number): number =>
  (bytes[offset]! << 8) | bytes[offset + 1]!

const int32 = (bytes: Uint8Array, offset: number): number =>
  (bytes[offset]! << 24) |
  (bytes[offset + 1]! << 16) |
  (bytes[offset + 2]! << 8) |
  bytes[offset + 3]!
