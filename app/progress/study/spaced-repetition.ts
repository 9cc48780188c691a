/** Schedules card reviews by applying the FSRS algorithm to the review history. */
import { createEmptyCard, fsrs, type Card as Memory, type Grade as Rating, State } from 'ts-fsrs'

/** The grades are forgotten, hard, good, and easy. */
export type ReviewGrade = 1 | 2 | 3 | 4

export interface FlashcardReview {
  readonly lab: string
  readonly question: string
  /** The card's stable ID, if it had one. */
  readonly id?: string
  readonly grade: ReviewGrade
  /** An ISO timestamp. */
  readonly at: string
}

// Fuzzing is disabled so that the same reviews always produce the same schedule.
/** This scheduler uses FSRS-6. Another model would move the due dates of stored reviews. */
const scheduler = fsrs({ enable_fuzz: false })
const dayMs = 86_400_000

/** Removes links from a question, so that adding a link does not change the card's identity. */
export const stripQuestionLinks = (question: string) =>
  question.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')

type CardName = Pick<FlashcardReview, 'lab' | 'question'>
const formatCardKey = ({ lab, question }: CardName): string =>
  `${lab} ${stripQuestionLinks(question)}`
const cardKeys = new WeakMap<object, string>()

/** Returns a key that is unique across all labs. */
export function getStudyCardKey(card: CardName): string {
  const key = cardKeys.get(card) ?? formatCardKey(card)
  cardKeys.set(card, key)
  return key
}

/** A card's memory without its schedule, which later reviews do not depend on. */
type Strength = Omit<Memory, 'due' | 'scheduled_days' | 'last_review'>

/** The next state and learning step depend only on the current ones and the grade. */
const nextStages = new Map<string, Pick<Memory, 'state' | 'learning_steps'>>()

/** What is known about a card after one of its reviews. */
class CardHistory {
  readonly previous: CardHistory | undefined
  readonly review: FlashcardReview
  readonly key: string
  readonly atMs: number
  /** Only the first answer of a later day is recall, because a repetition follows the answer. */
  readonly isRecalled: boolean
  readonly #dayStartMs: number
  /** The study days since the previous review. */
  readonly #days: number
  readonly #strength: Strength
  #memory: Memory | undefined

  constructor(previous: CardHistory | undefined, review: FlashcardReview, key: string) {
    this.previous = previous
    this.review = review
    this.key = key
    this.atMs = Date.parse(review.at)
    this.#dayStartMs = getStudyDayStart(this.atMs)
    const elapsedMs = previous ? this.#dayStartMs - previous.#dayStartMs : 0
    this.#days = Math.max(0, Math.round(elapsedMs / dayMs))
    this.isRecalled = review.grade > 1 && (this.#days > 0 || previous?.isRecalled === true)
    this.#strength = this.#computeStrength(previous ? previous.#strength : null)
  }

  /** Scheduling takes ten times as long as the strength, and only a last review needs it. */
  get memory(): Memory {
    if (this.#memory !== undefined) return this.#memory
    const { previous, review } = this
    const at = new Date(this.atMs)
    const before = previous && { ...createEmptyCard(at), ...previous.#strength, last_review: at }
    this.#memory = applyReview(before, at, review.grade, this.#days)
    return this.#memory
  }

  #computeStrength(before: Strength | null): Strength {
    const { grade } = this.review
    const transition = `${before?.state} ${before?.learning_steps} ${grade}`
    if (!nextStages.has(transition)) nextStages.set(transition, this.memory)
    const { state, learning_steps } = nextStages.get(transition)!
    const { stability, difficulty } = scheduler.model.step({
      memoryState: before,
      elapsedDays: this.#days,
      rating: grade,
    })
    const reps = (before?.reps ?? 0) + 1
    const lapses = (before?.lapses ?? 0) + Number(before?.state === State.Review && grade === 1)
    return { stability, difficulty, state, learning_steps, reps, lapses }
  }
}
type CardHistories = ReadonlyMap<string, CardHistory>

// Every page derives several values from the reviews, so each review is replayed only once.
const historiesByList = new WeakMap<object, { length: number; histories: CardHistories }>()
/** The history after each review of the latest list, with which the next list usually begins. */
const latestSteps: CardHistory[] = []

function extendHistory(
  histories: CardHistories,
  review: FlashcardReview,
  index: number,
): CardHistory {
  const known = latestSteps[index]?.review === review ? latestSteps[index] : undefined
  const key = known?.key ?? formatCardKey(review)
  const previous = histories.get(key)
  if (known !== undefined && known.previous === previous) return known
  latestSteps[index] = new CardHistory(previous, review, key)
  return latestSteps[index]
}

/** Replays the reviews, and yields now and then, so that a window can stay responsive. */
export function* replayReviews(reviews: readonly FlashcardReview[]): Generator<undefined> {
  if (historiesByList.get(reviews)?.length === reviews.length) return
  const histories = new Map<string, CardHistory>()
  for (let index = 0; index < reviews.length; index++) {
    const history = extendHistory(histories, reviews[index]!, index)
    histories.delete(history.key)
    histories.set(history.key, history)
    if (index % 500 === 499) yield
  }
  let scheduled = 0
  for (const history of histories.values()) {
    void history.memory
    if (++scheduled % 100 === 0) yield
  }
  historiesByList.set(reviews, { length: reviews.length, histories })
}

/** Returns the latest state of each reviewed card by its key, in the order of the last reviews. */
export function getCardHistories(reviews: readonly FlashcardReview[]): CardHistories {
  Array.from(replayReviews(reviews))
  return historiesByList.get(reviews)!.histories
}

/**
 * A wrong clock or an import can date the previous review after this one, and FSRS rejects a
 * negative elapsed time. Such a review counts as if no time had passed. The card is scheduled from
 * `at`, so that one date far in the future does not hide the card until then.
 */
function applyReview(
  memory: Memory | undefined,
  at: Date,
  grade: ReviewGrade,
  days = Math.max(0, countStudyDays((memory?.last_review ?? at).getTime(), at.getTime())),
): Memory {
  const card = memory ?? createEmptyCard(at)
  // The library counts the elapsed days by UTC date, so it gets whole study days.
  const previous = card.last_review && { last_review: new Date(at.getTime() - days * dayMs) }
  const next = scheduler.next({ ...card, ...previous }, at, grade as Rating).card
  // FSRS repeats a new card within minutes even after "Good", which would refill a finished review.
  if (grade < 3 || next.scheduled_days > 0) return next
  return { ...next, scheduled_days: 1, due: new Date(at.getTime() + dayMs) }
}

/** Returns the time from `nowMs` until the next review for each grade, in milliseconds. */
export function computeReviewIntervals(
  memory: Memory | undefined,
  nowMs: number,
  interviewDate: string | null = null,
): Record<ReviewGrade, number> {
  const maxMs = getMaxIntervalDays(nowMs, interviewDate) * dayMs
  const after = (grade: ReviewGrade) =>
    Math.min(maxMs, applyReview(memory, new Date(nowMs), grade).due.getTime() - nowMs)
  return { 1: after(1), 2: after(2), 3: after(3), 4: after(4) }
}

/** Returns the start of the user's study day. */
function getStudyDayStart(nowMs: number): number {
  const day = new Date(nowMs)
  // A study day starts at 4:00 local time.
  if (day.getHours() < 4) day.setDate(day.getDate() - 1)
  return day.setHours(4, 0, 0, 0)
}

/** The result is rounded, because a day with a daylight saving change has 23 or 25 hours. */
const countStudyDays = (fromMs: number, toMs: number): number =>
  Math.round((getStudyDayStart(toMs) - getStudyDayStart(fromMs)) / dayMs)

/** Returns the last moment of the user's study day. */
export const getStudyDayEnd = (nowMs: number): number =>
  getStudyDayStart(getStudyDayStart(nowMs) + 1.5 * dayMs) - 1

/** Counts the study days until a local date such as `2026-05-04`, or returns null without one. */
export function countDaysUntil(date: string | null, nowMs: number): number | null {
  const days = countStudyDays(nowMs, Date.parse(`${date}T12:00`))
  return date === null || Number.isNaN(days) ? null : days
}

/** A card returns no later than the day before an interview. */
function getMaxIntervalDays(reviewedMs: number, interviewDate: string | null): number {
  const days = countDaysUntil(interviewDate, reviewedMs) ?? 0
  return days > 1 ? days - 1 : Number.POSITIVE_INFINITY
}

/** A card with an interval of whole days is due from the start of its day. */
function isDue(memory: Memory, nowMs: number, interviewDate: string | null): boolean {
  const { due, scheduled_days: days, last_review: last } = memory
  if (days === 0 || !last) return due.getTime() <= nowMs
  const maxDays = getMaxIntervalDays(last.getTime(), interviewDate)
  return countStudyDays(last.getTime(), nowMs) >= Math.min(days, maxDays)
}

/** Returns the IDs of the subjects all of whose reviewed cards were recalled on a later day. */
export function findRememberedSubjects(reviews: readonly FlashcardReview[]): ReadonlySet<string> {
  const cards = [...getCardHistories(reviews).values()]
  const subjects = new Set(cards.map(({ review }) => review.lab))
  for (const { review, isRecalled } of cards) if (!isRecalled) subjects.delete(review.lab)
  return subjects
}

/** Returns the keys of the cards that were reviewed on the day of `nowMs`. */
export function findCardsReviewedToday(
  reviews: readonly FlashcardReview[],
  nowMs: number,
): ReadonlySet<string> {
  const [startMs, endMs] = [getStudyDayStart(nowMs), getStudyDayEnd(nowMs)]
  const keys = new Set<string>()
  for (const last of getCardHistories(reviews).values()) {
    // A wrong clock can have dated the last review in the future.
    let history: CardHistory | undefined = last
    while (history !== undefined && history.atMs > endMs) history = history.previous
    if (history !== undefined && history.atMs >= startMs) keys.add(last.key)
  }
  return keys
}

/**
 * Returns the cards to review now, with the most overdue first and new cards last, up to a daily
 * total of `limit`. A card that repeats within the day counts once. Before an interview, the total
 * rises as far as necessary to reach every card.
 */
export function selectDueCards<Card extends { lab: string; question: string }>(
  cards: readonly Card[],
  reviews: readonly FlashcardReview[],
  options: { nowMs: number; limit: number; interviewDate?: string | null },
): readonly Card[] {
  const { nowMs, limit, interviewDate = null } = options
  const daysLeft = countDaysUntil(interviewDate, nowMs) ?? 0
  const deadline = daysLeft > 0 ? interviewDate : null
  const states = getCardHistories(reviews)
  const reviewedToday = findCardsReviewedToday(reviews, nowMs)
  const due = cards
    .flatMap((card) => {
      const memory = states.get(getStudyCardKey(card))?.memory
      return memory && isDue(memory, nowMs, deadline) ? [{ card, dueMs: memory.due.getTime() }] : []
    })
    .sort((a, b) => a.dueMs - b.dueMs)
    .map(({ card }) => card)
  const repeats = due.filter((card) => reviewedToday.has(getStudyCardKey(card)))
  const overdue = due.filter((card) => !reviewedToday.has(getStudyCardKey(card)))
  const newCards = cards.filter((card) => !states.has(getStudyCardKey(card)))
  const waiting = [...overdue, ...newCards]
  const share = deadline && limit > 0 ? (waiting.length + reviewedToday.size) / daysLeft : 0
  const total = Math.max(limit, Math.ceil(share))
  return [...repeats, ...waiting.slice(0, Math.max(0, total - reviewedToday.size))]
}

/** Returns the cards whose last grade since a time is "Again", in the order of those grades. */
export function selectMissedCards<Card extends { lab: string; question: string }>(
  cards: readonly Card[],
  reviews: readonly FlashcardReview[],
  sinceMs: number,
): readonly Card[] {
  const missed = [...getCardHistories(reviews).values()].filter(
    ({ review, atMs }) => review.grade === 1 && atMs >= sinceMs,
  )
  const cardsByKey = new Map(cards.map((card) => [getStudyCardKey(card), card]))
  return missed.flatMap(({ key }) => cardsByKey.get(key) ?? [])
}

/** Formats an interval such as `10 min` or `3 days`. */
export function formatReviewInterval(ms: number): string {
  const units = [
    [365 * dayMs, 'year'],
    [30 * dayMs, 'month'],
    [dayMs, 'day'],
    [3_600_000, 'h'],
    [60_000, 'min'],
  ] as const
  const [length, unit] = units.find(([unitMs]) => ms >= unitMs * 0.95) ?? units[4]
  const count = Math.max(1, Math.round(ms / length))
  return `${count} ${unit}${count > 1 && unit !== 'h' && unit !== 'min' ? 's' : ''}`
}

/** The question is not compared, because it can be reworded after the review. */
export const isSameReview = (a: FlashcardReview, b: FlashcardReview): boolean =>
  a.at === b.at && a.lab === b.lab && a.grade === b.grade
