/**
 * A JSON parser for export files. `JSON.parse` does not report the position of every error, ignores
 * duplicate keys, and cannot read a document that is longer than the longest string.
 * Streaming libraries are far slower on escaped text, lose U+FEFF, or ignore duplicate keys too.
 */
import { isUtf8 } from 'node:buffer'
import { TextEncodingError } from '../../app/analysis/formats/decode-text.ts'

/** Objects are maps, so they keep the order of their keys and can have any key. */
export type JsonValue = null | boolean | number | string | JsonValue[] | Map<string, JsonValue>

export class JsonSyntaxError extends Error {
  /** Lines and columns start at 1. Columns count characters. */
  readonly line: number
  readonly column: number

  constructor(message: string, bytes: Buffer, offset: number) {
    super(message)
    let line = 1
    let column = 1
    for (let at = 0; at < offset; at++) {
      const byte = bytes[at]!
      if (byte === newline) {
        line++
        column = 1
      } else if ((byte & 0xc0) !== 0x80) column++
    }
    this.line = line
    this.column = column
  }
}

const newline = 0x0a
const quote = 0x22
const backslash = 0x5c
const maxDepth = 100
const literal = /^(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)/
const escapeSequence = /^\\(?:["\\/bfnrt]|u[\da-fA-F]{4})/

/**
 * Parses UTF-8 bytes without a byte order mark. Throws a {@link JsonSyntaxError} or a
 * {@link TextEncodingError}.
 */
export function parseStrictJson(bytes: Buffer): JsonValue {
  return new Parser(bytes).parseDocument()
}

class Parser {
  readonly #bytes: Buffer
  #offset = 0

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  parseDocument(): JsonValue {
    const value = this.#parseValue(0)
    if (this.#peek() !== '') throw this.#expected('the end of the file')
    return value
  }

  #parseValue(depth: number): JsonValue {
    if (depth > maxDepth) throw this.#error(`values are nested more than ${maxDepth} levels deep`)
    if (this.#peek() === '"') return this.#parseString()
    if (this.#accept('{')) return this.#parseObject(depth)
    if (this.#accept('[')) return this.#parseArray(depth)
    const [text] = literal.exec(this.#slice(this.#offset, 400)) ?? []
    if (text === undefined) throw this.#expected('a value')
    this.#offset += text.length
    return JSON.parse(text) as JsonValue
  }

  #parseObject(depth: number): JsonValue {
    const entries = new Map<string, JsonValue>()
    if (this.#accept('}')) return entries
    do {
      if (this.#peek() !== '"') throw this.#expected('a key in double quotes')
      const start = this.#offset
      const key = this.#parseString()
      if (entries.has(key)) throw this.#error(`the key “${key.slice(0, 200)}” is repeated`, start)
      if (!this.#accept(':')) throw this.#expected('“:”')
      entries.set(key, this.#parseValue(depth + 1))
    } while (this.#accept(','))
    if (!this.#accept('}')) throw this.#expected('“,” or “}”')
    return entries
  }

  #parseArray(depth: number): JsonValue {
    const items: JsonValue[] = []
    if (this.#accept(']')) return items
    do items.push(this.#parseValue(depth + 1))
    while (this.#accept(','))
    if (!this.#accept(']')) throw this.#expected('“,” or “]”')
    return items
  }

  #parseString(): string {
    const bytes = this.#bytes
    const start = this.#offset
    let end = start + 1
    for (; bytes[end] !== quote; end++) {
      const byte = bytes[end]
      if (byte === undefined) throw this.#error('the file ends inside a string', bytes.length)
      if (byte < 0x20) throw this.#error('a string contains a line break or control character', end)
      if (byte === backslash) end++
    }
    this.#offset = end + 1
    const token = bytes.subarray(start, end + 1)
    if (!isUtf8(token)) throw new TextEncodingError('This file', bytes)
    try {
      return JSON.parse(token.toString()) as string
    } catch {
      let at = bytes.indexOf(backslash, start)
      while (at >= 0 && escapeSequence.test(this.#slice(at, 6))) {
        at = bytes.indexOf(backslash, at + 2)
      }
      if (at < 0 || at > end) throw this.#error('a string is too long', start)
      throw this.#error('a string contains an invalid escape sequence', at)
    }
  }

  /** Skips white space and returns the next byte as a character, or nothing at the end. */
  #peek(): string {
    for (; this.#offset < this.#bytes.length; this.#offset++) {
      const character = String.fromCharCode(this.#bytes[this.#offset]!)
      if (!' \t\r\n'.includes(character)) return character
    }
    return ''
  }

  #accept(character: string): boolean {
    if (this.#peek() !== character) return false
    this.#offset++
    return true
  }

  #slice(offset: number, length: number): string {
    return this.#bytes.toString('utf8', offset, offset + length)
  }

  #expected(what: string): JsonSyntaxError {
    const [found] = this.#slice(this.#offset, 4)
    const actual = found === undefined ? 'the file ends' : `found “${found}”`
    return this.#error(`expected ${what}, but ${actual}`)
  }

  #error(message: string, offset = this.#offset): JsonSyntaxError {
    return new JsonSyntaxError(message, this.#bytes, offset)
  }
}
