import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import type { studyMethods } from '../../app/contract/study.ts'
import { getStudyCardKey } from '../../app/study/spaced-repetition.ts'
import type { LabService } from '../labs/lab-service.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'
import type { UserFiles } from '../storage/user-files.ts'

export const createStudyHandlers = (
  labService: LabService,
  files: UserFiles,
  { cards, reviews }: StudyStore,
): Pick<ApiHandlers, keyof typeof studyMethods> => ({
  study: async () => ({
    cards: [...(await labService.cards()), ...cards.all()],
    reviews: reviews.all(),
  }),
  addReview: async (review) => {
    await reviews.add(review)
    return {}
  },
  undoReview: async () => ({ review: await reviews.remove() }),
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
      await labService.lab(lab)
      files.progress.saveAnswer(lab, question, answer)
      return {}
    }),
})
