import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import type { LabContents } from '../../../app/contract/api.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { activeCardStore } from '../../panes/lesson/flashcard-playback.ts'
import { useLessonContext } from '../../panes/lesson/lesson-context.tsx'
import { readingPositionStore } from '../../panes/lesson/reading-position.ts'
import { FlashcardPanel } from '../../screens/study/FlashcardPanel.tsx'
import { LessonPane, ProsePage, useScrollToTarget } from './LessonPane.tsx'

/** Shows the lab's cards. The run of a card appears beside it only on request. */
export function CardsLayout({ figure }: { figure: ReactNode }) {
  const contents = useStore(labStore, (state) => state.contents)
  if (contents === null) return <LessonPane />
  return <Cards key={contents.summary.id} contents={contents} figure={figure} />
}

function Cards({ contents, figure }: { contents: LabContents; figure: ReactNode }) {
  const { summary } = contents
  const context = useLessonContext(contents)
  const cards = useMemo(
    () => contents.cards.map((card) => ({ lab: summary.id, ...card })),
    [contents.cards, summary.id],
  )
  const box = useRef<HTMLElement>(null)
  useScrollToTarget(box)
  const hasRun = useStore(activeCardStore, ({ card }) => card !== null)
  const [showsRun, setShowsRun] = useState(false)
  // Choosing a link in a card shows its run, and the next card hides the run again.
  const question = useStore(activeCardStore, (state) => state.question)
  useEffect(() => setShowsRun(false), [question])
  useEffect(
    () =>
      readingPositionStore.subscribe(() => {
        if (readingPositionStore.get().chosen) setShowsRun(true)
      }),
    [],
  )
  return (
    <div className="cards-layout">
      <section ref={box} className="note" aria-label={t('layouts.cards')} data-pane="note">
        <ProsePage>
          <FlashcardPanel cards={cards} context={context} lab={summary.description} />
        </ProsePage>
        {(hasRun || showsRun) && (
          <Button className="note-action" icon="panel" onClick={() => setShowsRun(!showsRun)}>
            {t(showsRun ? 'layouts.hideRun' : 'layouts.showRun')}
          </Button>
        )}
      </section>
      {showsRun && figure}
    </div>
  )
}
