import { useEffect, useReducer } from 'react'
import type { StudyCard } from '../../../app/contract/study.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { preferencesStore } from '../../base/store/preferences.ts'
import { useStore } from '../../create-store.ts'
import { flashcardStore, getCardsDueNow } from './flashcard-store.ts'

export function useDueCards(): readonly StudyCard[] {
  useStore(catalogueStore, (state) => state.catalogue)
  useStore(flashcardStore, (state) => state)
  useStore(preferencesStore, (state) => state)
  // A card that is being learned falls due again within minutes.
  const [, refresh] = useReducer((count: number) => count + 1, 0)
  useEffect(() => {
    const timer = setInterval(refresh, 30_000)
    return () => clearInterval(timer)
  }, [])
  return getCardsDueNow()
}
