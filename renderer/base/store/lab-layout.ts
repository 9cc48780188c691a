/**
 * Tracks which layout shows the open lab.
 *
 * The URL names the layout only if the rest of it implies another one: a link to an exercise opens
 * Solve, and a link to a run opens Explore.
 */
import { createStore } from '../../create-store.ts'

/** The layouts in tab order. */
export const labLayoutIds = ['read', 'solve', 'explore', 'cards'] as const
export type LabLayoutId = (typeof labLayoutIds)[number]

export const labLayoutStore = createStore<{ layout: LabLayoutId }>({ layout: 'read' })

export function showLabLayout(layout: LabLayoutId): void {
  labLayoutStore.set({ layout })
}
