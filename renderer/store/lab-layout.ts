/** Tracks which layout shows the open lab. */
import { createStore } from '../create-store.ts'

/** The layouts in tab order. */
export const labLayoutIds = ['read', 'solve', 'explore', 'cards'] as const
export type LabLayoutId = (typeof labLayoutIds)[number]

/** The views that can replace the figure in Read, in display order. */
export const readInstrumentIds = ['map', 'code', 'charts', 'trace'] as const
export type ReadInstrument = (typeof readInstrumentIds)[number]

/** A place in the lab's code. */
export interface CodeExcerptTarget {
  /** The path relative to the lab, such as `naive/lib/rate-limiter.ts`. */
  readonly file: string
  readonly line: number
}

export const labLayoutStore = createStore<{
  layout: LabLayoutId
  /** The excerpt whose editor replaces the lesson in Read. */
  editedExcerpt: CodeExcerptTarget | null
  /** The view that replaces the figure in Read. */
  instrument: ReadInstrument | null
}>({ layout: 'read', editedExcerpt: null, instrument: null })

/** Read always opens with the lesson and the figure. */
export function showLabLayout(layout: LabLayoutId): void {
  labLayoutStore.set({ layout, editedExcerpt: null, instrument: null })
}

/** Opens the editor beside the figure. */
export function editAndRun(target: CodeExcerptTarget): void {
  labLayoutStore.set({ layout: 'read', editedExcerpt: target, instrument: null })
}

/** Makes a view of the run visible. It switches to Explore unless the layout has that view. */
export function revealInstrument(view: string): void {
  const { layout, editedExcerpt } = labLayoutStore.get()
  if (view === 'code' && (layout === 'solve' || editedExcerpt !== null)) return
  const instrument = readInstrumentIds.find((id) => id === view)
  if (layout === 'read' && instrument !== undefined) labLayoutStore.set({ instrument })
  else showLabLayout('explore')
}
