import { useEffect, useRef } from 'react'
import type { StudyCard } from '../../app/contract/study.ts'
import type { LabDescription } from '../../app/protocol/lab-description.ts'
import { cardKey } from '../../app/study/schedule.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { closeCard } from '../note/card.ts'
import type { ProseWorld } from '../note/Prose.tsx'
import { leadAgain } from '../note/reading-position.ts'
import { Card } from './Card.tsx'
import { removeCard } from './own-cards.ts'
import { Progress } from './Progress.tsx'
import { saveForAnki } from './save-cards.ts'
import { endRound, loadStudy, type Round, studyStore, undoGrade } from './study.ts'
import './study.css'

interface CardsProps {
  /** As the lab ships them. */
  readonly cards: readonly StudyCard[]
  readonly world: ProseWorld
  /** Null until it is known: then no card has a stage. */
  readonly lab: LabDescription | null
}

/** Questions to answer by heart: those of a round, or this lab's one by one. */
export function Cards({ cards, world, lab }: CardsProps) {
  const round = useStore(studyStore, (state) => state.round)
  const known = useStore(studyStore, (state) => state.cards)
  useEffect(() => {
    if (known === null) void loadStudy()
  }, [known])
  useEffect(() => () => void (closeCard() && leadAgain()), [])
  const id = cards[0]?.lab ?? lab?.id
  if (round !== null && (round.card === null || round.card.lab === id)) {
    return <Asked round={round} world={world} lab={lab} />
  }
  const all = known?.filter((card) => card.lab === id) ?? cards
  return <Listed cards={all} world={world} lab={lab} />
}

/** The card that a round asks. */
function Asked({ round, world, lab }: Omit<CardsProps, 'cards'> & { round: Round }) {
  const { card, done, left } = round
  return (
    <section aria-labelledby="note-cards">
      <h2 id="note-cards">{t('study.cardsDueToday')}</h2>
      {card !== null && <Progress at={done} all={done + left} />}
      {card === null ? (
        <div className="card">
          <p role="status">{t('study.thatWasTheLast', { done })}</p>
          <footer>
            <Button weight="quiet" tip={t('study.takeBackWhatYou')} onClick={undoGrade}>
              {t('study.undo')}
            </Button>
            <Button onClick={endRound}>{t('study.theCardsOfThis')}</Button>
          </footer>
        </div>
      ) : (
        <Card key={`${cardKey(card)} ${done}`} {...{ card, world, lab }} hasFocus>
          <Button weight="quiet" onClick={endRound}>
            {t('study.enoughForNow')}
          </Button>
        </Card>
      )}
    </section>
  )
}

/** A lab's cards, one at a time. */
function Listed({ cards, world, lab }: CardsProps) {
  const shown = useStore(studyStore, (state) => state.shown)
  const at = Math.max(
    0,
    cards.findIndex((card) => cardKey(card) === shown),
  )
  const card = cards[at]
  // Its buttons go with a card: the next one has the focus then.
  const isChosen = useRef(false)
  if (!card) return null
  const go = (by: number) => {
    isChosen.current = true
    studyStore.set({ shown: cardKey(cards[(at + by + cards.length) % cards.length]!) })
  }
  return (
    <section aria-labelledby="note-cards">
      <h2 id="note-cards">{t('study.cards')}</h2>
      <Progress at={at} all={cards.length} />
      <Card
        key={cardKey(card)}
        {...{ card, world, lab }}
        hasFocus={isChosen.current}
        onGraded={() => go(1)}
      >
        {card.run && (
          <IconButton
            icon="cross"
            label={t('study.removeThisCard')}
            onClick={() => void removeCard(card)}
          />
        )}
        <IconButton
          icon="save"
          label={t('study.saveTheseCardsFor')}
          onClick={() => void saveForAnki(card.lab)}
        />
        <IconButton icon="left" label={t('study.cardBefore')} onClick={() => go(-1)} />
        <IconButton icon="right" label={t('study.nextCard')} onClick={() => go(1)} />
      </Card>
    </section>
  )
}
