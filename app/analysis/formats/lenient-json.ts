/** Parses hand-edited JSON and recovers as many entries as possible. */
import { type Node, type ParseError, parseTree, printParseErrorCode } from 'jsonc-parser'

/** The parsed value, and excerpts of the parts that were skipped. */
export interface LenientJsonResult {
  /** Undefined if nothing could be parsed. */
  readonly value: unknown
  readonly lost: readonly string[]
  /** True if the input is standard JSON, so that serializing the value loses nothing. */
  readonly isStrict: boolean
}

/** Parses JSON that can contain comments, extra or missing commas, and damaged or missing parts. */
export function parseLenientJson(text: string): LenientJsonResult {
  try {
    return { value: JSON.parse(text), lost: [], isStrict: true }
  } catch {
    return { ...recover(text), isStrict: false }
  }
}

function recover(original: string): Omit<LenientJsonResult, 'isStrict'> {
  try {
    // Mail programs and web pages indent with no-break spaces.
    const text = replaceErrors(original, /InvalidSymbol/, (token) => token.replace(/\s/g, ' '))
    const losses = parse(text).errors.filter((error) => !isCommaError(text, error))
    // The parser would return the readable part of a damaged string or number as its value.
    const damagedValue = /EndOf(String|Number)|Invalid(Unicode|EscapeCharacter|Character)/
    const { root } = parse(replaceErrors(text, damagedValue, () => ','))
    const lost = new Set(losses.map((error) => quoteError(text, error)))
    return { value: root && toValue(root), lost: [...lost] }
  } catch (error) {
    // The parser is recursive, so very deep nesting overflows the stack.
    if (error instanceof RangeError) return { value: undefined, lost: ['its nested values'] }
    throw error
  }
}

function parse(text: string): { root: Node | undefined; errors: ParseError[] } {
  const errors: ParseError[] = []
  const root = parseTree(text, errors, { allowTrailingComma: true, allowEmptyContent: true })
  return { root, errors }
}

/** Replaces each token that has an error of the given kind. */
function replaceErrors(text: string, kind: RegExp, replace: (token: string) => string): string {
  let result = ''
  let end = 0
  for (const { error, offset, length } of parse(text).errors) {
    if (!kind.test(printParseErrorCode(error))) continue
    result += text.slice(end, offset) + replace(text.slice(offset, offset + length))
    end = offset + length
  }
  return result + text.slice(end)
}

/** A missing or an extra comma loses nothing. */
function isCommaError(text: string, { error, offset }: ParseError): boolean {
  if (printParseErrorCode(error) === 'CommaExpected') return true
  const extraComma = /(?<=[,[{]\s*),/y
  extraComma.lastIndex = offset
  return printParseErrorCode(error) !== 'ColonExpected' && extraComma.test(text)
}

const excerptRadius = 30

/** Quotes the part of the line that surrounds an error. */
function quoteError(text: string, { offset }: ParseError): string {
  if (offset === text.length) return 'its end'
  const before = text.slice(Math.max(0, offset - excerptRadius), offset).split('\n')
  const after = text.slice(offset, offset + excerptRadius).split('\n')
  return `“${`${before.at(-1)}${after[0]}`.trim()}”`
}

/** Omits a key whose value is missing. */
function toValue({ type, value, children = [] }: Node): unknown {
  if (type === 'array') return children.map(toValue)
  if (type !== 'object') return value
  const entries = children.map((property) => property.children!.map(toValue))
  return Object.fromEntries(entries.filter((entry) => entry.length === 2) as [string, unknown][])
}
