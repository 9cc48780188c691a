/** Making a branch of the shown run: its faults changed at an event, all else as it was. */
import type { MouseEvent } from 'react'
import type { Params } from '../../app/contract/api.ts'
import { grouped } from '../../app/trace/text/format-value.ts'
import { createStore } from '../create-store.ts'
import { type RunStore, runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { faultText } from '../run-settings/fault-text.ts'
import { tell } from '../store/client.ts'
import { type KeptRun, keptRuns } from './finished-runs.ts'
import { adopt } from './select-run.ts'
import { type WhatIf, whatIfs } from './what-if.ts'

/** Where the menu of what could have gone otherwise is open, px of the window; null: it is not. */
export const whatIfStore = createStore<{ at: { x: number; y: number } | null }>({ at: null })

/** Opens that menu for the event at the cursor. */
export function openWhatIf(at: { x: number; y: number }): void {
  whatIfStore.set({ at })
}

/** Opens it at a pointer that was pressed in a list of the window's run. */
export function whatIfMenu(store: RunStore): (event: MouseEvent<HTMLElement>) => void {
  return (event) => {
    // Any other run that is drawn, as on the first page, is not kept.
    if (store !== runStore) return
    event.preventDefault()
    // Where the focus is when the menu closes.
    event.currentTarget.focus({ preventScroll: true })
    openWhatIf({ x: event.clientX, y: event.clientY })
  }
}

/** What could have gone otherwise at the cursor; nothing before a run has ended. */
export function whatIfsHere(): WhatIf[] {
  const { reader, readings, messages, faults, cursorRow, result } = runStore.state
  // A measured run can't be made again, so it has no branches.
  if (result === null || result.host === 'threads') return []
  const { outages } = readings
  return whatIfs({ trace: reader, messages, outages, faults, words: faultText }, cursorRow)
}

/** The same run with other faults. What the scenario has stays the scenario's where it can. */
export function specWith(
  parent: Pick<KeptRun, 'spec' | 'faults'>,
  faults: WhatIf['faults'],
): Params<'startRun'> {
  const { exercise: _, withoutScenarioFaults, ...spec } = parent.spec
  const own = withoutScenarioFaults ? 0 : parent.faults.length - spec.faults.length
  const keepsOwn = parent.faults.slice(0, own).every((fault, at) => faults[at] === fault)
  if (keepsOwn && !withoutScenarioFaults) return { ...spec, faults: faults.slice(own) }
  return { ...spec, faults: [...faults], withoutScenarioFaults: true }
}

/** Makes the branch; it is kept beside the run it was made from, and shown at that event. */
export async function branchOff({ change, event, faults }: WhatIf): Promise<void> {
  const parent = keptRuns.shown
  if (parent === undefined) {
    tell(t('runs.onlyARunThat'))
    return
  }
  const spec = specWith(parent, faults)
  adopt(spec)
  await keptRuns.start(spec, { parent: parent.id, event, change })
}

/** What is wrong with a branch that does not begin as its parent did; '' if it does. */
export function partedText({ branch }: KeptRun): string {
  if (branch === null || branch.parted === null || branch.parted > branch.event) return ''
  const row = grouped(branch.parted)
  return t('runs.differsAlreadyAtEvent', { row })
}
