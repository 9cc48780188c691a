/** Tracks the active view of the single-view layout and the open dialog. */

import { createStore } from '../../create-store.ts'
import { labLayoutStore } from './lab-layout.ts'
import { showRunView } from './visible-panes.ts'

/** The views of a small window in tab order. */
export const windowViewIds = ['note', 'code', 'run'] as const
export type WindowViewId = (typeof windowViewIds)[number]

export type DialogId =
  | 'labs'
  | 'palette'
  | 'keys'
  | 'about'
  | 'simulation-page'
  | 'kept-replays'
  | 'search'
  | 'new-card'
  | 'new-file'
  | 'new-service'
  | 'replicas'
  | 'code-backups'
  | 'earlier-work'
  | 'export-project'
  | 'own-lab'
  | 'own-note'

export const windowViewStore = createStore<{
  view: WindowViewId
  dialog: DialogId | null
}>({ view: 'note', dialog: null })

/** Activates a view. In the single-view layout, it fills the window. */
export function showWindowView(view: WindowViewId): void {
  if (view === 'code') showRunView('code')
  // Read shows the code in the place of the figure.
  const codeView = labLayoutStore.get().layout === 'read' ? 'run' : 'code'
  windowViewStore.set({ view: view === 'code' ? codeView : view })
}
