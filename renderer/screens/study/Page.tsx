import type { ReactNode } from 'react'
import { LoadingState } from '../../base/controls/LoadingState.tsx'
import { useScrollMemory } from '../../base/controls/use-scroll-memory.ts'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { useStore } from '../../create-store.ts'
import './pages.css'

/** A page of full width, which waits for the catalog and keeps its scroll position. */
export function Page({ name, children }: { name: string; children: ReactNode }) {
  const { catalogue, problem } = useStore(catalogueStore, (state) => state)
  const area = useScrollMemory(name)
  return (
    <div ref={area} className="main-page scroll" data-chords="Space Home End">
      {catalogue === null && (
        <LoadingState problem={problem && t('catalogue.loadFailed', { problem })} />
      )}
      {catalogue && <div className={name}>{children}</div>}
    </div>
  )
}
