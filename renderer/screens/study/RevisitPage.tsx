import { useEffect, useRef, useState } from 'react'
import { Button } from '../../base/controls/Button.tsx'
import { LoadingText } from '../../base/controls/LoadingState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { formatPageUrlHash } from '../../base/store/main-pages.ts'
import { emptyLessonContext } from '../../panes/lesson/MarkdownBlocks.tsx'
import { GuideWorksheet } from '../../panes/worksheet/GuideWorksheet.tsx'
import { Flashcard } from './Flashcard.tsx'
import { endReviewRound, loadCardsAndReviews } from './flashcard-store.ts'
import {
  type MissedQuestion,
  useMissedSubjects,
  useMissedSubjectsLoading,
} from './missed-subjects.ts'
import { NextStepLink } from './NextStepLink.tsx'
import { Page } from './Page.tsx'
import { RepeatedPrediction } from './RepeatedPrediction.tsx'
import { formatRevisitUrlHash } from './review-url.ts'
import { loadStudyResults } from './study-results.ts'
import { type Subject, useSubjects } from './subjects.ts'
import '../../panes/lesson/note.css'

/** Asks the missed questions of one subject again. */
export function RevisitPage({ id }: { id: string }) {
  const subject = useSubjects().subjects.find((other) => other.id === id)
  const [round, setRound] = useState(0)
  const loading = useMissedSubjectsLoading()
  const isReady = round > 0 && loading === null
  useEffect(() => {
    // During a round of due cards, rating a card would open the next card's lab.
    endReviewRound()
    void Promise.all([loadCardsAndReviews(), loadStudyResults()]).then(() => setRound(1))
  }, [])
  return (
    <Page name="revisit-page">
      {!subject && <p role="alert">{t('review.unknownSubject', { id })}</p>}
      {subject && !isReady && <LoadingText {...loading} />}
      {subject && isReady && (
        <Round key={round} subject={subject} onRepeat={() => setRound(round + 1)} />
      )}
    </Page>
  )
}

interface RoundProps {
  readonly subject: Subject
  readonly onRepeat: () => void
}

function Round({ subject, onRepeat }: RoundProps) {
  // A correct answer leaves the list at once, but its feedback must stay on the screen.
  const [questions] = useState(
    useMissedSubjects().find(({ id }) => id === subject.id)?.missed ?? [],
  )
  const [at, setAt] = useState(0)
  const question = questions[at]
  const advance = (): void => setAt(at + 1)
  return (
    <>
      <header className="page-heading">
        <h1 lang="en">{subject.title}</h1>
        <p className="grow">
          {question && t('review.position', { at: at + 1, count: questions.length })}
        </p>
        <a href={subject.href}>{t(subject.guide ? 'review.openGuide' : 'review.openLab')}</a>
        {question && question.kind !== 'worksheet' && (
          <Button onClick={advance}>{t('note.skipQuestion')}</Button>
        )}
      </header>
      {question ? (
        <Question key={at} subject={subject} question={question} onContinue={advance} />
      ) : (
        <RoundEnd subject={subject} onRepeat={onRepeat} />
      )}
    </>
  )
}

function Question(props: { subject: Subject; question: MissedQuestion; onContinue: () => void }) {
  const { subject, question, onContinue } = props
  switch (question.kind) {
    case 'prediction':
      return <RepeatedPrediction lab={subject.lab!} {...question} onContinue={onContinue} />
    case 'worksheet':
      return (
        <div className="revisit-worksheet">
          <GuideWorksheet
            guide={subject.guide!.id}
            question={question.id}
            asksAgain
            onContinue={onContinue}
          />
        </div>
      )
    case 'card':
      return (
        <div className="prose">
          <Flashcard
            card={question.card}
            context={emptyLessonContext}
            lab={null}
            onGraded={onContinue}
            canUndo={false}
          />
        </div>
      )
  }
}

function RoundEnd({ subject, onRepeat }: RoundProps) {
  const all = useMissedSubjects()
  const count = all.find(({ id }) => id === subject.id)?.missed.length ?? 0
  const next = all.find(({ id }) => id !== subject.id)
  const box = useRef<HTMLElement>(null)
  useEffect(() => box.current?.querySelector<HTMLElement>('.primary')?.focus(), [])
  return (
    <section ref={box} className="revisit-end">
      <p role="status">{t('review.remaining', { count })}</p>
      <div className="row">
        {next ? (
          <a className="btn primary" href={formatRevisitUrlHash(next.id)}>
            {t('review.revisitNext', { title: next.title })}
          </a>
        ) : (
          <NextStepLink />
        )}
        {count > 0 && <Button onClick={onRepeat}>{t('review.tryAgain')}</Button>}
        <a className="btn" href={formatPageUrlHash('review')}>
          {t('review.back')}
        </a>
      </div>
    </section>
  )
}
