/** What a lab has to be found: its lesson, exercises, cards and code, each with its place. */
import type { Card } from '../lab/cards.ts'
import type { Term } from '../lab/glossary.ts'
import { patternVariant } from '../lab/lab-files.ts'
import type { Note } from '../lab/parse-note.ts'
import type { Inline } from '../note/inline-types.ts'
import { type Block, parseBlocks, parseCard, takenOut } from '../note/parse-blocks.ts'
import { plainText } from '../note/parse-inline.ts'
import type { Findable } from './search-index.ts'

/** Where a hit leads: a lab, and what in it. */
export type Place =
  | { readonly kind: 'lab'; readonly lab: string }
  /** A piece of the lesson, or of what the note says of exercises, by its text. */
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

/** A lab as far as it is searched. */
export interface LabTexts {
  readonly id: string
  /** Path in its folder → text. */
  readonly files: Readonly<Record<string, string>>
  readonly note: Note
  readonly cards: readonly Card[]
  /** As far as they are known by now. */
  readonly exercises: readonly { readonly id: string; readonly title: string; task: string }[]
}

type Found = Findable<Place>

/** The lab itself: what it is called, and its summary. */
export function labText(lab: string, { title, summary, chapter }: Note): Found {
  const text = `${summary}\n${chapter}`
  return { kind: 'lab', lab, title, text, place: { kind: 'lab', lab } }
}

/** Everything of a lab as it ships. */
export function textsOf({ id: lab, files, note, cards, exercises }: LabTexts): readonly Found[] {
  const { title, markdown } = note
  const [lesson, tasks] = takenOut(parseBlocks(markdown), 'exercises')
  const pieces = (blocks: readonly Block[], part: 'lesson' | 'exercises') =>
    piecesOf(blocks, title).map(({ heading, text }): Found => {
      return { kind: 'lesson', lab, title: heading, text, place: { kind: 'text', lab, part, text } }
    })
  return [
    labText(lab, note),
    ...pieces(lesson, 'lesson'),
    ...pieces(tasks, 'exercises'),
    ...exercises.map(({ id, title, task }): Found => {
      const text = textIn(parseBlocks(task))
      return { kind: 'exercise', lab, title, text, place: { kind: 'exercise', lab, exercise: id } }
    }),
    ...cards.map((card) => cardText(lab, card)),
    ...codeOf(lab, files),
  ]
}

/** A card, of a lab or of the reader's own. */
export function cardText(lab: string, card: Card): Found {
  const { question, answer } = parseCard(card)
  const place = { kind: 'card', lab, question: card.question } as const
  return { kind: 'card', lab, title: plainText(question), text: textIn(answer), place }
}

/**
 * Terms and what they mean; each leads to the first text that speaks of it, of those given in
 * reading order.
 */
export function termsOf(terms: readonly Term[], texts: readonly Found[]): readonly Found[] {
  const lessons = texts.filter(({ kind }) => kind === 'lesson')
  return terms.flatMap(({ term, meaning }): readonly Found[] => {
    const word = term.toLowerCase()
    const first = lessons.find(({ text }) => text.toLowerCase().includes(word))
    if (first === undefined) return []
    const text = textIn(parseBlocks(meaning))
    return [{ kind: 'term', lab: null, title: term, text, place: first.place }]
  })
}

/** A reader's own files of a lab, and what they noted. */
export function ownTextsOf(
  lab: string,
  edits: Readonly<Record<string, string>>,
  ownNote: string,
): readonly Found[] {
  const note = { kind: 'own note', lab, title: '', text: ownNote } as const
  return [
    ...(ownNote.trim() === '' ? [] : [{ ...note, place: { kind: 'own note', lab } } as const]),
    ...Object.entries(edits).map(([file, text]): Found => {
      const place = { kind: 'code', lab, variant: 'mine', file } as const
      return { kind: 'own code', lab, title: file, text, place }
    }),
  ]
}

function codeOf(lab: string, files: LabTexts['files']): readonly Found[] {
  return Object.entries(files).flatMap(([path, text]): readonly Found[] => {
    const [, folder, file] = /^([a-z0-9-]+)\/([^/]+\.ts)$/.exec(path) ?? []
    if (folder === undefined || file === undefined) return []
    const variant = folder === 'services' ? patternVariant : folder
    const place = { kind: 'code', lab, variant, file } as const
    return [{ kind: 'code', lab, title: file, text, place }]
  })
}

const textIn = (blocks: readonly Block[]) => blocks.flatMap(linesOf).join('\n')

interface Piece {
  readonly heading: string
  readonly text: string
}

/** Paragraphs, rows and items as plain text, each with the heading that it stands below. */
function piecesOf(blocks: readonly Block[], title: string): readonly Piece[] {
  let heading = title
  return blocks.flatMap((block): readonly Piece[] => {
    if (block.kind === 'heading') heading = plainText(block.inside)
    return linesOf(block).map((text) => ({ heading, text }))
  })
}

function linesOf(block: Block): readonly string[] {
  const line = (inside: readonly Inline[]) => plainText(inside).trim()
  switch (block.kind) {
    case 'heading':
    case 'paragraph':
      return [line(block.inside)]
    case 'list':
      return block.items.flat().flatMap(linesOf)
    case 'quote':
      return block.blocks.flatMap(linesOf)
    case 'question':
      return [...block.asked.flatMap(linesOf), ...block.answers.map(({ inside }) => line(inside))]
    case 'table':
      return block.rows.flat().map(line)
    default:
      return []
  }
}
