import { useEffect, useState } from 'react'
import type { StudyCard } from '../../../app/contract/study.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import {
  findCardsReviewedToday,
  getStudyCardKey,
  selectMissedCards,
} from '../../../app/progress/study/spaced-repetition.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import { closeFlashcard } from '../../panes/lesson/flashcard-playback.ts'
import type { LessonContext } from '../../panes/lesson/MarkdownBlocks.tsx'
import { syncViewToLesson } from '../../panes/lesson/reading-position.ts'
import { exportCardsToAnki } from './anki-export.ts'
import { CardsFinished } from './CardsFinished.tsx'
import { isCustomCard, removeCustomCard } from './custom-cards.ts'
import { Flashcard } from './Flashcard.tsx'
import { FlashcardProgressBar } from './FlashcardProgressBar.tsx'
import {
  type CardReviewRound,
  endReviewRound,
  ensureCardsLoaded,
  flashcardStore,
  refreshReviewRound,
} from './flashcard-store.ts'
import { NextStepLink } from './NextStepLink.tsx'
import { WorkedThroughSwitch } from './WorkedThroughSwitch.tsx'
import './study.css'

interface CardsProps {
  /** The lab's built-in cards. */
  readonly cards: readonly StudyCard[]
  readonly context: LessonContext
  /** Null until the description is available. Until then, no card controls the simulation view. */
  readonly lab: LabDescription | null
}

/** Shows the current card of a review round or, outside a round, the lab's cards. */
export function FlashcardPanel({ cards, context, lab }: CardsProps) {
  const round = useStore(flashcardStore, (state) => state.round)
  const loadedCards = useStore(flashcardStore, (state) => state.cards)
  useEffect(() => {
    if (loadedCards === null) void ensureCardsLoaded()
  }, [loadedCards])
  useEffect(() => () => void (closeFlashcard() && syncViewToLesson()), [])
  const id = cards[0]?.lab ?? lab?.id
  if (round !== null && (round.card === null || round.card.lab === id)) {
    return <RoundCard round={round} context={context} lab={lab} />
  }
  const stored = loadedCards?.filter((card) => card.lab === id) ?? cards
  return (
    <>
      <CardBrowser cards={stored} context={context} lab={lab} />
      <WorkedThroughSwitch />
    </>
  )
}

function RoundCard({
  round,
  context,
  lab,
}: Omit<CardsProps, 'cards'> & { round: CardReviewRound }) {
  const { card, done, left, chapterHash } = round
  const cards = useStore(flashcardStore, (state) => state.cards)
  useEffect(() => void refreshReviewRound(), [cards])
  const end = () => {
    endReviewRound()
    if (chapterHash) location.assign(chapterHash)
  }
  return (
    <section aria-labelledby="note-cards">
      <h2 id="note-cards">{t(round.chosen ? 'course.chapterCards' : 'study.cardsDueToday')}</h2>
      {card !== null && <FlashcardProgressBar at={done} all={done + left} />}
      {card === null ? (
        <CardsFinished message={t('study.reviewComplete', { done })}>
          <NextStepLink />
          <Button onClick={end}>{t(chapterHash ? 'study.backToChapter' : 'study.labCards')}</Button>
        </CardsFinished>
      ) : (
        <Flashcard key={`${getStudyCardKey(card)} ${done}`} card={card} context={context} lab={lab}>
          <Button weight="quiet" onClick={end}>
            {t('study.endReview')}
          </Button>
        </Flashcard>
      )}
    </section>
  )
}

/** Browses a lab's cards one at a time, and then repeats those that the user missed. */
function CardBrowser({ cards, context, lab }: CardsProps) {
  const displayedKey = useStore(flashcardStore, (state) => state.displayedKey)
  const at = Math.max(
    0,
    cards.findIndex((card) => getStudyCardKey(card) === displayedKey),
  )
  const card = cards[at]
  const [openedMs, setOpenedMs] = useState(Date.now)
  const isFinished = useStore(flashcardStore, (state) => state.isFinished)
  const reviews = useStore(flashcardStore, (state) => state.reviews)
  useEffect(() => () => flashcardStore.set({ isFinished: false }), [])
  if (!card) return null
  const step = (by: number) => {
    flashcardStore.set({
      displayedKey: getStudyCardKey(cards[(at + by + cards.length) % cards.length]!),
      isFinished: false,
    })
  }
  const advance = () => {
    if (at === cards.length - 1) flashcardStore.set({ isFinished: true })
    else step(1)
  }
  const missed = isFinished ? selectMissedCards(cards, reviews, openedMs) : []
  if (missed[0]) {
    return (
      <section aria-labelledby="note-cards">
        <h2 id="note-cards">{t('study.missedCards', { count: missed.length })}</h2>
        <Flashcard key={reviews.length} card={missed[0]} context={context} lab={lab}>
          <Button weight="quiet" onClick={() => setOpenedMs(Date.now())}>
            {t('study.endReview')}
          </Button>
        </Flashcard>
      </section>
    )
  }
  if (isFinished) {
    const today = findCardsReviewedToday(reviews, Date.now())
    const done = cards.filter((other) => today.has(getStudyCardKey(other))).length
    return (
      <section aria-labelledby="note-cards">
        <h2 id="note-cards">{t('study.cards')}</h2>
        <CardsFinished message={t('study.labCardsFinished', { done, count: cards.length })}>
          <NextStepLink after={card.lab} />
          <Button onClick={() => step(1)}>{t('study.backToFirstCard')}</Button>
        </CardsFinished>
      </section>
    )
  }
  return (
    <section aria-labelledby="note-cards">
      <h2 id="note-cards">{t('study.cards')}</h2>
      <FlashcardProgressBar at={at} all={cards.length} />
      <Flashcard
        key={getStudyCardKey(card)}
        card={card}
        context={context}
        lab={lab}
        onGraded={advance}
      >
        {isCustomCard(card) && (
          <IconButton
            icon="cross"
            label={t('study.removeCard')}
            onClick={() => void removeCustomCard(card)}
          />
        )}
        <IconButton
          icon="save"
          label={t('study.exportLabCards')}
          onClick={() => void exportCardsToAnki(card.lab)}
        />
        <IconButton icon="left" label={t('study.previousCard')} onClick={() => step(-1)} />
        <IconButton icon="right" label={t('study.nextCard')} onClick={() => step(1)} />
      </Flashcard>
    </section>
  )
}
