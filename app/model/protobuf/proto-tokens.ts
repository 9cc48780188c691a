/** Reads the tokens of a `.proto` file one by one. */
import { ProtoError } from './proto-types.ts'

interface Token {
  readonly text: string
  readonly line: number
}

const blank = /[ \t\r\n\v\f]+|^\uFEFF|\/\/[^\r\n]*|\/\*[\s\S]*?(?:\*\/|$)/
const token = /"(?:[^"\\\n]|\\.)*"|'(?:[^'\\\n]|\\.)*'|\d[\w.]*|\w+|[\s\S]/
const tokenPattern = new RegExp(`${blank.source}|(${token.source})`, 'gu')

function listTokens(source: string): Token[] {
  const tokens: Token[] = []
  let line = 1
  for (const [match, text] of source.matchAll(tokenPattern)) {
    if (match.startsWith('/*')) validateComment(match, line)
    if (text !== undefined) tokens.push({ text, line })
    else line += match.split('\n').length - 1
  }
  return tokens
}

function validateComment(comment: string, line: number): void {
  if (!comment.slice(2).endsWith('*/'))
    throw new ProtoError(line, 'this comment is never closed. Add a `*/`')
  if (comment.slice(2).includes('/*'))
    throw new ProtoError(line, 'a comment cannot contain `/*`. Start its lines with `//` instead')
}

const escapeSequence = /\\(?:([0-7]{1,3})|(x[\da-fA-F]{1,2}|u[\da-fA-F]{4}|U000[\da-fA-F]{5})|(.))/g

function unescapeString(text: string, line: number): string {
  return text.replace(escapeSequence, (whole, octal?: string, hex?: string, character = '') => {
    if (octal !== undefined) return String.fromCodePoint(Number.parseInt(octal, 8))
    if (hex !== undefined) return String.fromCodePoint(Number.parseInt(hex.slice(1), 16))
    const unescaped = '\x07\b\f\n\r\t\v\\?\'"'['abfnrtv\\?\'"'.indexOf(character)]
    if (unescaped !== undefined) return unescaped
    throw new ProtoError(line, `\`${whole}\` is an invalid escape. Write a backslash as \`\\\\\``)
  })
}

function describeToken(text: string): string {
  if (!/^[\s\p{C}]$/u.test(text)) return `\`${text}\``
  const code = text.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')
  return `the invisible character U+${code}`
}

export class ProtoTokens {
  readonly #tokens: readonly Token[]
  #index = 0

  constructor(source: string) {
    this.#tokens = listTokens(source)
  }

  /** The next token, or undefined at the end of the file. */
  get next(): string | undefined {
    return this.#tokens[this.#index]?.text
  }

  get afterNext(): string | undefined {
    return this.#tokens[this.#index + 1]?.text
  }

  get isAtString(): boolean {
    return /^["']./.test(this.next ?? '')
  }

  get line(): number {
    return (this.#tokens[this.#index] ?? this.#tokens.at(-1))?.line ?? 1
  }

  /** Consumes the next token if it is the given one. */
  accept(text: string): boolean {
    if (this.next !== text) return false
    this.#index++
    return true
  }

  /** Missing punctuation is reported on the line that it should continue. */
  expect(text: string): void {
    if (this.accept(text)) return
    const previous = this.#tokens[this.#index - 1]!
    throw this.createError(`\`${text}\` after \`${previous.text}\``, previous.line)
  }

  read(pattern: RegExp, description: string): string {
    const { next } = this
    if (next === undefined || !pattern.test(next)) throw this.createError(description)
    this.#index++
    return next
  }

  readName(description: string): string {
    return this.read(/^[a-z_]\w*$/i, description)
  }

  /** Reads names that are separated by periods. */
  readDottedName(description: string): string {
    const names = [this.readName(description)]
    while (this.accept('.')) names.push(this.readName('a name after `.`'))
    return names.join('.')
  }

  /** A leading period starts the search for the type in the outermost scope. */
  readTypeName(description: string): string {
    return (this.accept('.') ? '.' : '') + this.readDottedName(description)
  }

  /** Adjacent strings count as one. */
  readString(description: string): string {
    let text = ''
    do {
      const { line } = this
      text += unescapeString(this.read(/^["']./, description).slice(1, -1), line)
    } while (this.isAtString)
    return text
  }

  /** A leading zero marks an octal number. */
  readInteger(description: string): number {
    const isNegative = this.accept('-')
    const text = this.read(/^(0x[\da-f]+|0[0-7]*|[1-9]\d*)$/i, description)
    const magnitude = Number(text.replace(/^0(?=\d)/, '0o'))
    return isNegative ? 0 - magnitude : magnitude
  }

  createError(expected: string, line = this.line): ProtoError {
    const found = this.next === undefined ? 'the file ends' : `found ${describeToken(this.next)}`
    return new ProtoError(line, `expected ${expected}, but ${found}`)
  }
}
