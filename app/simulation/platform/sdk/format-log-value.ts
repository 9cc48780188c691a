/**
 * Formats values for the log. Plain data is formatted as JSON, and other values, such as `NaN`,
 * maps, and errors, use a JavaScript-like notation. Truncation never splits a number, and it
 * reports how much was omitted.
 */
import { Headers } from '../globals/headers.ts'
import { Request } from '../globals/request.ts'
import { Response } from '../globals/response.ts'

/** The length limit of a log line. The item that reaches the limit is still completed. */
const maxLineLength = 10_000
const maxDepth = 20

/** Formats values as one log line, separated by spaces. */
export function formatLogArgs(parts: readonly unknown[]): string {
  const line = new LineBuilder()
  for (const [index, part] of parts.entries()) {
    if (line.isFull) {
      line.text += ` … ${parts.length - index} more`
      break
    }
    if (index > 0) line.text += ' '
    if (typeof part === 'string') line.add(part)
    else line.value(part, 0)
  }
  return line.text
}

/** Formats a value as it would appear inside an object, so a string is quoted. */
export function formatNestedLogValue(value: unknown): string {
  const line = new LineBuilder()
  line.value(value, 0)
  return line.text
}

/** Formats an error, including its cause and any aggregated errors. */
function formatError(error: Error): string {
  const { name, message, cause } = error
  const summary = message === '' ? String(name) : `${name}: ${message}`
  const aggregated = error instanceof AggregateError ? error.errors : []
  const parts = cause instanceof Error ? [...aggregated, cause] : aggregated
  if (parts.length === 0) return summary
  return `${summary} (${parts.map((part) => formatLogArgs([part])).join('; ')})`
}

/** A longer token is not a number, so it can be split. */
const maxTokenLength = 40

/**
 * Finds a position at which to truncate text without splitting a number, a word, or a surrogate
 * pair.
 */
function findTruncationPoint(text: string, room: number): number {
  const isInside = (at: number) => /^[\w.][\w.]$/.test(text.slice(at - 1, at + 1))
  for (let end = room; end > room - maxTokenLength; end--)
    if (!isInside(end)) return alignToCodePoint(text, end)
  return alignToCodePoint(text, room)
}
const alignToCodePoint = (text: string, end: number) =>
  /[\uD800-\uDBFF]/.test(text.charAt(end - 1)) ? end - 1 : end

class LineBuilder {
  text = ''
  /** The ancestors of the current object, for detecting circular references. */
  readonly #ancestors: object[] = []

  get isFull(): boolean {
    return this.text.length >= maxLineLength
  }

  /** Appends a string, truncated to the remaining space. */
  add(text: string, quote = ''): void {
    const room = Math.max(0, maxLineLength - this.text.length)
    if (text.length <= room) {
      this.text += quote === '' ? text : JSON.stringify(text)
      return
    }
    const end = findTruncationPoint(text, room)
    const prefix = text.slice(0, end)
    this.text += quote === '' ? prefix : JSON.stringify(prefix).slice(0, -1)
    this.text += `… ${text.length - end} more characters${quote}`
  }

  value(value: unknown, depth: number): void {
    switch (typeof value) {
      case 'string':
        this.add(value, '"')
        return
      case 'bigint':
        this.text += `${value}n`
        return
      case 'function':
        this.text += `[Function ${value.name || '(no name)'}]`
        return
      case 'object':
        if (value !== null) {
          this.#object(value, depth)
          return
        }
    }
    this.text += String(value)
  }

  #object(value: object, depth: number): void {
    if (this.#ancestors.includes(value)) {
      this.text += '[itself]'
      return
    }
    if (depth > maxDepth) {
      this.text += '…'
      return
    }
    this.#ancestors.push(value)
    try {
      this.#members(value, depth)
    } finally {
      this.#ancestors.pop()
    }
  }

  #members(value: object, depth: number): void {
    const write = (item: unknown) => this.value(item, depth + 1)
    const pair = ([key, item]: readonly [unknown, unknown]) => {
      write(key)
      this.text += ' => '
      write(item)
    }
    const field = ([key, item]: readonly [string, unknown]) => {
      this.text += `${JSON.stringify(key)}:`
      write(item)
    }
    const { toJSON } = value as { toJSON?: unknown }
    if (Array.isArray(value)) this.#list(value, '[', ']', write)
    else if (value instanceof Date) this.text += formatDate(value)
    else if (value instanceof Error) this.add(formatError(value))
    else if (typeof toJSON === 'function') write(toJSON.call(value, ''))
    else if (value instanceof Headers) this.#list([...value], 'Headers {', '}', field)
    else if (value instanceof Request) this.add(`Request ${value.method} ${value.url}`)
    else if (value instanceof Response) this.add(`Response ${value.status} ${value.url}`.trimEnd())
    else if (value instanceof Map) this.#list([...value], `Map(${value.size}) {`, '}', pair)
    else if (value instanceof Set) this.#list([...value], `Set(${value.size}) {`, '}', write)
    else if (value instanceof RegExp) this.text += String(value)
    else if (ArrayBuffer.isView(value) && !(value instanceof DataView)) {
      this.#list(value as Uint8Array, `${getClassName(value)} [`, ']', write)
    } else {
      const fields = Object.entries(value)
      const kind = fields.length === 0 ? getClassName(value) : ''
      this.#list(fields, kind === '' ? '{' : `${kind} {`, '}', field)
    }
  }

  #list<T>(items: ArrayLike<T>, open: string, close: string, write: (item: T) => void): void {
    this.text += open
    for (let i = 0; i < items.length; i++) {
      if (i > 0) this.text += ','
      if (this.isFull) {
        this.text += `… ${items.length - i} more`
        break
      }
      write(items[i]!)
    }
    this.text += close
  }
}

const formatDate = (date: Date) =>
  Number.isNaN(date.getTime()) ? 'Invalid Date' : JSON.stringify(date.toISOString())

/** Returns the class name of an object, or an empty string for a plain object. */
function getClassName(value: object): string {
  const prototype = Object.getPrototypeOf(value)
  if (prototype === null || prototype === Object.prototype) return ''
  const tag = (value as { [Symbol.toStringTag]?: unknown })[Symbol.toStringTag]
  return String(tag ?? prototype.constructor?.name ?? '')
}
