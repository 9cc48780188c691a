import { useEffect } from 'react'
import { parseInline } from '../../app/note/parse-blocks.ts'
import { plainText } from '../../app/note/parse-inline.ts'
import { answeredToday } from '../../app/study/schedule.ts'
import { titleOf } from '../catalogue/chapters.ts'
import { formatShortcut } from '../commands/command-registry.ts'
import { Button } from '../controls/Button.tsx'
import { NumberField } from '../controls/NumberField.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { catalogueStore } from '../store/lab.ts'
import { updatePreferences, usePreference } from '../store/preferences.ts'
import { saveForAnki } from './save-cards.ts'
import { dueNow, loadStudy, startRound, studyStore } from './study.ts'
import './study.css'

/** Shows on the home page how many cards are due, their labs, and the first question. */
export function Due() {
  useStore(catalogueStore, (state) => state.catalogue)
  const reviews = useStore(studyStore, (state) => state.reviews)
  useStore(studyStore, (state) => state.cards)
  usePreference('cardsADay')
  useEffect(() => void loadStudy(), [])
  const due = dueNow()
  const [first] = due
  const answered = answeredToday(reviews, Date.now()).size
  if (!first && answered === 0) return null
  return (
    <section className="due" aria-labelledby="cards-due">
      <h2 id="cards-due">
        {first === undefined
          ? t('study.noMoreCardsToday')
          : t('study.cardsAreDue', { count: due.length })}
      </h2>
      {first && (
        <>
          <p>{plainText(parseInline(first.question))}</p>
          <Button onClick={() => void startRound()}>
            {t('study.answer')} <kbd>{formatShortcut('cards')}</kbd>
          </Button>
          <ByLab labs={due.map(({ lab }) => lab)} />
        </>
      )}
      <DailyLimit answered={answered} />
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
          <Button weight="quiet" onClick={() => void startRound(lab)}>
            {titleOf(catalogue, lab)} <small className="num">{count}</small>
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
        label={t('study.cardsADay')}
        value={limit}
        min={0}
        max={999}
        width={3}
        onChange={(cardsADay) => updatePreferences({ cardsADay })}
      />
      {t('study.aDay', { answered })}
      <span className="grow" />
      <Button
        weight="quiet"
        icon="save"
        tip={t('study.theCardsOfAll')}
        onClick={() => void saveForAnki()}
      >
        {t('study.forAnki')}
      </Button>
    </p>
  )
}
