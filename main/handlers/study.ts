import type { Handlers } from '../../app/contract/dispatcher.ts'
import type { studyMethods } from '../../app/contract/study.ts'
import { cardKey } from '../../app/study/schedule.ts'
import type { Desk } from '../labs/lab-service.ts'
import type { Study } from '../storage/study.ts'
import type { UserFiles } from '../storage/user-files.ts'

/** What the study methods do. */
export const studyHandlers = (
  desk: Desk,
  files: UserFiles,
  { cards, reviews }: Study,
): Pick<Handlers, keyof typeof studyMethods> => ({
  study: async () => ({ cards: [...(await desk.cards()), ...cards.all()], reviews: reviews.all() }),
  addReview: async (review) => {
    await reviews.add(review)
    return {}
  },
  undoReview: async () => ({ review: await reviews.remove() }),
  keepCard: async (card) => {
    await cards.put(card, (one) => cardKey(one) === cardKey(card))
    return {}
  },
  removeCard: async (meant) => ({
    card: await cards.remove((one) => cardKey(one) === cardKey(meant)),
  }),
  saveAnswer: ({ lab, question, answer }) =>
    // What the run decides is told right after what was chosen.
    desk.inTurn(async () => {
      await desk.lab(lab)
      files.progress.answer(lab, question, answer)
      return {}
    }),
})
