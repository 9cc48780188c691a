/** Creates a branch of the current run, which differs only in its faults from a given event on. */
import type { MouseEvent } from 'react'
import type { Params } from '../../app/contract/api.ts'
import { formatCount } from '../../app/trace/text/format-value.ts'
import { createStore } from '../create-store.ts'
import { type RunStore, runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { faultText } from '../run-settings/fault-text.ts'
import { showNotice } from '../store/client.ts'
import { finishedRuns, type RunRecord } from './finished-runs.ts'
import { adopt } from './select-run.ts'
import { type WhatIf, whatIfs } from './what-if.ts'

/** The position of the what-if menu in window pixels, or null if it is closed. */
export const whatIfStore = createStore<{ at: { x: number; y: number } | null }>({ at: null })

/** Opens the what-if menu for the event at the cursor. */
export function openWhatIf(at: { x: number; y: number }): void {
  whatIfStore.set({ at })
}

/** Returns a handler that opens the what-if menu at the pointer. */
export function whatIfMenu(store: RunStore): (event: MouseEvent<HTMLElement>) => void {
  return (event) => {
    // Other runs, such as the demo on the home page, are not stored and cannot be branched.
    if (store !== runStore) return
    event.preventDefault()
    // The focus returns here when the menu closes.
    event.currentTarget.focus({ preventScroll: true })
    openWhatIf({ x: event.clientX, y: event.clientY })
  }
}

/** Returns the what-if options at the cursor. There are none until the run has ended. */
export function whatIfsHere(): WhatIf[] {
  const { reader, readings, messages, faults, cursorRow, result } = runStore.state
  // A run on real threads is not reproducible, so it cannot be branched.
  if (result === null || result.host === 'threads') return []
  const { outages } = readings
  return whatIfs({ trace: reader, messages, outages, faults, words: faultText }, cursorRow)
}

/**
 * Returns the parent's request with different faults. The scenario's faults remain implicit if they
 * are unchanged.
 */
export function specWith(
  parent: Pick<RunRecord, 'spec' | 'faults'>,
  faults: WhatIf['faults'],
): Params<'startRun'> {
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
export async function branchOff({ change, event, faults }: WhatIf): Promise<void> {
  const parent = finishedRuns.shown
  if (parent === undefined) {
    showNotice(t('runs.onlyARunThat'))
    return
  }
  const spec = specWith(parent, faults)
  adopt(spec)
  await finishedRuns.start(spec, { parent: parent.id, event, change })
}

/**
 * Returns a warning if a branch diverges from its parent too early, and otherwise an empty string.
 */
export function partedText({ branch }: RunRecord): string {
  if (branch === null || branch.parted === null || branch.parted > branch.event) return ''
  const row = formatCount(branch.parted)
  return t('runs.differsAlreadyAtEvent', { row })
}
