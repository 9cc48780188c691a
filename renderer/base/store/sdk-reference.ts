/** Tracks whether the SDK reference covers the lesson. */
import { createStore } from '../../create-store.ts'
import { labLayoutStore, showLabLayout } from './lab-layout.ts'
import { panesStore } from './visible-panes.ts'
import { showWindowView } from './window-view.ts'

export const sdkReferenceStore = createStore<{
  /** Null while the reference is closed. Setting a new object repeats the request. */
  request: { readonly query: string } | null
}>({ request: null })

/** Opens the reference and, unless `query` is empty, searches it. */
export function showSdkReference(query = ''): void {
  const { layout } = labLayoutStore.get()
  if (layout === 'cards') showLabLayout('read')
  if (layout === 'explore') panesStore.set({ showsAllPanes: false })
  showWindowView('note')
  sdkReferenceStore.set({ request: { query } })
}
