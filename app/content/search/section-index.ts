/**
 * Finds the sections of the courses that explain a term. Unlike the search of texts, it compares
 * stems and tolerates extra words, so "why do we retry failed calls" finds the section "Retries".
 */
import type { SearchResult } from 'minisearch'
import { stemmer } from 'stemmer'
import type { CourseSection } from './course-documents.ts'
import type { SearchHitLocation } from './lab-documents.ts'
import { roleStems } from './pairing-index.ts'
import type { SearchHit, SearchOptions } from './search-index.ts'
import { extractSearchSnippet } from './snippet.ts'
import { StorableMiniSearch, type StoredMiniSearch } from './storable-mini-search.ts'
import { isMeaningful } from './subject-index.ts'
import { splitIntoWords, toUsSpelling } from './word-forms.ts'

export interface StoredSectionIndex {
  readonly search: StoredMiniSearch
  readonly sections: readonly CourseSection[]
}

/** A word of the query, or two adjacent ones. */
interface QueryPart {
  readonly stems: readonly string[]
  readonly key: string
}

interface SectionMatch {
  score: number
  /** The keys of the index that have matched. */
  readonly keys: Set<string>
  /** The stems of the query that have matched. */
  readonly inSection: Set<string>
  readonly inNames: Set<string>
}

interface RankedSection {
  readonly section: CourseSection
  readonly score: number
  readonly keys: ReadonlySet<string>
  /** True if the section has every word, and its names have some. */
  readonly isExact: boolean
}

/** These fields say what a section is about, whereas its text can mention a word in passing. */
const nameBoosts = { title: 3, headings: 2, terms: 2, chapter: 1 } as const
const maxHits = 3
const minShareOfBest = 0.5
/** The shares of the query, with rare words counting more, that a section and its names have. */
const minShareInSection = 0.6
const minShareInNames = 0.3
/** A smaller share is enough if it is a whole name, as in "the purpose of an API gateway". */
const minShareOfName = 0.4
const roleWeight = 0.3
const pairWeight = 0.7
/** A stem of this length also matches longer ones, as "recov" matches "recoveri". */
const minPrefixLength = 5

const toStem = (word: string): string => stemmer(toUsSpelling(word))

const listWords = (line: string): string[] =>
  splitIntoWords(line.replace(/(?<=[A-Z]{2})s\b/g, '')).filter(isMeaningful)

/**
 * A pair is indexed as one word. That ranks a phrase above its separate words, and it lets "map
 * reduce" match "MapReduce".
 */
function listParts(line: string): QueryPart[] {
  const words = listWords(line)
  const stems = words.map(toStem)
  const pairs = words.slice(1).map((word, previous) => ({
    stems: stems.slice(previous, previous + 2),
    key: toStem(stems[previous] + word),
  }))
  return [...stems.map((stem) => ({ stems: [stem], key: stem })), ...pairs]
}

/** Adds up the results of the query's parts, by the ID of the section. */
function collectMatches(
  parts: readonly (QueryPart & { readonly results: readonly SearchResult[] })[],
): Map<number, SectionMatch> {
  const matches = new Map<number, SectionMatch>()
  for (const { stems, results } of parts) {
    const hasRole = stems.some((stem) => roleStems.has(stem))
    const weight = (hasRole ? roleWeight : 1) * (stems.length > 1 ? pairWeight : 1)
    for (const { id, score, match: fieldsByKey } of results) {
      if (!matches.has(id))
        matches.set(id, { score: 0, keys: new Set(), inSection: new Set(), inNames: new Set() })
      const match = matches.get(id)!
      const isInName = Object.values(fieldsByKey)
        .flat()
        .some((field) => field in nameBoosts)
      match.score += weight * score
      for (const key of Object.keys(fieldsByKey)) match.keys.add(key)
      for (const stem of stems) match.inSection.add(stem)
      for (const stem of isInName ? stems : []) match.inNames.add(stem)
    }
  }
  return matches
}

/** Returns the stems of each title, heading, or term that the query contains completely. */
function listNamesWithin(
  { title, headings, terms }: CourseSection,
  query: ReadonlyMap<string, unknown>,
): Set<string>[] {
  return [title, headings, terms]
    .flatMap((names) => names.split('\n'))
    .map((name) => new Set(listWords(name).map(toStem)))
    .filter((stems) => [...stems].every((stem) => query.has(stem) || roleStems.has(stem)))
}

export class SectionIndex {
  readonly #search = new StorableMiniSearch<CourseSection & { readonly id: number }>({
    fields: [...Object.keys(nameBoosts), 'text'],
    tokenize: (text) =>
      text
        .split(/\n|[.,:;?] /)
        .flatMap(listParts)
        .map(({ key }) => key),
    processTerm: (key) => key,
    searchOptions: { tokenize: (key) => [key], boost: nameBoosts },
  })
  #sections: readonly CourseSection[]

  constructor(sections: readonly CourseSection[]) {
    this.#sections = sections
    this.#search.addAll(sections.map((section, id) => ({ ...section, id })))
  }

  save(): StoredSectionIndex {
    return { search: this.#search.save(), sections: this.#sections }
  }

  /** The index must be empty. It takes ownership of `stored`. */
  restore(stored: StoredSectionIndex): void {
    this.#search.restore(stored.search)
    this.#sections = stored.sections
  }

  /** Returns the best sections, or none if the query is about something else. */
  find(
    query: string,
    { isPreferred, termNames = [] }: SearchOptions<SearchHitLocation> = {},
  ): readonly SearchHit<SearchHitLocation>[] {
    const ranked = [query, ...termNames]
      .map((name) => this.#rank(name))
      .find(({ length }) => length)
    const [best] = ranked ?? []
    if (ranked === undefined || best === undefined) return []
    const prefers = ({ section }: RankedSection): number =>
      Number(isPreferred?.(section.place) ?? 0)
    return ranked
      .filter(({ score }) => score >= best.score * minShareOfBest)
      .sort((a, b) => prefers(b) - prefers(a))
      .slice(0, maxHits)
      .map(({ section: { title, text, place }, keys, isExact }) => {
        const matches = splitIntoWords(text).filter((word) => keys.has(toStem(word)))
        const snippet = extractSearchSnippet(text, new Set(matches))
        return { kind: 'course', lab: null, title, place, isExact, explains: true, ...snippet }
      })
  }

  #rank(query: string): RankedSection[] {
    const parts = listParts(query).map((part) => ({ ...part, results: this.#lookUp(part) }))
    const weights = new Map<string, number>()
    for (const { stems, key, results } of parts) {
      const rarity = Math.log(1 + this.#sections.length / Math.max(1, results.length))
      if (stems.length === 1) weights.set(key, rarity * (roleStems.has(key) ? roleWeight : 1))
    }
    const weigh = (stems: Iterable<string>): number =>
      [...stems].reduce((sum, stem) => sum + (weights.get(stem) ?? 0), 0)
    const getShare = (stems: Iterable<string>): number => weigh(stems) / weigh(weights.keys())
    const matches = [...collectMatches(parts)]
    const hasEveryWord = ({ inSection }: SectionMatch): boolean => inSection.size === weights.size
    // The few sections that mention a product, for example, are the ones that explain it.
    const isRare = matches.filter(([, match]) => hasEveryWord(match)).length <= maxHits
    return matches
      .flatMap(([id, match]) => {
        const section = this.#sections[id]!
        const share = getShare(match.inSection)
        const wholeNames = match.inNames.size > 0 ? listNamesWithin(section, weights) : []
        const nameShare = Math.max(0, ...wholeNames.map(getShare))
        const isAbout = share >= minShareInSection && getShare(match.inNames) >= minShareInNames
        const isExact = isAbout && hasEveryWord(match)
        if (!isAbout && nameShare < minShareOfName && !(isRare && hasEveryWord(match))) return []
        return { section, score: match.score * (share + nameShare), keys: match.keys, isExact }
      })
      .sort((a, b) => b.score - a.score)
  }

  #lookUp({ key, stems }: QueryPart): SearchResult[] {
    this.#search.readTermsStartingWith(key)
    return this.#search.search(key, { prefix: stems.length === 1 && key.length >= minPrefixLength })
  }
}
