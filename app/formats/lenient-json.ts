/** JSON as people leave it: what can be read of it is read, entry by entry. */

/** What was read, and the beginnings of the pieces that could not be. */
export interface LooseJson {
  /** Undefined where not even a beginning could be read. */
  readonly value: unknown
  readonly lost: readonly string[]
  /** It is JSON as the standard has it: what is written again says all that was there. */
  readonly isStrict: boolean
}

/**
 * Space and comments, a string, a mark, a word, or a string that its line does not end. Whatever
 * has no end takes all there is, so that no text takes long to read.
 */
const tokens = /\s+|\/\/.*|\/\*[\s\S]*?(?:\*\/|$)|"(?:[^"\\\n]|\\.)*"|[{}[\],:]|[^\s{}[\],:"]+|".*/g
const isBlank = (token: string) => /^(\s|\/[/*])/.test(token)
const isOpenString = (token: string) => /^"/.test(token) && !/^"(?:[^"\\]|\\.)*"$/.test(token)
/** Nobody nests deeper by hand, and reading is a function that calls itself. */
const deepest = 200

/** Reads JSON that may have comments, commas too many or too few, and damaged or missing parts. */
export function readLooseJson(text: string): LooseJson {
  try {
    return { value: JSON.parse(text), lost: [], isStrict: true }
  } catch {
    const reader = new Reader((text.match(tokens) ?? []).filter((token) => !isBlank(token)))
    const value = reader.value(0)
    reader.end()
    return { value, lost: reader.lost, isStrict: false }
  }
}

function isValidString(token: string): boolean {
  try {
    return typeof JSON.parse(token) === 'string'
  } catch {
    return false
  }
}

class Reader {
  readonly lost: string[] = []
  readonly #tokens: readonly string[]
  #at = 0

  constructor(tokens: readonly string[]) {
    this.#tokens = tokens
  }

  get #next(): string | undefined {
    return this.#tokens[this.#at]
  }

  /** Undefined for what is no value; whoever asked says that it is lost. */
  value(depth: number): unknown {
    const token = this.#next
    if (token === undefined || /^[}\],:]/.test(token) || depth > deepest) return undefined
    if (token === '{' || token === '[') {
      this.#at++
      return token === '{' ? this.#entries(depth) : this.#items(depth)
    }
    try {
      const value: unknown = JSON.parse(token)
      this.#at++
      return value
    } catch {
      return undefined
    }
  }

  /** What comes after the value. */
  end(): void {
    if (this.#next !== undefined) this.#lose(this.#at, this.#tokens.length)
  }

  #entries(depth: number): Record<string, unknown> {
    const entries: [string, unknown][] = []
    this.#each('}', () => {
      const [name = '', colon] = this.#tokens.slice(this.#at, this.#at + 2)
      if (!isValidString(name) || colon !== ':') return false
      this.#at += 2
      const value = this.value(depth + 1)
      if (value !== undefined) entries.push([JSON.parse(name), value])
      return value !== undefined
    })
    return Object.fromEntries(entries)
  }

  #items(depth: number): unknown[] {
    const items: unknown[] = []
    this.#each(']', () => {
      const value = this.value(depth + 1)
      if (value !== undefined) items.push(value)
      return value !== undefined
    })
    return items
  }

  /** Calls `read` at each beginning until the end; where it fails, all up to the next is lost. */
  #each(end: string, read: () => boolean): void {
    while (this.#next !== end) {
      if (this.#next === undefined) {
        this.lost.push('its end')
        return
      }
      const start = this.#at
      if (this.#next === ',') this.#at++
      else if (!read()) this.#skip(start, end)
    }
    this.#at++
  }

  #skip(start: number, end: string): void {
    for (let open = 0; this.#next !== undefined; this.#at++) {
      if (open === 0 && (this.#next === ',' || this.#next === end)) break
      if (/^[{[]$/.test(this.#next)) open++
      else if (/^[}\]]$/.test(this.#next)) open--
      else if (isOpenString(this.#next)) {
        // Its line has swallowed the comma.
        this.#at++
        break
      }
    }
    this.#lose(start, this.#at)
  }

  #lose(from: number, to: number): void {
    this.lost.push(`“${this.#tokens.slice(from, to).join(' ').slice(0, 60)}”`)
  }
}
