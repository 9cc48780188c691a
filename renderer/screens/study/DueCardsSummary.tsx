import type { ReactNode } from 'react'
import {
  findCardsReviewedToday,
  getStudyDayEnd,
} from '../../../app/progress/study/spaced-repetition.ts'
import { formatShortcut } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { LoadingText } from '../../base/controls/LoadingState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { flashcardStore, getCardsDueNow, startReviewRound } from './flashcard-store.ts'
import { useDueCards } from './use-due-cards.ts'

const minutesPerCard = 0.5

function describeEmptyDeck(): string {
  const count = getCardsDueNow(null, getStudyDayEnd(Date.now())).length
  if (count > 0) return t('study.cardsLaterToday', { count })
  const answered = findCardsReviewedToday(flashcardStore.get().reviews, Date.now()).size
  return answered > 0 ? t('study.noMoreCardsToday') : t('study.noCardsToday')
}

/** Shows how many cards are due, and starts their review. */
export function DueCardsSummary(props: { children: ReactNode }) {
  const count = useDueCards().length
  const { cards, problem } = flashcardStore.get()
  if (cards === null)
    return (
      <section className="due">
        <LoadingText problem={problem} />
      </section>
    )
  const title = count > 0 ? t('study.cardsAreDue', { count }) : describeEmptyDeck()
  return (
    <section className="due" aria-label={title}>
      <div className="row">
        <svg width="56" height="54" fill="var(--paper)" aria-hidden="true">
          <rect x="10" y="1" width="36" height="40" rx="5" stroke="var(--subject-mid)" />
          <rect x="5" y="6" width="46" height="40" rx="5" stroke="var(--subject-mid)" />
          <rect
            x="0.5"
            y="11"
            width="55"
            height="42"
            rx="5"
            fill="var(--subject-bg)"
            stroke="var(--subject)"
          />
          <text x="28" y="41">
            {count}
          </text>
        </svg>
        <p className="grow">
          <b>{count > 0 ? t('study.areDue', { count }) : title}</b>
          {count > 0 && (
            <small>{t('study.aboutMinutes', { minutes: Math.ceil(count * minutesPerCard) })}</small>
          )}
        </p>
        {count > 0 && (
          <Button
            weight="primary"
            tooltip={title}
            keys={formatShortcut('cards')}
            onClick={() => void startReviewRound()}
          >
            {t('study.reviewCards')}
          </Button>
        )}
      </div>
      {props.children}
    </section>
  )
}
