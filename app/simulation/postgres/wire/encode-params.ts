/**
 * Encodes query parameters for PostgreSQL. Encoding is synchronous with the call, so that a later
 * change to an object does not affect the query, and an invalid value fails in the caller's stack.
 */

/**
 * A value whose encoding depends on whether the parameter has a JSON type, which only PostgreSQL
 * knows.
 */
export class AmbiguousJsonParam {
  readonly text: string
  readonly json: string

  constructor(text: string, json: string) {
    this.text = text
    this.json = json
  }
}

/** Bytes that are sent in the binary format, as `pg` sends a buffer. */
export interface BinaryParam {
  /** The bytes in the text form of `bytea`, such as `\x6869`. */
  readonly bytea: string
}

export const isBinaryParam = (param: unknown): param is BinaryParam =>
  typeof param === 'object' && param !== null && 'bytea' in param

/** Encoded parameters. `null` is SQL NULL. */
export type EncodedSqlParams = readonly (string | AmbiguousJsonParam | BinaryParam | null)[]
/** The encoded parameters, or the reason they cannot be encoded. */
export type ParamEncodingResult =
  { ok: true; params: EncodedSqlParams } | { ok: false; message: string }

const jsonType = 114
const jsonbType = 3802
/** The protocol counts parameters in 16 bits. */
const maxParams = 65_535

/** Whether parameters of this type are sent as JSON. */
export const isJsonType = (type: number): boolean => type === jsonType || type === jsonbType

const noParams: ParamEncodingResult = { ok: true, params: [] }

/**
 * Encodes `$1, $2, …`. Strings are unchanged; numbers, bigints, and booleans are printed; dates use
 * ISO format; arrays become PostgreSQL arrays or JSON; bytes become bytea; and other objects become
 * JSON. An error message identifies the parameter.
 */
export function encodeSqlParams(values: unknown): ParamEncodingResult {
  if (values === undefined || values === null) return noParams
  if (!Array.isArray(values)) {
    return {
      ok: false,
      message: `parameters must be an array, but received ${describeValue(values)}`,
    }
  }
  if (values.length > maxParams) {
    return {
      ok: false,
      message: `a statement can have at most ${maxParams} parameters, but received ${values.length}`,
    }
  }
  const params: (string | AmbiguousJsonParam | null)[] = []
  for (let i = 0; i < values.length; i++) {
    try {
      params.push(encodeValue(values[i]))
    } catch (error) {
      return { ok: false, message: `parameter $${i + 1} ${getReason(error)}` }
    }
  }
  return { ok: true, params }
}

/** An invalid value. `reason` completes a sentence that starts with "parameter $n". */
class InvalidValue {
  readonly reason: string

  constructor(reason: string) {
    this.reason = reason
  }
}

function getReason(error: unknown): string {
  if (error instanceof InvalidValue) return error.reason
  const message = error instanceof Error ? error.message : String(error)
  return `cannot be converted to JSON: ${message}`
}

function encodeValue(value: unknown): string | AmbiguousJsonParam | null {
  switch (typeof value) {
    case 'string':
      return value
    case 'number':
    case 'bigint':
    case 'boolean':
      return String(value)
    case 'undefined':
      return null
    case 'object':
      return value === null ? null : encodeObject(value)
    default:
      throw new InvalidValue(`is ${describeValue(value)}, which cannot be converted to a SQL value`)
  }
}

function encodeObject(value: object): string | AmbiguousJsonParam {
  if (value instanceof Date) return new AmbiguousJsonParam(formatDate(value), JSON.stringify(value))
  if (ArrayBuffer.isView(value)) return formatBytea(value)
  const json = formatJson(value)
  return Array.isArray(value) ? new AmbiguousJsonParam(formatArray(value), json) : json
}

function formatDate(date: Date): string {
  const ms = date.getTime()
  if (Number.isNaN(ms)) throw new InvalidValue('is an invalid date')
  const iso = date.toISOString()
  // For years outside four digits, JavaScript writes +012026 or -000043, and PostgreSQL expects
  // 12026 or 0044 BC.
  if (iso[0] === '+') return iso.slice(1)
  if (iso[0] !== '-') return iso
  const year = String(1 + Number(iso.slice(1, 7))).padStart(4, '0')
  return `${year}${iso.slice(7)} BC`
}

export function formatBytea({ buffer, byteOffset, byteLength }: ArrayBufferView): string {
  let hex = '\\x'
  for (const byte of new Uint8Array(buffer, byteOffset, byteLength)) {
    hex += byte.toString(16).padStart(2, '0')
  }
  return hex
}

function formatJson(value: object): string {
  let text: string | undefined
  try {
    text = JSON.stringify(value)
  } catch {
    // The slow path handles a bigint, a circular reference, and a `toJSON` that throws.
    text = stringifySlow(value, [])
  }
  if (text === undefined) throw new InvalidValue('has no JSON representation')
  return text
}

/**
 * Like `JSON.stringify`, but writes a bigint with all its digits and rejects circular references
 * with a specific error.
 */
function stringifySlow(input: unknown, ancestors: readonly object[]): string | undefined {
  const { toJSON } = (input ?? {}) as { toJSON?: unknown }
  const value: unknown = typeof toJSON === 'function' ? toJSON.call(input) : input
  if (typeof value === 'bigint') return String(value)
  if (typeof value !== 'object' || value === null) return JSON.stringify(value)
  if (ancestors.includes(value)) throw new InvalidValue('contains a circular reference')
  const path = [...ancestors, value]
  if (Array.isArray(value)) {
    return `[${value.map((item) => stringifySlow(item, path) ?? 'null').join(',')}]`
  }
  const members: string[] = []
  for (const [key, item] of Object.entries(value)) {
    const text = stringifySlow(item, path)
    if (text !== undefined) members.push(`${JSON.stringify(key)}:${text}`)
  }
  return `{${members.join(',')}}`
}

/** Formats a PostgreSQL array, such as `{1,NULL,"a \"b\""}`. */
function formatArray(values: readonly unknown[]): string {
  const items: string[] = []
  for (let i = 0; i < values.length; i++) {
    const value = values[i]
    if (Array.isArray(value)) {
      items.push(formatArray(value))
      continue
    }
    const item = encodeValue(value)
    if (item === null) items.push('NULL')
    else {
      const text = item instanceof AmbiguousJsonParam ? item.text : item
      items.push(typeof value === 'string' || typeof value === 'object' ? quote(text) : text)
    }
  }
  return `{${items.join(',')}}`
}

const quote = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`

function describeValue(value: unknown): string {
  if (typeof value === 'function') return `a function (${value.name || 'anonymous'})`
  if (typeof value === 'object') return 'an object'
  return `a ${typeof value}`
}
