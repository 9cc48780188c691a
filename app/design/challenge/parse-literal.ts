/** Reads the default export of a file as plain data, without executing the file. */
import { tokenizeSource } from '../../model/lab/source-tokens.ts'
import { DesignError } from './design-error.ts'

/** A value with its position in the source. */
export interface LiteralNode {
  readonly value: unknown
  readonly start: number
  readonly end: number
  /** Present only for an object. */
  readonly properties?: readonly LiteralProperty[]
}

export interface LiteralProperty {
  readonly key: string
  readonly start: number
  readonly node: LiteralNode
}

const ignoredPattern = /(?:\s+|\/\/.*|\/\*[\s\S]*?\*\/)*/y
const stringPattern = /'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|`(?:[^`\\$]|\\.|\$(?!\{))*`/y
const numberPattern = /-?\d[\d_]*(?:\.\d+)?(?![\w.])/y
const keywordPattern = /(?:true|false|null)\b/y
const namePattern = /[A-Za-z_$][\w$]*/y
const assertionPattern = /(?:as|satisfies)\s+[\w.]+/y
const maxDepth = 20

export const getLineAt = (source: string, offset: number): number =>
  source.slice(0, offset).split('\n').length

/** Throws a {@link DesignError} if the default export is missing or contains code. */
export function parseDefaultExport(file: string, source: string): LiteralNode {
  const tokens = tokenizeSource(source)
  const keyword = tokens?.find(
    ({ text }, i) => text === 'default' && tokens[i - 1]?.text === 'export',
  )
  // Without tokens, the parser still finds the line of the unclosed bracket or string.
  const match = tokens === null ? /^[ \t]*export\s+default\b/m.exec(source) : null
  const start = match === null ? keyword?.end : match.index + match[0].length
  if (start === undefined)
    throw new DesignError(file, undefined, 'The file must contain `export default { … }`.')
  return new LiteralParser(file, source, start).parse()
}

class LiteralParser {
  readonly #file: string
  readonly #source: string
  #offset: number

  constructor(file: string, source: string, offset: number) {
    this.#file = file
    this.#source = source
    this.#offset = offset
  }

  parse(): LiteralNode {
    const root = this.#parseValue(0)
    this.#skip(';')
    if (this.#offset < this.#source.length)
      this.#fail('Nothing can follow the default export, because the file is not executed.')
    return root
  }

  #parseValue(depth: number): LiteralNode {
    this.#match(ignoredPattern)
    if (depth > maxDepth) this.#fail('The data is nested too deeply.')
    const start = this.#offset
    const first = this.#source[start]
    let parsed: Pick<LiteralNode, 'value' | 'properties'>
    if (first === '{') {
      const properties = this.#parseList('}', () => this.#parseProperty(depth))
      const repeated = properties.find((a, i) => properties.findIndex((b) => a.key === b.key) < i)
      if (repeated) this.#fail(`The key '${repeated.key}' appears twice.`, repeated.start)
      const value = Object.fromEntries(properties.map(({ key, node }) => [key, node.value]))
      parsed = { value, properties }
    } else if (first === '[') {
      parsed = { value: this.#parseList(']', () => this.#parseValue(depth + 1).value) }
    } else parsed = { value: this.#parseScalar() }
    const end = this.#offset
    do this.#match(ignoredPattern)
    while (this.#match(assertionPattern) !== undefined)
    return { ...parsed, start, end }
  }

  #parseList<T>(close: string, parseItem: () => T): T[] {
    const items: T[] = []
    this.#offset++
    for (;;) {
      this.#match(ignoredPattern)
      if (this.#source[this.#offset] === close) break
      items.push(parseItem())
      if (this.#skip(',') || this.#source[this.#offset] === close) continue
      this.#fail(`Expected ',' or '${close}'. Only plain data is allowed, not expressions.`)
    }
    this.#offset++
    return items
  }

  #parseProperty(depth: number): LiteralProperty {
    const start = this.#offset
    const key = this.#match(namePattern) ?? this.#parseString()
    if (key === undefined || !this.#skip(':'))
      this.#fail("Expected `key: value` or '}'. Put a key that contains a hyphen in quotes.")
    return { key, start, node: this.#parseValue(depth + 1) }
  }

  #parseScalar(): unknown {
    const text = this.#parseString()
    if (text !== undefined) return text
    const number = this.#match(numberPattern)
    if (number !== undefined) return Number(number.replaceAll('_', ''))
    const keyword = this.#match(keywordPattern)
    if (keyword !== undefined) return JSON.parse(keyword)
    return this.#fail(
      'Only plain data is allowed, because the file is not executed. Write the value itself instead of a variable or an expression.',
    )
  }

  #parseString(): string | undefined {
    return this.#match(stringPattern)
      ?.slice(1, -1)
      .replace(/\\(.)/g, (_, escaped: string) => (escaped === 'n' ? '\n' : escaped))
  }

  #skip(text: string): boolean {
    this.#match(ignoredPattern)
    if (!this.#source.startsWith(text, this.#offset)) return false
    this.#offset += text.length
    this.#match(ignoredPattern)
    return true
  }

  #match(pattern: RegExp): string | undefined {
    pattern.lastIndex = this.#offset
    const text = pattern.exec(this.#source)?.[0]
    this.#offset += text?.length ?? 0
    return text
  }

  #fail(reason: string, offset = this.#offset): never {
    throw new DesignError(this.#file, getLineAt(this.#source, offset), reason)
  }
}
