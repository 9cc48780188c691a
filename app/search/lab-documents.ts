/** Converts a lab's lesson, exercises, cards, and code into search documents. */
import type { Card } from '../lab/cards.ts'
import type { Term } from '../lab/glossary.ts'
import { patternVariant } from '../lab/lab-files.ts'
import type { Note } from '../lab/parse-note.ts'
import type { Inline } from '../note/inline-types.ts'
import { type Block, parseBlocks, parseCard, takenOut } from '../note/parse-blocks.ts'
import { plainText } from '../note/parse-inline.ts'
import type { Findable } from './search-index.ts'

/** The location that a search hit opens. */
export type Place =
  | { readonly kind: 'lab'; readonly lab: string }
  /** A passage of the lesson or of its Exercises section, identified by its text. */
  | {
      readonly kind: 'text'
      readonly lab: string
      readonly part: 'lesson' | 'exercises'
      readonly text: string
    }
  | { readonly kind: 'exercise'; readonly lab: string; readonly exercise: string }
  | { readonly kind: 'card'; readonly lab: string; readonly question: string }
  | { readonly kind: 'own note'; readonly lab: string }
  | { readonly kind: 'code'; readonly lab: string; readonly variant: string; readonly file: string }

export interface LabTexts {
  readonly id: string
  /** File contents by path within the lab folder. */
  readonly files: Readonly<Record<string, string>>
  readonly note: Note
  readonly cards: readonly Card[]
  /** The exercises, if the lab has been described yet. */
  readonly exercises: readonly { readonly id: string; readonly title: string; task: string }[]
}

type LabDocument = Findable<Place>

/** Creates the document for a lab's title and summary. */
export function labText(lab: string, { title, summary, chapter }: Note): LabDocument {
  const text = `${summary}\n${chapter}`
  return { kind: 'lab', lab, title, text, place: { kind: 'lab', lab } }
}

/** Creates the documents for all shipped content of a lab. */
export function textsOf({
  id: lab,
  files,
  note,
  cards,
  exercises,
}: LabTexts): readonly LabDocument[] {
  const { title, markdown } = note
  const [lesson, tasks] = takenOut(parseBlocks(markdown), 'exercises')
  const createPassageDocuments = (blocks: readonly Block[], part: 'lesson' | 'exercises') =>
    splitIntoPassages(blocks, title).map(({ heading, text }): LabDocument => {
      return { kind: 'lesson', lab, title: heading, text, place: { kind: 'text', lab, part, text } }
    })
  return [
    labText(lab, note),
    ...createPassageDocuments(lesson, 'lesson'),
    ...createPassageDocuments(tasks, 'exercises'),
    ...exercises.map(({ id, title, task }): LabDocument => {
      const text = toPlainText(parseBlocks(task))
      return { kind: 'exercise', lab, title, text, place: { kind: 'exercise', lab, exercise: id } }
    }),
    ...cards.map((card) => cardText(lab, card)),
    ...createCodeDocuments(lab, files),
  ]
}

/** Creates the document for a shipped or custom card. */
export function cardText(lab: string, card: Card): LabDocument {
  const { question, answer } = parseCard(card)
  const place = { kind: 'card', lab, question: card.question } as const
  return { kind: 'card', lab, title: plainText(question), text: toPlainText(answer), place }
}

/**
 * Creates a document for each glossary term. It links to the first lesson passage that uses the
 * term, so `texts` must be in reading order.
 */
export function termsOf(
  terms: readonly Term[],
  texts: readonly LabDocument[],
): readonly LabDocument[] {
  const lessons = texts.filter(({ kind }) => kind === 'lesson')
  return terms.flatMap(({ term, meaning }): readonly LabDocument[] => {
    const word = term.toLowerCase()
    const first = lessons.find(({ text }) => text.toLowerCase().includes(word))
    if (first === undefined) return []
    const text = toPlainText(parseBlocks(meaning))
    return [{ kind: 'term', lab: null, title: term, text, place: first.place }]
  })
}

/** Creates the documents for the user's edited files and note. */
export function ownTextsOf(
  lab: string,
  edits: Readonly<Record<string, string>>,
  ownNote: string,
): readonly LabDocument[] {
  const note = { kind: 'own note', lab, title: '', text: ownNote } as const
  return [
    ...(ownNote.trim() === '' ? [] : [{ ...note, place: { kind: 'own note', lab } } as const]),
    ...Object.entries(edits).map(([file, text]): LabDocument => {
      const place = { kind: 'code', lab, variant: 'mine', file } as const
      return { kind: 'own code', lab, title: file, text, place }
    }),
  ]
}

function createCodeDocuments(lab: string, files: LabTexts['files']): readonly LabDocument[] {
  return Object.entries(files).flatMap(([path, text]): readonly LabDocument[] => {
    const [, folder, file] = /^([a-z0-9-]+)\/([^/]+\.ts)$/.exec(path) ?? []
    if (folder === undefined || file === undefined) return []
    const variant = folder === 'services' ? patternVariant : folder
    const place = { kind: 'code', lab, variant, file } as const
    return [{ kind: 'code', lab, title: file, text, place }]
  })
}

const toPlainText = (blocks: readonly Block[]) => blocks.flatMap(extractLines).join('\n')

interface Passage {
  readonly heading: string
  readonly text: string
}

/** Returns paragraphs, table cells, and list items as plain text, each with its section heading. */
function splitIntoPassages(blocks: readonly Block[], title: string): readonly Passage[] {
  let heading = title
  return blocks.flatMap((block): readonly Passage[] => {
    if (block.kind === 'heading') heading = plainText(block.inside)
    return extractLines(block).map((text) => ({ heading, text }))
  })
}

function extractLines(block: Block): readonly string[] {
  const line = (inside: readonly Inline[]) => plainText(inside).trim()
  switch (block.kind) {
    case 'heading':
    case 'paragraph':
      return [line(block.inside)]
    case 'list':
      return block.items.flat().flatMap(extractLines)
    case 'quote':
      return block.blocks.flatMap(extractLines)
    case 'question':
      return [
        ...block.asked.flatMap(extractLines),
        ...block.answers.map(({ inside }) => line(inside)),
      ]
    case 'table':
      return block.rows.flat().map(line)
    default:
      return []
  }
}
