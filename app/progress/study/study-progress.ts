/** Determines which labs the learner has worked through and which cards are scheduled. */
import type { LabSummary } from '../../contract/api.ts'
import type { CourseSummary } from '../../contract/courses.ts'
import type { GuideSummary } from '../../contract/guides.ts'
import type { StudyCard } from '../../contract/study.ts'
import { type FlashcardReview, getStudyCardKey } from './spaced-repetition.ts'

/** The time for the core of a lesson and its warm-up. */
export const minutesPerLab = 15

/** The labs that the learner has marked, by ID, and the sections that the learner has read. */
export type WorkedThroughMarks = Readonly<Record<string, boolean>>

export const getSectionMarkKey = (lab: string, section: string): string => `${lab}/${section}`
/** The last section of a lesson's core. */
export const coreEndSection = 'summary'

export const hasSolvedExercise = ({ solved, progress }: LabSummary): boolean =>
  solved.length > 0 || progress === 'passed'

/**
 * Returns the IDs of the labs that are marked or have a solved exercise. Runs and predictions do
 * not count, because a lesson starts with both.
 */
export function findWorkedThroughLabs(
  labs: readonly LabSummary[],
  marks: WorkedThroughMarks,
): ReadonlySet<string> {
  const workedThrough = labs.filter((lab) => marks[lab.id] === true || hasSolvedExercise(lab))
  return new Set(workedThrough.map(({ id }) => id))
}

/**
 * Returns the cards that can become due: those whose section has been read, custom cards, and cards
 * that have been reviewed. The core of a lab that is worked through counts as read, and so does
 * what a finished chapter of a course links to. A card whose lab no longer exists cannot be shown.
 */
export function selectScheduledCards(
  cards: readonly StudyCard[],
  reviews: readonly FlashcardReview[],
  labs: readonly LabSummary[],
  marks: WorkedThroughMarks,
  guides: readonly GuideSummary[] = [],
  courses: readonly CourseSummary[] = [],
): readonly StudyCard[] {
  const existing = new Set([...labs.map(({ id }) => id), ...guides.map(({ lab }) => lab)])
  const doneGuides = guides.filter(({ isDone }) => isDone).map(({ lab }) => lab)
  const workedThrough = new Set([...findWorkedThroughLabs(labs, marks), ...doneGuides])
  const reviewed = new Set(reviews.map(getStudyCardKey))
  const inCourses = new Set(
    courses
      .flatMap(({ taught = [] }) => taught)
      .flatMap(({ subject, section = coreEndSection }) => {
        const lab = guides.find(({ id }) => id === subject)?.lab ?? subject
        return [getSectionMarkKey(lab, coreEndSection), getSectionMarkKey(lab, section)]
      }),
  )
  const isTaught = ({ lab, section }: StudyCard): boolean =>
    marks[getSectionMarkKey(lab, section ?? coreEndSection)] === true ||
    inCourses.has(getSectionMarkKey(lab, section ?? coreEndSection)) ||
    (section === undefined && workedThrough.has(lab))
  return cards.filter(
    (card) =>
      existing.has(card.lab) && (isTaught(card) || card.run || reviewed.has(getStudyCardKey(card))),
  )
}
