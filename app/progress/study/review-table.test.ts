import { expect, test } from 'vitest'
import { packReviews, unpackReviews } from './review-table.ts'
import type { FlashcardReview } from './spaced-repetition.ts'

test('a table has each card once, and returns the reviews in order', () => {
  const first = {
    lab: 'retry',
    question: 'Why\n1 2?',
    grade: 3,
    at: '2026-06-01T10:00:00Z',
  } as const
  const reviews: FlashcardReview[] = [
    first,
    { ...first, lab: 'caching' },
    { ...first, id: 'why' },
    { ...first, grade: 1, at: '2026-06-02T10:00:00.123Z' },
  ]
  expect(packReviews(reviews).cards).toHaveLength(3)
  expect(unpackReviews(packReviews(reviews))).toStrictEqual(reviews)
  expect(unpackReviews(packReviews([]))).toEqual([])
})
