import { useRun } from '../../current-run/use-run.ts'
import type { LanesByMapNode } from './build-topology.ts'
import type { MapLayout } from './layout/layout-types.ts'
import { computeRegionFrames } from './region-frames.ts'

/**
 * Draws a frame around the cards of each region, unless it would enclose a card from another
 * region.
 */
export function RegionFrames({ map, lanes }: { map: MapLayout; lanes: LanesByMapNode }) {
  const trace = useRun((run) => run.indexes.trace)
  const getRegion = (nodeId: string) => trace.lane(lanes.get(nodeId)?.[0] ?? 0).place
  return computeRegionFrames(map.cards, getRegion).map(({ region, x, y, w, h }) => (
    <div key={region} className="map-frame" style={{ left: x, top: y, width: w, height: h }} />
  ))
}
