/**
 * Formats a value of lab code as one line of text. An ellipsis marks everything that is omitted.
 */
import { isUtf8 } from 'node:buffer'
import { types } from 'node:util'
import {
  isObject,
  missingValue,
  type ObjectContents,
  Unreadable,
  type ValueReader,
} from './value-reader.ts'

const flagNames = 'hasIndices global ignoreCase multiline dotAll unicode unicodeSets sticky'.split(
  ' ',
)
const maxDepth = 3
const minStringLength = 40
const maxTextBufferBytes = 10_000
/** The objects of `pg`, `amqplib`, and Hono, as recognized by their properties. */
const clientObjects: readonly { has: readonly string[]; shows: readonly string[] }[] = [
  { has: ['oid', 'command', 'rowCount', 'rows'], shows: ['rowCount', 'rows'] },
  { has: ['fields', 'properties', 'content'], shows: ['content'] },
  { has: ['_events', 'connection'], shows: [] },
  { has: ['_events', 'options'], shows: [] },
  { has: ['_events', 'release'], shows: [] },
  { has: ['finalized', 'env'], shows: [] },
]
/** These come first, however many other fields an error or a match has. */
const mainFields = ['code', 'cause', 'groups']
const temporalClassPattern = /^(Instant|Duration|ZonedDateTime|Plain\w+)$/
const identifierPattern = /^[#A-Za-z_$][\w$]*$|^\d+$/

function formatString(text: string, length: number): string {
  // Keys and IDs often differ only at their ends.
  const shown = text.length > length ? `${text.slice(0, length - 12)}…${text.slice(-11)}` : text
  if (!/[^ -~]|['\\]/.test(shown)) return `'${shown}'`
  const json = JSON.stringify(shown)
  return shown.includes("'") ? json : `'${json.slice(1, -1).replaceAll('\\"', '"')}'`
}

const formatKey = (key: string): string =>
  identifierPattern.test(key) ? key : formatString(key, minStringLength)

/** The text ends with the first item that exceeds `length`. */
export function formatPreview(
  reader: ValueReader,
  value: unknown,
  length: number,
  ancestors: readonly object[] = [],
): string {
  if (typeof value === 'string') return formatString(value, Math.max(length, minStringLength))
  if (typeof value === 'bigint') return `${value}n`
  if (typeof value === 'function') return `function ${reader.getFunctionName(value)}`.trimEnd()
  if (!isObject(value)) return Object.is(value, -0) ? '-0' : String(value)
  const object = reader.unwrap(value)
  if (object === null) return 'Proxy'
  if (ancestors.includes(object)) return '(circular)'
  const path = [...ancestors, object]
  const name = reader.getClassName(object)
  const special = name === '' ? undefined : formatSpecialObject(reader, path, name, length)
  if (special !== undefined) return special
  const limit = path.length > maxDepth ? 0 : Math.ceil(length / 6)
  const { kind, size, entries } = listMainContents(reader, object, limit)
  let text = ''
  let count = 0
  for (const [key, item] of entries) {
    if (text.length >= length) break
    if (count++ > 0) text += ', '
    if (kind === 'map') text += `${formatPreview(reader, key, minStringLength, path)} => `
    else if (kind === 'object') text += `${formatKey(key as string)}: `
    text += formatPreview(reader, item, length - text.length, path)
  }
  if (count < size) text += count > 0 ? ', …' : '…'
  const body = text === '' ? '{}' : `{ ${text} }`
  if (kind === 'object') {
    if (name === '') return body
    return size === 0 ? name : `${name} ${body}`
  }
  const added = ArrayBuffer.isView(object) ? [] : reader.listAddedFields(object)
  const fields = formatAddedFields(reader, path, added, length)
  if (kind !== 'array') return `${name}(${size}) ${body}${fields}`
  return `${name || count < size ? `${name || 'Array'}(${size}) ` : ''}[${text}]${fields}`
}

/** Returns a suffix. It has its own room, so that many items or a long message cannot hide it. */
function formatAddedFields(
  reader: ValueReader,
  path: readonly object[],
  fields: Iterable<readonly [string, unknown]>,
  length: number,
): string {
  const present = [...fields].filter(([, value]) => value !== undefined && value !== missingValue)
  if (present.length === 0) return ''
  if (path.length > maxDepth) return ' { … }'
  const isMain = ([key]: readonly [string, unknown]): boolean => mainFields.includes(key)
  const parts: string[] = []
  for (const field of present.sort((a, b) => Number(isMain(b)) - Number(isMain(a)))) {
    if (!isMain(field) && parts.join(', ').length >= Math.max(length / 2, minStringLength)) break
    parts.push(`${formatKey(field[0])}: ${formatPreview(reader, field[1], minStringLength, path)}`)
  }
  return ` { ${parts.join(', ')}${parts.length < present.length ? ', …' : ''} }`
}

/** Omits the bookkeeping of the bundled clients, which remains visible in the expanded value. */
function listMainContents(reader: ValueReader, object: object, limit: number): ObjectContents {
  const contents = reader.list(object, 0, limit)
  if (contents.kind !== 'object' || contents.size < 3) return contents
  const read = (key: string): unknown => reader.readProperty(object, key)
  const main = clientObjects.find(({ has }) => has.every((key) => read(key) !== missingValue))
  if (main === undefined) return contents
  return { ...contents, entries: main.shows.slice(0, limit).map((key) => [key, read(key)]) }
}

/** Returns undefined unless the bytes are readable text. */
function formatTextBuffer(
  reader: ValueReader,
  buffer: Uint8Array,
  length: number,
): string | undefined {
  const { size } = reader.list(buffer, 0, 0)
  if (size === 0 || size > maxTextBufferBytes) return undefined
  const bytes = new Uint8Array(buffer)
  if (!isUtf8(bytes) || bytes.some((byte) => byte < 32 && byte !== 10)) return undefined
  return `Buffer(${size}) ${formatPreview(reader, new TextDecoder().decode(bytes), length)}`
}

/** A long body must not push the status out of the preview. Returns undefined without a body. */
function formatResponse(
  reader: ValueReader,
  path: readonly object[],
  length: number,
): string | undefined {
  const contents = new Map(reader.list(path.at(-1)!, 0, 2).entries)
  const status = contents.get('status')
  if (!contents.has('body') || typeof status !== 'number') return undefined
  return `Response(${status}) { body: ${formatPreview(reader, contents.get('body'), length, path)}, … }`
}

/** Returns undefined for an object of another class with the same name. */
function formatTemporal(object: object, name: string): string | undefined {
  try {
    return `${name} ${Reflect.get(Temporal, name).prototype.toJSON.call(object)}`
  } catch {
    return undefined
  }
}

function formatSpecialObject(
  reader: ValueReader,
  path: readonly object[],
  name: string,
  length: number,
): string | undefined {
  const object = path.at(-1)!
  if (name === 'Buffer' && types.isUint8Array(object))
    return formatTextBuffer(reader, object, length)
  if (name === 'Response') return formatResponse(reader, path, length)
  if (types.isPromise(object)) return 'Promise'
  if (types.isDate(object))
    return new Date(Date.prototype.getTime.call(object)).toJSON() ?? 'Invalid Date'
  if (temporalClassPattern.test(name)) return formatTemporal(object, name)
  if (types.isRegExp(object)) {
    // The getter `flags` would read properties that lab code can replace.
    const read = (key: string): unknown => Reflect.get(RegExp.prototype, key, object)
    return `/${read('source')}/${flagNames.map((key, at) => (read(key) ? 'dgimsuvy'[at] : '')).join('')}`
  }
  return types.isNativeError(object)
    ? formatError(reader, path, name, length)
    : Unreadable.describe(object)
}

function formatError(
  reader: ValueReader,
  path: readonly object[],
  className: string,
  length: number,
): string {
  const error = path.at(-1)!
  const read = (key: string): unknown => reader.readProperty(error, key)
  // The constructors define `cause` and `errors` as properties that are not enumerable.
  const known = ['code', 'cause', 'errors'].map((key) => [key, read(key)] as const)
  const fields = new Map([...known, ...reader.listAddedFields(error)])
  for (const key of ['name', 'message']) fields.delete(key)
  const [ownName, message] = [read('name'), read('message')]
  // The `name` of the errors of `pg` is only 'error'.
  const name = className === 'Error' && typeof ownName === 'string' ? ownName : className
  const suffix = formatAddedFields(reader, path, fields, length)
  if (typeof message !== 'string') return name + suffix
  const limit = Math.max(2 * length, minStringLength)
  return `${name}: ${message.slice(0, limit).replaceAll('\n', ' ')}${message.length > limit ? '…' : ''}${suffix}`
}
