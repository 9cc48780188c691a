/** Creates a branch of the current run, which differs only in its faults from a given event on. */

import type { MouseEvent } from 'react'
import { isRealTimeHost } from '../../../app/model/protocol/run-types.ts'
import { formatCount } from '../../../app/model/trace/text/format-value.ts'
import { t } from '../../base/i18n/translate.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { createStore } from '../../create-store.ts'
import { type RunStore, runStore } from '../current-run/run-store.ts'
import { formatFaultDescription } from '../run-settings/fault-descriptions.ts'
import { finishedRunCache, type RunRecord } from './finished-runs.ts'
import { applyRunSettings } from './select-run.ts'
import { listWhatIfOptions, type WhatIfOption } from './what-if-options.ts'

/** The position of the what-if menu in window pixels, or null if it is closed. */
export const whatIfMenuStore = createStore<{ at: { x: number; y: number } | null }>({ at: null })

/** Opens the what-if menu for the event at the cursor. */
export function openWhatIfMenu(at: { x: number; y: number }): void {
  whatIfMenuStore.set({ at })
}

/** Recordings and the demo on the home page are not stored, and Solve has no such menu. */
export const offersWhatIf = (store: RunStore): boolean =>
  store === runStore && !store.state.recording && labLayoutStore.get().layout !== 'solve'

/** Returns a handler that opens the what-if menu at the pointer. */
export function createWhatIfMenuHandler(store: RunStore): (event: MouseEvent<HTMLElement>) => void {
  return (event) => {
    if (!offersWhatIf(store)) return
    event.preventDefault()
    // The focus returns here when the menu closes.
    event.currentTarget.focus({ preventScroll: true })
    openWhatIfMenu({ x: event.clientX, y: event.clientY })
  }
}

/** Returns the what-if options at the cursor. There are none until the run has ended. */
export function listWhatIfOptionsAtCursor(): WhatIfOption[] {
  const { reader, indexes, messages, faults, cursorRow, result } = runStore.state
  // A run on real threads is not reproducible, so it cannot be branched.
  if (result === null || isRealTimeHost(result.host)) return []
  const { outages } = indexes
  return listWhatIfOptions(
    { trace: reader, messages, outages, faults, formatFault: formatFaultDescription },
    cursorRow,
  )
}

/**
 * Returns the parent's request with different faults. The scenario's faults remain implicit if they
 * are unchanged.
 */
export function createBranchRequest(
  parent: Pick<RunRecord, 'spec' | 'faults'>,
  faults: WhatIfOption['faults'],
): RunRequest {
  const { exercise: _, withoutScenarioFaults, ...spec } = parent.spec
  const scenarioFaultCount = withoutScenarioFaults ? 0 : parent.faults.length - spec.faults.length
  const keepsScenarioFaults = parent.faults
    .slice(0, scenarioFaultCount)
    .every((fault, at) => faults[at] === fault)
  if (keepsScenarioFaults && !withoutScenarioFaults)
    return { ...spec, faults: faults.slice(scenarioFaultCount) }
  return { ...spec, faults: [...faults], withoutScenarioFaults: true }
}

/** Runs a branch, stores it under its parent, and shows it at the branch point. */
export async function startBranchRun({ change, event, faults }: WhatIfOption): Promise<void> {
  const parent = finishedRunCache.displayedRun
  if (parent === undefined) {
    showNotice(t('runs.branchSourceMissing'))
    return
  }
  const spec = createBranchRequest(parent, faults)
  applyRunSettings(spec)
  await finishedRunCache.start(spec, { parent: parent.id, event, change }).started
}

/**
 * Returns a warning if a branch diverges from its parent too early, and otherwise an empty string.
 */
export function formatEarlyBranchDivergence({ branch }: RunRecord): string {
  if (branch === null || branch.divergenceRow === null || branch.divergenceRow > branch.event)
    return ''
  const row = formatCount(branch.divergenceRow)
  return t('runs.divergesEarlyAt', { row })
}
