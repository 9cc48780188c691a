import { useEffect } from 'react'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { mainPages } from '../../base/store/main-pages.ts'
import { useStore } from '../../create-store.ts'
import { areaStore, getTabHash } from '../../screens/study/area-store.ts'
import { ensureCardsLoaded } from '../../screens/study/flashcard-store.ts'
import { useDueCards } from '../../screens/study/use-due-cards.ts'

/** Study, Labs, Design, and Review, which have the same place on every screen. */
export function MainTabs() {
  const state = useStore(areaStore, (all) => all)
  const count = useDueCards().length
  // The count appears on every screen, but it must not delay a lab that is opening.
  const isLabLoading = useStore(labStore, (lab) => lab.id !== null && !lab.contents && !lab.problem)
  useEffect(() => void (isLabLoading || ensureCardsLoaded()), [isLabLoading])
  return (
    <nav className="main-tabs tabs" aria-label={t('pages.label')}>
      {mainPages.map((page) => (
        <a
          key={page}
          className="tab"
          href={getTabHash(page, state)}
          aria-current={page === state.area ? 'page' : undefined}
          data-active={page === state.area || undefined}
        >
          {t(`pages.${page}`)}
          {page === 'review' && count > 0 && (
            <span
              className="tab-count num"
              role="img"
              aria-label={t('study.cardsAreDue', { count })}
            >
              {count}
            </span>
          )}
        </a>
      ))}
    </nav>
  )
}
