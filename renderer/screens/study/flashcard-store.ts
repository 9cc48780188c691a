/** Holds the flashcard state: the cards, their reviews, and the current round. */

import { formatGuideUrlHash } from '../../../app/content/guide/guide-url.ts'
import { formatCardQuestion } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { toApiFailure } from '../../../app/contract/errors.ts'
import type { StudyCard } from '../../../app/contract/study.ts'
import { findCardVersion, followCardEdits } from '../../../app/progress/study/custom-cards.ts'
import { unpackReviews } from '../../../app/progress/study/review-table.ts'
import {
  computeReviewIntervals,
  type FlashcardReview,
  getCardHistories,
  getStudyCardKey,
  isSameReview,
  type ReviewGrade,
  replayReviews,
  selectDueCards,
  selectMissedCards,
} from '../../../app/progress/study/spaced-repetition.ts'
import { selectScheduledCards } from '../../../app/progress/study/study-progress.ts'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { findGuide } from '../../base/store/chapters.ts'
import { readAfterChanges } from '../../base/store/held-saves.ts'
import { ensureLabOpen } from '../../base/store/open-lab.ts'
import { preferencesStore } from '../../base/store/preferences.ts'
import { getRpcClient, showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { watchSavedWork } from '../../base/store/watch-saved-work.ts'
import { createStore } from '../../create-store.ts'
import { showLessonTab } from '../../panes/lesson/note-navigation.ts'
import { lessonFollowModeStore } from '../../workspace/current-run/lesson-follow-mode.ts'

export interface CardReviewRound {
  /** Null once all cards have been answered. */
  readonly card: StudyCard | null
  /** The lab that the round is limited to, or null for all labs. */
  readonly lab: string | null
  /** The cards of a chapter, which the round shows whether or not they are due. */
  readonly chosen?: readonly StudyCard[] | undefined
  /** The address of that chapter. */
  readonly chapterHash?: string
  readonly startedMs: number
  /** The number of cards answered in this round. */
  readonly done: number
  /** The number of remaining cards, including the current one. */
  readonly left: number
}

/** `cards` is null until it has loaded. */
export const flashcardStore = createStore<{
  cards: readonly StudyCard[] | null
  /** The reason why the cards have not loaded. */
  problem: string | null
  reviews: readonly FlashcardReview[]
  /** The ratings that the user has just given in this window. Only these can be undone. */
  recentReviews: readonly FlashcardReview[]
  round: CardReviewRound | null
  /** The key of the card that is displayed outside a round. */
  displayedKey: string | null
  /** True after the last of a lab's cards has been graded outside a round. */
  isFinished: boolean
  /** The card that the user is creating. */
  draft: StudyCard | null
}>({
  cards: null,
  problem: null,
  reviews: [],
  recentReviews: [],
  round: null,
  displayedKey: null,
  isFinished: false,
  draft: null,
})

const maxBlockingMs = 40

/** Takes the steps in separate tasks, so that the window can handle input between them. */
async function runInSlices(steps: Iterable<unknown>): Promise<void> {
  let startMs = Number.NEGATIVE_INFINITY
  for (const _ of steps) {
    if (performance.now() - startMs < maxBlockingMs) continue
    await new Promise((resume) => setTimeout(resume))
    startMs = performance.now()
  }
}

async function readCardsAndReviews() {
  const { cards, reviews: table } = await getRpcClient().study()
  const shown = flashcardStore.get().reviews
  // A review that stays the same object is not replayed again.
  const reviews = unpackReviews(table).map((review, index) => {
    const known = shown[index]
    return known?.question === review.question && isSameReview(known, review) ? known : review
  })
  await runInSlices(replayReviews(reviews))
  return { cards, reviews }
}

/** Loads cards and reviews. The previous data stays available until the load completes. */
export async function loadCardsAndReviews(): Promise<void> {
  try {
    await readAfterChanges('cards', readCardsAndReviews, flashcardStore.set)
  } catch (error) {
    flashcardStore.set({ problem: toApiFailure(error).message })
    showError(error, 'cards')
  }
}

let firstLoad: Promise<void> | undefined

/** Loads the cards unless they are loaded. Parts of a page that ask at once share one request. */
export async function ensureCardsLoaded(): Promise<void> {
  if (flashcardStore.get().cards !== null) return
  firstLoad ??= loadCardsAndReviews().finally(() => {
    firstLoad = undefined
  })
  await firstLoad
}

/** Follows the cards and the ratings of other windows. Call this once. */
export function watchCardsAndReviews(): void {
  watchSavedWork({ kind: 'cards', reload: loadCardsAndReviews })
}

/** Returns the due cards of all labs, or only those of `lab`. */
export function getCardsDueNow(
  lab: string | null = null,
  nowMs = Date.now(),
): readonly StudyCard[] {
  const { cards, reviews } = flashcardStore.get()
  const { labs = [], guides, courses } = catalogueStore.get().catalogue ?? {}
  const { workedThrough, cardsADay, interviewDate } = preferencesStore.get()
  const eligible = selectScheduledCards(
    cards ?? [],
    reviews,
    labs,
    workedThrough,
    guides,
    courses,
  ).filter((card) => card.lab === (lab ?? card.lab))
  return selectDueCards(eligible, reviews, { nowMs, limit: cardsADay, interviewDate })
}

/** Returns the interval until the next review for each possible grade. */
export function getNextReviewIntervals(card: StudyCard): Record<ReviewGrade, number> {
  return computeReviewIntervals(
    getCardHistories(flashcardStore.get().reviews).get(getStudyCardKey(card))?.memory,
    Date.now(),
    preferencesStore.get().interviewDate,
  )
}

/** Starts a round with the due cards of one lab or of all labs. */
export async function startReviewRound(lab: string | null = null): Promise<void> {
  await ensureCardsLoaded()
  if (flashcardStore.get().cards === null) return
  if (getCardsDueNow(lab).length === 0) {
    showNotice(t('study.noCardsDue'), { topic: 'cards' })
    return
  }
  // Follow mode lets the cards control the simulation view.
  lessonFollowModeStore.set({ isLeading: true })
  flashcardStore.set({ recentReviews: [] })
  await showNextDueCard({ lab, startedMs: Date.now() }, 0)
}

export function startCardRound(chosen: readonly StudyCard[]): Promise<void> {
  lessonFollowModeStore.set({ isLeading: true })
  flashcardStore.set({ recentReviews: [] })
  return showNextDueCard(
    { lab: null, chosen, chapterHash: location.hash, startedMs: Date.now() },
    0,
  )
}

/** Ends the round. Grades that were already given are preserved. */
export function endReviewRound(): void {
  flashcardStore.set({ round: null, recentReviews: [] })
}

type RoundScope = Pick<CardReviewRound, 'lab' | 'chosen' | 'chapterHash' | 'startedMs'>

/** A card that was missed in a round returns before its end, even if the card is not due yet. */
function listRemainingCards({ lab, chosen, startedMs }: RoundScope): readonly StudyCard[] {
  const { cards, reviews } = flashcardStore.get()
  const isGraded = (card: StudyCard): boolean =>
    (getCardHistories(reviews).get(getStudyCardKey(card))?.atMs ?? 0) >= startedMs
  const open =
    chosen
      ?.flatMap((card) => findCardVersion(cards ?? [], card) ?? [])
      .filter((card) => !isGraded(card)) ?? getCardsDueNow(lab)
  return [...new Set([...open, ...selectMissedCards(cards ?? [], reviews, startedMs)])]
}

async function showNextDueCard(scope: RoundScope, done: number): Promise<void> {
  const due = listRemainingCards(scope)
  const card = due[0] ?? null
  flashcardStore.set({ round: { ...scope, card, done, left: due.length } })
  if (card) await showFlashcard(card)
}

/** Shows the latest text of the round's card, or the next card if that one is no longer due. */
export async function refreshReviewRound(): Promise<void> {
  const { round, cards } = flashcardStore.get()
  if (!round?.card || cards === null) return
  const card = findCardVersion(cards, round.card)
  const remaining = listRemainingCards(round).map(getStudyCardKey)
  if (card === undefined || !remaining.includes(getStudyCardKey(card)))
    return showNextDueCard(round, round.done)
  // Another object would start the displayed card again.
  const isSame = card.question === round.card.question && card.answer === round.card.answer
  flashcardStore.set({
    round: { ...round, card: isSame ? round.card : card, left: remaining.length },
  })
}

/** Opens a card in its lab, so that the lab's system appears next to it. */
export async function showFlashcard(card: Pick<StudyCard, 'lab' | 'question'>): Promise<void> {
  flashcardStore.set({ displayedKey: getStudyCardKey(card), isFinished: false })
  await ensureCardsLoaded()
  const guide = findGuide(catalogueStore.get().catalogue, card.lab)
  if (guide) return location.assign(formatGuideUrlHash({ guide: guide.id, tab: 'cards' }))
  await ensureLabOpen(card.lab)
  showLessonTab('cards')
}

export const undoChord = 'Mod+Z'
const undoWithinMs = 15 * 60_000

function forgetRecentReview(review: FlashcardReview): void {
  flashcardStore.set(({ recentReviews }) => ({
    recentReviews: recentReviews.filter((other) => other !== review),
  }))
}

export const getGradeLabel = (grade: ReviewGrade): string =>
  t((['study.again', 'study.hard', 'study.good', 'study.easy'] as const)[grade - 1]!)

/** Saves a grade and advances the round, if one is in progress. */
export async function gradeFlashcard(
  { lab, question, id }: StudyCard,
  rating: ReviewGrade,
): Promise<void> {
  const review = { lab, question, ...(id && { id }), grade: rating, at: new Date().toISOString() }
  const { round, reviews, recentReviews } = flashcardStore.get()
  flashcardStore.set({ reviews: [...reviews, review], recentReviews: [...recentReviews, review] })
  setTimeout(() => forgetRecentReview(review), undoWithinMs)
  getRpcClient()
    .addReview(review)
    .catch((error) => showError(error, 'cards'))
  if (round !== null) await showNextDueCard(round, round.done + 1)
}

/** Undoes the last grade and shows its card again. */
export async function undoFlashcardGrade(): Promise<void> {
  const { cards, round, reviews, recentReviews } = flashcardStore.get()
  const given = recentReviews.at(-1)
  if (given === undefined) return showNotice(t('study.nothingToUndo'), { topic: 'cards' })
  forgetRecentReview(given)
  // The card can have been edited since.
  const review = followCardEdits([given], cards ?? [])[0]!
  flashcardStore.set({ reviews: reviews.filter((other) => !isSameReview(other, review)) })
  getRpcClient()
    .undoReview(review)
    .catch((error) => showError(error, 'cards'))
  const question = formatCardQuestion(review)
  showNotice(t('study.ratingUndone', { rating: getGradeLabel(review.grade), question }), {
    topic: 'cards',
  })
  const card = cards?.find((candidate) => getStudyCardKey(candidate) === getStudyCardKey(review))
  if (round !== null) {
    const left = listRemainingCards(round).length
    const done = Math.max(0, round.done - 1)
    flashcardStore.set({ round: { ...round, card: card ?? round.card, done, left } })
  }
  if (card) await showFlashcard(card)
}
