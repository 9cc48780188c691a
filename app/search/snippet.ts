/** The sentence of a text in which something was found, with the places in it. */

/** Longer sentences are cut around what was found, characters. */
const longest = 160

/**
 * The terms that a word is found by: itself in small letters without accents, and the parts of a
 * name such as `placeOrder`.
 */
export function termsIn(word: string): readonly string[] {
  const before = known.get(word)
  if (before !== undefined) return before
  const terms = takenApart(word)
  // A language has fewer; code of one's own may bring any number.
  if (known.size === mostKnown) known.clear()
  known.set(word, terms)
  return terms
}

/** Most words stand in many places. */
const known = new Map<string, readonly string[]>()
const mostKnown = 50_000

function takenApart(word: string): readonly string[] {
  const plain = word.normalize('NFKD').replace(/\p{M}/gu, '')
  const parts = plain.match(/\p{Lu}?[\p{Ll}\p{N}]+|\p{Lu}+(?!\p{Ll})/gu) ?? []
  const terms = [plain, ...(parts.length > 1 ? parts : [])].map((term) => term.toLowerCase())
  return [...new Set(terms)].filter((term) => term !== '')
}

interface Marked {
  readonly sentence: string
  readonly marks: readonly (readonly [number, number])[]
}

/** The first sentence, or line, with the most of the terms; the first of all if none has any. */
export function sentenceOf(text: string, terms: ReadonlySet<string>): Marked {
  let best: Marked & { readonly found: number } = { sentence: '', marks: [], found: -1 }
  for (const sentence of text.split(/\n+|(?<=[.!?:])\s+(?=\p{Lu})/u)) {
    const marked = markedIn(sentence.trim(), terms)
    if (marked.found > best.found) best = marked
  }
  return cut(best)
}

function markedIn(sentence: string, terms: ReadonlySet<string>) {
  const marks: [number, number][] = []
  const found = new Set<string>()
  for (const { 0: word, index } of sentence.matchAll(/[\p{L}\p{N}]+/gu)) {
    const hit = termsIn(word).find((term) => terms.has(term))
    if (hit === undefined) continue
    found.add(hit)
    marks.push([index, index + word.length])
  }
  return { sentence, marks, found: found.size }
}

function cut({ sentence, marks }: Marked): Marked {
  if (sentence.length <= longest) return { sentence, marks }
  const first = marks[0]?.[0] ?? 0
  // A little of what comes before is left, from a whole word on.
  const near = Math.max(0, first - 40)
  const from = near === 0 ? 0 : sentence.indexOf(' ', near) + 1
  const before = from === 0 ? '' : '… '
  const to = Math.min(sentence.length, from + longest)
  const shift = before.length - from
  const inside = marks.filter(([, end]) => end <= to)
  return {
    sentence: `${before}${sentence.slice(from, to)}${to < sentence.length ? ' …' : ''}`,
    marks: inside.map(([begin, end]) => [begin + shift, end + shift] as const),
  }
}
