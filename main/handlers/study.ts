import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import type { StudyCard, studyMethods } from '../../app/contract/study.ts'
import { getStudyCardKey } from '../../app/study/spaced-repetition.ts'
import type { LabService } from '../labs/lab-service.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'
import type { UserFiles } from '../storage/user-files.ts'

/** Records the revision of a card's run, so that the run stays the same when the lab changes. */
async function addRevision(labService: LabService, card: StudyCard): Promise<StudyCard> {
  const { lab, run } = card
  if (run === undefined || run.revision !== undefined) return card
  // A card can outlive its custom lab.
  const { revisions } = (await labService.labForRun({ lab, ...run }).catch(() => null)) ?? {}
  return revisions ? { ...card, run: { ...run, revision: revisions.revision } } : card
}

export const createStudyHandlers = (
  labService: LabService,
  files: UserFiles,
  { cards, reviews }: StudyStore,
): Pick<ApiHandlers, keyof typeof studyMethods> => ({
  study: async () => ({
    cards: [
      ...(await labService.cards()),
      ...cards.all().map((card) => labService.labelCard(card)),
    ],
    reviews: reviews.all(),
  }),
  addReview: async (review) => {
    await reviews.add(review)
    return {}
  },
  undoReview: async () => ({ review: await reviews.remove() }),
  keepCard: async (card) => {
    const labeled = await addRevision(labService, card)
    await cards.put(labeled, (existing) => getStudyCardKey(existing) === getStudyCardKey(card))
    return {}
  },
  removeCard: async (target) => {
    const key = getStudyCardKey(target)
    const card = await cards.remove((existing) => getStudyCardKey(existing) === key)
    return { card: card && labService.labelCard(card) }
  },
  saveAnswer: ({ lab, question, answer }) =>
    // The run's outcome is saved right after the user's choice, so the two saves must stay in
    // order.
    labService.runSerially(async () => {
      await labService.lab(lab)
      files.progress.saveAnswer(lab, question, answer)
      return {}
    }),
})
