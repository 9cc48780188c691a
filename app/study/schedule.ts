/** When a card is asked again: FSRS over everything the reader has said to it. */
import { createEmptyCard, fsrs, type Card as Memory, type Grade as Rating } from 'ts-fsrs'

/** Forgotten, hard, good, easy. */
export type Grade = 1 | 2 | 3 | 4

/** What a reader said to a card, once. */
export interface Review {
  readonly lab: string
  readonly question: string
  readonly grade: Grade
  /** ISO date. */
  readonly at: string
}

/** A card with the state it is in. */
export interface Scheduled<Card> {
  readonly card: Card
  /** Null before the first review. */
  readonly dueMs: number | null
  readonly reviews: number
}

// No chance in it: the same reviews always give the same days.
const scheduler = fsrs({ enable_fuzz: false })
const dayMs = 86_400_000

/** A question without its links: a card that has come to stand at an instant is the same card. */
export const asAsked = (question: string) => question.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')

/** A card's name among those of all labs. */
export const cardKey = ({ lab, question }: { lab: string; question: string }) =>
  `${lab} ${asAsked(question)}`

/** What is known of each card that was reviewed, by its key. */
export function memories(reviews: readonly Review[]): ReadonlyMap<string, Memory> {
  const known = new Map<string, Memory>()
  for (const review of reviews) {
    const at = new Date(review.at)
    known.set(cardKey(review), applyReview(known.get(cardKey(review)), at, review.grade))
  }
  return known
}

/**
 * A wrong clock or an import can date the previous review after this one, and FSRS rejects a
 * negative elapsed time. Such a review counts as if no time had passed. The card is scheduled from
 * `at`, so that one date far in the future does not hide the card until then.
 */
function applyReview(memory: Memory | undefined, at: Date, grade: Grade): Memory {
  const card = memory ?? createEmptyCard<Memory>(at)
  const isOutOfOrder = card.last_review !== undefined && card.last_review > at
  return scheduler.next(isOutOfOrder ? { ...card, last_review: at } : card, at, grade as Rating)
    .card
}

/** How long after `nowMs` a card would be asked again for each grade, ms. */
export function intervals(memory: Memory | undefined, nowMs: number): Record<Grade, number> {
  const after = (grade: Grade) => applyReview(memory, new Date(nowMs), grade).due.getTime() - nowMs
  return { 1: after(1), 2: after(2), 3: after(3), 4: after(4) }
}

/** The first instant of the reader's day. */
export function dayOf(nowMs: number): number {
  const day = new Date(nowMs)
  // A day ends with the night.
  if (day.getHours() < 4) day.setTime(nowMs - dayMs)
  return day.setHours(4, 0, 0, 0)
}

/** Keys of the cards that were answered on the day of `nowMs`. */
export function answeredToday(reviews: readonly Review[], nowMs: number): ReadonlySet<string> {
  const today = dayOf(nowMs)
  // A day with a daylight saving change has 23 or 25 hours.
  const tomorrow = dayOf(today + 1.5 * dayMs)
  const isToday = ({ at }: Review) => Date.parse(at) >= today && Date.parse(at) < tomorrow
  return new Set(reviews.filter(isToday).map(cardKey))
}

/**
 * Cards to ask now, in order: those that are due, the longest due first, then new ones, so many
 * that the day has `most` in all. One that comes again within the day counts once.
 */
export function dueCards<Card extends { lab: string; question: string }>(
  cards: readonly Card[],
  reviews: readonly Review[],
  { nowMs, most }: { nowMs: number; most: number },
): readonly Card[] {
  const known = memories(reviews)
  const done = answeredToday(reviews, nowMs)
  const due = cards
    .flatMap((card) => {
      const memory = known.get(cardKey(card))
      return memory && memory.due.getTime() <= nowMs ? [{ card, dueMs: memory.due.getTime() }] : []
    })
    .sort((a, b) => a.dueMs - b.dueMs)
    .map(({ card }) => card)
  const again = due.filter((card) => done.has(cardKey(card)))
  const old = due.filter((card) => !done.has(cardKey(card)))
  const fresh = cards.filter((card) => !known.has(cardKey(card)))
  return [...again, ...[...old, ...fresh].slice(0, Math.max(0, most - done.size))]
}

/** `10 min`, `3 days`: how long until a card comes again. */
export function intervalText(ms: number): string {
  const units = [
    [365 * dayMs, 'year'],
    [30 * dayMs, 'month'],
    [dayMs, 'day'],
    [3_600_000, 'h'],
    [60_000, 'min'],
  ] as const
  const [length, unit] = units.find(([one]) => ms >= one * 0.95) ?? units[4]
  const count = Math.max(1, Math.round(ms / length))
  return `${count} ${unit}${count > 1 && unit !== 'h' && unit !== 'min' ? 's' : ''}`
}
