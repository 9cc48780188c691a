import type { Handlers } from '../../app/contract/dispatcher.ts'
import type { studyMethods } from '../../app/contract/study.ts'
import { cardKey } from '../../app/study/schedule.ts'
import type { Desk } from '../labs/lab-service.ts'
import type { Study } from '../storage/study.ts'
import type { UserFiles } from '../storage/user-files.ts'

export const studyHandlers = (
  labService: Desk,
  files: UserFiles,
  { cards, reviews }: Study,
): Pick<Handlers, keyof typeof studyMethods> => ({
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
    await cards.put(card, (existing) => cardKey(existing) === cardKey(card))
    return {}
  },
  removeCard: async (target) => ({
    card: await cards.remove((existing) => cardKey(existing) === cardKey(target)),
  }),
  saveAnswer: ({ lab, question, answer }) =>
    // The run's outcome is saved right after the user's choice, so the two saves must stay in
    // order.
    labService.inTurn(async () => {
      await labService.lab(lab)
      files.progress.answer(lab, question, answer)
      return {}
    }),
})
