/** Tracks what the figure pane should show and emphasize. */

import { createStore } from '../../create-store.ts'
import type { Playhead } from './pace.ts'

export interface FigureCue {
  /** The title of a view. Null keeps the current figure. */
  readonly title: string | null
  /** A part that the figure declares and highlights. */
  readonly part: string | null
  /** The trace row that is the evidence. The figure highlights the item that it belongs to. */
  readonly row: number
  /** If true, the figure plays an interval that ends at `row`. Otherwise, it jumps there. */
  readonly plays: boolean
  /** If the previous cue had the same target, playback continues from here and does not restart. */
  readonly resumesAt?: Playhead
}

/** Setting a new object repeats the cue. */
export const figureCueStore = createStore<{ cue: FigureCue | null }>({ cue: null })

/** Call this after the run is displayed and the playhead is at `cue.row`. */
export function cueFigure(cue: FigureCue): void {
  figureCueStore.set({ cue })
}
