import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import type { StudyCard, studyMethods } from '../../app/contract/study.ts'
import { getStudyCardKey } from '../../app/study/spaced-repetition.ts'
import type { LabService } from '../labs/lab-service.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'

/** Records the revision of a card's run, so that the run stays the same when the lab changes. */
async function addRevision(labService: LabService, card: StudyCard): Promise<StudyCard> {
  const { lab, run } = card
  if (run === undefined || run.revision !== undefined) return card
  // A card can outlive its custom lab.
  const workspace = await labService.workspaces.openForRun({ lab, ...run }).catch(() => null)
  const revisions = workspace?.lab.revisions
  return revisions ? { ...card, run: { ...run, revision: revisions.revision } } : card
}

export const createStudyHandlers = (
  labService: LabService,
  { cards, reviews }: StudyStore,
): Pick<ApiHandlers, keyof typeof studyMethods> => ({
  study: async () => ({
    cards: [
      ...(await labService.study.listCards()),
      ...cards.all().map((card) => labService.study.addCheckId(labService.labelCard(card))),
    ],
    reviews: await labService.study.resolveReviews(reviews.all()),
  }),
  reviewMaterial: ({ labs }) => labService.study.readReviewMaterial(labs),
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
    const labeled = await addRevision(labService, card)
    await cards.put(labeled, (existing) => getStudyCardKey(existing) === getStudyCardKey(card))
    return {}
  },
  removeCard: async (target) => {
    const key = getStudyCardKey(target)
    const card = await cards.remove((existing) => getStudyCardKey(existing) === key)
    return { card: card && labService.labelCard(card) }
  },
  saveAnswer: ({ lab, revision, question, answer }) =>
    // The run's outcome is saved right after the user's choice, so the two saves must stay in
    // order.
    labService.runSerially(async () => {
      labService.study.saveAnswer(await labService.lab(lab, { revision }), question, answer)
      return {}
    }),
})
