/** Formats strings, numbers, and other primitive values as `util.inspect` does. */

const maxStringLength = 10_000
/** A shorter string is never split at its line breaks. */
const minSplitLength = 17

const shortEscapes: Readonly<Record<string, string>> = {
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\f': '\\f',
  '\r': '\\r',
  '\\': '\\\\',
}

export const formatCount = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`

function escapeCharacter(character: string): string {
  const code = character.charCodeAt(0)
  if (code > 0xff) return `\\u${code.toString(16)}`
  return shortEscapes[character] ?? `\\x${code.toString(16).toUpperCase().padStart(2, '0')}`
}

/** Uses the first kind of quotation mark that the text does not contain. */
export function quote(text: string): string {
  const marks = text.includes('${') ? ["'", '"'] : ["'", '"', '`']
  const mark = marks.find((candidate) => !text.includes(candidate)) ?? "'"
  const escaped = text.replace(/[\p{Cc}\p{Cs}\\]/gu, escapeCharacter)
  return mark + escaped.replaceAll(mark, `\\${mark}`) + mark
}

function formatString(whole: string, indent: number, breakLength: number): string {
  const text = whole.slice(0, maxStringLength)
  const omitted = whole.length - text.length
  const isLong = text.length >= minSplitLength && text.length > breakLength - indent - 4
  const lines = isLong ? text.split(/(?<=\n)/) : [text]
  const remainder = omitted > 0 ? `... ${formatCount(omitted, 'more character')}` : ''
  return lines.map(quote).join(` +\n${' '.repeat(indent + 2)}`) + remainder
}

export function formatPrimitive(value: unknown, indent: number, breakLength: number): string {
  if (typeof value === 'string') return formatString(value, indent, breakLength)
  if (typeof value === 'bigint') return `${value}n`
  return Object.is(value, -0) ? '-0' : String(value)
}
