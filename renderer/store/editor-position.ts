/** Holds the editor's cursor position and requests to reveal a line. */

import { createStore } from '../create-store.ts'
import { showFile, showVariant } from './lab.ts'
import { showView } from './view.ts'

export interface PlaceState {
  line: number
  column: number
  /** True while the editor has keyboard focus. */
  focused: boolean
  /** The line to reveal. Setting a new object repeats the request. */
  wanted: { readonly file: string; readonly line: number; readonly focus: boolean } | null
}

export const placeStore = createStore<PlaceState>({
  line: 1,
  column: 1,
  focused: false,
  wanted: null,
})

/** Reveals a line of a file, switching to `variant` if it is specified. */
export function showPlace(
  location: { variant?: string; file: string; line: number },
  focus = false,
): void {
  if (location.variant) showVariant(location.variant)
  showFile(location.file)
  showView('code')
  placeStore.set({ wanted: { file: location.file, line: location.line, focus } })
}
