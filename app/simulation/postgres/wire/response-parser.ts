/** Parses PostgreSQL responses into rows, counts, errors, and Orrery's own notices. */

import { internalPgNoticeCodes } from '../sql/bootstrap-sql.ts'
import { decodeBinaryValue } from './binary-values.ts'
import {
  decodePgCell,
  getDecoderForOid,
  type RealmDateConstructor,
  type TimestampConstructor,
} from './decode-values.ts'
import { formatBytea } from './encode-params.ts'
import { createErrorOrigin, type ErrorOrigin } from './error-origin.ts'
import { pgMessageTypes } from './message-writer.ts'
import type { PostgresTransport } from './transport-interface.ts'

/** The fields of a PostgreSQL error response. */
export interface DatabaseErrorFields {
  /** `ERROR`, or `FATAL` if the connection is closed. */
  readonly severity: string
  /** The SQLSTATE. */
  readonly code: string
  readonly message: string
  readonly detail?: string
  readonly hint?: string
  /** The 1-based character position in the statement. */
  readonly position?: number
  readonly schema?: string
  readonly table?: string
  readonly column?: string
  readonly constraint?: string
  readonly origin?: ErrorOrigin
  /**
   * Tells a `pg` client that its statement did not run, because the whole query was rejected or
   * because a named statement could not be prepared. Services never see this field.
   */
  readonly stage?: 'screening' | 'parse'
}

/** Creates an error in the same form as PostgreSQL's errors. */
export function createPgError(code: string, text: string, hint?: string): DatabaseErrorFields {
  const fields = { severity: 'ERROR', code, message: text }
  return hint === undefined ? fields : { ...fields, hint }
}

/** The result of a query, as declared in `orrery.d.ts`. */
export interface QueryResult {
  rows: unknown[]
  rowCount: number
  /** Present only for a statement of a `pg` client. Services never receive it from `db`. */
  driver?: DriverResult
  /** Present only in the response to a `connect` job. */
  processId?: number
}

/** A result column, with the property names that `pg` uses. */
export interface DriverField {
  readonly name: string
  readonly tableID: number
  readonly columnID: number
  readonly dataTypeID: number
  readonly dataTypeSize: number
  readonly dataTypeModifier: number
  /** The cells of a binary column have the text form of `bytea`. */
  readonly format: 'text' | 'binary'
}

/** A result as PostgreSQL sent it, which a driver converts with its own type parsers. */
export interface DriverResult {
  tag: string
  readonly fields: DriverField[]
  rows: (string | null)[][]
  /** Present if the statement was only described. */
  parameterTypes?: readonly number[]
  /** Present only for an outside client. */
  progress?: StatementProgress
}

/** The responses that a statement has received, even if it then failed. */
export interface StatementProgress {
  isParsed?: boolean
  isBound?: boolean
  /** Absent until the statement is described. It can return rows that have no columns. */
  returnsRows?: boolean
  isSuspended?: boolean
}

/** A message that PostgreSQL adds to a response: a notice, or the new value of a setting. */
export type AsynchronousMessage =
  { readonly notice: DatabaseErrorFields } | { readonly setting: string; readonly value: string }

/** Creates the result that a statement in this session fills in, if the session needs one. */
export function createDriverResult(session: {
  readonly isDriver: boolean
  readonly startedResults?: DriverResult[] | null
}): DriverResult | null {
  if (!session.isDriver) return null
  const result: DriverResult = { tag: '', fields: [], rows: [] }
  if (session.startedResults) {
    result.progress = {}
    session.startedResults.push(result)
  }
  return result
}

/**
 * A row change reported by a trigger. `code` is the kind of change, and `row` is the row's text
 * form.
 */
export interface RowChangeNotice {
  readonly code: string
  readonly schema: string
  readonly table: string
  readonly row: string
}

export interface PgNotification {
  readonly processId: number
  readonly channel: string
  readonly payload: string
}

/** The column names, column decoders, and parameter types of a statement. */
export interface PgStatementDescription {
  columns: readonly string[]
  cells: readonly number[]
  types: readonly number[]
  /** If it is set, the response is also stored here in text form. */
  driver?: DriverResult | null
}

/** Creates an empty description, which a response fills in if it returns rows. */
export const createEmptyPgDescription = (
  driver: DriverResult | null = null,
): PgStatementDescription => ({ columns: [], cells: [], types: [], driver })

/** The transaction status bytes of ReadyForQuery. */
export const PgTransactionStatus = { idle: 73, open: 84, failed: 69 } as const

const noMessages: readonly AsynchronousMessage[] = []
const noticeSeverities = ['INFO', 'NOTICE', 'WARNING']

/** Parses the responses of one connection. The fields hold the result of the last {@link read}. */
export class PgResponseParser {
  rows: unknown[] = []
  /** The command tag, such as `SELECT 3` or `INSERT 0 1`. Empty if the statement failed. */
  tag = ''
  error: DatabaseErrorFields | null = null
  /** The {@link PgTransactionStatus} after the last message. */
  status: number = PgTransactionStatus.idle
  /** Whether a Parse message succeeded. */
  hasParsed = false
  rowChanges: RowChangeNotice[] = []
  asynchronousMessages = noMessages
  /** Unlike the other fields, this list grows until its reader empties it. */
  readonly notifications: PgNotification[] = []
  /** The latest reported value of each setting. */
  readonly #settings = new Map<string, string>()
  readonly #port: PostgresTransport
  readonly #dates: RealmDateConstructor

  constructor(port: PostgresTransport, dates: RealmDateConstructor) {
    this.#port = port
    this.#dates = dates
  }

  /** The row count from the command tag, or the number of returned rows if the tag has none. */
  get rowCount(): number {
    const spaceIndex = this.tag.lastIndexOf(' ')
    const count = Number(this.tag.slice(spaceIndex + 1))
    return spaceIndex > 0 && !Number.isNaN(count) ? count : this.rows.length
  }

  /**
   * Parses `responseBuffer[from..length)`. Rows are decoded with `description`, which is updated
   * if the response contains a new one. For several statements, the last one's rows are retained.
   */
  read(
    length: number,
    description: PgStatementDescription,
    times: TimestampConstructor = this.#dates,
    from = 0,
  ): void {
    const port = this.#port
    const bytes = port.responseBuffer
    const progress = description.driver?.progress
    this.#clear(null)
    let offset = from
    while (offset < length) {
      const end = offset + 1 + int32(bytes, offset + 1)
      const body = offset + 5
      if (progress !== undefined) recordProgress(progress, bytes[offset]!)
      switch (bytes[offset]) {
        case pgMessageTypes.dataRow:
          this.rows.push(this.#readRow(body, description, times))
          description.driver?.rows.push(this.#readTextCells(body, description.driver.fields))
          break
        case pgMessageTypes.commandComplete:
          this.tag = port.text(body, end - 1)
          break
        case pgMessageTypes.parseComplete:
          this.hasParsed = true
          break
        case pgMessageTypes.ready:
          this.status = bytes[body]!
          break
        case pgMessageTypes.error:
          this.error ??= toError(readFields(port, body))
          break
        case pgMessageTypes.notice:
          this.#handleNotice(readFields(port, body))
          break
        case pgMessageTypes.notification: {
          const [channel = '', payload = ''] = port.text(body + 4, end - 1).split('\0')
          this.notifications.push({ processId: int32(bytes, body), channel, payload })
          break
        }
        case pgMessageTypes.parameterStatus: {
          const [setting = '', value = ''] = port.text(body, end - 1).split('\0')
          // Unlike a server, PGlite also reports a value that has not changed.
          if (this.#settings.get(setting) !== value)
            this.#addAsynchronousMessage({ setting, value })
          this.#settings.set(setting, value)
          break
        }
        case pgMessageTypes.rowDescription:
          this.rows = []
          this.#readDescription(body, description)
          break
        case pgMessageTypes.parameterTypes:
          description.types = readInt32List(bytes, body)
          break
        default:
          break
      }
      offset = end
    }
    if (this.error !== null) this.rows = []
    if (description.driver) description.driver.tag = this.tag
  }

  /** Records an error for a statement that was never sent. */
  setError(error: DatabaseErrorFields): void {
    this.#clear(error)
  }

  #clear(error: DatabaseErrorFields | null): void {
    this.rows = []
    this.tag = ''
    this.error = error
    this.hasParsed = false
    this.rowChanges = []
    this.asynchronousMessages = noMessages
  }

  #addAsynchronousMessage(message: AsynchronousMessage): void {
    if (this.asynchronousMessages === noMessages) this.asynchronousMessages = []
    ;(this.asynchronousMessages as AsynchronousMessage[]).push(message)
  }

  #readRow(
    from: number,
    { columns, cells, driver }: PgStatementDescription,
    times: TimestampConstructor,
  ): unknown {
    const port = this.#port
    const bytes = port.responseBuffer
    const row: Record<string, unknown> = {}
    let offset = from + 2
    for (let i = 0; i < columns.length; i++) {
      const length = int32(bytes, offset)
      offset += 4
      const name = columns[i]!
      const field = driver?.fields[i]
      let value: unknown = null
      if (length >= 0 && field?.format === 'binary')
        value = decodeBinaryValue(field.dataTypeID, bytes.subarray(offset, offset + length))
      else if (length >= 0) value = decodePgCell(cells[i]!, port, offset, offset + length, times)
      if (length > 0) offset += length
      if (name === '__proto__') defineColumn(row, name, value)
      else row[name] = value
    }
    return row
  }

  #readTextCells(from: number, fields: readonly DriverField[]): (string | null)[] {
    const bytes = this.#port.responseBuffer
    const cells: (string | null)[] = []
    let offset = from + 2
    for (let remaining = int16(bytes, from); remaining > 0; remaining--) {
      const length = int32(bytes, offset)
      offset += 4
      if (length < 0) cells.push(null)
      else if (fields[cells.length]?.format === 'binary')
        cells.push(formatBytea(bytes.subarray(offset, offset + length)))
      else cells.push(this.#port.text(offset, offset + length))
      if (length > 0) offset += length
    }
    return cells
  }

  #readDescription(from: number, description: PgStatementDescription): void {
    const bytes = this.#port.responseBuffer
    const columns: string[] = []
    const cells: number[] = []
    let offset = from + 2
    for (let remaining = int16(bytes, from); remaining > 0; remaining--) {
      const end = bytes.indexOf(0, offset)
      const name = this.#port.text(offset, end)
      // A driver can return duplicate columns by position, so the trace must show all of them.
      const isDuplicate = description.driver != null && columns.includes(name)
      columns.push(isDuplicate ? `${name} (${columns.length + 1})` : name)
      description.driver?.fields.push(readDriverField(name, bytes, end + 1))
      // The name is followed by table (4 bytes), column (2), type (4), size (2), modifier (4), and
      // format (2).
      cells.push(getDecoderForOid(int32(bytes, end + 7)))
      offset = end + 19
    }
    description.columns = columns
    description.cells = cells
  }

  #handleNotice(fields: Map<string, string>): void {
    const code = fields.get('C') ?? ''
    const text = fields.get('M') ?? ''
    if (code === internalPgNoticeCodes.undone) return
    if (code.startsWith('HIST')) {
      const schema = fields.get('s') ?? ''
      this.rowChanges.push({ code, schema, table: fields.get('t') ?? '', row: text })
    } else if (noticeSeverities.includes(fields.get('V') ?? '')) {
      this.#addAsynchronousMessage({ notice: toError(fields) })
    }
  }
}

function recordProgress(progress: StatementProgress, type: number): void {
  if (type === pgMessageTypes.parseComplete) progress.isParsed = true
  else if (type === pgMessageTypes.bindComplete) progress.isBound = true
  else if (type === pgMessageTypes.rowDescription) progress.returnsRows = true
  else if (type === pgMessageTypes.noData) progress.returnsRows = false
  else if (type === pgMessageTypes.suspended) progress.isSuspended = true
}

/** The optional error fields by their protocol code. */
const optionalFields = [
  ['D', 'detail'],
  ['H', 'hint'],
  ['s', 'schema'],
  ['t', 'table'],
  ['c', 'column'],
  ['n', 'constraint'],
] as const

/** Reads the fields of an error or a notice, keyed by protocol code. */
function readFields(port: PostgresTransport, from: number): Map<string, string> {
  const bytes = port.responseBuffer
  const fields = new Map<string, string>()
  for (let offset = from; bytes[offset] !== 0;) {
    const end = bytes.indexOf(0, offset)
    fields.set(String.fromCharCode(bytes[offset]!), port.text(offset + 1, end))
    offset = end + 1
  }
  return fields
}

/** Parses the error message whose body starts at `from` in the port's response. */
export const parsePgErrorAt = (port: PostgresTransport, from: number): DatabaseErrorFields =>
  toError(readFields(port, from))

function toError(fields: Map<string, string>): DatabaseErrorFields {
  const error: Record<string, unknown> = {
    severity: fields.get('V') ?? 'ERROR',
    code: fields.get('C') ?? 'XX000',
    message: fields.get('M') ?? '',
  }
  for (const [letter, name] of optionalFields) {
    if (fields.has(letter)) error[name] = fields.get(letter)
  }
  if (fields.has('P')) error.position = Number(fields.get('P'))
  const [where, file, line, routine] = ['W', 'F', 'L', 'R'].map((letter) => fields.get(letter))
  if (file !== undefined) error.origin = createErrorOrigin({ where, file, line, routine })
  return error as unknown as DatabaseErrorFields
}

const readDriverField = (name: string, bytes: Uint8Array, offset: number): DriverField => ({
  name,
  tableID: int32(bytes, offset) >>> 0,
  columnID: (int16(bytes, offset + 4) << 16) >> 16,
  dataTypeID: int32(bytes, offset + 6) >>> 0,
  dataTypeSize: (int16(bytes, offset + 10) << 16) >> 16,
  dataTypeModifier: int32(bytes, offset + 12),
  format: int16(bytes, offset + 16) === 1 ? 'binary' : 'text',
})

function defineColumn(row: object, name: string, value: unknown): void {
  Object.defineProperty(row, name, { value, enumerable: true, writable: true, configurable: true })
}

const int16 = (bytes: Uint8Array, offset: number): number =>
  (bytes[offset]! << 8) | bytes[offset + 1]!

const int32 = (bytes: Uint8Array, offset: number): number =>
  (bytes[offset]! << 24) |
  (bytes[offset + 1]! << 16) |
  (bytes[offset + 2]! << 8) |
  bytes[offset + 3]!

function readInt32List(bytes: Uint8Array, offset: number): number[] {
  const values: number[] = []
  for (let i = int16(bytes, offset); i > 0; i--)
    values.push(int32(bytes, offset + 2 + 4 * values.length))
  return values
}
