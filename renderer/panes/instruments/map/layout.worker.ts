/** Computes map layouts off the UI thread, because a large system takes longer than a frame. */
import { computeMapLayout } from './layout/layout.ts'
import type { LayoutBasis, MapViewportSize, SystemTopology } from './layout/topology.ts'

export interface MapLayoutTask {
  readonly system: SystemTopology
  readonly stage: MapViewportSize
  readonly basis?: LayoutBasis | undefined
}

self.addEventListener('message', ({ data }: MessageEvent<MapLayoutTask>) => {
  self.postMessage(computeMapLayout(data.system, data.stage, data.basis))
})
