/** Tracks the exercise that Solve shows. */

import { labStore } from '../../base/store/lab.ts'
import { showLabLayout } from '../../base/store/lab-layout.ts'
import { saveLabPosition } from '../../base/store/lab-positions.ts'
import { switchWorkspace } from '../../base/store/switch-workspace.ts'
import { showWindowView } from '../../base/store/window-view.ts'
import { getExerciseWorkspace } from '../../base/store/workspaces.ts'
import { createStore } from '../../create-store.ts'

/** The exercise that was last shown in each lab. */
export const selectedExerciseStore = createStore<{ byLab: ReadonlyMap<string, string> }>({
  byLab: new Map(),
})

export function rememberExercise(lab: string, exercise: string): void {
  selectedExerciseStore.set(({ byLab }) => ({ byLab: new Map(byLab).set(lab, exercise) }))
  saveLabPosition(lab, { exercise })
}

/** Shows an exercise of the open lab in Solve. */
export function showExercise(id: string): void {
  const { contents } = labStore.get()
  if (contents === null) return
  rememberExercise(contents.summary.id, id)
  switchWorkspace(getExerciseWorkspace(labStore.get(), id))
  showLabLayout('solve')
  showWindowView('note')
}
