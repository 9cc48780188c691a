/** Implements the "Go to the code" button of an exercise. */
import { exitLessonFollowMode } from '../current-run/lesson-follow-mode.ts'
import { setUpExercise } from '../run-settings/start-and-stop-run.ts'
import { copyVariantToUserEdits } from '../store/edit-code.ts'
import { revealSourceLocation } from '../store/editor-position.ts'
import { labStore } from '../store/lab.ts'
import { getRevisionParam } from '../store/lab-revision.ts'
import { getRpcClient } from '../store/rpc-client-and-notices.ts'
import { getVariantFileText } from '../store/variant-files.ts'
import { findLineToChange } from './line-to-change.ts'

/** Sets up an exercise and shows the first line that its reference solution changes. */
export async function goToExerciseCode(id: string): Promise<void> {
  const summary = labStore.get().contents?.summary
  const exercise = summary?.description?.exercises.find((candidate) => candidate.id === id)
  setUpExercise(id)
  if (!summary || !exercise) return
  const hasOwnCode = exercise.editable !== undefined
  if (hasOwnCode && labStore.get().exercise !== id) return
  // A lesson run that is still executing would otherwise switch the variant and the file.
  exitLessonFollowMode()
  // In a custom lab, typing in the exercise's variant would change the lab instead of the answer.
  if (summary.own && !hasOwnCode) copyVariantToUserEdits()
  const { variant } = labStore.get()
  const lab = summary.id
  let hasUserActed = false
  const listeners = new AbortController()
  for (const type of ['keydown', 'pointerdown'])
    addEventListener(type, () => (hasUserActed = true), { capture: true, signal: listeners.signal })
  // Without a usable solution, the editor stays on its current file.
  const solution = await getRpcClient()
    .exerciseSolution({ lab, ...getRevisionParam(lab), exercise: id })
    .catch(() => null)
  listeners.abort()
  const state = labStore.get()
  const { contents, edits } = state
  const hasMovedOn = state.id !== lab || state.variant !== variant
  if (!solution || !contents || hasMovedOn || hasUserActed) return
  const location = findLineToChange(solution.changes, (file) =>
    getVariantFileText(contents, edits, variant, file),
  )
  if (location) revealSourceLocation(location, true)
}
