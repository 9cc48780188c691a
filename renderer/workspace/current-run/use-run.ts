import { createContext, useContext } from 'react'
import { useStore } from '../../create-store.ts'
import type { RunState } from './run-state.ts'
import { type RunStore, runStore } from './run-store.ts'

/**
 * The run store that descendant panes display. It is the current run by default; the start page and
 * compared runs provide their own.
 */
export const RunContext = createContext<RunStore>(runStore)

/** Returns the nearest run store, for calling its methods. */
export function useRunStore(): RunStore {
  return useContext(RunContext)
}

/** Selects part of the run state, and renders again when that part changes. */
export function useRun<Selected>(select: (state: RunState) => Selected): Selected {
  return useStore(useRunStore().store, select)
}
