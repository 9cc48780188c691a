/** Connects the user's own cards to their earlier wordings. */
import type { StudyCard } from '../../contract/study.ts'
import type { ReviewedCard } from './review-table.ts'
import { getStudyCardKey } from './spaced-repetition.ts'

/** Returns whether `saved` is `stored` or an edit of it. A card gets its ID with its first edit. */
export function isSameCustomCard(stored: StudyCard, saved: StudyCard): boolean {
  if (stored.id !== undefined) return stored.id === saved.id
  const question = saved.releasedQuestion ?? saved.question
  return getStudyCardKey(stored) === getStudyCardKey({ lab: saved.lab, question })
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
