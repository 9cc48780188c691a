/** Lists the questions that the learner got wrong and the cards that they forgot. */

import { formatCardQuestion } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import type { StudyCard } from '../../../app/contract/study.ts'
import { selectMissedCards } from '../../../app/progress/study/spaced-repetition.ts'
import { useStore } from '../../create-store.ts'
import { flashcardStore } from './flashcard-store.ts'
import { studyResultsStore } from './study-results.ts'
import { type Subject, useSubjects } from './subjects.ts'

export type MissedQuestion = { readonly text: string } & (
  | { readonly kind: 'prediction'; readonly correct: string }
  | { readonly kind: 'worksheet'; readonly id: string }
  | { readonly kind: 'card'; readonly card: StudyCard }
)

export type MissedSubject = Subject & { readonly missed: readonly MissedQuestion[] }

/** The subject with the most missed questions comes first. */
export function useMissedSubjects(): readonly MissedSubject[] {
  const { subjects } = useSubjects()
  const { cards, reviews } = useStore(flashcardStore, (state) => state)
  const predictions = useStore(studyResultsStore, (state) => state.missed)
  const forgotten = selectMissedCards(cards ?? [], reviews, 0)
  const listMissed = ({ id, guide }: Subject): MissedQuestion[] => [
    ...predictions
      .filter(({ lab }) => lab === id)
      .map(({ question, correct }) => ({ kind: 'prediction' as const, text: question, correct })),
    ...(guide?.missed ?? []).map((question) => ({ kind: 'worksheet' as const, ...question })),
    ...forgotten
      .filter(({ lab }) => lab === id)
      .map((card) => ({
        kind: 'card' as const,
        card,
        // Most pages only count the cards, so the Markdown is parsed on demand.
        get text(): string {
          return formatCardQuestion(card)
        },
      })),
  ]
  return subjects
    .map((subject) => ({ ...subject, missed: listMissed(subject) }))
    .filter(({ missed }) => missed.length > 0)
    .sort((a, b) => b.missed.length - a.missed.length)
}

/** Returns null once the list of missed subjects is complete. */
export function useMissedSubjectsLoading(): { problem: string | null } | null {
  const hasCards = useStore(flashcardStore, ({ cards }) => cards !== null)
  const cardsProblem = useStore(flashcardStore, (state) => state.problem)
  const { isLoaded, problem } = useStore(studyResultsStore, (state) => state)
  if (!hasCards) return { problem: cardsProblem }
  return isLoaded ? null : { problem }
}
