import { useEffect, useReducer } from 'react'
import { parseInlineMarkdown } from '../../../app/note/parse-markdown-blocks.ts'
import { inlinesToPlainText } from '../../../app/note/parse-markdown-inline.ts'
import { findCardsReviewedToday, getStudyDayEnd } from '../../../app/study/spaced-repetition.ts'
import { formatShortcut } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { NumberField } from '../../base/controls/NumberField.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalogue.ts'
import { getLabTitle } from '../../base/store/chapters.ts'
import { updatePreferences, usePreference } from '../../base/store/preferences.ts'
import { useStore } from '../../create-store.ts'
import { exportCardsToAnki } from './anki-export.ts'
import {
  flashcardStore,
  getCardsDueNow,
  loadCardsAndReviews,
  startReviewRound,
} from './flashcard-store.ts'
import './study.css'

/** Shows on the home page how many cards are due, their labs, and the first question. */
export function DueCardsSummary() {
  useStore(catalogueStore, (state) => state.catalogue)
  const reviews = useStore(flashcardStore, (state) => state.reviews)
  const cards = useStore(flashcardStore, (state) => state.cards)
  usePreference('workedThrough')
  usePreference('cardsADay')
  useEffect(() => void loadCardsAndReviews(), [])
  // A card that is being learned falls due again within minutes.
  const [, refresh] = useReducer((count: number) => count + 1, 0)
  useEffect(() => {
    const timer = setInterval(refresh, 30_000)
    return () => clearInterval(timer)
  }, [])
  const due = getCardsDueNow()
  const [first] = due
  const answered = findCardsReviewedToday(reviews, Date.now()).size
  if (cards === null) return null
  const later = getCardsDueNow(null, getStudyDayEnd(Date.now())).length
  const finishedTitle = answered > 0 ? t('study.noMoreCardsToday') : t('study.noCardsToday')
  const emptyTitle = later > 0 ? t('study.cardsLaterToday', { count: later }) : finishedTitle
  return (
    <section className="due" aria-labelledby="cards-due">
      <h2 id="cards-due">
        {first === undefined ? emptyTitle : t('study.cardsAreDue', { count: due.length })}
      </h2>
      {first && (
        <>
          <p>{inlinesToPlainText(parseInlineMarkdown(first.question))}</p>
          <Button onClick={() => void startReviewRound()}>
            {t('study.answer')} <kbd>{formatShortcut('cards')}</kbd>
          </Button>
          <ByLab labs={due.map(({ lab }) => lab)} />
        </>
      )}
      <DailyLimit answered={answered} />
      <p className="dim">{t('study.dueCardsHelp')}</p>
    </section>
  )
}

/** Shows the number of due cards in each lab. Each button starts a round for that lab. */
function ByLab({ labs }: { labs: readonly string[] }) {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const counts = new Map<string, number>()
  for (const lab of labs) counts.set(lab, (counts.get(lab) ?? 0) + 1)
  return (
    <ul className="due-labs" aria-label={t('study.dueByLab')}>
      {[...counts].map(([lab, count]) => (
        <li key={lab}>
          <Button weight="quiet" onClick={() => void startReviewRound(lab)}>
            {getLabTitle(catalogue, lab)} <small className="num">{count}</small>
          </Button>
        </li>
      ))}
    </ul>
  )
}

function DailyLimit({ answered }: { answered: number }) {
  const limit = usePreference('cardsADay')
  return (
    <p className="limit">
      {t('study.atMost')}
      <NumberField
        label={t('study.cardsPerDay')}
        value={limit}
        min={0}
        max={999}
        width={3}
        onChange={(cardsADay) => updatePreferences({ cardsADay })}
      />
      {t('study.perDay', { answered })}
      <span className="grow" />
      <Button
        weight="quiet"
        icon="save"
        tooltip={t('study.exportAllTooltip')}
        onClick={() => void exportCardsToAnki()}
      >
        {t('study.exportForAnki')}
      </Button>
    </p>
  )
}
