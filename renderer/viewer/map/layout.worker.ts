/** Lays maps out beside the window: a large system takes longer than a frame. */
import { layoutMap } from './layout/layout.ts'
import type { Stage, System } from './layout/system.ts'

/** What the worker is asked. */
export interface LayoutTask {
  readonly system: System
  readonly stage: Stage
}

self.addEventListener('message', ({ data }: MessageEvent<LayoutTask>) => {
  self.postMessage(layoutMap(data.system, data.stage))
})
