/**
 * In follow mode, the lesson controls the simulation view. The mode ends when the user interacts
 * with the view, and resumes when the user turns it back on.
 */

import { labStore } from '../../base/store/lab.ts'
import { labLayoutStore } from '../../base/store/lab-layout.ts'
import { panesStore } from '../../base/store/visible-panes.ts'
import { createStore } from '../../create-store.ts'
import { runStore } from './run-store.ts'

/** `isLeading` is true while the lesson controls the simulation view. */
export const lessonFollowModeStore = createStore<{ isLeading: boolean }>({ isLeading: true })

/** Gives the user control of the simulation view. */
export const exitLessonFollowMode = (): void => lessonFollowModeStore.set({ isLeading: false })

/** True if the view shows a restored run and the user has not interacted with it since. */
let isRestoredViewUntouched = false

/** Ends follow mode because the lab's last run is being restored. */
export function exitFollowModeForRestoredRun(): void {
  exitLessonFollowMode()
  isRestoredViewUntouched = true
}

/** Resumes follow mode if only the restoration of a run had ended it. */
export function reclaimRestoredView(): void {
  if (isRestoredViewUntouched) lessonFollowModeStore.set({ isLeading: true })
  isRestoredViewUntouched = false
}

/** The labs that the user left while follow mode was on. */
const labsLeftInFollowMode = new Set<string | null>()

/**
 * Returns whether a lab was left in follow mode. If so, its lesson restarts and its last run is not
 * restored.
 */
export const wasLeftInFollowMode = (lab: string | null): boolean => labsLeftInFollowMode.has(lab)

/** True while the lesson is changing the run. */
let isLessonAction = false
/** The row that the lesson last moved the cursor to. Any other row was chosen by the user. */
let lessonRow = -1

/**
 * Runs an action on behalf of the lesson without ending follow mode. `row` is where the action
 * leaves the cursor.
 */
export function runWithoutExitingFollowMode(row: number, action: () => void): void {
  isLessonAction = true
  lessonRow = row
  action()
  isLessonAction = false
}

/** An open question hides the rest of its run beside the text, but never in Trace or Explore. */
export function canCoverRun(): boolean {
  const { layout } = labLayoutStore.get()
  return layout === 'cards' || (layout === 'read' && panesStore.get().instrument?.view !== 'trace')
}

/** Keys that do not count as interaction: those that move focus, Escape, and modifiers. */
const ignoredKeys = /^(Tab|Escape|F6|Shift|Control|Alt|Meta)$/

/** Installs the listeners that turn follow mode on and off. Call this once. */
export function installLessonFollowModeListeners(): void {
  const onInteraction = ({ target }: Event) => {
    const isInSimulationView =
      target instanceof Element && target.closest('[data-pane=run]') !== null
    if (!isInSimulationView || (target as Element).closest('[role=separator], [data-text]')) return
    // A click while the lab is loading must not cancel its first run.
    if (labStore.get().contents === null) return
    isRestoredViewUntouched = false
    exitLessonFollowMode()
  }
  addEventListener('pointerdown', onInteraction, { capture: true })
  addEventListener(
    'keydown',
    (event) => void (ignoredKeys.test(event.key) || onInteraction(event)),
    {
      capture: true,
    },
  )
  let previous = runStore.state
  runStore.subscribe(() => {
    const state = runStore.state
    const last = previous
    previous = state
    if (isLessonAction || state.spec === null) return
    const isNewRun = state.spec !== last.spec
    // Answering a prediction resumes playback, which does not count as the user moving the cursor.
    const isRevealing = last.cover?.isRevealing === true || last.interval !== null
    const isMoved = state.phase === 'done' && state.cursorRow !== last.cursorRow
    if (isNewRun || (isMoved && !isRevealing && state.cursorRow !== lessonRow))
      exitLessonFollowMode()
  })
  // A lesson never opens a tool, so an open tool means that the user is configuring a run, possibly
  // by keyboard. Follow mode ends so that the next paragraph does not replace that run.
  panesStore.subscribe(() => void (panesStore.get().tool !== null && exitLessonFollowMode()))
  for (const store of [panesStore, labLayoutStore])
    store.subscribe(() => void (runStore.state.cover && !canCoverRun() && runStore.uncover()))
  // While the lesson controls the view, it also chooses the file.
  lessonFollowModeStore.subscribe(() => {
    if (lessonFollowModeStore.get().isLeading) labStore.set({ isFilePinned: false })
  })
  let { id } = labStore.get()
  labStore.subscribe(() => {
    if (labStore.get().id === id) return
    if (lessonFollowModeStore.get().isLeading) labsLeftInFollowMode.add(id)
    else labsLeftInFollowMode.delete(id)
    id = labStore.get().id
    isRestoredViewUntouched = false
    // The open tool was configuring a run of the previous lab.
    panesStore.set({ tool: null })
    lessonFollowModeStore.set({ isLeading: true })
  })
}
