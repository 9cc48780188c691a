import { useEffect } from 'react'
import { findCardsReviewedToday } from '../../../app/progress/study/spaced-repetition.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { LoadingText } from '../../base/controls/LoadingState.tsx'
import { NumberField } from '../../base/controls/NumberField.tsx'
import { t } from '../../base/i18n/translate.ts'
import { updatePreferences, usePreference } from '../../base/store/preferences.ts'
import { useStore } from '../../create-store.ts'
import { MarkDialog } from '../../panes/marks/MarkDialog.tsx'
import { MarkList } from '../../panes/marks/MarkList.tsx'
import { followPassages, markStore, useMarks } from '../../panes/marks/mark-store.ts'
import { exportCardsToAnki } from './anki-export.ts'
import { DueCardsSummary } from './DueCardsSummary.tsx'
import { flashcardStore, startReviewRound } from './flashcard-store.ts'
import { MissedSubjectLink } from './MissedSubjectLink.tsx'
import { useMissedSubjects, useMissedSubjectsLoading } from './missed-subjects.ts'
import { NextStepLink } from './NextStepLink.tsx'
import { OwnCards } from './OwnCards.tsx'
import { Page } from './Page.tsx'
import { formatReviewUrlHash } from './review-url.ts'
import { useSheetPresets } from './sheet-presets.ts'
import { useSubjects } from './subjects.ts'
import { useDueCards } from './use-due-cards.ts'

/** Gathers the due cards, the subjects to revisit, and the review sheets. */
export function ReviewPage() {
  const missed = useMissedSubjects()
  const missedLoading = useMissedSubjectsLoading()
  const hasMissedNothing = !missedLoading && missed.length === 0
  const marks = useMarks()
  const marksLoading = useStore(markStore, (state) => state.loading)
  useEffect(followPassages, [])
  const presets = useSheetPresets().filter(({ labs }) => labs.length > 0)
  const hasDueCards = useDueCards().length > 0
  return (
    <Page name="review-page">
      <header className="page-heading">
        <h1>{t('pages.review')}</h1>
      </header>
      <div className="page-columns">
        <div>
          <DueCardsSummary>
            {hasDueCards ? <DueBySubject /> : <p className="dim">{t('study.dueCardsHelp')}</p>}
          </DueCardsSummary>
          <section aria-labelledby="revisit-title">
            <h2 id="revisit-title">{t('review.revisit')}</h2>
            {missed.map((subject) => (
              <MissedSubjectLink key={subject.id} subject={subject} />
            ))}
            {missedLoading && <LoadingText {...missedLoading} />}
            {hasMissedNothing && <p className="page-note">{t('review.nothingMissed')}</p>}
            {hasMissedNothing && !hasDueCards && <NextStepLink />}
          </section>
          <OwnCards />
          <section aria-labelledby="marks-title">
            <h2 id="marks-title">{t('highlights.title')}</h2>
            {marksLoading && <LoadingText {...marksLoading} />}
            {!marksLoading && marks.length === 0 && (
              <p className="page-note">{t('highlights.empty')}</p>
            )}
            <MarkList marks={marks.toReversed()} isEditable />
            <MarkDialog />
          </section>
        </div>
        <div>
          <section>
            <h2>{t('review.title')}</h2>
            <p className="page-note">{t('review.sheetHelp')}</p>
            {presets.map(({ id, title, labs }) => (
              <a key={id} className="page-link row" href={formatReviewUrlHash({ path: id })}>
                <b className="grow">{title}</b>
                <small>{t('review.subjectCount', { count: labs.length })}</small>
                <Icon name="right" size={13} />
              </a>
            ))}
          </section>
          <CardSettings />
        </div>
      </div>
    </Page>
  )
}

/** Each button starts a round with the due cards of one subject. */
function DueBySubject() {
  const due = useDueCards()
  return (
    <ul className="due-labs" aria-label={t('study.dueByLab')}>
      {useSubjects().subjects.map(({ id, title }) => {
        const count = due.filter(({ lab }) => lab === id).length
        return (
          count > 0 && (
            <li key={id}>
              <Button onClick={() => void startReviewRound(id)}>
                {title} <small className="num">{count}</small>
              </Button>
            </li>
          )
        )
      })}
    </ul>
  )
}

function CardSettings() {
  const reviews = useStore(flashcardStore, (state) => state.reviews)
  const hasInterview = usePreference('interviewDate') !== null
  return (
    <section>
      <h2>{t('study.cards')}</h2>
      <div className="page-note">
        <p className="row">
          {t('study.atMost')}
          <NumberField
            label={t('study.cardsPerDay')}
            value={usePreference('cardsADay')}
            min={0}
            max={999}
            isInteger
            width={3}
            onChange={(cardsADay) => updatePreferences({ cardsADay })}
          />
          {t('study.perDay', { answered: findCardsReviewedToday(reviews, Date.now()).size })}
        </p>
        {hasInterview && <p>{t('study.limitBeforeInterview')}</p>}
      </div>
      <Button
        icon="save"
        tooltip={t('study.exportAllTooltip')}
        onClick={() => void exportCardsToAnki()}
      >
        {t('study.exportForAnki')}
      </Button>
    </section>
  )
}
