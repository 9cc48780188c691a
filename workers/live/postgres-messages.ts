/** Writes the messages of a PostgreSQL server. */
import type {
  AsynchronousMessage,
  DatabaseErrorFields,
  DriverField,
  DriverResult,
} from '../../app/simulation/postgres/wire/response-parser.ts'

export function encodeInteger(value: number, size = 4): Buffer {
  const bytes = Buffer.alloc(size)
  // The value can be signed or unsigned.
  bytes.writeUIntBE((value >>> 0) % 256 ** size, 0, size)
  return bytes
}

/** A string gets a terminating zero. */
export function encodeMessage(type: string, ...parts: (string | Buffer)[]): Buffer {
  const body = Buffer.concat(
    parts.map((part) => (typeof part === 'string' ? Buffer.from(`${part}\0`) : part)),
  )
  return Buffer.concat([Buffer.from(type), encodeInteger(body.length + 4), body])
}

const errorFields = {
  S: 'severity',
  V: 'severity',
  C: 'code',
  M: 'message',
  D: 'detail',
  H: 'hint',
  P: 'position',
  s: 'schema',
  t: 'table',
  c: 'column',
  n: 'constraint',
  W: 'where',
  F: 'file',
  L: 'line',
  R: 'routine',
} as const

function encodeFieldList(type: string, { origin, ...others }: DatabaseErrorFields): Buffer {
  const error = { ...others, ...origin }
  const fields = Object.entries(errorFields).flatMap(([letter, name]) =>
    error[name] === undefined ? [] : letter + error[name],
  )
  return encodeMessage(type, ...fields, '')
}

export const encodeError = (error: DatabaseErrorFields): Buffer => encodeFieldList('E', error)

export const encodeAsynchronousMessage = (message: AsynchronousMessage): Buffer =>
  'notice' in message
    ? encodeFieldList('N', message.notice)
    : encodeMessage('S', message.setting, message.value)

export const encodeReady = (status: string): Buffer => encodeMessage('Z', Buffer.from(status))

/** A single format code applies to all values, and none means text. */
export const getFormatCode = (formats: readonly number[], index: number): number =>
  formats[formats.length === 1 ? 0 : index] ?? 0

/** `formats` replaces the formats of the fields. */
export function encodeDescription(
  { fields, progress }: DriverResult,
  formats: readonly number[] = fields.map(({ format }) => Number(format === 'binary')),
): Buffer {
  if (!progress?.returnsRows) return encodeMessage('n')
  const columns = fields.flatMap((field, index) => [
    field.name,
    encodeInteger(field.tableID),
    encodeInteger(field.columnID, 2),
    encodeInteger(field.dataTypeID),
    encodeInteger(field.dataTypeSize, 2),
    encodeInteger(field.dataTypeModifier),
    encodeInteger(getFormatCode(formats, index), 2),
  ])
  return encodeMessage('T', encodeInteger(fields.length, 2), ...columns)
}

function encodeRow(fields: readonly DriverField[], row: readonly (string | null)[]): Buffer {
  const cells = row.flatMap((cell, index) => {
    if (cell === null) return encodeInteger(-1)
    const isBinary = fields[index]!.format === 'binary'
    const bytes = isBinary ? Buffer.from(cell.slice(2), 'hex') : Buffer.from(cell)
    return [encodeInteger(bytes.length), bytes]
  })
  return encodeMessage('D', encodeInteger(row.length, 2), ...cells)
}

export const encodeRows = ({ fields, rows }: DriverResult): Buffer =>
  Buffer.concat(rows.map((row) => encodeRow(fields, row)))

export function encodeCompletion({ tag, progress }: DriverResult): Buffer {
  if (progress?.isSuspended) return encodeMessage('s')
  // A query without a statement has no tag.
  return tag === '' ? encodeMessage('I') : encodeMessage('C', tag)
}
