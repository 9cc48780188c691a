/** Maps that were laid out, by what they are of: a system keeps its map from run to run. */
import type { MapLayout } from './layout/layout-types.ts'
import type { Stage, System } from './layout/system.ts'
import type { LayoutTask } from './layout.worker.ts'
import LayoutWorker from './layout.worker.ts?worker'

interface Asked {
  readonly task: LayoutTask
  readonly done: (map: MapLayout) => void
}

const mostKept = 60
/** Sizes are rounded down, so that a dragged separator does not ask for each pixel. */
const stepPx = 20

const known = new Map<string, MapLayout>()
/** Asked for and not begun, the oldest first. */
const waiting: Asked[] = []
let current: Asked | undefined
let worker: Worker | undefined

/** Size for which a map is laid out on a stage. */
export const roundedStage = ({ width, height }: Stage): Stage => ({
  width: Math.max(320, Math.floor(width / stepPx) * stepPx),
  height: Math.max(160, Math.floor(height / stepPx) * stepPx),
})

const keyOf = (system: System, stage: Stage): string => JSON.stringify([stage, system])

/** The map if it is known, else undefined: {@link laidOut} then makes it. */
export function knownLayout(system: System, stage: Stage): MapLayout | undefined {
  return known.get(keyOf(system, stage))
}

/**
 * Makes the map of a system beside the window, one after the other. Returns how to give up: a run
 * that grows asks for many maps, and only the last is worth its time.
 */
export function layOut(task: LayoutTask, done: (map: MapLayout) => void): () => void {
  const asked = { task, done }
  waiting.push(asked)
  next()
  return () => {
    const at = waiting.indexOf(asked)
    if (at >= 0) waiting.splice(at, 1)
  }
}

function next(): void {
  if (current !== undefined) return
  current = waiting.shift()
  if (current === undefined) return
  const { system, stage } = current.task
  const there = knownLayout(system, stage)
  if (there === undefined) started().postMessage(current.task)
  else finish(there)
}

function finish(map: MapLayout): void {
  const asked = current!
  current = undefined
  asked.done(map)
  next()
}

function started(): Worker {
  if (worker !== undefined) return worker
  worker = new LayoutWorker()
  worker.addEventListener('message', ({ data }: MessageEvent<MapLayout>) => {
    const { system, stage } = current!.task
    if (known.size >= mostKept) known.delete(known.keys().next().value!)
    known.set(keyOf(system, stage), data)
    finish(data)
  })
  worker.addEventListener('error', () => {
    current = undefined
    next()
  })
  return worker
}
