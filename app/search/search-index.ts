/** Full-text search over everything a reader can read: forgiving of typos, best hits first. */
import MiniSearch, { type SearchResult } from 'minisearch'
import { sentenceOf, termsIn } from './snippet.ts'

/** What kinds there are, in the order in which equally good hits are shown. */
export const kinds = [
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
/** One of them. */
export type Kind = (typeof kinds)[number]

/** Something to find. */
export interface Findable<Place> {
  readonly kind: Kind
  /** The lab it belongs to; null for what belongs to all. */
  readonly lab: string | null
  /** What it is called, or what it stands below. */
  readonly title: string
  readonly text: string
  /** Where a hit leads. */
  readonly place: Place
}

/** A hit, shown in its sentence. */
export interface Hit<Place> {
  readonly kind: Kind
  readonly lab: string | null
  readonly title: string
  readonly sentence: string
  /** Begin and end of what was found in the sentence. */
  readonly marks: readonly (readonly [number, number])[]
  readonly place: Place
  /** What was typed is there: each word, or begun; of code, with all its signs. */
  readonly isExact: boolean
}

interface Indexed<Place> extends Findable<Place> {
  readonly id: number
}

/** Hits of one kind that are shown at most. */
const mostOfKind = 5
/** What belongs to the open lab comes before what is as good elsewhere. */
const openLabBoost = 2

/** Words that nearly every text has: they tell nothing beside others, and cost the most. */
const common = new Set(
  (
    'a after all an and are as at be been but by can do for from had has have if in into is it its ' +
    'no not of on one or so than that the their then there they this to was what when which who ' +
    'will with you'
  ).split(' '),
)
const isTelling = (word: string) => word.length > 1 && !common.has(word)

/** A word of three letters has no typos, one of five has one, a longer one two. */
const typos = (term: string) => (term.length < 4 ? 0 : term.length < 6 ? 1 : 2)

/** What was given, to be found. */
export class Finder<Place> {
  readonly #search = new MiniSearch<Indexed<Place>>({
    fields: ['title', 'text'],
    tokenize: (text) => text.split(/[^\p{L}\p{N}]+/u),
    processTerm: (word) => [...termsIn(word)],
    searchOptions: { processTerm: (word) => termsIn(word)[0] ?? null },
  })
  readonly #known = new Map<number, Indexed<Place>>()
  /** Owner → ids of what it gave. */
  readonly #given = new Map<string, readonly number[]>()
  #lastId = 0

  /** Takes what an owner has to be found, in place of what it had. */
  give(owner: string, all: readonly Findable<Place>[]): void {
    for (const id of this.#given.get(owner) ?? []) {
      this.#search.discard(id)
      this.#known.delete(id)
    }
    const indexed = all.map((one) => ({ ...one, id: ++this.#lastId }))
    for (const one of indexed) this.#known.set(one.id, one)
    this.#search.addAll(indexed)
    this.#given.set(
      owner,
      indexed.map(({ id }) => id),
    )
  }

  /**
   * What fits every word of a query, the last of which may be half typed. `nearness`: how
   * many times as good a place of the open lab is for where the reader is.
   */
  find(
    query: string,
    openLab: string | null = null,
    nearness: (place: Place) => number = () => 1,
  ): readonly Hit<Place>[] {
    const typed = query.split(/[^\p{L}\p{N}]+/u).flatMap((word) => termsIn(word)[0] ?? [])
    if (typed.length === 0) return []
    const telling = typed.filter(isTelling)
    const words = telling.length > 0 ? telling : typed
    // Of two letters, or a word that every text has, only what is called so is meant.
    const isVague = telling.length === 0 || (words.length === 1 && words[0]!.length < 3)
    const results = this.#search.search(words.join(' '), {
      ...(isVague ? { fields: ['title'] } : {}),
      combineWith: 'AND',
      prefix: (term) => term.length > 1,
      fuzzy: typos,
      boost: { title: 3 },
      boostDocument: (id) => {
        const one = this.#known.get(id as number)
        if (openLab === null || one?.lab !== openLab) return 1
        return openLabBoost * nearness(one.place)
      },
    })
    const counts = new Map<Kind, number>()
    const hits: Hit<Place>[] = []
    const judged = results.map((result) => {
      const isExact = isCode(query) ? this.#holds(result.id, query) : hasWords(result, words)
      return Object.assign(result, { isExact })
    })
    for (const result of judged.sort(exactFirst)) {
      const found = this.#known.get(result.id as number)!
      const count = counts.get(found.kind) ?? 0
      if (count === mostOfKind) continue
      counts.set(found.kind, count + 1)
      hits.push(hitOf(found, result))
    }
    return inGroups(hits)
  }

  #holds(id: number, query: string): boolean {
    const { title, text } = this.#known.get(id)!
    return `${title}\n${text}`.toLowerCase().includes(query.trim().toLowerCase())
  }
}

type Judged = SearchResult & { readonly isExact: boolean }

/** Whether signs matter: `from 'orrery'` is asked of code, `from orrery` of anything. */
const isCode = (query: string) => /[^\p{L}\p{N}\s]/u.test(query)

const hasWords = ({ terms }: SearchResult, words: readonly string[]) =>
  words.every((word) => terms.some((term) => term.startsWith(word)))

const exactFirst = (a: Judged, b: Judged) =>
  Number(b.isExact) - Number(a.isExact) || b.score - a.score

function hitOf<Place>(found: Findable<Place>, { terms, isExact }: Judged): Hit<Place> {
  const { kind, lab, title, text, place } = found
  return { kind, lab, title, place, isExact, ...sentenceOf(text, new Set(terms)) }
}

/** Kinds with an exact hit come first, and among those the usual order holds. */
export function inGroups<Place>(hits: readonly Hit<Place>[]): readonly Hit<Place>[] {
  const exact = new Set(hits.flatMap((hit) => (hit.isExact ? [hit.kind] : [])))
  const rank = ({ kind }: Hit<Place>) => (exact.has(kind) ? 0 : kinds.length) + kinds.indexOf(kind)
  return hits.toSorted((a, b) => rank(a) - rank(b))
}
