/** Finds labs, guides, and challenges from a description of a problem in everyday words. */
import { stemmer } from 'stemmer'
import type { SearchHitLocation } from './lab-documents.ts'
import { isSignificant, type SearchDocument, type SearchHit } from './search-index.ts'
import { extractSearchSnippet } from './snippet.ts'
import { splitIntoWords, toUsSpelling } from './word-forms.ts'

/** `id` is the heading of the subject's search phrases. */
export interface Subject extends SearchDocument<SearchHitLocation> {
  readonly id: string
  /** Phrases in addition to those below that heading. */
  readonly phrases?: readonly string[] | undefined
}

export type StemCounts = ReadonlyMap<string, number>

interface IndexedSubject {
  readonly subject: Subject
  readonly phrases: readonly { readonly text: string; readonly stems: ReadonlySet<string> }[]
  /** The stems of the title, the summary, and all phrases. */
  readonly stems: ReadonlySet<string>
  /** How often each stem occurs in the subject's lesson or brief. */
  counts: StemCounts
}

const maxHits = 4
/** A score is the share of the query that a subject matches, with rare words counting more. */
const minScore = 0.2
const confidentScore = 0.45
const minShareOfBest = 0.65
/** A lesson is about a word only if it uses the word this often. */
const minMentions = 3

export const fillerWords = new Set(
  (
    'about am any because cannot cant could did does doesnt dont get gets getting go goes ' +
    'im isnt just me my need our really should some them these up us very want we were where ' +
    'got how too why wont would your'
  ).split(' '),
)

export const isMeaningful = (word: string): boolean => isSignificant(word) && !fillerWords.has(word)

/** Returns the phrases below each heading. */
export function parseSearchPhrases(markdown: string): ReadonlyMap<string, readonly string[]> {
  return new Map(
    markdown
      .split(/^## /m)
      .slice(1)
      .map((section) => {
        const [id = '', ...lines] = section.split(/\r?\n/)
        return [
          id,
          lines.flatMap((line) => (line.startsWith('- ') ? line.slice(2).split('; ') : [])),
        ]
      }),
  )
}

export class SubjectIndex {
  readonly #synonyms = new Map<string, string>()
  readonly #subjects: readonly IndexedSubject[]

  constructor(subjects: readonly Subject[], markdown: string) {
    const phrasesById = parseSearchPhrases(markdown)
    for (const group of phrasesById.get('synonyms') ?? []) {
      const stems = splitIntoWords(group).map(stemmer)
      for (const stem of stems) this.#synonyms.set(stem, stems[0]!)
    }
    this.#subjects = subjects.map((subject) => {
      const { id, title, text: summary } = subject
      const texts = [...(subject.phrases ?? []), ...(phrasesById.get(id) ?? [])]
      const phrases = texts.map((text) => ({ text, stems: this.#toStems(`${title} ${text}`) }))
      return {
        subject,
        phrases,
        counts: new Map(),
        stems: this.#toStems([title, summary, ...texts].join(' ')),
      }
    })
  }

  /** Adds a subject's full text, which supports its phrases but is never displayed. */
  setText(lab: string, text: string): void {
    const indexed = this.#subjects.find(({ subject }) => subject.lab === lab)
    if (indexed === undefined) return
    const counts = new Map<string, number>()
    const words = new Map<string, number>()
    for (const word of splitIntoWords(text)) words.set(word, (words.get(word) ?? 0) + 1)
    for (const [word, count] of words) {
      const stem = this.#toStem(word)
      counts.set(stem, (counts.get(stem) ?? 0) + count)
    }
    indexed.counts = counts
  }

  /** Returns what `setText` has computed, by the IDs of the subjects. */
  saveTexts(): ReadonlyMap<string, StemCounts> {
    return new Map(this.#subjects.map(({ subject, counts }) => [subject.id, counts]))
  }

  restoreTexts(stored: ReadonlyMap<string, StemCounts>): void {
    for (const indexed of this.#subjects)
      indexed.counts = stored.get(indexed.subject.id) ?? indexed.counts
  }

  /**
   * A subject need not contain every word. `isExact` is false if the best subject matches little of
   * the query, or if the query has a word that no phrase or summary uses. With `needsEveryWord`,
   * it is also false for each subject whose phrases and summary lack one of the words.
   */
  find(query: string, needsEveryWord = false): readonly SearchHit<SearchHitLocation>[] {
    const typed = this.#toStems(query)
    const words = [...typed].map((stem) => {
      const named = this.#subjects.filter(({ stems }) => stems.has(stem)).length
      const mentioned = this.#subjects.filter(({ counts }) => counts.has(stem)).length
      const weight = Math.log(1 + this.#subjects.length / (1 + named + mentioned / 3))
      return { stem, isKnown: named > 0, weight: named > 0 ? weight : weight / 2 }
    })
    const required = this.#toStem(this.findRarerWord(query) ?? '')
    const sumWeights = (getShare: (stem: string) => number): number =>
      words.reduce((sum, { stem, weight }) => sum + weight * getShare(stem), 0)
    const weigh = (stems: ReadonlySet<string>) => sumWeights((stem) => Number(stems.has(stem)))
    const ranked = this.#subjects
      .flatMap(({ subject, phrases, stems, counts }) => {
        const [phrase] = phrases.toSorted((a, b) => weigh(b.stems) - weigh(a.stems))
        if (phrase === undefined || weigh(phrase.stems) === 0) return []
        const isPassingMention = (counts.get(required) ?? 0) < minMentions
        if (required && !stems.has(required) && isPassingMention) return []
        // Each further occurrence of a word in the text adds less.
        const inText = sumWeights((stem) => 1 - 3 / (3 + (counts.get(stem) ?? 0)))
        const score = (weigh(phrase.stems) + weigh(stems) + inText) / (3 * weigh(typed))
        return { subject, phrase, score, hasEveryWord: words.every(({ stem }) => stems.has(stem)) }
      })
      .sort((a, b) => b.score - a.score)
    const best = ranked[0]?.score ?? 0
    const isConfident = best >= confidentScore && words.every(({ isKnown }) => isKnown)
    return ranked
      .filter(({ score }) => score >= Math.max(minScore, best * minShareOfBest))
      .slice(0, maxHits)
      .map(({ subject: { lab, title, place }, phrase: { text }, hasEveryWord }) => {
        const isExact = isConfident && (hasEveryWord || !needsEveryWord)
        const matches = splitIntoWords(text).filter((word) => typed.has(this.#toStem(word)))
        const snippet = extractSearchSnippet(text, new Set(matches))
        return { kind: 'subject', lab, title, place, isExact, ...snippet }
      })
  }

  /**
   * In a query of two words, such as "Redis features", returns the one that describes fewer
   * subjects, unless no lesson has it.
   */
  findRarerWord(query: string): string | undefined {
    const words = splitIntoWords(query).filter(isMeaningful)
    if (words.length !== 2) return undefined
    const [first, second] = words.map((word) => {
      const stem = this.#toStem(word)
      const isMentioned = this.#subjects.some(({ counts }) => counts.has(stem))
      return isMentioned ? this.#subjects.filter(({ stems }) => stems.has(stem)).length : Infinity
    })
    return first === second ? undefined : words[first! < second! ? 0 : 1]
  }

  #toStem(word: string): string {
    const stem = stemmer(toUsSpelling(word))
    return this.#synonyms.get(stem) ?? stem
  }

  #toStems(text: string): ReadonlySet<string> {
    const words = splitIntoWords(text).filter(isMeaningful)
    return new Set(words.map((word) => this.#toStem(word)))
  }
}
