import { useEffect, useRef } from 'react'
import type { StudyCard } from '../../app/contract/study.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { getStudyCardKey } from '../../app/study/spaced-repetition.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { closeFlashcard } from '../note/flashcard-playback.ts'
import type { LessonContext } from '../note/MarkdownBlocks.tsx'
import { syncViewToLesson } from '../note/reading-position.ts'
import { isRevisionDisplayed } from '../store/lab-revision.ts'
import { exportCardsToAnki } from './anki-export.ts'
import { removeCustomCard } from './custom-cards.ts'
import { Flashcard } from './Flashcard.tsx'
import { FlashcardProgressBar } from './FlashcardProgressBar.tsx'
import {
  type CardReviewRound,
  endReviewRound,
  flashcardStore,
  loadCardsAndReviews,
  showFlashcard,
  undoFlashcardGrade,
} from './flashcard-store.ts'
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
    if (loadedCards === null) void loadCardsAndReviews()
  }, [loadedCards])
  useEffect(() => () => void (closeFlashcard() && syncViewToLesson()), [])
  const id = cards[0]?.lab ?? lab?.id
  if (round !== null && (round.card === null || round.card.lab === id)) {
    return <RoundCard round={round} context={context} lab={lab} />
  }
  const stored = loadedCards?.filter((card) => card.lab === id) ?? cards
  // The loaded cards belong to the current revision, but an archived one has its own.
  const all = isRevisionDisplayed('current')
    ? stored
    : [...cards, ...stored.filter(({ run }) => run !== undefined)]
  return <CardBrowser cards={all} context={context} lab={lab} />
}

function RoundCard({
  round,
  context,
  lab,
}: Omit<CardsProps, 'cards'> & { round: CardReviewRound }) {
  const { card, done, left } = round
  return (
    <section aria-labelledby="note-cards">
      <h2 id="note-cards">{t('study.cardsDueToday')}</h2>
      {card !== null && <FlashcardProgressBar at={done} all={done + left} />}
      {card === null ? (
        <div className="card">
          <p role="status">{t('study.thatWasTheLast', { done })}</p>
          <footer>
            <Button
              weight="quiet"
              tooltip={t('study.takeBackWhatYou')}
              onClick={undoFlashcardGrade}
            >
              {t('study.undo')}
            </Button>
            <Button onClick={endReviewRound}>{t('study.theCardsOfThis')}</Button>
          </footer>
        </div>
      ) : (
        <Flashcard key={`${getStudyCardKey(card)} ${done}`} {...{ card, context, lab }} hasFocus>
          <Button weight="quiet" onClick={endReviewRound}>
            {t('study.enoughForNow')}
          </Button>
        </Flashcard>
      )}
    </section>
  )
}

/** Browses a lab's cards one at a time. */
function CardBrowser({ cards, context, lab }: CardsProps) {
  const displayedKey = useStore(flashcardStore, (state) => state.displayedKey)
  const at = Math.max(
    0,
    cards.findIndex((card) => getStudyCardKey(card) === displayedKey),
  )
  const card = cards[at]
  // A card's buttons unmount with it, so the next card takes the focus.
  const isChosen = useRef(false)
  if (!card) return null
  const step = (by: number) => {
    isChosen.current = true
    flashcardStore.set({
      displayedKey: getStudyCardKey(cards[(at + by + cards.length) % cards.length]!),
    })
  }
  return (
    <section aria-labelledby="note-cards">
      <h2 id="note-cards">{t('study.cards')}</h2>
      <FlashcardProgressBar at={at} all={cards.length} />
      <Flashcard
        key={getStudyCardKey(card)}
        {...{ card, context, lab }}
        hasFocus={isChosen.current}
        onGraded={() => step(1)}
      >
        {card.run && !isRevisionDisplayed(card.run.revision ?? 'current') && (
          <Button onClick={() => void showFlashcard(card)}>{t('revisions.showCardRun')}</Button>
        )}
        {card.run && (
          <IconButton
            icon="cross"
            label={t('study.removeThisCard')}
            onClick={() => void removeCustomCard(card)}
          />
        )}
        <IconButton
          icon="save"
          label={t('study.saveTheseCardsFor')}
          onClick={() => void exportCardsToAnki(card.lab)}
        />
        <IconButton icon="left" label={t('study.cardBefore')} onClick={() => step(-1)} />
        <IconButton icon="right" label={t('study.nextCard')} onClick={() => step(1)} />
      </Flashcard>
    </section>
  )
}
