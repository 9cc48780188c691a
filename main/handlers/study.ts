import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import type { StudyCard, studyMethods } from '../../app/contract/study.ts'
import { followCardEdits, isSameCustomCard } from '../../app/progress/study/custom-cards.ts'
import { packReviews } from '../../app/progress/study/review-table.ts'
import { getStudyCardKey, isSameReview } from '../../app/progress/study/spaced-repetition.ts'
import { isCardRunOutdated } from '../labs/card-runs.ts'
import type { LabService, LabServiceOptions } from '../labs/lab-service.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'

/** Relates a custom card to the current lab. The stored card does not change. */
async function resolveCard({ study, workspaces }: LabService, card: StudyCard): Promise<StudyCard> {
  const { lab, run } = study.addCheckId(card)
  if (run === undefined) return card
  const isOutdated = await isCardRunOutdated(await workspaces.find(lab), run)
  return { ...card, run: { ...run, isOutdated } }
}

export const createStudyHandlers = (
  labService: LabService,
  { cards, reviews, interviews }: StudyStore,
  { files }: LabServiceOptions,
): Pick<ApiHandlers, keyof typeof studyMethods> => ({
  study: async () => {
    const { cards: reviewed, lines } = packReviews(reviews.all())
    const custom = cards.all()
    return {
      cards: [
        ...(await labService.study.listCards()),
        ...(await Promise.all(custom.map((card) => resolveCard(labService, card)))),
      ],
      reviews: {
        cards: followCardEdits(await labService.study.resolveReviews(reviewed), custom),
        lines,
      },
    }
  },
  studyResults: async () => ({
    // An answer that is still being saved must count.
    missed: await labService.runSerially(() => labService.study.listMissedPredictions()),
    rehearsals: interviews.all().flatMap((record) => {
      const { challenge, firstStage: stage, startedAt, isFinished, submissions } = record
      const isPresented = submissions.length > 0
      return stage === undefined ? [] : { challenge, stage, startedAt, isPresented, isFinished }
    }),
  }),
  reviewMaterial: async (params) => {
    const { labs, glossary } = await labService.study.readReviewMaterial(params.labs)
    const withNotes = labs.map(async (lab) => ({
      ...lab,
      ownNote: await files.note(lab.id),
      answers: labService.study.readAnswers({ id: lab.id, note: lab }),
      optionSeed: `${files.userSeed} ${lab.id}`,
    }))
    return { labs: await Promise.all(withNotes), glossary }
  },
  addReview: async (review) => {
    const isRepeated = reviews
      .all()
      .some((other) => isSameReview(other, review) && other.question === review.question)
    await (isRepeated ? reviews.flush() : reviews.add(review))
    return {}
  },
  undoReview: async (review) => {
    await reviews.remove((other) => isSameReview(other, review))
    return {}
  },
  keepCard: async (card) => {
    await cards.put(
      card,
      (stored) =>
        isSameCustomCard(stored, card) || getStudyCardKey(stored) === getStudyCardKey(card),
    )
    return {}
  },
  removeCard: async (target) => {
    const key = getStudyCardKey(target)
    const card = await cards.remove((existing) => getStudyCardKey(existing) === key)
    return { card }
  },
  saveAnswer: ({ lab, question, answer }) =>
    // The run's outcome is saved right after the user's choice, so the two saves must stay in
    // order.
    labService.runSerially(async () => {
      labService.study.saveAnswer(await labService.lab(lab), question, answer)
      return {}
    }),
})
