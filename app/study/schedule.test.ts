import { expect, test } from 'vitest'
import { dueCards, type Grade, intervals, intervalText, memories, type Review } from './schedule.ts'

const noon = new Date(2026, 4, 4, 12).getTime()
const day = 86_400_000
const card = (question: string, lab = 'retry') => ({ lab, question })
const said = (question: string, grade: Grade, atMs: number): Review => ({
  ...card(question),
  grade,
  at: new Date(atMs).toISOString(),
})
const ask = (cards: ReturnType<typeof card>[], reviews: Review[], nowMs = noon, most = 20) =>
  dueCards(cards, reviews, { nowMs, most }).map(({ question }) => question)

test('study: what is forgotten comes again at once, what is easy in days', () => {
  const next = intervals(undefined, noon)
  expect(next[1]).toBeLessThan(10 * 60_000)
  expect(next[1]).toBeLessThan(next[2])
  expect(next[2]).toBeLessThan(next[3])
  expect(next[4]).toBeGreaterThan(5 * day)
})

test('study: a question that came to link to an instant is the card it was', () => {
  const old = [said('What when it dies?', 4, noon - day)]
  const linked = card('What when [it dies](@crash/naive/crash:shop "tables")?')
  expect(ask([linked], old)).toEqual([])
  expect(ask([card('What when it sleeps?')], old)).toHaveLength(1)
})

test('study: each good answer makes the way to the next longer', () => {
  const reviews: Review[] = []
  const ways: number[] = []
  let now = noon
  for (let i = 0; i < 5; i++) {
    reviews.push(said('a', 3, now))
    const due = memories(reviews).get('retry a')!.due.getTime()
    ways.push(due - now)
    now = due
  }
  expect(ways).toEqual([...ways].sort((a, b) => a - b))
  expect(ways.at(-1)).toBeGreaterThan(30 * day)
})

test('study: due ones first, the longest due before others, then new ones', () => {
  const cards = ['new', 'late', 'later', 'known'].map((question) => card(question))
  const reviews = [
    said('late', 4, noon - 40 * day),
    said('later', 4, noon - 60 * day),
    said('known', 4, noon - day),
  ]
  expect(ask(cards, reviews)).toEqual(['later', 'late', 'new'])
  expect(ask(cards, reviews, noon, 1)).toEqual(['later'])
})

test('study: a day has its limit, and its end is not at midnight', () => {
  const cards = ['a', 'b', 'c', 'd'].map((question) => card(question))
  const reviews = [said('a', 4, noon), said('b', 1, noon + 1_000)]
  // What was forgotten comes again however many there were.
  expect(ask(cards, reviews, noon + 3_600_000, 2)).toEqual(['b'])
  const lateNight = new Date(2026, 4, 5, 2).getTime()
  expect(ask(cards, reviews, lateNight, 2)).toEqual(['b'])
  const morning = new Date(2026, 4, 5, 8).getTime()
  expect(ask(cards, reviews, morning, 2)).toEqual(['b', 'c'])
})

test('study: an interval in words', () => {
  expect(
    [60_000, 600_000, 2 * 3_600_000, day, 8 * day, 61 * day, 800 * day].map(intervalText),
  ).toEqual(['1 min', '10 min', '2 h', '1 day', '8 days', '2 months', '2 years'])
})

test.each([
  ['one minute later, across midnight UTC', Date.UTC(2026, 4, 4, 23, 59, 30), 60_000],
  ['tomorrow', noon, day],
  ['ten years from now', noon, 3_650 * day],
])('study: a review dated %s does not break the schedule', (_, nowMs, aheadMs) => {
  const reviews = [said('a', 4, nowMs + aheadMs)]
  const preview = intervals(memories(reviews).get('retry a'), nowMs)
  expect(preview[1]).toBeGreaterThan(0)
  expect(preview[1]).toBeLessThan(3_600_000)

  reviews.push(said('a', 1, nowMs))
  expect(ask([card('a')], reviews, nowMs)).toEqual([])
  expect(ask([card('a')], reviews, nowMs + preview[1])).toEqual(['a'])
})

test('study: reviews dated on a later day do not use up the daily limit', () => {
  const reviews = [said('a', 3, noon + 30 * day)]
  expect(ask([card('a'), card('b')], reviews, noon, 1)).toEqual(['b'])
})
