/** Holds the editor's cursor position and requests to reveal a line. */

import type { LineRange } from '../../../app/content/lesson/map-lines.ts'
import { createStore } from '../../create-store.ts'
import { showLabFile, showVariant } from './displayed-code.ts'
import { showWindowView } from './window-view.ts'

export interface EditorPositionState {
  line: number
  column: number
  /** True while the editor has keyboard focus. */
  focused: boolean
  /** The line to reveal. Setting a new object repeats the request. */
  revealRequest: {
    readonly file: string
    readonly line: number
    readonly focus: boolean
    readonly keepsCaret?: boolean
    /** The lines to center, if there are more than the cursor's. */
    readonly range?: LineRange
  } | null
  /** True until the editor has taken the focus that another pane asked it to take. */
  wantsFocus: boolean
}

export const editorPositionStore = createStore<EditorPositionState>({
  line: 1,
  column: 1,
  focused: false,
  revealRequest: null,
  wantsFocus: false,
})

/** Focuses the editor without moving its cursor, as soon as it is mounted. */
export function focusCodeEditor(): void {
  editorPositionStore.set({ wantsFocus: true })
  // An editor that appears after the user has moved on must not take the focus.
  const cancel = () => editorPositionStore.set({ wantsFocus: false })
  for (const type of ['keydown', 'pointerdown'])
    addEventListener(type, cancel, { capture: true, once: true })
}

/** Reveals a line of a file, switching to `variant` if it is specified. */
export function revealSourceLocation(
  location: { variant?: string; file: string; line: number; range?: LineRange | undefined },
  focus = false,
): void {
  if (location.variant) showVariant(location.variant)
  showLabFile(location.file)
  showWindowView('code')
  const { file, line, range } = location
  editorPositionStore.set({ revealRequest: { file, line, focus, ...(range && { range }) } })
}
