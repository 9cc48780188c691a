/** The faults of the next run as one list that is edited, undone and redone. */
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { createStore } from '../create-store.ts'
import { runStore } from '../current-run/run-store.ts'
import { labStore } from '../store/lab.ts'
import { type Settings, settingsStore } from '../store/settings.ts'
import { changed, emptyHistory, type History, redone, undone } from './undo.ts'

/** What a run is asked with. */
export type FaultPlan = Pick<Settings, 'faults' | 'withoutScenarioFaults'>

/** One fault of the next run. */
export interface PlannedFault {
  readonly fault: Fault
  /** The scenario's own, as the lab has it. */
  readonly isScenarios: boolean
}

/** What was planned before, and what was undone. */
export const faultHistory = createStore<History<FaultPlan>>(emptyHistory())

function present(): FaultPlan {
  const { faults, withoutScenarioFaults } = settingsStore.get()
  return { faults, withoutScenarioFaults }
}

/** The scenario's own faults, as the shown run had them, else as they are with its usual knobs. */
export function scenarioFaults(): readonly Fault[] {
  const { scenario, knobs } = settingsStore.get()
  const { spec, faults, result } = runStore.state
  const description = labStore.get().contents?.summary.description
  // A measured run does not tell with which faults it was made.
  const isSame =
    result?.host === 'simulation' &&
    spec?.lab === description?.id &&
    spec?.scenario === scenario &&
    JSON.stringify(spec.knobs) === JSON.stringify(knobs)
  if (isSame && !spec.withoutScenarioFaults && faults.length >= spec.faults.length) {
    return faults.slice(0, faults.length - spec.faults.length)
  }
  return description?.scenarios.find(({ id }) => id === scenario)?.faults ?? []
}

/** All faults of the next run, the scenario's first. */
export function plannedFaults(
  plan: FaultPlan = present(),
  own: readonly Fault[] = scenarioFaults(),
): PlannedFault[] {
  const added = plan.faults.map((fault) => ({ fault, isScenarios: false }))
  if (plan.withoutScenarioFaults) return added
  return [...own.map((fault) => ({ fault, isScenarios: true })), ...added]
}

/** The plan with the fault at a place replaced, or taken away; a change to one of the scenario's
 * takes them all over. */
export function planWith(
  plan: FaultPlan,
  own: readonly Fault[],
  at: number,
  fault: Fault | null,
): FaultPlan {
  const all = plannedFaults(plan, own)
  const touched = all[at]
  const faults = all.flatMap((one, index) =>
    index !== at ? [one.fault] : fault === null ? [] : [fault],
  )
  if (touched?.isScenarios) return { faults, withoutScenarioFaults: true }
  const kept = plan.withoutScenarioFaults ? 0 : own.length
  return { ...plan, faults: faults.slice(kept) }
}

/** Changes the plan. Changes of one `gesture` (a drag) are undone as one. */
export function changePlan(plan: FaultPlan, gesture = ''): void {
  const before = present()
  settingsStore.set({ ...plan })
  faultHistory.set(changed(faultHistory.get(), before, gesture))
}

/** Adds a fault to the next run. */
export function addFault(fault: Fault): void {
  const plan = present()
  changePlan({ ...plan, faults: [...plan.faults, fault] })
}

/** Puts another in place of the fault at a place in {@link plannedFaults}. */
export function replaceFault(at: number, fault: Fault, gesture = ''): void {
  changePlan(planWith(present(), scenarioFaults(), at, fault), gesture)
}

/** Takes the fault at a place away. */
export function removeFault(at: number): void {
  changePlan(planWith(present(), scenarioFaults(), at, null))
}

/** None but the scenario's, as the lab has them. */
export function resetFaults(): void {
  changePlan({ faults: [], withoutScenarioFaults: false })
}

/** None at all. */
export function clearFaults(): void {
  changePlan({ faults: [], withoutScenarioFaults: true })
}

/** Takes back the last change. */
export function undoFaults(): void {
  step(undone(faultHistory.get(), present()))
}

/** Makes it again. */
export function redoFaults(): void {
  step(redone(faultHistory.get(), present()))
}

function step(made: { history: History<FaultPlan>; present: FaultPlan } | null): void {
  if (made === null) return
  settingsStore.set({ ...made.present })
  faultHistory.set(made.history)
}

/** Another lab, scenario or run: what was planned for the last one is no step back from here. */
export function forgetPlans(): void {
  faultHistory.set(emptyHistory())
}
