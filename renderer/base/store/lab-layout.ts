/** Tracks which layout shows the open lab. */
import type { SuggestedEdit } from '../../../app/content/lesson/edit-blocks.ts'
import type { LineRange } from '../../../app/content/lesson/map-lines.ts'
import { createStore } from '../../create-store.ts'

/** The layouts in tab order. */
export const labLayoutIds = ['read', 'solve', 'explore', 'cards'] as const
export type LabLayoutId = (typeof labLayoutIds)[number]

/** A place in the lab's code. */
export interface CodeExcerptTarget {
  /** The path relative to the lab, such as `naive/lib/rate-limiter.ts`. */
  readonly file: string
  readonly line: number
  readonly suggestion?: SuggestedEdit
  /** The lines that a course note is about. */
  readonly highlight?: LineRange
  /** The changes that the result lists first. */
  readonly expected?: readonly string[] | undefined
}

export const labLayoutStore = createStore<{
  layout: LabLayoutId
  /** The excerpt whose editor replaces the lesson in Read. */
  editedExcerpt: CodeExcerptTarget | null
}>({ layout: 'read', editedExcerpt: null })

/** Also closes the editor of an excerpt. */
export function showLabLayout(layout: LabLayoutId): void {
  labLayoutStore.set({ layout, editedExcerpt: null })
}

/** Opens the editor beside the figure. */
export function editAndRun(target: CodeExcerptTarget): void {
  labLayoutStore.set({ layout: 'read', editedExcerpt: target })
}
