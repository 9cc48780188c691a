/**
 * Who has the stage: the text that is read, until the reader touches the stage, and again when it
 * is given back.
 */

import { createStore } from '../create-store.ts'
import { labStore } from '../store/lab.ts'
import { panesStore } from '../store/panes.ts'
import { runStore } from './run-store.ts'

/** Whether the text has the stage. */
export const followingStore = createStore<{ isLeading: boolean }>({ isLeading: true })

/** The stage is the reader's. */
export const takeStage = (): void => followingStore.set({ isLeading: false })

/** Labs that were left while their text had the stage. */
const led = new Set<string | null>()

/** Whether a lab was left so: its text begins anew, and no run of it is to be shown again. */
export const wasLed = (lab: string | null): boolean => led.has(lab)

/** While the text does something to the run. */
let isText = false
/** Row to which the text has wound the stage: any other was chosen by the reader. */
let ledTo = -1

/** Does something to the run as the text's own doing, after which it stands at a row. */
export function asText(row: number, act: () => void): void {
  isText = true
  ledTo = row
  act()
  isText = false
}

/** Keys that lead past the stage, and those that are held with others. */
const passing = /^(Tab|Escape|F6|Shift|Control|Alt|Meta)$/

/** Follows who has the stage; call once. */
export function watchStage(): void {
  const touch = ({ target }: Event) => {
    const isStage = target instanceof Element && target.closest('[data-pane=run]') !== null
    if (isStage && !(target as Element).closest('[role=separator], [data-text]')) takeStage()
  }
  addEventListener('pointerdown', touch, { capture: true })
  addEventListener('keydown', (press) => void (passing.test(press.key) || touch(press)), {
    capture: true,
  })
  let before = runStore.state
  runStore.subscribe(() => {
    const state = runStore.state
    const last = before
    before = state
    if (isText || state.spec === null) return
    const isOther = state.spec !== last.spec
    // An answer lets the run play on.
    const isDeciding = last.cover?.isLifting === true
    const isMoved = state.phase === 'done' && state.cursorRow !== last.cursorRow
    if (isOther || (isMoved && !isDeciding && state.cursorRow !== ledTo)) takeStage()
  })
  // The text opens no tool: whoever plans a run, by key too, keeps it at the next paragraph.
  panesStore.subscribe(() => void (panesStore.get().tool !== null && takeStage()))
  let { id } = labStore.get()
  labStore.subscribe(() => {
    if (labStore.get().id === id) return
    if (followingStore.get().isLeading) led.add(id)
    else led.delete(id)
    id = labStore.get().id
    // What was planned was a run of another lab.
    panesStore.set({ tool: null })
    followingStore.set({ isLeading: true })
  })
}
