/** Holds the code of a replay or a card, which is never saved. */

import { createStore } from '../../create-store.ts'
import type { FileTextsByName } from './variant-files.ts'

export const replayVariantName = 'replay'

/** The replay's lab, base variant, and code. Null if no replay code is displayed. */
export const replayCodeStore = createStore<{
  replayCode: { readonly lab: string; readonly base: string; readonly code: FileTextsByName } | null
}>({ replayCode: null })

/** The lab that only holds a recording cannot run, so Run shows the replay's new run instead. */
export const recordedLabStore = createStore<{ showNewRun: (() => void) | undefined }>({
  showNewRun: undefined,
})
