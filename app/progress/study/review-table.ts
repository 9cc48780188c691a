/**
 * Packs reviews for their way to a window. Electron copies each object of a result twice, which
 * would block the window for a long history. A table has only one object for each card.
 */
import type { FlashcardReview, ReviewGrade } from './spaced-repetition.ts'

export type ReviewedCard = Pick<FlashcardReview, 'lab' | 'question' | 'id'>

export interface ReviewTable {
  readonly cards: ReviewedCard[]
  /** One line for each review, with the index of its card, its grade, and its time. */
  readonly lines: string
}

export function packReviews(reviews: readonly FlashcardReview[]): ReviewTable {
  const cards: ReviewedCard[] = []
  const indexesByQuestion = new Map<string, number[]>()
  const lines = reviews.map(({ lab, question, id, grade, at }) => {
    const indexes = indexesByQuestion.get(question) ?? []
    let index = indexes.find((other) => cards[other]!.lab === lab && cards[other]!.id === id)
    if (index === undefined) {
      index = cards.push({ lab, question, ...(id !== undefined && { id }) }) - 1
      indexesByQuestion.set(question, [...indexes, index])
    }
    return `${index} ${grade} ${at}`
  })
  return { cards, lines: lines.join('\n') }
}

export function unpackReviews({ cards, lines }: ReviewTable): FlashcardReview[] {
  if (lines === '') return []
  return lines.split('\n').map((line) => {
    const space = line.indexOf(' ')
    const { lab, question, id } = cards[Number(line.slice(0, space))]!
    const [grade, at] = [Number(line[space + 1]) as ReviewGrade, line.slice(space + 3)]
    return id === undefined ? { lab, question, grade, at } : { lab, question, id, grade, at }
  })
}
