/** Tracks which views and panels are shown below the map. */
import { createStore } from '../create-store.ts'
import { revealInstrument } from './lab-layout.ts'

/** The views in tab order. */
export const runViewIds = [
  'code',
  'sequence',
  'tables',
  'charts',
  'checks',
  'trace',
  'log',
  'compare',
] as const
/** The map is a tab only in small windows. Otherwise, it has its own pane. */
export type RunView = (typeof runViewIds)[number] | 'map'
/** A panel that can replace the views. */
export type ToolPanelId = 'experiment' | 'history'

export const panesStore = createStore<{
  /** The selected views, most recent first. In each tab group, the most recent one is active. */
  recent: readonly RunView[]
  tool: ToolPanelId | null
  /** True if Explore hides the lesson and gives its space to the panes. */
  showsAllPanes: boolean
  /** True if the editor takes the space of the map and the timeline. */
  isCodeMaximized: boolean
  /** True if the details of the event at the cursor appear next to the sequence. */
  detail: boolean
  /** The chart that the lesson refers to. Setting a new object repeats the request. */
  chart: { readonly name: string } | null
}>({
  recent: [],
  tool: null,
  showsAllPanes: false,
  isCodeMaximized: false,
  detail: false,
  chart: null,
})

/** Activates a view, in another layout if the current one lacks it. */
export function showRunView(view: RunView): void {
  revealInstrument(view)
  panesStore.set(({ recent }) => ({
    recent: [view, ...recent.filter((other) => other !== view)],
    tool: null,
  }))
}

/** Activates a view and resets all other tab groups to their defaults. */
export function showOnlyRunView(view: RunView, chart: string | null = null): void {
  panesStore.set({ recent: [view], tool: null, chart: chart === null ? null : { name: chart } })
}

/** Returns the most recently selected view in a tab group, or else its first view. */
export function getActiveRunView(recent: readonly RunView[], among: readonly RunView[]): RunView {
  return recent.find((view) => among.includes(view)) ?? among[0]!
}

/** Opens or closes a panel below the map. */
export function toggleToolPanel(tool: ToolPanelId): void {
  panesStore.set((state) => ({ tool: state.tool === tool ? null : tool }))
}
