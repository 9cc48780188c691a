import { useEffect, useReducer } from 'react'
import type { StudyCard } from '../../../app/contract/study.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { usePreference } from '../../base/store/preferences.ts'
import { useStore } from '../../create-store.ts'
import { flashcardStore, getCardsDueNow } from './flashcard-store.ts'

/** Several parts of a page need the due cards, so they share one result for a second. */
let latest: { readonly inputs: readonly unknown[]; readonly due: readonly StudyCard[] } | undefined

export function useDueCards(): readonly StudyCard[] {
  const inputs = [
    useStore(catalogueStore, (state) => state.catalogue),
    useStore(flashcardStore, (state) => state),
    usePreference('workedThrough'),
    usePreference('cardsADay'),
    usePreference('interviewDate'),
    Math.floor(Date.now() / 1_000),
  ]
  // A card that is being learned falls due again within minutes.
  const [, refresh] = useReducer((count: number) => count + 1, 0)
  useEffect(() => {
    const timer = setInterval(refresh, 30_000)
    return () => clearInterval(timer)
  }, [])
  if (!latest?.inputs.every((input, index) => input === inputs[index]))
    latest = { inputs, due: getCardsDueNow() }
  return latest.due
}
