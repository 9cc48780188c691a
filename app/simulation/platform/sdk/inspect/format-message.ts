/** Substitutes values for specifiers such as `%s` and `%d`, as `util.format` does. */
import { inspectValue } from './inspect-value.ts'

/** How a message shows values. */
export interface Notation {
  /** Formats the arguments and joins them with spaces. A string appears without quotation marks. */
  readonly join: (parts: readonly unknown[]) => string
  /** Formats a value for `%s`, `%o`, or `%O`. */
  readonly format: (value: unknown, depth: number) => string
}

const nodeNotation: Notation = {
  join: (parts) => parts.map((it) => (typeof it === 'string' ? it : inspectValue(it))).join(' '),
  format: (value, depth) => inspectValue(value, { depth }),
}

const isConvertible = (value: unknown): boolean =>
  typeof value !== 'symbol' && 'toString' in Object(value)

/** As in Node.js, `%s` calls `toString` unless the language defines it. A Buffer has its own. */
function hasCustomToString(value: unknown): boolean {
  if (typeof value !== 'object' || typeof value?.toString !== 'function') return false
  return [Object, Array, Date, Error].every(
    ({ prototype }) => prototype.toString !== value.toString,
  )
}

function formatJson(value: unknown, { format }: Notation): string {
  try {
    return String(JSON.stringify(value))
  } catch {
    return format(value, 2)
  }
}

/** Values without a specifier are appended. */
export function formatMessage(parts: readonly unknown[], notation = nodeNotation): string {
  const { join, format } = notation
  const [text, ...values] = parts
  if (typeof text !== 'string' || values.length === 0 || !text.includes('%')) return join(parts)
  const filled = text.replace(/%([sdifjoOc%])/g, (specifier, kind: string) => {
    if (kind === '%') return '%'
    if (values.length === 0) return specifier
    const value = values.shift()
    if (kind === 'c') return ''
    if (kind === 's' && (typeof value === 'string' || hasCustomToString(value)))
      return join([String(value)])
    if (kind === 's') return format(value, 0)
    if (typeof value === 'bigint' && (kind === 'd' || kind === 'i')) return `${value}n`
    if (kind === 'j') return formatJson(value, notation)
    if (kind === 'd') return String(isConvertible(value) ? Number(value) : Number.NaN)
    if (kind === 'i') return String(Number.parseInt(String(value), 10))
    if (kind === 'f') return String(Number.parseFloat(String(value)))
    return format(value, kind === 'o' ? 4 : 2)
  })
  return join([filled, ...values])
}
