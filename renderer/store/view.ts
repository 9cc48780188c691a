/** Which view the single column shows, and the one dialog that may be open. */

import { createStore } from '../create-store.ts'
import { showRunView } from './panes.ts'

/** Views of a small window, in the order of their tabs. */
export const views = ['note', 'code', 'run'] as const
/** One of them. */
export type View = (typeof views)[number]

/** What may lie over the panes. */
export type DialogId =
  | 'labs'
  | 'palette'
  | 'keys'
  | 'tour'
  | 'about'
  | 'simulation-page'
  | 'kept-replays'
  | 'search'
  | 'new-card'
  | 'own-lab'

/** What is in front. */
export const viewStore = createStore<{
  view: View
  dialog: DialogId | null
}>({ view: 'note', dialog: null })

/** Brings a view to the front: of the whole window where only one is seen. */
export function showView(view: View): void {
  if (view === 'code') showRunView('code')
  viewStore.set({ view })
}
