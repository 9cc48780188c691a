/** Extracts the sentence that contains a search match, with the offsets to highlight. */

/** Longer sentences are truncated around the match. The unit is characters. */
const maxSnippetLength = 160

/**
 * Returns the word in lowercase without accents, plus the parts of an identifier such as
 * `placeOrder`.
 */
export function extractSearchTerms(word: string): readonly string[] {
  const cached = termCache.get(word)
  if (cached !== undefined) return cached
  const terms = splitWord(word)
  // Prose stays below this limit, but user code can contain any number of distinct words.
  if (termCache.size === maxCacheSize) termCache.clear()
  termCache.set(word, terms)
  return terms
}

/** Terms are cached because most words occur many times. */
const termCache = new Map<string, readonly string[]>()
const maxCacheSize = 50_000

function splitWord(word: string): readonly string[] {
  const plain = word.normalize('NFKD').replace(/\p{M}/gu, '')
  const parts = plain.match(/\p{Lu}?[\p{Ll}\p{N}]+|\p{Lu}+(?!\p{Ll})/gu) ?? []
  const terms = [plain, ...(parts.length > 1 ? parts : [])].map((term) => term.toLowerCase())
  return [...new Set(terms)].filter((term) => term !== '')
}

interface Snippet {
  readonly sentence: string
  readonly marks: readonly (readonly [number, number])[]
}

/**
 * Returns the first sentence or line that contains the most terms, or the first one if none match.
 */
export function extractSearchSnippet(text: string, terms: ReadonlySet<string>): Snippet {
  let best: Snippet & { readonly found: number } = { sentence: '', marks: [], found: -1 }
  for (const sentence of text.split(/\n+|(?<=[.!?])\s+(?=\p{Lu})/u)) {
    const marked = markMatches(sentence.trim(), terms)
    if (marked.found > best.found) best = marked
  }
  return truncateSnippet(best)
}

function markMatches(sentence: string, terms: ReadonlySet<string>) {
  const marks: [number, number][] = []
  const found = new Set<string>()
  for (const { 0: word, index } of sentence.matchAll(/[\p{L}\p{N}]+/gu)) {
    const hit = extractSearchTerms(word).find((term) => terms.has(term))
    if (hit === undefined) continue
    found.add(hit)
    marks.push([index, index + word.length])
  }
  return { sentence, marks, found: found.size }
}

function truncateSnippet({ sentence, marks }: Snippet): Snippet {
  if (sentence.length <= maxSnippetLength) return { sentence, marks }
  const first = marks[0]?.[0] ?? 0
  // The snippet includes some preceding context and starts at a word boundary.
  const near = Math.max(0, first - 40)
  const from = near === 0 ? 0 : sentence.indexOf(' ', near) + 1
  const prefix = from === 0 ? '' : '… '
  const to = Math.min(sentence.length, from + maxSnippetLength)
  const shift = prefix.length - from
  const inside = marks.filter(([, end]) => end <= to)
  return {
    sentence: `${prefix}${sentence.slice(from, to)}${to < sentence.length ? ' …' : ''}`,
    marks: inside.map(([begin, end]) => [begin + shift, end + shift] as const),
  }
}
