import { useState } from 'react'
import { formatCardQuestion } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { getStudyCardKey } from '../../../app/progress/study/spaced-repetition.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { LoadingText } from '../../base/controls/LoadingState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import { draftBlankCard, draftCardEdit, isCustomCard, removeCustomCard } from './custom-cards.ts'
import { flashcardStore } from './flashcard-store.ts'

const maxListedCards = 5

/** Lists the user's latest cards, or those that match a filter. */
export function OwnCards() {
  const { cards: loaded, problem } = useStore(flashcardStore, (state) => state)
  const cards = loaded?.filter(isCustomCard) ?? []
  const [filter, setFilter] = useState('')
  const term = filter.trim().toLowerCase()
  const matching = cards.filter(
    ({ question, answer }) => term === '' || `${question} ${answer}`.toLowerCase().includes(term),
  )
  return (
    <section className="own-cards" aria-labelledby="own-cards-title">
      <h2 id="own-cards-title">{t('study.ownCards')}</h2>
      {loaded === null && <LoadingText problem={problem} />}
      {loaded !== null && matching.length === 0 && (
        <p className="page-note">
          {t(cards.length > 0 ? 'study.noOwnCardMatches' : 'study.noOwnCards')}
        </p>
      )}
      <ul>
        {matching
          .slice(-maxListedCards)
          .toReversed()
          .map((card) => (
            <li key={getStudyCardKey(card)} className="row">
              <span className="grow cut">{formatCardQuestion(card)}</span>
              <Button weight="quiet" onClick={() => draftCardEdit(card)}>
                {t('study.editCard')}
              </Button>
              <IconButton
                icon="cross"
                size={12}
                label={t('study.removeCard')}
                onClick={() => void removeCustomCard(card)}
              />
            </li>
          ))}
      </ul>
      <div className="row">
        <Button icon="plus" onClick={draftBlankCard}>
          {t('study.addCard')}
        </Button>
        {(cards.length > maxListedCards || filter !== '') && (
          <input
            type="search"
            className="field"
            aria-label={t('study.findOwnCard', { count: cards.length })}
            placeholder={t('study.findOwnCard', { count: cards.length })}
            value={filter}
            onChange={({ target }) => setFilter(target.value)}
          />
        )}
      </div>
    </section>
  )
}
