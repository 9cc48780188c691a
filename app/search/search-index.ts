/** Provides ranked, typo-tolerant full-text search. */
import MiniSearch, { type SearchResult } from 'minisearch'
import { extractSearchSnippet, extractSearchTerms } from './snippet.ts'

/** The document kinds, in the order in which equally ranked hits are shown. */
export const searchDocumentKinds = [
  'lab',
  'action',
  'setting',
  'term',
  'lesson',
  'exercise',
  'card',
  'own note',
  'own code',
  'code',
] as const
export type SearchDocumentKind = (typeof searchDocumentKinds)[number]

export interface SearchDocument<Place> {
  readonly kind: SearchDocumentKind
  /** The lab that the document belongs to, or null for a global document. */
  readonly lab: string | null
  /** The document's name or section heading. */
  readonly title: string
  readonly text: string
  /** The location that a hit opens. */
  readonly place: Place
}

/** A search result and the sentence that contains the match. */
export interface SearchHit<Place> {
  readonly kind: SearchDocumentKind
  readonly lab: string | null
  readonly title: string
  readonly sentence: string
  /** The start and end offsets of the matches in the sentence. */
  readonly marks: readonly (readonly [number, number])[]
  readonly place: Place
  /** True if every query word matches as a prefix. A code query must also match its punctuation. */
  readonly isExact: boolean
}

interface IndexedDocument<Place> extends SearchDocument<Place> {
  readonly id: number
}

const maxHitsPerKind = 5
/** Hits in the open lab rank above equally good hits elsewhere. */
const openLabBoost = 2

/** Stop words add nothing to a longer query and are the most expensive to search for. */
const stopWords = new Set(
  (
    'a after all an and are as at be been but by can do for from had has have if in into is it its ' +
    'no not of on one or so than that the their then there they this to was what when which who ' +
    'will with you'
  ).split(' '),
)
const isSignificant = (word: string) => word.length > 1 && !stopWords.has(word)

/**
 * Allows no typos in words of up to three letters, one in words of up to five, and two otherwise.
 */
const getMaxTypos = (term: string) => (term.length < 4 ? 0 : term.length < 6 ? 1 : 2)

export class SearchIndex<Place> {
  readonly #search = new MiniSearch<IndexedDocument<Place>>({
    fields: ['title', 'text'],
    tokenize: (text) => text.split(/[^\p{L}\p{N}]+/u),
    processTerm: (word) => [...extractSearchTerms(word)],
    searchOptions: { processTerm: (word) => extractSearchTerms(word)[0] ?? null },
  })
  readonly #documents = new Map<number, IndexedDocument<Place>>()
  /** The document IDs of each owner. */
  readonly #idsByOwner = new Map<string, readonly number[]>()
  #lastId = 0

  /** Replaces all documents of an owner. */
  setDocuments(owner: string, documents: readonly SearchDocument<Place>[]): void {
    for (const id of this.#idsByOwner.get(owner) ?? []) {
      this.#search.discard(id)
      this.#documents.delete(id)
    }
    const indexed = documents.map((document) => ({ ...document, id: ++this.#lastId }))
    for (const document of indexed) this.#documents.set(document.id, document)
    this.#search.addAll(indexed)
    this.#idsByOwner.set(
      owner,
      indexed.map(({ id }) => id),
    )
  }

  /**
   * Returns the documents that match every word of the query, allowing incomplete words. `getBoost`
   * returns an additional ranking factor for a location in the open lab.
   */
  find(
    query: string,
    openLab: string | null = null,
    getBoost: (place: Place) => number = () => 1,
  ): readonly SearchHit<Place>[] {
    const typed = query
      .split(/[^\p{L}\p{N}]+/u)
      .flatMap((word) => extractSearchTerms(word)[0] ?? [])
    if (typed.length === 0) return []
    const significant = typed.filter(isSignificant)
    const words = significant.length > 0 ? significant : typed
    // A query of only stop words, or of one word with up to two letters, searches titles only.
    const isVague = significant.length === 0 || (words.length === 1 && words[0]!.length < 3)
    const results = this.#search.search(words.join(' '), {
      ...(isVague ? { fields: ['title'] } : {}),
      combineWith: 'AND',
      prefix: (term) => term.length > 1,
      fuzzy: getMaxTypos,
      boost: { title: 3 },
      boostDocument: (id) => {
        const document = this.#documents.get(id as number)
        if (openLab === null || document?.lab !== openLab) return 1
        return openLabBoost * getBoost(document.place)
      },
    })
    const counts = new Map<SearchDocumentKind, number>()
    const hits: SearchHit<Place>[] = []
    const scored = results.map((result) => {
      const isExact = isCode(query) ? this.#containsText(result.id, query) : hasWords(result, words)
      return Object.assign(result, { isExact })
    })
    for (const result of scored.sort(exactFirst)) {
      const document = this.#documents.get(result.id as number)!
      const count = counts.get(document.kind) ?? 0
      if (count === maxHitsPerKind) continue
      counts.set(document.kind, count + 1)
      hits.push(createHit(document, result))
    }
    return groupHitsByKind(hits)
  }

  #containsText(id: number, query: string): boolean {
    const { title, text } = this.#documents.get(id)!
    return `${title}\n${text}`.toLowerCase().includes(query.trim().toLowerCase())
  }
}

type ScoredResult = SearchResult & { readonly isExact: boolean }

/** A query with punctuation, such as `from 'orrery'`, is treated as a code search. */
const isCode = (query: string) => /[^\p{L}\p{N}\s]/u.test(query)

const hasWords = ({ terms }: SearchResult, words: readonly string[]) =>
  words.every((word) => terms.some((term) => term.startsWith(word)))

const exactFirst = (a: ScoredResult, b: ScoredResult) =>
  Number(b.isExact) - Number(a.isExact) || b.score - a.score

function createHit<Place>(
  document: SearchDocument<Place>,
  { terms, isExact }: ScoredResult,
): SearchHit<Place> {
  const { kind, lab, title, text, place } = document
  return { kind, lab, title, place, isExact, ...extractSearchSnippet(text, new Set(terms)) }
}

/** Groups hits by kind. Kinds with an exact hit come first, and ties keep the default order. */
export function groupHitsByKind<Place>(
  hits: readonly SearchHit<Place>[],
): readonly SearchHit<Place>[] {
  const exact = new Set(hits.flatMap((hit) => (hit.isExact ? [hit.kind] : [])))
  const rank = ({ kind }: SearchHit<Place>) =>
    (exact.has(kind) ? 0 : searchDocumentKinds.length) + searchDocumentKinds.indexOf(kind)
  return hits.toSorted((a, b) => rank(a) - rank(b))
}
