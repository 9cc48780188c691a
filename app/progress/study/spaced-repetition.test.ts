import { type Card, createEmptyCard, fsrs } from 'ts-fsrs'
import { expect, onTestFinished, test, vi } from 'vitest'
import {
  computeReviewIntervals,
  type FlashcardReview,
  findRememberedSubjects,
  formatReviewInterval,
  getCardHistories,
  type ReviewGrade,
  selectDueCards,
  selectMissedCards,
} from './spaced-repetition.ts'

const noon = new Date(2026, 4, 4, 12).getTime()
const day = 86_400_000
const card = (question: string, lab = 'retry') => ({ lab, question })
const createReview = (question: string, grade: ReviewGrade, atMs: number): FlashcardReview => ({
  ...card(question),
  grade,
  at: new Date(atMs).toISOString(),
})
const listDue = (
  cards: ReturnType<typeof card>[],
  reviews: FlashcardReview[],
  nowMs = noon,
  limit = 20,
) => selectDueCards(cards, reviews, { nowMs, limit }).map(({ question }) => question)

test('schedules a forgotten card within minutes and an easy card after days', () => {
  const next = computeReviewIntervals(undefined, noon)
  expect(next[1]).toBeLessThan(10 * 60_000)
  expect(next[1]).toBeLessThan(next[2])
  expect(next[2]).toBeLessThan(next[3])
  expect(next[4]).toBeGreaterThan(5 * day)
})

test("keeps a card's history when a link is added to its question", () => {
  const old = [createReview('What when it dies?', 4, noon - day)]
  const linked = card('What when [it dies](@crash/naive/crash:shop "tables")?')
  expect(listDue([linked], old)).toEqual([])
  expect(listDue([card('What when it sleeps?')], old)).toHaveLength(1)
})

test('increases the interval after each good review', () => {
  const reviews: FlashcardReview[] = []
  const intervalsMs: number[] = []
  let now = noon
  for (let i = 0; i < 5; i++) {
    reviews.push(createReview('a', 3, now))
    const due = getCardHistories(reviews).get('retry a')!.memory.due.getTime()
    intervalsMs.push(due - now)
    now = due
  }
  expect(intervalsMs).toEqual([...intervalsMs].sort((a, b) => a - b))
  expect(intervalsMs.at(-1)).toBeGreaterThan(30 * day)
})

test('lists the most overdue cards first and new cards last', () => {
  const cards = ['new', 'late', 'later', 'known'].map((question) => card(question))
  const reviews = [
    createReview('late', 4, noon - 40 * day),
    createReview('later', 4, noon - 60 * day),
    createReview('known', 4, noon - day),
  ]
  expect(listDue(cards, reviews)).toEqual(['later', 'late', 'new'])
  expect(listDue(cards, reviews, noon, 1)).toEqual(['later'])
})

test('applies a daily limit that does not reset at midnight', () => {
  const cards = ['a', 'b', 'c', 'd'].map((question) => card(question))
  const reviews = [createReview('a', 4, noon), createReview('b', 1, noon + 1_000)]
  // A forgotten card is repeated regardless of the daily limit.
  expect(listDue(cards, reviews, noon + 3_600_000, 2)).toEqual(['b'])
  const lateNight = new Date(2026, 4, 5, 2).getTime()
  expect(listDue(cards, reviews, lateNight, 2)).toEqual(['b'])
  const morning = new Date(2026, 4, 5, 8).getTime()
  expect(listDue(cards, reviews, morning, 2)).toEqual(['b', 'c'])
})

function setTimeZone(zone: string) {
  vi.stubEnv('TZ', zone)
  onTestFinished(() => void vi.unstubAllEnvs())
}

test.each(['America/Los_Angeles', 'Europe/Berlin'])('counts the study days of %s', (zone) => {
  setTimeZone(zone)
  const getGoodDays = (first: string, second: string) => {
    const states = getCardHistories([createReview('a', 3, Date.parse(`2026-06-${first}`))])
    return (
      computeReviewIntervals(states.get('retry a')?.memory, Date.parse(`2026-06-${second}`))[3] /
      day
    )
  }
  expect(getGoodDays('01T16:55', '01T17:06')).toBe(2)
  expect(getGoodDays('01T20:00', '02T09:00')).toBe(7)
})

test('releases a card at the start of the day on which it is due', () => {
  const reviews = ['21:00', '21:11'].map((at) =>
    createReview('a', 3, Date.parse(`2026-06-01T${at}`)),
  )
  expect(listDue([card('a')], reviews, Date.parse('2026-06-03T03:00'))).toEqual([])
  expect(listDue([card('a')], reviews, Date.parse('2026-06-03T05:00'))).toEqual(['a'])
})

test('keeps the daily limit in the night after the clocks go forward', () => {
  setTimeZone('Europe/Berlin')
  const reviews = [createReview('a', 4, Date.parse('2026-03-29T12:00'))]
  expect(listDue([card('b')], reviews, Date.parse('2026-03-30T00:30'), 1)).toEqual([])
})

test('formats an interval', () => {
  expect(
    [60_000, 600_000, 2 * 3_600_000, day, 8 * day, 61 * day, 800 * day].map(formatReviewInterval),
  ).toEqual(['1 min', '10 min', '2 h', '1 day', '8 days', '2 months', '2 years'])
})

test.each([
  ['one minute later, across midnight UTC', Date.UTC(2026, 4, 4, 23, 59, 30), 60_000],
  ['tomorrow', noon, day],
  ['ten years from now', noon, 3_650 * day],
])('schedules correctly after a review dated %s', (_, nowMs, aheadMs) => {
  const reviews = [createReview('a', 4, nowMs + aheadMs)]
  const preview = computeReviewIntervals(getCardHistories(reviews).get('retry a')?.memory, nowMs)
  expect(preview[1]).toBeGreaterThan(0)
  expect(preview[1]).toBeLessThan(3_600_000)

  reviews.push(createReview('a', 1, nowMs))
  expect(listDue([card('a')], reviews, nowMs)).toEqual([])
  expect(listDue([card('a')], reviews, nowMs + preview[1])).toEqual(['a'])
})

test('does not count future reviews toward the daily limit', () => {
  const reviews = [createReview('a', 3, noon + 30 * day)]
  expect(listDue([card('a'), card('b')], reviews, noon, 1)).toEqual(['b'])
})

test('a missed card repeats after the other missed cards until it is recalled', () => {
  const cards = ['old', 'a', 'b', 'c'].map((question) => card(question))
  const reviews = [
    createReview('old', 1, noon - day),
    ...['a', 'b', 'c', 'a'].map((question) => createReview(question, 1, noon)),
    createReview('b', 3, noon),
  ]
  expect(selectMissedCards(cards, reviews, noon)).toEqual([card('c'), card('a')])
})

test('every card returns before an interview, and keeps its own schedule afterward', () => {
  const interviewDate = '2026-05-09'
  const cards = [card('a'), card('b'), card('c')]
  const reviews = cards.map(({ question }) => createReview(question, 4, noon))
  const countDue = (days: number): number =>
    selectDueCards(cards, reviews, { nowMs: noon + days * day, limit: 1, interviewDate }).length
  expect([3, 4, 6, 8].map(countDue)).toEqual([0, 3, 0, 1])
  expect(computeReviewIntervals(undefined, noon, interviewDate)[4]).toBe(4 * day)
  expect(computeReviewIntervals(undefined, noon, 'soon')[4]).toBe(8 * day)
})

test.each([
  ['one day of reviews', 'a1:3 a1:3', false],
  ['recall on a later day', 'a1:1 a2:3', true],
  ['a repetition after a miss on the later day', 'a1:3 a2:1 a2:3', false],
  ['a later miss', 'a1:3 a2:3 a3:1', false],
  ['another card that was reviewed only once', 'a1:3 a2:3 b2:3', false],
])('decides whether a subject is remembered after %s', (_, history, expected) => {
  const reviews = history.split(' ').map(([question, day, , grade]) => ({
    lab: 'retry',
    question: question!,
    grade: Number(grade) as 1 | 3,
    at: new Date(2026, 0, Number(day), 12).toISOString(),
  }))
  expect(findRememberedSubjects(reviews).has('retry')).toBe(expected)
})

test('a new card that is rated Good returns on the next day', () => {
  const reviews = [createReview('a', 3, noon)]
  expect(computeReviewIntervals(undefined, noon)[3]).toBe(day)
  expect(listDue([card('a')], reviews, noon + day / 2)).toEqual([])
  expect(listDue([card('a')], reviews, noon + day * 0.75)).toEqual(['a'])
})

test('replaying a history gives the memory that scheduling each review would', () => {
  const scheduler = fsrs({ enable_fuzz: false })
  const gapsInDays = [0, 1, 0, 9, 40]
  // The digits of the number in base 4 are the grades.
  for (let number = 0; number < 4 ** 5; number++) {
    let at = new Date('2026-04-10T12:00')
    let expected: Card = createEmptyCard(at)
    const reviews = gapsInDays.map((days, index) => {
      const grade = (((number >> (2 * index)) & 3) + 1) as 1 | 2 | 3 | 4
      at = new Date(at.getTime() + days * 86_400_000)
      expected = scheduler.next(expected, at, grade).card
      return { lab: 'retry', question: 'a', grade, at: at.toISOString() }
    })
    const { stability, difficulty, state, learning_steps, due, scheduled_days: days } = expected
    expect(getCardHistories(reviews).get('retry a')!.memory).toMatchObject({
      ...{ stability, difficulty, state, learning_steps, reps: 5, lapses: expected.lapses },
      ...(days > 0 && { due }),
    })
  }
})
