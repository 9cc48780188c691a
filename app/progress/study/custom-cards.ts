/** Connects the user's own cards to their earlier wordings. */
import type { StudyCard } from '../../contract/study.ts'
import type { ReviewedCard } from './review-table.ts'
import { getStudyCardKey } from './spaced-repetition.ts'

type CardSides = Pick<StudyCard, 'question' | 'answer'>

/** Finds the card of which `edited` is another version. A card gets its ID with its first edit. */
export function findCardVersion(
  cards: readonly StudyCard[],
  edited: StudyCard,
): StudyCard | undefined {
  const getFirstKey = ({ lab, question, releasedQuestion = question }: StudyCard): string =>
    getStudyCardKey({ lab, question: releasedQuestion })
  const key = getFirstKey(edited)
  const related = cards.filter((card) => card.lab === edited.lab && getFirstKey(card) === key)
  return (
    related.find(({ id }) => id === edited.id) ??
    related.find(({ id }) => id === undefined) ??
    // Another window has made the first edit.
    related.at(-1)
  )
}

/**
 * Applies the sides that differ from `base` to the stored card. `replaced` are the stored cards
 * that give way to the result, and `unseen` are those of them with text that the user has not seen.
 */
export function planCardSave(
  cards: readonly StudyCard[],
  edited: StudyCard,
  base: CardSides | null,
): { card: StudyCard; replaced: StudyCard[]; unseen: StudyCard[] } {
  const findByQuestion = (card: StudyCard): StudyCard | undefined =>
    cards.findLast((other) => getStudyCardKey(other) === getStudyCardKey(card))
  const isEdit = base !== null && edited.id !== undefined
  const stored = isEdit ? findCardVersion(cards, edited) : findByQuestion(edited)
  const mergeSide = (side: keyof CardSides): string =>
    stored && edited[side] === base?.[side] ? stored[side] : edited[side]
  const card: StudyCard = {
    ...edited,
    ...(stored?.id !== undefined && { id: stored.id, releasedQuestion: stored.releasedQuestion }),
    question: mergeSide('question'),
    answer: mergeSide('answer'),
  }
  const replaced = [...new Set([stored, findByQuestion(card)])].filter((it) => it !== undefined)
  const unseen = replaced.filter((other) =>
    (['question', 'answer'] as const).some(
      (side) => other[side] !== card[side] && other[side] !== base?.[side],
    ),
  )
  return { card, replaced, unseen }
}

/** Gives the reviews of edited custom cards their current questions. */
export function followCardEdits<Review extends ReviewedCard>(
  reviews: Review[],
  cards: readonly StudyCard[],
): Review[] {
  const edited = cards.filter(({ id }) => id !== undefined)
  if (edited.length === 0) return reviews
  const byId = new Map(edited.map((card) => [card.id, card]))
  const byFirstKey = new Map(edited.map((card) => [`${card.lab} ${card.releasedQuestion}`, card]))
  // Another card can have taken the first question.
  for (const { lab, question } of cards) byFirstKey.delete(`${lab} ${question}`)
  return reviews.map((review) => {
    const { id, lab, question } = review
    const card = id === undefined ? byFirstKey.get(`${lab} ${question}`) : byId.get(id)
    return card === undefined ? review : { ...review, question: card.question }
  })
}
