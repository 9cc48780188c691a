import { useMemo } from 'react'
import { findWorkedThroughLabs } from '../../../app/study/study-progress.ts'
import { catalogueStore } from '../../base/store/catalogue.ts'
import { preferencesStore, updatePreferences, usePreference } from '../../base/store/preferences.ts'
import { useStore } from '../../create-store.ts'

/** Returns the IDs of the labs that the learner has worked through. */
export function useWorkedThroughLabs(): ReadonlySet<string> {
  const labs = useStore(catalogueStore, (state) => state.catalogue?.labs)
  const marks = usePreference('workedThrough')
  return useMemo(() => findWorkedThroughLabs(labs ?? [], marks), [labs, marks])
}

export function markLabWorkedThrough(lab: string, isWorkedThrough: boolean): void {
  const { workedThrough } = preferencesStore.get()
  updatePreferences({ workedThrough: { ...workedThrough, [lab]: isWorkedThrough } })
}
