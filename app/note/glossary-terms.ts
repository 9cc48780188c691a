/** Words of the glossary in running text. */
import type { Inline } from './inline-types.ts'

/** Finds words of the glossary, each once. */
export class TermFinder {
  readonly #left: Map<string, string>

  constructor(terms: readonly string[]) {
    this.#left = new Map(terms.map((term) => [term.toLowerCase(), term]))
  }

  /** The text, with what was found in it marked. */
  mark(text: string): readonly Inline[] {
    if (text === '') return []
    let first: { at: number; length: number; key: string } | null = null
    const lower = text.toLowerCase()
    for (const key of this.#left.keys()) {
      const at = wordAt(lower, key)
      // Of two that begin at one place the longer is meant: "circuit breaker", not "circuit".
      if (at >= 0 && (!first || at < first.at || (at === first.at && key.length > first.length))) {
        first = { at, length: key.length, key }
      }
    }
    if (!first) return [{ kind: 'text', text }]
    const term = this.#left.get(first.key)!
    this.#left.delete(first.key)
    // A plural is marked whole.
    const plural = /^(?:es|s)(?![\p{L}\p{N}])/u.exec(text.slice(first.at + first.length))
    const end = first.at + first.length + (plural?.[0].length ?? 0)
    return [
      ...(first.at > 0 ? [{ kind: 'text' as const, text: text.slice(0, first.at) }] : []),
      { kind: 'term', term, text: text.slice(first.at, end) },
      ...this.mark(text.slice(end)),
    ]
  }
}

function wordAt(text: string, word: string): number {
  const letter = /[\p{L}\p{N}]/u
  for (let at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
    const before = text[at - 1] ?? ''
    const after = text.slice(at + word.length).replace(/^(?:es|s)(?![\p{L}\p{N}])/u, '')[0] ?? ''
    if (!letter.test(before) && !letter.test(after)) return at
  }
  return -1
}
