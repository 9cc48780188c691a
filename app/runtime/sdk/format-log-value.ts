/**
 * How a value reads in the log: plain data as JSON, and what JSON has no words for (`NaN`, a `Map`,
 * an error) as one would write it. Never half a number: what no longer fits is counted.
 */

/** Characters of one line of the log; the item that reaches them is written to its end. */
const mostCharacters = 10_000
const mostDepth = 20

/** Values beside one another, as a line of the log. */
export function shownAll(parts: readonly unknown[]): string {
  const line = new Line()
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

/** One value, as it reads inside of others: a text in quotes. */
export function shown(value: unknown): string {
  const line = new Line()
  line.value(value, 0)
  return line.text
}

/** An error's own words, with those of the errors it is made of. */
function errorText(error: Error): string {
  const { name, message, cause } = error
  const own = message === '' ? String(name) : `${name}: ${message}`
  const several = error instanceof AggregateError ? error.errors : []
  const parts = cause instanceof Error ? [...several, cause] : several
  if (parts.length === 0) return own
  return `${own} (${parts.map((one) => shownAll([one])).join('; ')})`
}

/** Longer ones are no numbers. */
const longestWord = 40

/** Where a text that is too long is cut: not in a number or a word, nor in half a character. */
function endOf(text: string, room: number): number {
  const isInside = (at: number) => /^[\w.][\w.]$/.test(text.slice(at - 1, at + 1))
  for (let end = room; end > room - longestWord; end--) if (!isInside(end)) return whole(text, end)
  return whole(text, room)
}
const whole = (text: string, end: number) =>
  /[\uD800-\uDBFF]/.test(text.charAt(end - 1)) ? end - 1 : end

class Line {
  text = ''
  /** The objects around the present one: it may be one of them. */
  readonly #around: object[] = []

  get isFull(): boolean {
    return this.text.length >= mostCharacters
  }

  /** A text as it is, or as much of it as there is room for. */
  add(text: string, quote = ''): void {
    const room = Math.max(0, mostCharacters - this.text.length)
    if (text.length <= room) {
      this.text += quote === '' ? text : JSON.stringify(text)
      return
    }
    const end = endOf(text, room)
    const begun = text.slice(0, end)
    this.text += quote === '' ? begun : JSON.stringify(begun).slice(0, -1)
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
    if (this.#around.includes(value)) {
      this.text += '[itself]'
      return
    }
    if (depth > mostDepth) {
      this.text += '…'
      return
    }
    this.#around.push(value)
    try {
      this.#members(value, depth)
    } finally {
      this.#around.pop()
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
    else if (value instanceof Date) this.text += dated(value)
    else if (value instanceof Error) this.add(errorText(value))
    else if (typeof toJSON === 'function') write(toJSON.call(value, ''))
    else if (value instanceof Map) this.#list([...value], `Map(${value.size}) {`, '}', pair)
    else if (value instanceof Set) this.#list([...value], `Set(${value.size}) {`, '}', write)
    else if (value instanceof RegExp) this.text += String(value)
    else if (ArrayBuffer.isView(value) && !(value instanceof DataView)) {
      this.#list(value as Uint8Array, `${kindOf(value)} [`, ']', write)
    } else {
      const fields = Object.entries(value)
      const kind = fields.length === 0 ? kindOf(value) : ''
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

const dated = (date: Date) =>
  Number.isNaN(date.getTime()) ? 'Invalid Date' : JSON.stringify(date.toISOString())

/** The class of an object that shows nothing else; empty for a plain one. */
function kindOf(value: object): string {
  const prototype = Object.getPrototypeOf(value)
  if (prototype === null || prototype === Object.prototype) return ''
  const tag = (value as { [Symbol.toStringTag]?: unknown })[Symbol.toStringTag]
  return String(tag ?? prototype.constructor?.name ?? '')
}
