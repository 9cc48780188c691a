/** `URLSearchParams`, as the web has it: the names and values of a URL's query. */

type Pair = [name: string, value: string]

/** One character's bytes in UTF-8, or a byte that belongs to none. */
const character =
  /%[0-7][\da-f]|%[cd][\da-f]%[89ab][\da-f]|%e[\da-f](%[89ab][\da-f]){2}|%f[0-7](%[89ab][\da-f]){3}|%[\da-f]{2}/gi

function decoded(text: string): string {
  const spaced = text.replaceAll('+', ' ')
  try {
    return decodeURIComponent(spaced)
  } catch {
    // What is no UTF-8 is replaced, and a lone % stays.
    return spaced.replace(character, (bytes) => {
      try {
        return decodeURIComponent(bytes)
      } catch {
        return '\uFFFD'
      }
    })
  }
}

const encoded = (text: string) =>
  // Half a character has no bytes.
  encodeURIComponent(text.replace(/[\uD800-\uDFFF]/gu, '\uFFFD'))
    .replaceAll('%20', '+')
    .replace(/[!'()~]/g, (one) => `%${one.charCodeAt(0).toString(16).toUpperCase()}`)

function pairsOf(from: unknown): Pair[] {
  if (from === undefined || from === null) return []
  if (typeof from !== 'object') {
    const parts = String(from).replace(/^\?/, '').split('&')
    return parts.filter(Boolean).map((part): Pair => {
      const at = part.indexOf('=')
      return at < 0
        ? [decoded(part), '']
        : [decoded(part.slice(0, at)), decoded(part.slice(at + 1))]
    })
  }
  const given = Symbol.iterator in from ? [...(from as Iterable<Pair>)] : Object.entries(from)
  return given.map((pair): Pair => {
    const [name, value, ...more] = pair
    if (more.length > 0 || pair.length < 2) {
      throw new TypeError('Each query pair must be an iterable [name, value] tuple')
    }
    return [String(name), String(value)]
  })
}

const watchers = new WeakMap<URLSearchParams, (text: string) => void>()
let refill: (query: URLSearchParams, text: string) => void

/** The names and values after a URL's `?`, in their order. */
export class URLSearchParams {
  #pairs: Pair[]

  constructor(from?: unknown) {
    this.#pairs = pairsOf(from)
  }
  static {
    refill = (query, text) => {
      query.#pairs = pairsOf(text)
    }
  }

  #set(pairs: Pair[]): void {
    this.#pairs = pairs
    watchers.get(this)?.(this.toString())
  }

  get size(): number {
    return this.#pairs.length
  }
  append(name: unknown, value: unknown): void {
    this.#set([...this.#pairs, [String(name), String(value)]])
  }
  delete(name: unknown, value?: unknown): void {
    const isGone = ([one, its]: Pair) =>
      one === String(name) && (value === undefined || its === String(value))
    this.#set(this.#pairs.filter((pair) => !isGone(pair)))
  }
  get(name: unknown): string | null {
    return this.#pairs.find(([one]) => one === String(name))?.[1] ?? null
  }
  getAll(name: unknown): string[] {
    return this.#pairs.filter(([one]) => one === String(name)).map(([, value]) => value)
  }
  has(name: unknown, value?: unknown): boolean {
    return this.#pairs.some(
      ([one, its]) => one === String(name) && (value === undefined || its === String(value)),
    )
  }
  /** Takes the place of the first of that name; the others go. */
  set(name: unknown, value: unknown): void {
    const at = this.#pairs.findIndex(([one]) => one === String(name))
    const rest = this.#pairs.filter(([one], index) => index <= at || one !== String(name))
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
    return this.#pairs.map(([name, value]) => `${encoded(name)}=${encoded(value)}`).join('&')
  }
}

/** The query of a URL, which is told of each change; and a way to tell the query of the URL's. */
export function queryOf(text: string, changed: (text: string) => void) {
  const query = new URLSearchParams(text)
  watchers.set(query, changed)
  return { query, refill: (other: string) => refill(query, other) }
}
