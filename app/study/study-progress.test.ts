import { expect, test } from 'vitest'
import type { LabSummary } from '../contract/api.ts'
import type { StudyCard } from '../contract/study.ts'
import type { FlashcardReview } from './spaced-repetition.ts'
import {
  estimateWholeLabMinutes,
  findNextStep,
  findWorkedThroughLabs,
  selectScheduledCards,
  summarizeProgress,
} from './study-progress.ts'

const description = { exercises: [{ id: 'one' }, { id: 'two' }] }
const createLab = (id: string, progress: string, ...solved: string[]) =>
  ({ id, progress, solved, lessonWords: 1_400, description }) as unknown as LabSummary
const labs = [
  createLab('skimmed', 'run'),
  createLab('solved', 'run', 'one'),
  createLab('marked', 'opened'),
  createLab('unseen', 'new'),
  createLab('passed', 'passed'),
]
const marks = { marked: true, skimmed: false, deleted: true }
const workedThrough = findWorkedThroughLabs(labs, marks)

test('counts a mark or a solved exercise, but not a run', () => {
  expect([...workedThrough]).toEqual(['solved', 'marked', 'passed'])
})

test('schedules the cards of labs that are worked through, reviewed cards, and custom cards', () => {
  const cards = [
    { lab: 'skimmed', question: 'new' },
    { lab: 'skimmed', question: '[reviewed](@end)' },
    { lab: 'skimmed', question: 'custom', run: {} },
    { lab: 'solved', question: 'solved' },
    { lab: 'marked', question: 'marked' },
    { lab: 'deleted', question: 'orphaned', run: {} },
  ] as StudyCard[]
  const review = { lab: 'skimmed', question: 'reviewed', grade: 3, at: '2026-01-01' } as const
  const scheduled = selectScheduledCards(cards, [review], labs, marks)
  expect(scheduled.map(({ question }) => question).join()).toBe(
    '[reviewed](@end),custom,solved,marked',
  )
})

test('schedules a new card only after its section has been read', () => {
  const cards = [
    { lab: 'skimmed', question: 'core' },
    { lab: 'skimmed', question: 'deeper', section: 'leases' },
  ] as StudyCard[]
  const select = (read: Record<string, boolean>, reviews: FlashcardReview[] = []) =>
    selectScheduledCards(cards, reviews, labs, read).map(({ question }) => question)
  expect(select({ skimmed: true })).toEqual(['core'])
  expect(select({ 'skimmed/summary': true })).toEqual(['core'])
  expect(select({ 'skimmed/leases': true })).toEqual(['deeper'])
  expect(select({}, [{ ...cards[1]!, grade: 3, at: '2026-01-01' }])).toEqual(['deeper'])
})

test('estimates a whole lab', () => {
  const short = { ...labs[0]!, lessonWords: 3, description: null }
  expect([labs[0]!, short].map(estimateWholeLabMinutes)).toEqual([45, 5])
})

const steps = [
  { id: 'solved', minutes: 15 },
  { id: 'design', minutes: 20, stages: { count: 1, passed: 1 } },
  { id: 'skimmed', minutes: 15 },
  { id: 'marked', minutes: 15 },
  { id: 'design', minutes: 90, stages: { count: 3, passed: 1 } },
]

test('counts the labs and stages that are complete, and the time that remains', () => {
  expect(summarizeProgress(steps, workedThrough)).toEqual({
    labs: 3,
    doneLabs: 2,
    stages: 4,
    passedStages: 2,
    remainingMinutes: expect.closeTo(15 + 60),
  })
})

test('continues after the current lab, and then with skipped steps', () => {
  const findNext = (current?: string) => findNextStep(steps, workedThrough, current)
  expect([undefined, 'elsewhere', 'marked'].map(findNext)).toEqual([steps[2], steps[2], steps[4]])
  expect(findNextStep(steps.slice(0, 4), workedThrough, 'marked')).toBe(steps[2])
  expect(findNextStep(steps.slice(0, 4), workedThrough, 'skimmed')).toBeUndefined()
})
