/** Connects stored reviews and exported Anki notes to the current wording of a lab's cards. */
import type { AuthoredFlashcard } from '../../model/lab/parse-flashcards.ts'
import type { ReviewedCard } from '../study/review-table.ts'
import { stripQuestionLinks } from '../study/spaced-repetition.ts'
import { findReleasedItem, findStoredItem, type ReleasedItem } from './released-ids.ts'

export const listCardItems = (cards: readonly AuthoredFlashcard[]) =>
  cards.map((card) => ({ id: card.id, text: stripQuestionLinks(card.question), card }))

/** Adds the question with which each card was released, from which its Anki GUID is derived. */
export function addReleasedQuestions(
  cards: readonly AuthoredFlashcard[],
  table: readonly ReleasedItem[],
): (AuthoredFlashcard & { releasedQuestion?: string })[] {
  const items = listCardItems(cards)
  return items.map((item) => {
    const text = table.find((released) => findReleasedItem(items, table, released) === item)?.text
    return text === undefined ? item.card : { ...item.card, releasedQuestion: text }
  })
}

/**
 * Returns a function that gives a review the current question of its card. It leaves the reviews
 * of custom and removed cards unchanged.
 */
export function createReviewResolver(
  cards: readonly AuthoredFlashcard[],
  table: readonly ReleasedItem[],
): <Review extends ReviewedCard>(review: Review) => Review {
  const items = listCardItems(cards)
  return (review) => {
    const text = stripQuestionLinks(review.question)
    const item = findStoredItem(items, table, { id: review.id, text })
    if (item === undefined || item.text === text) return review
    return { ...review, question: item.card.question }
  }
}
