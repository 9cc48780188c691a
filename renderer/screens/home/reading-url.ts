import { preferencesStore } from '../../base/store/preferences.ts'
import { formatLabUrlHash, parseLabUrlHash, resolveLabLayout } from '../../base/store/url-state.ts'

/** Returns the link that continues a lesson, whichever layout the user left the lab in. */
export function formatReadingUrlHash(lab: string, savedHash = ''): string {
  const saved = parseLabUrlHash(savedHash)
  // The run of an answer does not belong to the lesson.
  const address = saved.lab === lab && saved.exercise === undefined ? saved : { lab }
  const { opensInExplore, lessonInExplore } = preferencesStore.get()
  const layout = resolveLabLayout({ lab }, opensInExplore && lessonInExplore)
  return formatLabUrlHash({ ...address, layout })
}
