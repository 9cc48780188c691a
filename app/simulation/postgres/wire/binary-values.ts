/**
 * Makes values in PostgreSQL's binary format readable in the trace. Clients and the database
 * exchange the original bytes, so an unknown type only looks worse.
 */
import { fromUtf8 } from '../../engine/sockets/utf8.ts'
import { formatBytea } from './encode-params.ts'

/** Returns undefined for a value that it cannot show. */
type Decoder = (view: DataView) => unknown

const postgresEpochMs = 946_684_800_000
const dayMs = 86_400_000
const negativeNumeric = 0x4000

const slice = (view: DataView, from: number, length = view.byteLength - from): Uint8Array =>
  new Uint8Array(view.buffer, view.byteOffset + from, length)

const decodeText = (view: DataView, from = 0): string | undefined =>
  fromUtf8(slice(view, from)) ?? undefined

function decodeBigint(view: DataView): number | string {
  const value = view.getBigInt64(0)
  return Number.isSafeInteger(Number(value)) ? Number(value) : String(value)
}

const formatTime = (sinceEpochMs: number): string =>
  new Date(postgresEpochMs + sinceEpochMs).toISOString()

const decodeTimestamp: Decoder = (view) => formatTime(Number(view.getBigInt64(0) / 1000n))

const decodeUuid: Decoder = (view) =>
  formatBytea(view).replace(/^\\x(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5')

/** A numeric has digits in base 10,000, and its weight is the exponent of the first one. */
function decodeNumeric(view: DataView): string | undefined {
  const count = view.getUint16(0)
  const weight = view.getInt16(2)
  const sign = view.getUint16(4)
  const scale = view.getUint16(6)
  if (sign !== 0 && sign !== negativeNumeric) return undefined
  const formatDigit = (index: number): string => {
    const digit = index >= 0 && index < count ? view.getUint16(8 + 2 * index) : 0
    return String(digit).padStart(4, '0')
  }
  let whole = '0'
  for (let index = 0; index <= weight; index++) whole += formatDigit(index)
  let fraction = ''
  for (let index = weight + 1; fraction.length < scale; index++) fraction += formatDigit(index)
  const decimals = scale === 0 ? '' : `.${fraction.slice(0, scale)}`
  return `${sign === 0 ? '' : '-'}${whole.replace(/^0+(?=\d)/, '')}${decimals}`
}

/** Only an array of one dimension is shown. */
function decodeArray(view: DataView): unknown[] | undefined {
  const dimensions = view.getInt32(0)
  if (dimensions === 0) return []
  if (dimensions !== 1) return undefined
  const type = view.getUint32(8)
  const items: unknown[] = []
  for (let at = 20; at < view.byteLength;) {
    const length = view.getInt32(at)
    items.push(length < 0 ? null : decodeBinaryValue(type, slice(view, at + 4, length)))
    at += 4 + Math.max(0, length)
  }
  return items
}

const typeIds = {
  boolean: 16,
  name: 19,
  bigint: 20,
  smallint: 21,
  integer: 23,
  text: 25,
  oid: 26,
  json: 114,
  real: 700,
  double: 701,
  smallintArray: 1005,
  integerArray: 1007,
  textArray: 1009,
  varcharArray: 1015,
  bigintArray: 1016,
  character: 1042,
  varchar: 1043,
  date: 1082,
  timestamp: 1114,
  timestamptz: 1184,
  numeric: 1700,
  uuid: 2950,
  uuidArray: 2951,
  jsonb: 3802,
}

const decoders = new Map<number, Decoder>([
  [typeIds.boolean, (view) => view.getUint8(0) !== 0],
  [typeIds.smallint, (view) => view.getInt16(0)],
  [typeIds.integer, (view) => view.getInt32(0)],
  [typeIds.bigint, decodeBigint],
  [typeIds.oid, (view) => view.getUint32(0)],
  [typeIds.real, (view) => view.getFloat32(0)],
  [typeIds.double, (view) => view.getFloat64(0)],
  [typeIds.numeric, decodeNumeric],
  [typeIds.name, decodeText],
  [typeIds.text, decodeText],
  [typeIds.character, decodeText],
  [typeIds.varchar, decodeText],
  [typeIds.json, decodeText],
  // The first byte is the version of the format.
  [typeIds.jsonb, (view) => decodeText(view, 1)],
  [typeIds.uuid, decodeUuid],
  [typeIds.date, (view) => formatTime(view.getInt32(0) * dayMs).split('T')[0]],
  [typeIds.timestamp, decodeTimestamp],
  [typeIds.timestamptz, decodeTimestamp],
  [typeIds.smallintArray, decodeArray],
  [typeIds.integerArray, decodeArray],
  [typeIds.bigintArray, decodeArray],
  [typeIds.textArray, decodeArray],
  [typeIds.varcharArray, decodeArray],
  [typeIds.uuidArray, decodeArray],
])

/** A value of another type, or an invalid one, gets the text form of `bytea`. */
export function decodeBinaryValue(type: number, bytes: Uint8Array): unknown {
  try {
    // The copy keeps a wrong length inside the value from reaching other bytes.
    const view = new DataView(Uint8Array.from(bytes).buffer)
    return decoders.get(type)?.(view) ?? formatBytea(bytes)
  } catch (error) {
    if (!(error instanceof RangeError)) throw error
    return formatBytea(bytes)
  }
}

/** The reverse of `formatBytea`. */
export const parseBytea = (text: string): Uint8Array =>
  Uint8Array.from(text.slice(2).match(/../g) ?? [], (pair) => Number.parseInt(pair, 16))
