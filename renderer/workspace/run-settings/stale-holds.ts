/**
 * A `hold` fault names an event by its number, so it fits only the code, the scenario, the seed,
 * and the parameters with which it first ran. With others, it would delay an arbitrary step.
 */

import { noInputs } from '../../../app/model/protocol/input-settings.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import { labStore } from '../../base/store/lab.ts'
import type { RunRequest } from '../../base/store/run-request.ts'
import { getRunCacheKey, runSettingsStore } from '../../base/store/run-settings.ts'
import { runStore } from '../current-run/run-store.ts'
import { getNextRunRequest } from './start-and-stop-run.ts'

/** The key of the run that each hold fits. */
const fittingRuns = new WeakMap<Fault, string>()

/** A branch adds faults or inputs to a run, and it needs that run's holds. */
const getKey = (request: RunRequest): string =>
  getRunCacheKey({ ...request, ...noInputs, faults: [], withoutScenarioFaults: false })

function removeStaleHolds(): void {
  const { faults } = runSettingsStore.get()
  const holds = faults.filter((fault) => fault.kind === 'hold')
  const next = holds.length > 0 && getNextRunRequest()
  if (!next) return
  const key = getKey(next)
  const { spec } = runStore.state
  for (const hold of holds.filter((item) => spec !== null && !fittingRuns.has(item))) {
    // The settings of a replay or of a restored run have only copies of that run's holds.
    if (spec!.faults.includes(hold) || getKey(spec!) === key) fittingRuns.set(hold, getKey(spec!))
  }
  const fitting = faults.filter((fault) => (fittingRuns.get(fault) ?? key) === key)
  if (fitting.length < faults.length) runSettingsStore.set({ faults: fitting })
}

/** Removes holds from the settings as soon as they no longer fit the next run. Call this once. */
export function watchForStaleHolds(): void {
  for (const store of [labStore, runSettingsStore, runStore]) store.subscribe(removeStaleHolds)
}
