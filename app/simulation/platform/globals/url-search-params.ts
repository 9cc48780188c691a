/** Implements the standard `URLSearchParams` class. */

type Pair = [name: string, value: string]

/** Matches one percent-encoded UTF-8 character, or a single invalid byte. */
const character =
  /%[0-7][\da-f]|%[cd][\da-f]%[89ab][\da-f]|%e[\da-f](%[89ab][\da-f]){2}|%f[0-7](%[89ab][\da-f]){3}|%[\da-f]{2}/gi

function decodeComponent(text: string): string {
  const spaced = text.replaceAll('+', ' ')
  try {
    return decodeURIComponent(spaced)
  } catch {
    // Invalid UTF-8 becomes the replacement character, and a lone % is preserved.
    return spaced.replace(character, (bytes) => {
      try {
        return decodeURIComponent(bytes)
      } catch {
        return '\uFFFD'
      }
    })
  }
}

const encodeComponent = (text: string) =>
  // An unpaired surrogate cannot be encoded.
  encodeURIComponent(text.replace(/[\uD800-\uDFFF]/gu, '\uFFFD'))
    .replaceAll('%20', '+')
    .replace(/[!'()~]/g, (pairName) => `%${pairName.charCodeAt(0).toString(16).toUpperCase()}`)

function parsePairs(from: unknown): Pair[] {
  if (from === undefined || from === null) return []
  if (typeof from !== 'object') {
    const parts = String(from).replace(/^\?/, '').split('&')
    return parts.filter(Boolean).map((part): Pair => {
      const at = part.indexOf('=')
      return at < 0
        ? [decodeComponent(part), '']
        : [decodeComponent(part.slice(0, at)), decodeComponent(part.slice(at + 1))]
    })
  }
  const initialPairs =
    Symbol.iterator in from ? [...(from as Iterable<Pair>)] : Object.entries(from)
  return initialPairs.map((pair): Pair => {
    const [name, value, ...more] = pair
    if (more.length > 0 || pair.length < 2) {
      throw new TypeError('Each query pair must be an iterable [name, value] tuple')
    }
    return [String(name), String(value)]
  })
}

const changeListeners = new WeakMap<URLSearchParams, (text: string) => void>()
let refill: (query: URLSearchParams, text: string) => void

/** Lets the stepper read the pairs without calling a method that lab code can replace. */
export let getSearchPairs: (query: URLSearchParams) => readonly Pair[]

export class URLSearchParams {
  #pairs: Pair[]

  constructor(from?: unknown) {
    this.#pairs = parsePairs(from)
  }
  static {
    getSearchPairs = (query) => query.#pairs
    refill = (query, text) => {
      query.#pairs = parsePairs(text)
    }
  }

  #set(pairs: Pair[]): void {
    this.#pairs = pairs
    changeListeners.get(this)?.(this.toString())
  }

  get size(): number {
    return this.#pairs.length
  }
  append(name: unknown, value: unknown): void {
    this.#set([...this.#pairs, [String(name), String(value)]])
  }
  delete(name: unknown, value?: unknown): void {
    const matches = ([pairName, pairValue]: Pair) =>
      pairName === String(name) && (value === undefined || pairValue === String(value))
    this.#set(this.#pairs.filter((pair) => !matches(pair)))
  }
  get(name: unknown): string | null {
    return this.#pairs.find(([pairName]) => pairName === String(name))?.[1] ?? null
  }
  getAll(name: unknown): string[] {
    return this.#pairs.filter(([pairName]) => pairName === String(name)).map(([, value]) => value)
  }
  has(name: unknown, value?: unknown): boolean {
    return this.#pairs.some(
      ([pairName, pairValue]) =>
        pairName === String(name) && (value === undefined || pairValue === String(value)),
    )
  }
  /** Replaces the first pair with this name and removes the others. */
  set(name: unknown, value: unknown): void {
    const at = this.#pairs.findIndex(([pairName]) => pairName === String(name))
    const rest = this.#pairs.filter(([pairName], index) => index <= at || pairName !== String(name))
    const pair: Pair = [String(name), String(value)]
    this.#set(at < 0 ? [...rest, pair] : rest.with(at, pair))
  }
  sort(): void {
    this.#set(this.#pairs.toSorted(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0)))
  }
  forEach(task: (value: string, name: string, all: URLSearchParams) => unknown, self?: unknown) {
    for (const [name, value] of this.#pairs) task.call(self, value, name, this)
  }
  *entries(): Generator<Pair> {
    for (const [name, value] of this.#pairs) yield [name, value]
  }
  *keys(): Generator<string> {
    for (const [name] of this.#pairs) yield name
  }
  *values(): Generator<string> {
    for (const [, value] of this.#pairs) yield value
  }
  [Symbol.iterator](): Generator<Pair> {
    return this.entries()
  }
  toString(): string {
    return this.#pairs
      .map(([name, value]) => `${encodeComponent(name)}=${encodeComponent(value)}`)
      .join('&')
  }
}

/**
 * Creates the search parameters of a URL. `onChange` reports their changes to the URL, and `refill`
 * updates them when the URL changes.
 */
export function createLinkedSearchParams(text: string, onChange: (text: string) => void) {
  const query = new URLSearchParams(text)
  changeListeners.set(query, onChange)
  return { query, refill: (other: string) => refill(query, other) }
}
