/** Decides what is drawn where, from the window's size alone. */

/** How the window is divided. */
export interface Layout {
  /**
   * `one`: a single view at a time, chosen by tabs at the top. `above`: the stage above the note.
   * `beside`: the note as high as the window, and the stage beside it.
   */
  readonly columns: 'one' | 'above' | 'beside'
  /** Width of the note where the reader has set none. */
  readonly noteWidth: number
  /** Panes the stage has below its map: one, one and its side, or every view a place of its own. */
  readonly panes: 'one' | 'two' | 'all'
}

/** Below this width the stage stands above the note. */
export const besidePx = 1_240
/** Below these (a small window, or any window at 200 %) panes would be too small to be of use. */
const severalPx = 760
const severalHeightPx = 580

/** Widths of the note, from windows of that width on. */
const notes = [
  { fromPx: 2_200, notePx: 760, panes: 'all' },
  { fromPx: 1_800, notePx: 640, panes: 'two' },
  { fromPx: 1_360, notePx: 560, panes: 'one' },
  { fromPx: besidePx, notePx: 488, panes: 'one' },
] as const

/** Layout for a window of this size in CSS px. */
export function layoutFor(widthPx: number, heightPx: number): Layout {
  if (widthPx < severalPx || heightPx < severalHeightPx) {
    return { columns: 'one', noteWidth: widthPx, panes: 'one' }
  }
  const size = notes.find(({ fromPx }) => widthPx >= fromPx)
  if (size === undefined) return { columns: 'above', noteWidth: widthPx, panes: 'one' }
  return { columns: 'beside', noteWidth: size.notePx, panes: size.panes }
}
