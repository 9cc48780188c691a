/** Computes map layouts off the UI thread, because a large system takes longer than a frame. */
import { layoutMap } from './layout/layout.ts'
import type { Stage, System } from './layout/system.ts'

export interface LayoutTask {
  readonly system: System
  readonly stage: Stage
}

self.addEventListener('message', ({ data }: MessageEvent<LayoutTask>) => {
  self.postMessage(layoutMap(data.system, data.stage))
})
