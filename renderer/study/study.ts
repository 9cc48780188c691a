/** Holds the flashcard state: the cards, their reviews, and the current round. */
import type { StudyCard } from '../../app/contract/study.ts'
import {
  cardKey,
  dueCards,
  type Grade,
  intervals,
  memories,
  type Review,
} from '../../app/study/schedule.ts'
import { createStore } from '../create-store.ts'
import { followingStore } from '../current-run/follow-mode.ts'
import { t } from '../i18n/translate.ts'
import { showNotePart } from '../note/note-navigation.ts'
import { client, showError, showNotice } from '../store/client.ts'
import { catalogueStore, labStore, openLab } from '../store/lab.ts'
import { preferencesStore } from '../store/preferences.ts'

export interface Round {
  /** Null once all cards have been answered. */
  readonly card: StudyCard | null
  /** The lab that the round is limited to, or null for all labs. */
  readonly lab: string | null
  /** The number of cards answered in this round. */
  readonly done: number
  /** The number of remaining cards, including the current one. */
  readonly left: number
}

/** `cards` is null until it has loaded. */
export const studyStore = createStore<{
  cards: readonly StudyCard[] | null
  reviews: readonly Review[]
  round: Round | null
  /** The key of the card that is displayed outside a round. */
  shown: string | null
  /** The card that the user is creating. */
  draft: StudyCard | null
}>({ cards: null, reviews: [], round: null, shown: null, draft: null })

/** Loads cards and reviews. The previous data stays available until the load completes. */
export async function loadStudy(): Promise<void> {
  try {
    studyStore.set(await client().study())
  } catch (error) {
    showError(error, 'cards')
  }
}

/** Returns the due cards of all started labs, or only those of `lab`. */
export function dueNow(lab: string | null = null): readonly StudyCard[] {
  const { cards, reviews } = studyStore.get()
  const labs = catalogueStore.get().catalogue?.labs ?? []
  const started = new Set(labs.flatMap(({ id, progress }) => (progress === 'new' ? [] : [id])))
  const eligible = (cards ?? []).filter(
    (card) => started.has(card.lab) && card.lab === (lab ?? card.lab),
  )
  return dueCards(eligible, reviews, { nowMs: Date.now(), most: preferencesStore.get().cardsADay })
}

/** Returns the interval until the next review for each possible grade. */
export function nextFor(card: StudyCard): Record<Grade, number> {
  return intervals(memories(studyStore.get().reviews).get(cardKey(card)), Date.now())
}

/** Starts a round with the due cards of one lab or of all labs. */
export async function startRound(lab: string | null = null): Promise<void> {
  if (studyStore.get().cards === null) await loadStudy()
  if (dueNow(lab).length === 0) {
    showNotice(t('study.noCardIsDue'), { topic: 'cards' })
    return
  }
  // Follow mode lets the cards control the simulation view.
  followingStore.set({ isLeading: true })
  await showNextDueCard(lab, 0)
}

/** Ends the round. Grades that were already given are preserved. */
export function endRound(): void {
  studyStore.set({ round: null })
}

async function showNextDueCard(lab: string | null, done: number): Promise<void> {
  const due = dueNow(lab)
  const card = due[0] ?? null
  studyStore.set({ round: { card, lab, done, left: due.length } })
  if (card) await showCard(card)
}

/** Opens a card in its lab, so that the lab's system appears next to it. */
export async function showCard(card: Pick<StudyCard, 'lab' | 'question'>): Promise<void> {
  studyStore.set({ shown: cardKey(card) })
  if (labStore.get().id !== card.lab) await openLab({ lab: card.lab })
  showNotePart('cards')
}

/** Saves a grade and advances the round, if one is in progress. */
export async function grade({ lab, question }: StudyCard, rating: Grade): Promise<void> {
  const review = { lab, question, grade: rating, at: new Date().toISOString() }
  const { round, reviews } = studyStore.get()
  studyStore.set({ reviews: [...reviews, review] })
  client()
    .addReview(review)
    .catch((error) => showError(error, 'cards'))
  if (round !== null) await showNextDueCard(round.lab, round.done + 1)
}

/** Undoes the last grade and shows its card again. */
export async function undoGrade(): Promise<void> {
  const { review } = await client().undoReview()
  if (review === null) return
  const { cards, round, reviews } = studyStore.get()
  studyStore.set({ reviews: reviews.slice(0, -1) })
  const card = cards?.find((candidate) => cardKey(candidate) === cardKey(review))
  if (!card) return
  if (round !== null) {
    const left = dueNow(round.lab).length
    studyStore.set({ round: { ...round, card, done: Math.max(0, round.done - 1), left } })
  }
  await showCard(card)
}
