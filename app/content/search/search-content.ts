/** Combines the results of the indexes of terms, subjects, sections, and texts. */
import type { SearchHitLocation } from './lab-documents.ts'
import {
  groupHitsByKind,
  type SearchHit,
  type SearchIndex,
  type SearchOptions,
} from './search-index.ts'
import type { SectionIndex } from './section-index.ts'
import type { SubjectIndex } from './subject-index.ts'
import type { TermIndex, TermSearchContext } from './term-index.ts'

export interface ContentIndexes {
  readonly terms: TermIndex
  readonly subjects?: SubjectIndex
  readonly sections?: SectionIndex
  readonly texts: SearchIndex<SearchHitLocation>
}

type Context = TermSearchContext &
  Pick<SearchOptions<SearchHitLocation>, 'getBoost' | 'isPreferred'>
type Hits = readonly SearchHit<SearchHitLocation>[]

/** Returns the hits in display order. A query without hits can return one labeled suggestion. */
export function searchContent(indexes: ContentIndexes, typed: string, context: Context): Hits {
  // The plural of an abbreviation, such as "APIs", follows no rule of ordinary words.
  const query =
    indexes.terms.listNames(typed).length > 0 ? typed : typed.replace(/\b([A-Z]{2,})s\b/g, '$1')
  const hits = findHits(indexes, query, context)
  const subjects = findSubjects(indexes, query, hits)
  const sections = findSections(indexes, query, context, hits)
  const isFound = hits.length + sections.length > 0 || subjects.some(({ isExact }) => isExact)
  const suggestion = isFound ? undefined : indexes.terms.suggest(query)
  // A partial match ranks below a passage or a note that has every word, but above a file or
  // an exercise that does.
  const hasPassage = hits.some(({ kind }) => kind !== 'code' && kind !== 'exercise')
  const ranked = hasPassage ? subjects : subjects.map((hit) => ({ ...hit, isExact: true }))
  if (suggestion === undefined) {
    // A quotation asks for all of its words.
    const partial =
      hits.length > 0 || query.includes('"') ? [] : findPartial(indexes, query, context)
    const explained = new Set(sections.map(getPlaceKey))
    const others = [...hits, ...ranked, ...partial].filter(
      (hit) => !explained.has(getPlaceKey(hit)),
    )
    return groupHitsByKind([...sections, ...others], query)
  }
  return findHits(indexes, suggestion, context)
    .slice(0, 1)
    .map((hit) => ({ ...hit, isExact: false, suggestion }))
}

/** Finds the texts that have most of the words, or else the rarer one of two. */
function findPartial({ texts, subjects }: ContentIndexes, query: string, context: Context): Hits {
  const find = (words: string): Hits =>
    texts.find(words, { ...context, isPartial: true }).filter(({ kind }) => !kind.endsWith('code'))
  const hits = find(query)
  const rarer = subjects?.findRarerWord(query)
  return hits.length === 0 && rarer !== undefined ? find(rarer) : hits
}

const isQuotationOrCode = (query: string): boolean => /["{=_]|\w\(|[a-z]\.[a-z]| '/i.test(query)

/** A section replaces its hit among the texts, so it is exact if that hit has the phrase. */
function findSections(indexes: ContentIndexes, query: string, context: Context, hits: Hits): Hits {
  if (isQuotationOrCode(query)) return []
  const termNames = indexes.terms.listNames(query)
  const sections = indexes.sections?.find(query, { ...context, termNames }) ?? []
  const withPhrase = new Set(hits.filter(({ hasPhrase }) => hasPhrase).map(getPlaceKey))
  return sections.map((hit) => (withPhrase.has(getPlaceKey(hit)) ? { ...hit, isExact: true } : hit))
}

/** A known term, a quotation, or code does not describe a problem. */
function findSubjects({ subjects, terms }: ContentIndexes, query: string, hits: Hits): Hits {
  if (terms.listNames(query).length > 0 || isQuotationOrCode(query)) return []
  const listed = new Set(hits.filter(({ kind }) => kind === 'lab').map(({ lab }) => lab))
  const needsEveryWord = hits.some(({ kind }) => kind === 'course' || kind === 'lesson')
  return subjects?.find(query, needsEveryWord).filter(({ lab }) => !listed.has(lab)) ?? []
}

/**
 * A comparison or a list, such as "SQL vs NoSQL" or "Domain Name System (DNS)", finds each of its
 * terms, unless it is a term itself.
 */
function findTerms(terms: TermIndex, query: string, context: Context): Hits {
  const hits = terms.find(query, context)
  if (hits.some(({ isTermMatch }) => isTermMatch)) return hits
  const sides = query.split(/,?\s+(?:vs\.?|versus|or|and|[&/])\s+|[,;:]\s+|\s+\(/i)
  if (sides.length === 1) return hits
  const named = sides.flatMap((side) => terms.find(side, context)).filter((hit) => hit.isTermMatch)
  const all = [...named, ...hits]
  return all.filter((hit) => hit === all.find(({ title }) => title === hit.title))
}

const getPlaceKey = ({ place }: Hits[number]): string =>
  place.kind === 'text' ? `${place.lab} ${place.text}` : JSON.stringify(place)

function findHits({ terms, texts }: ContentIndexes, query: string, context: Context): Hits {
  const termHits = findTerms(terms, query, context)
  const textHits = texts.find(query, { ...context, termNames: terms.listNames(query) })
  // A result that opens the same place as a better one is a duplicate. Terms that are explained in
  // the same passage are all kept, because each shows its own definition.
  const named = termHits.filter(({ isTermMatch }) => isTermMatch)
  const namedPlaces = new Set(named.map(getPlaceKey))
  const otherHits = textHits.filter((hit) => !namedPlaces.has(getPlaceKey(hit)))
  const labPlaces = new Set(otherHits.filter(({ kind }) => kind === 'lab').map(getPlaceKey))
  const distinctTerms = termHits.filter(
    (hit) => hit.isTermMatch || !labPlaces.has(getPlaceKey(hit)),
  )
  return groupHitsByKind([...distinctTerms, ...otherHits], query)
}
