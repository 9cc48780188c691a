/** Cards on the reader's way: what is due, the round under way, and what they said. */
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
import { client, tell, tellFailure } from '../store/client.ts'
import { catalogueStore, labStore, openLab } from '../store/lab.ts'
import { preferencesStore } from '../store/preferences.ts'

/** Where in a round one is. */
export interface Round {
  /** Null: all were answered. */
  readonly card: StudyCard | null
  /** Whose cards are asked; null for those of all labs. */
  readonly lab: string | null
  /** How many were answered in this round. */
  readonly done: number
  /** And how many are left, this one included. */
  readonly left: number
}

/** Null cards: not read yet. */
export const studyStore = createStore<{
  cards: readonly StudyCard[] | null
  reviews: readonly Review[]
  round: Round | null
  /** Key of the card that a lab's list shows, outside of a round. */
  shown: string | null
  /** A card that is being made. */
  draft: StudyCard | null
}>({ cards: null, reviews: [], round: null, shown: null, draft: null })

/** Reads cards and reviews; what is there already stays until then. */
export async function loadStudy(): Promise<void> {
  try {
    studyStore.set(await client().study())
  } catch (error) {
    tellFailure(error, 'cards')
  }
}

/** Cards to ask now, of the labs that the reader has begun, or of one lab. */
export function dueNow(lab: string | null = null): readonly StudyCard[] {
  const { cards, reviews } = studyStore.get()
  const labs = catalogueStore.get().catalogue?.labs ?? []
  const begun = new Set(labs.flatMap(({ id, progress }) => (progress === 'new' ? [] : [id])))
  const known = (cards ?? []).filter(
    (card) => begun.has(card.lab) && card.lab === (lab ?? card.lab),
  )
  return dueCards(known, reviews, { nowMs: Date.now(), most: preferencesStore.get().cardsADay })
}

/** What each grade would mean for a card. */
export function nextFor(card: StudyCard): Record<Grade, number> {
  return intervals(memories(studyStore.get().reviews).get(cardKey(card)), Date.now())
}

/** Asks the first of the cards that are due, of all labs or of one. */
export async function startRound(lab: string | null = null): Promise<void> {
  if (studyStore.get().cards === null) await loadStudy()
  if (dueNow(lab).length === 0) {
    tell(t('study.noCardIsDue'), { topic: 'cards' })
    return
  }
  // Who wants to be asked gives the stage to the cards.
  followingStore.set({ isLeading: true })
  await ask(lab, 0)
}

/** Leaves the round; what was said stays. */
export function endRound(): void {
  studyStore.set({ round: null })
}

async function ask(lab: string | null, done: number): Promise<void> {
  const due = dueNow(lab)
  const card = due[0] ?? null
  studyStore.set({ round: { card, lab, done, left: due.length } })
  if (card) await showCard(card)
}

/** A card stands in its lab, with that lab's system beside it. */
export async function showCard(card: Pick<StudyCard, 'lab' | 'question'>): Promise<void> {
  studyStore.set({ shown: cardKey(card) })
  if (labStore.get().id !== card.lab) await openLab({ lab: card.lab })
  showNotePart('cards')
}

/** Keeps what the reader said to a card, and goes on if it was the round's. */
export async function grade({ lab, question }: StudyCard, said: Grade): Promise<void> {
  const review = { lab, question, grade: said, at: new Date().toISOString() }
  const { round, reviews } = studyStore.get()
  studyStore.set({ reviews: [...reviews, review] })
  client()
    .addReview(review)
    .catch((error) => tellFailure(error, 'cards'))
  if (round !== null) await ask(round.lab, round.done + 1)
}

/** Takes the last grade back, and asks its card again. */
export async function undoGrade(): Promise<void> {
  const { review } = await client().undoReview()
  if (review === null) return
  const { cards, round, reviews } = studyStore.get()
  studyStore.set({ reviews: reviews.slice(0, -1) })
  const card = cards?.find((one) => cardKey(one) === cardKey(review))
  if (!card) return
  if (round !== null) {
    const left = dueNow(round.lab).length
    studyStore.set({ round: { ...round, card, done: Math.max(0, round.done - 1), left } })
  }
  await showCard(card)
}
