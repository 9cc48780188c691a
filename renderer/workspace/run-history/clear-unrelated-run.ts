/** Removes the displayed run when the window moves on to code or a scenario that is not its own. */

import { labStore } from '../../base/store/lab.ts'
import type { LabUrlState } from '../../base/store/url-state.ts'
import { getAnsweredExercise } from '../../base/store/workspaces.ts'
import { runStore } from '../current-run/run-store.ts'

/** A lab shares the displayed run with its exercises, which have other code. Call this once. */
export function clearRunWhenExerciseChanges(): void {
  let exercise: string | null = null
  labStore.subscribe(() => {
    const state = labStore.get()
    if (state.contents === null || getAnsweredExercise(state) === exercise) return
    exercise = getAnsweredExercise(state)
    const { spec } = runStore.state
    if (spec !== null && spec.workspace !== state.workspace) runStore.clear()
  })
}

/** A link within the open lab can name another run than the displayed one. */
export function clearRunOfOtherAddress(address: LabUrlState): void {
  const { spec } = runStore.state
  if (spec === null || spec.live) return
  const { variant = spec.variant, scenario = spec.scenario } = address
  if (variant !== spec.variant || scenario !== spec.scenario) runStore.clear()
}
