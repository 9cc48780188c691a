import { useEffect, useMemo, useState } from 'react'
import type { Worksheet } from '../../../app/content/guide/figure-types.ts'
import type { GuideAddress } from '../../../app/content/guide/guide-url.ts'
import { parseGuide } from '../../../app/content/guide/parse-guide.ts'
import { worksheets } from '../../../resources/guides/worksheets.ts'
import { Button } from '../../base/controls/Button.tsx'
import { LoadingState, LoadingText } from '../../base/controls/LoadingState.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { findGuide } from '../../base/store/chapters.ts'
import { useStore } from '../../create-store.ts'
import { emptyLessonContext } from '../../panes/lesson/MarkdownBlocks.tsx'
import { type GuideSession, useGuideSession } from '../../panes/worksheet/guide-session.ts'
import { FlashcardPanel } from '../study/FlashcardPanel.tsx'
import { ensureCardsLoaded, flashcardStore } from '../study/flashcard-store.ts'
import { GuideEnd } from './GuideEnd.tsx'
import { GuideReader } from './GuideReader.tsx'
import '../../panes/lesson/note.css'
import '../../panes/lesson/lesson-column.css'
import './guide.css'

/** Shows a guide's text and worksheet, its practice problems, or its cards. */
export function GuideScreen({ address }: { address: GuideAddress }) {
  if (address.tab === 'cards') return <GuideCards key={address.guide} guide={address.guide} />
  return <LoadedGuide key={JSON.stringify(address)} address={address} />
}

function LoadedGuide({ address }: { address: GuideAddress }) {
  const session = useGuideSession(address.guide)
  if (session === null)
    return (
      <div className="note">
        <LoadingState />
      </div>
    )
  if (typeof session === 'string') {
    return (
      <div className="note">
        <p className="prose" role="alert">
          {session} <a href="#/">{t('guide.home')}</a>
        </p>
      </div>
    )
  }
  const worksheet = worksheets[address.guide]!
  if (address.tab === 'practice' && worksheet.createPractice)
    return <Practice session={session} create={worksheet.createPractice} />
  return (
    <GuideReader session={session} worksheet={worksheet} address={address}>
      <GuideEnd guide={address.guide} />
    </GuideReader>
  )
}

function Practice(props: {
  session: GuideSession
  create: NonNullable<Worksheet['createPractice']>
}) {
  const { session, create } = props
  const { id } = session.guide
  const started = [...session.answers.keys()].map(
    (key) => /^practice-(\d{1,6})-/.exec(key)?.[1] ?? 1,
  )
  const [number, setNumber] = useState(Math.max(1, ...started.map(Number)))
  const { guide, worksheet } = useMemo(() => {
    const problem = create(number)
    return { ...problem, guide: parseGuide(id, problem.markdown) }
  }, [create, id, number])
  return (
    <GuideReader key={number} session={{ ...session, guide }} worksheet={worksheet}>
      <Button weight="primary" onClick={() => setNumber(number + 1)}>
        {t('guide.nextProblem')}
      </Button>
    </GuideReader>
  )
}

function GuideCards({ guide }: { guide: string }) {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const all = useStore(flashcardStore, (state) => state.cards)
  const problem = useStore(flashcardStore, (state) => state.problem)
  useEffect(() => {
    if (all === null) void ensureCardsLoaded()
  }, [all])
  const cards = all?.filter(({ lab }) => findGuide(catalogue, lab)?.id === guide)
  return (
    <section className="note scroll" aria-label={t('layouts.cards')} data-pane="note">
      <div className="prose">
        {cards ? (
          <FlashcardPanel cards={cards} context={emptyLessonContext} lab={null} />
        ) : (
          <LoadingText problem={problem} />
        )}
      </div>
    </section>
  )
}
