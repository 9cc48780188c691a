/** What the stage shows under the map. */
import { createStore } from '../create-store.ts'

/** Views of the run and its code, in the order of their tabs. */
export const views = [
  'code',
  'sequence',
  'tables',
  'charts',
  'checks',
  'trace',
  'log',
  'compare',
] as const
/** One of them, or the map, which has a place of its own wherever there is room. */
export type RunView = (typeof views)[number] | 'map'
/** What may take the place of the views: planning the next run, and the runs there were. */
export type Tool = 'experiment' | 'history'

/** What is in front. */
export const panesStore = createStore<{
  /** Views that were chosen, the last one first: of those that share a place it is in front. */
  recent: readonly RunView[]
  tool: Tool | null
  /** All panes are there, in place of the text. */
  isWhole: boolean
  /** The event at the cursor is told in full beside the sequence. */
  detail: boolean
  /** The chart that the text speaks of: another object asks for it again. */
  chart: { readonly name: string } | null
}>({ recent: [], tool: null, isWhole: false, detail: false, chart: null })

/** Brings a view to the front. */
export function showRunView(view: RunView): void {
  panesStore.set(({ recent }) => ({
    recent: [view, ...recent.filter((other) => other !== view)],
    tool: null,
  }))
}

/** Brings a view to the front, and everything else to where it was at the beginning. */
export function showOnly(view: RunView, chart: string | null = null): void {
  panesStore.set({ recent: [view], tool: null, chart: chart === null ? null : { name: chart } })
}

/** The view that was chosen last, of those that share a place. */
export function frontOf(recent: readonly RunView[], among: readonly RunView[]): RunView {
  return recent.find((view) => among.includes(view)) ?? among[0]!
}

/** Opens a tool under the map, or puts it away. */
export function toggleTool(tool: Tool): void {
  panesStore.set((state) => ({ tool: state.tool === tool ? null : tool }))
}
