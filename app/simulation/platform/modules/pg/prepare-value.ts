/** Encodes query parameters by the rules of `pg`, which differ from those of `db.query`. */
import {
  type BinaryParam,
  formatBytea,
  isBinaryParam,
} from '../../../postgres/wire/encode-params.ts'

/** The text or the bytes of a parameter, or null for SQL NULL. */
export type PreparedValue = string | BinaryParam | null

export const getValueText = (value: PreparedValue): string | null =>
  isBinaryParam(value) ? value.bytea : value

export function prepareValue(value: unknown, seen: readonly object[] = []): PreparedValue {
  if (value === null || value === undefined) return null
  if (typeof value !== 'object') return value.toString()
  if (ArrayBuffer.isView(value)) return { bytea: formatBytea(value) }
  if (value instanceof Date) return formatDate(value)
  // An array is always a PostgreSQL array, even for a parameter of type `jsonb`.
  if (Array.isArray(value)) return formatArray(value)
  const { toPostgres } = value as { toPostgres?: unknown }
  if (typeof toPostgres !== 'function') return JSON.stringify(value) ?? null
  if (seen.includes(value)) {
    throw new Error(`circular reference detected while preparing "${value}" for query`)
  }
  const converted: unknown = toPostgres.call(value, (inner: unknown) =>
    ArrayBuffer.isView(inner) ? inner : getValueText(prepareValue(inner)),
  )
  return prepareValue(converted, [...seen, value])
}

function formatArray(items: readonly unknown[]): string {
  const texts = Array.from(items, (item) => {
    if (Array.isArray(item)) return formatArray(item)
    const text = getValueText(prepareValue(item))
    return text === null ? 'NULL' : `"${text.replace(/["\\]/g, '\\$&')}"`
  })
  return `{${texts.join(',')}}`
}

const pad = (value: number, length = 2): string => String(value).padStart(length, '0')

/** `pg` uses the local time zone, which is always UTC in the simulation. */
function formatDate(date: Date): string {
  const year = date.getUTCFullYear()
  // JavaScript's year 0 is 1 BC.
  const yearText = pad(year < 1 ? 1 - year : year, 4)
  const day = `${yearText}-${pad(date.getUTCMonth() + 1)}-${pad(date.getUTCDate())}`
  const time = `${pad(date.getUTCHours())}:${pad(date.getUTCMinutes())}:${pad(date.getUTCSeconds())}`
  return `${day}T${time}.${pad(date.getUTCMilliseconds(), 3)}+00:00${year < 1 ? ' BC' : ''}`
}
