/** Rates how well each lab fits a heading and a text, from the search's terms and documents. */
import { stemmer } from 'stemmer'
import { type GlossaryTerm, removeQualifier } from '../../model/lab/glossary.ts'
import type { ParsedNote } from '../../model/lab/parse-note.ts'
import type { CourseChapter, CourseNote } from '../course/parse-chapter.ts'
import { isSignificant } from './search-index.ts'
import { fillerWords } from './subject-index.ts'
import { splitIntoWords, toUsSpelling } from './word-forms.ts'

export interface PairingContent {
  readonly labs: readonly {
    readonly id: string
    readonly note: ParsedNote
    readonly phrases: string
  }[]
  /** The headings of each source course, with the labs that cover them. */
  readonly outlines: readonly (readonly {
    readonly heading: string
    readonly labs: readonly string[]
  }[])[]
  readonly chapters: readonly CourseChapter[]
  readonly glossary: readonly GlossaryTerm[]
}

/** Weights by stem, or scores by lab. */
export type Weights = Map<string, number>

/** These words give the role of a section instead of its subject. */
export const roleStems = new Set(
  (
    'advantage approach architecture basic benefit best case challenge chapter common con concept ' +
    'conclusion consideration definition design disadvantage drawback example explained how ' +
    'implementation important intro introduction lecture more note objective overview part pattern ' +
    'practice pro problem question real software solution strategy stuff summary system technique thing ' +
    'type understanding use versus vs way week world'
  )
    .split(' ')
    .map(stemmer),
)
/** The abbreviations that people use in their notes. */
const shorthand: ReadonlyMap<string, string> = new Map(
  Object.entries({
    conn: 'connection',
    db: 'database',
    idx: 'index',
    msg: 'message',
    prod: 'production',
    repl: 'replication',
    req: 'request',
    resp: 'response',
    svc: 'service',
    tx: 'transaction',
    txn: 'transaction',
  }),
)
const maxCachedStems = 100_000
const stemsByWord = new Map<string, string>()

function listStems(markdown: string): string[] {
  if (stemsByWord.size > maxCachedStems) stemsByWord.clear()
  const text = markdown.replace(/\]\([^()\n]*\)|https?:\S+|<[^<>\n]*>|(?<=[A-Z]{2})s\b/g, ' ')
  return splitIntoWords(text)
    .map((word) => shorthand.get(word.replace(/s$/, '')) ?? word)
    .filter((word) => isSignificant(word) && !fillerWords.has(word) && !/^\d+$|.{40}/.test(word))
    .map((word) => {
      if (!stemsByWord.has(word)) stemsByWord.set(word, stemmer(toUsSpelling(word)))
      return stemsByWord.get(word)!
    })
    .filter((stem) => !roleStems.has(stem))
}

/** Counts the stems and the pairs of adjacent stems. */
function countStems(markdown: string): Weights {
  const counts: Weights = new Map()
  const add = (key: string): void => void counts.set(key, (counts.get(key) ?? 0) + 1)
  listStems(markdown).forEach((stem, index, all) => {
    add(stem)
    if (index > 0) add(`${all[index - 1]} ${stem}`)
  })
  return counts
}

/** How strongly a name in a heading points to a lab. */
const nameStrengths = { title: 1, note: 0.8, mainTerm: 0.8, term: 0.55 } as const
const maxNameStems = 6
const minOutlineHeadings = 5
const maxSkippedHeadings = 12

export class PairingIndex {
  readonly #labsByName = new Map<string, Weights>()
  readonly #labsByStem = new Map<string, Weights>()
  readonly #notes = new Map<string, CourseNote[]>()

  readonly #outlines: PairingContent['outlines']

  constructor({ labs, chapters, outlines, glossary }: PairingContent) {
    this.#outlines = outlines
    for (const { id } of labs) this.#notes.set(id, [])
    for (const note of chapters.flatMap(({ notes }) => notes))
      this.#notes.get(note.lesson?.lab ?? '')?.push(note)
    const counted = labs.map(({ id, phrases, note: { title, summary, markdown, terms = [] } }) => {
      const notes = this.#notes.get(id)!
      for (const name of [id, title, ...title.split(/ and |, /)])
        this.#addName(name, id, nameStrengths.title)
      for (const { term } of terms) this.#addName(term, id, nameStrengths.term)
      for (const name of notes.flatMap((note) => [note.title, ...note.covers]))
        if (listStems(name).length > 1) this.#addName(name, id, nameStrengths.note)
      const lesson = markdown.replace(/^```[\s\S]*?^```|^## Sources[\s\S]*/gm, '')
      const texts = notes.map((note) => `${note.title} ${note.covers} ${note.markdown}`)
      const counts = countStems(
        [`${title} ${summary} ${phrases} `.repeat(3), lesson, ...texts].join('\n'),
      )
      for (const [stem, count] of counts) {
        if (count === 1 && stem.includes(' ')) counts.delete(stem)
        else this.#labsByStem.set(stem, (this.#labsByStem.get(stem) ?? new Map()).set(id, 0))
      }
      return { id, counts }
    })
    for (const { id, counts } of counted)
      for (const [stem, weight] of this.#weigh(counts)) this.#labsByStem.get(stem)!.set(id, weight)
    for (const { term, synonyms = [], labs: ids = [] } of glossary) {
      const name = removeQualifier(term)
      for (const [index, id] of ids.entries())
        this.#addName(name, id, index === 0 ? nameStrengths.mainTerm : nameStrengths.term)
      for (const [id, strength] of [...(this.#labsByName.get(listStems(name).join('')) ?? [])])
        if (name === term || ids.includes(id))
          for (const synonym of synonyms) this.#addName(synonym, id, strength)
    }
  }

  /** If the notes follow the outline of a course, returns that course's labs for each heading. */
  followOutline(headings: readonly string[]): (readonly string[])[] {
    const toKey = (heading: string): string => splitIntoWords(heading).join('').replace(/^\d+/, '')
    const keys = headings.map(toKey)
    for (const outline of this.#outlines) {
      const entries = outline.map(({ heading }) => toKey(heading))
      let next = 0
      const labs = keys.map((key) => {
        const at = entries.indexOf(key, next)
        if (at < 0 || (next > 0 && at > next + maxSkippedHeadings)) return []
        next = at + 1
        return outline[at]!.labs.filter((lab) => this.#notes.has(lab))
      })
      if (
        labs.filter(({ length }) => length > 0).length >=
        Math.max(minOutlineHeadings, keys.length / 3)
      )
        return labs
    }
    return []
  }

  /** Returns the share of a heading that names each lab, from 0 to 1. */
  rateHeading(heading: string): Weights {
    const stems = listStems(heading)
    const weigh = (part: readonly string[]): number =>
      part.reduce((sum, stem) => sum + 1 + this.#getRarity(stem), 0)
    const scores: Weights = new Map()
    for (const start of stems.keys())
      for (let end = start + 1; end <= Math.min(stems.length, start + maxNameStems); end++) {
        const part = stems.slice(start, end)
        for (const [lab, strength] of this.#labsByName.get(part.join('')) ?? []) {
          // A single word that most lessons use, such as "request", names no subject.
          const isSpecific = part.length > 1 || strength === nameStrengths.title
          const specificity = isSpecific ? 1 : Math.min(1, this.#getRarity(part[0]!) / 2)
          const score = strength * specificity * Math.sqrt(weigh(part) / weigh(stems))
          scores.set(lab, Math.max(score, scores.get(lab) ?? 0))
        }
      }
    return scores
  }

  /** Counts the different terms of each lab in a text. A term that few labs use counts more. */
  countTerms(markdown: string): Weights {
    const counts: Weights = new Map()
    for (const term of countStems(markdown).keys()) {
      const rarity = Math.min(1, this.#getRarity(term) / 3) ** 2
      for (const [lab, strength] of this.#labsByName.get(term.replace(' ', '')) ?? [])
        counts.set(lab, (counts.get(lab) ?? 0) + strength * rarity)
    }
    return counts
  }

  /** Returns the cosine similarity of a text to each lab's lesson and course notes. */
  rateText(markdown: string, ignoredWords = ''): Weights {
    const [scores, counts]: [Weights, Weights] = [new Map(), countStems(markdown)]
    for (const stem of countStems(ignoredWords).keys()) counts.delete(stem)
    for (const [stem, weight] of this.#weigh(counts))
      for (const [lab, own] of this.#labsByStem.get(stem) ?? [])
        scores.set(lab, (scores.get(lab) ?? 0) + weight * own)
    return scores
  }

  /** Returns the lab's course note with a run that is most similar to a section. */
  findNote(lab: string, heading: string, markdown: string): CourseNote | undefined {
    const weigh = (title: string, text: string) =>
      this.#weigh(countStems(`${title} `.repeat(6) + text))
    const wanted = weigh(heading, markdown)
    return (this.#notes.get(lab) ?? [])
      .filter(({ panes }) => panes !== null)
      .map((note) => {
        const own = [...weigh(`${note.title} ${note.covers}`, note.markdown)]
        return {
          note,
          score: own.reduce((sum, [stem, weight]) => sum + weight * (wanted.get(stem) ?? 0), 0),
        }
      })
      .sort((a, b) => b.score - a.score)[0]?.note
  }

  #addName(name: string, lab: string, strength: number): void {
    if (!this.#notes.has(lab)) return
    const key = listStems(name).join('')
    const labs: Weights = this.#labsByName.get(key) ?? new Map()
    if (key !== '') this.#labsByName.set(key, labs.set(lab, Math.max(strength, labs.get(lab) ?? 0)))
  }

  #getRarity(stem: string): number {
    return Math.log((this.#notes.size + 10) / (1 + (this.#labsByStem.get(stem)?.size ?? 0)))
  }

  /** Returns a TF-IDF unit vector. Unknown words count, because they suggest another subject. */
  #weigh(counts: Weights): Weights {
    const weights = [...counts]
      .filter(([stem]) => this.#labsByStem.has(stem) || !stem.includes(' '))
      .map(([stem, count]) => [stem, count ** 0.7 * this.#getRarity(stem)] as const)
    const length = Math.sqrt(weights.reduce((sum, [, weight]) => sum + weight * weight, 0))
    return new Map(weights.map(([stem, weight]) => [stem, weight / length]))
  }
}
