import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import type { studyMethods } from '../../app/contract/study.ts'
import { getStudyCardKey } from '../../app/study/spaced-repetition.ts'
import type { LabService } from '../labs/lab-service.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'

export const createStudyHandlers = (
  labService: LabService,
  { cards, reviews }: StudyStore,
): Pick<ApiHandlers, keyof typeof studyMethods> => ({
  study: async () => ({
    cards: [
      ...(await labService.study.listCards()),
      ...cards.all().map((card) => labService.study.addCheckId(card)),
    ],
    reviews: await labService.study.resolveReviews(reviews.all()),
  }),
  addReview: async (review) => {
    await reviews.add(review)
    return {}
  },
  undoReview: async () => {
    const removed = await reviews.remove()
    const [review = null] = await labService.study.resolveReviews(removed ? [removed] : [])
    return { review }
  },
  keepCard: async (card) => {
    await cards.put(card, (existing) => getStudyCardKey(existing) === getStudyCardKey(card))
    return {}
  },
  removeCard: async (target) => ({
    card: await cards.remove((existing) => getStudyCardKey(existing) === getStudyCardKey(target)),
  }),
  saveAnswer: ({ lab, question, answer }) =>
    // The run's outcome is saved right after the user's choice, so the two saves must stay in
    // order.
    labService.runSerially(async () => {
      labService.study.saveAnswer(await labService.lab(lab), question, answer)
      return {}
    }),
})
