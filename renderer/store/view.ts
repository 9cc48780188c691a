/** Tracks the active view of the single-view layout and the open dialog. */

import { createStore } from '../create-store.ts'
import { showRunView } from './panes.ts'

/** The views of a small window in tab order. */
export const views = ['note', 'code', 'run'] as const
export type View = (typeof views)[number]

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

export const viewStore = createStore<{
  view: View
  dialog: DialogId | null
}>({ view: 'note', dialog: null })

/** Activates a view. In the single-view layout, it fills the window. */
export function showView(view: View): void {
  if (view === 'code') showRunView('code')
  viewStore.set({ view })
}
