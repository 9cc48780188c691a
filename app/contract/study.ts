/** Methods for flashcards, the review page, and the prediction questions in lessons. */

import { z } from 'zod'
import {
  editBaseHashSchema,
  exerciseIdSchema,
  faultListSchema,
  labIdSchema,
  revisionSchema,
  runRequestFields,
} from '../model/protocol/input-schemas.ts'

const stableId = z.string().max(1_000).optional()
const { shape: schedule } = z
  .object(runRequestFields)
  .omit({ lab: true, base: true, inputs: true, withoutTraffic: true, liveRecording: true })
  .extend({ faults: faultListSchema })
const brokenRun = z.object({
  /** The variant, scenario, seed, knobs, faults, and user code that reproduce the run. */
  ...schedule,
  exercise: exerciseIdSchema.optional(),
  /** The trace row that the question refers to. */
  event: z.int().nonnegative(),
  /** The name of the check that fails later in the run. */
  check: z.string().max(1_000),
  /** The ID of that check, which identifies it after it has been renamed. */
  checkId: stableId,
  /** Identifies the run, so that a different run is never shown in its place. */
  fingerprint: z.string().max(100).optional(),
  /** The revision of the lab, which releases up to 0.9.0 stored instead of a fingerprint. */
  revision: revisionSchema.optional(),
  /** True if the run belongs to an earlier version of the lab. It is not stored. */
  isOutdated: z.boolean().optional(),
})
/** A failing run that is attached to a card. */
export type FlashcardFailingRun = z.infer<typeof brokenRun>

const review = z.object({
  lab: labIdSchema,
  question: z.string().min(1).max(1_000),
  /** The ID of the card, which identifies it after it has been reworded. */
  id: stableId,
  grade: z.union([z.literal(1), z.literal(2), z.literal(3), z.literal(4)]),
  at: z.iso.datetime(),
})
const reviewTable = z.object({
  cards: z.array(review.pick({ lab: true, question: true, id: true })),
  /** One line for each review, with the index of its card, its grade, and its time. */
  lines: z.string(),
})
const question = z.string().min(1).max(1_000)
const card = z.object({
  lab: labIdSchema,
  question,
  /** The stable ID of a lab's card or of an edited custom card. */
  id: stableId,
  /** The question with which a card was released or created, which determines its Anki GUID. */
  releasedQuestion: question.optional(),
  /** The section of the lesson that teaches the answer. Absent if the core does. */
  section: z.string().optional(),
  /** The answer in Markdown. */
  answer: z.string().max(20_000),
  /** The address of the passage from which the user made the card. */
  source: z.string().max(1_000).optional(),
  /** Present only on the cards that the user made from a failure. */
  run: brokenRun.optional(),
})
export type StudyCard = z.infer<typeof card>

export const isCardReview = (value: unknown): value is z.infer<typeof review> =>
  review.safeParse(value).success

export const isStudyCard = (value: unknown): value is StudyCard => card.safeParse(value).success

const answerText = z.string().min(1).max(2_000)
/** Answers are stored by their text. */
export const lessonAnswerSchema = z.object({
  /** The user's answer, or null if the user skipped the question. */
  said: answerText.nullable(),
  /** The answer that the run confirmed, or null if it confirmed none. */
  shown: answerText.nullable(),
})
/** The user's answer to a prediction question in a lesson. */
export type LessonAnswer = z.infer<typeof lessonAnswerSchema>
/** Answers by question text. */
export const lessonAnswersSchema = z.record(z.string(), lessonAnswerSchema)

const reviewMaterial = z.object({
  labs: z.array(
    z.object({
      id: z.string(),
      title: z.string(),
      summary: z.string(),
      /** The lesson, without its front matter. */
      markdown: z.string(),
      cards: z.array(z.object({ question: z.string(), answer: z.string() })),
      /** The user's note in Markdown. */
      ownNote: z.string().optional(),
      /** The saved answers to the lesson's predictions, and the seed that orders their options. */
      answers: lessonAnswersSchema.optional(),
      optionSeed: z.string().optional(),
    }),
  ),
  /** `labs` lists the labs that teach a term, starting with the most relevant. */
  glossary: z.array(
    z.object({
      term: z.string(),
      meaning: z.string(),
      labs: z.array(z.string()),
      synonyms: z.array(z.string()).optional(),
    }),
  ),
})
/** The texts from which the review page is built. */
export type ReviewMaterial = z.infer<typeof reviewMaterial>

/** An interview that started from an empty board at `stage`. */
const rehearsalSummary = z.object({
  challenge: z.string(),
  stage: z.int(),
  startedAt: z.string(),
  isPresented: z.boolean(),
  isFinished: z.boolean(),
})
export type RehearsalSummary = z.infer<typeof rehearsalSummary>

export const studyMethods = {
  study: {
    params: z.strictObject({}),
    result: z.object({ cards: z.array(card), reviews: reviewTable }),
    says: 'Returns the cards of all labs, the user’s custom cards, and all reviews, each with the current question of its card.',
  },
  studyResults: {
    params: z.strictObject({}),
    result: z.object({
      missed: z.array(z.object({ lab: z.string(), question: z.string(), correct: z.string() })),
      rehearsals: z.array(rehearsalSummary),
    }),
    says: 'Returns the predictions that the user got wrong and the interviews that started from an empty board.',
  },
  reviewMaterial: {
    params: z.strictObject({ labs: z.array(labIdSchema).max(1_000) }),
    result: reviewMaterial,
    says: 'Returns the glossary and the lessons and cards of those labs that exist, without marking them as opened.',
  },
  addReview: {
    params: review,
    result: z.object({}),
    says: 'Records a review of a card and returns when it is on disk. Repeating the call adds nothing.',
  },
  undoReview: {
    params: review,
    result: z.object({}),
    says: 'Removes a review that `addReview` has recorded.',
  },
  keepCard: {
    params: z.strictObject({
      card,
      /** The version that the edit started from, or null for a new card. */
      base: card.pick({ question: true, answer: true }).nullable(),
    }),
    result: z.object({ card }),
    says: 'Saves a custom card, and returns it. A side that equals `base` keeps its stored text. Any other text that the card replaces, such as that of a card with the same question, is kept in a copy.',
  },
  removeCard: {
    params: z.strictObject({ lab: labIdSchema, question }),
    result: z.object({ card: card.nullable() }),
    says: 'Deletes a custom card and returns it so that the deletion can be undone.',
  },
  readAnswers: {
    params: z.strictObject({ labs: z.array(labIdSchema).max(1_000) }),
    result: z.object({ answers: z.record(z.string(), lessonAnswersSchema) }),
    says: 'Returns the user’s answers to the predictions of these labs, by lab.',
  },
  saveAnswer: {
    params: z.strictObject({
      lab: labIdSchema,
      /** The text of the question. */
      question: answerText,
      answer: lessonAnswerSchema.nullable(),
      /** The hash of the `said` that the answer replaces. */
      baseHash: editBaseHashSchema,
    }),
    result: z.object({}),
    says: 'Saves the user’s answer to a question in a lesson. Null clears the answer.',
  },
}
