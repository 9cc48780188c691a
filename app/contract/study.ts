/** The part of the contract that is about what is asked: by cards, and by lessons. */
import { z } from 'zod'
import { exerciseId, labId, titled, whichRun } from '../protocol/schemas.ts'

const { lab: _, base: __, ...schedule } = whichRun
const brokenRun = titled('BrokenRun', {
  /** Variant, scenario, seed, knobs, faults and the reader’s code: all that makes the run. */
  ...schedule,
  exercise: exerciseId.optional(),
  /** Row of the trace at which the question is asked. */
  event: z.int().nonnegative(),
  /** Name of the check that fails later. */
  check: z.string().max(1_000),
})
/** A run in which something broke, as a card keeps it. */
export type BrokenRun = z.infer<typeof brokenRun>

const review = titled('Review', {
  lab: labId,
  question: z.string().min(1).max(1_000),
  grade: z.union([z.literal(1), z.literal(2), z.literal(3), z.literal(4)]),
  at: z.iso.datetime(),
})
const question = z.string().min(1).max(1_000)
const card = titled('StudyCard', {
  lab: labId,
  question,
  /** Markdown. */
  answer: z.string().max(20_000),
  /** Of a card that the reader made. */
  run: brokenRun.optional(),
})
/** A card, and the lab it is from. */
export type StudyCard = z.infer<typeof card>

/** Whether a line of the file is a review. */
export const isReview = (value: unknown): value is z.infer<typeof review> =>
  review.safeParse(value).success

/** Whether a line of the file is a card. */
export const isCard = (value: unknown): value is StudyCard => card.safeParse(value).success

const words = z.string().min(1).max(2_000)
/** What a reader said, in the answers' own words. */
export const lessonAnswer = titled('LessonAnswer', {
  /** Null: they read on without an answer. */
  said: words.nullable(),
  /** The answer that the run showed to be right; null where none did. */
  shown: words.nullable(),
})
/** What a reader said to a question of a lesson. */
export type LessonAnswer = z.infer<typeof lessonAnswer>
/** Words of a lesson's question → what was said to it. */
export const answersToLesson = z.record(z.string(), lessonAnswer)

/** Methods of cards, and of a lesson's questions. */
export const studyMethods = {
  study: {
    params: z.strictObject({}),
    result: z.object({ cards: z.array(card), reviews: z.array(review) }),
    says: 'The cards of all labs, then the reader’s own, and everything the reader said to them.',
  },
  addReview: {
    params: review,
    result: z.object({}),
    says: 'Keeps what the reader said to a card; answers when it is on the disk.',
  },
  undoReview: {
    params: z.strictObject({}),
    result: z.object({ review: review.nullable() }),
    says: 'Takes the last review back, and answers it.',
  },
  keepCard: {
    params: card,
    result: z.object({}),
    says: 'Keeps a card of the reader’s own, in place of one with the same question.',
  },
  removeCard: {
    params: z.strictObject({ lab: labId, question }),
    result: z.object({ card: card.nullable() }),
    says: 'Removes a card of the reader’s own and answers it, so that it can be kept again.',
  },
  saveAnswer: {
    params: z.strictObject({
      lab: labId,
      /** Its words. */
      question: words,
      answer: lessonAnswer.nullable(),
    }),
    result: z.object({}),
    says: 'Keeps what the reader said to a question of a lesson; null asks it again.',
  },
}
