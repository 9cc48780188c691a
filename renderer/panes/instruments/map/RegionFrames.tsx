import { useRun } from '../../../workspace/current-run/use-run.ts'
import type { LanesByMapNode } from './build-topology.ts'
import { findInstanceFault } from './health/card-health.ts'
import { isDownFault } from './health/conditions.ts'
import type { MapLayout } from './layout/layout-types.ts'
import { createHealthContext, getCardLanes } from './map-health.ts'
import { computeRegionFrames, type RegionFrameBounds } from './region-frames.ts'

/**
 * Draws a frame around the cards of each region, unless it would enclose a card from another
 * region.
 */
export function RegionFrames({ map, lanes }: { map: MapLayout; lanes: LanesByMapNode }) {
  const trace = useRun((run) => run.indexes.trace)
  const getRegion = (nodeId: string) => trace.lane(lanes.get(nodeId)?.[0] ?? 0).place
  return computeRegionFrames(map.cards, getRegion).map((frame) => {
    const regionLanes = map.cards
      .filter(({ kind, nodeId }) => kind === 'service' && getRegion(nodeId) === frame.region)
      .flatMap((card) => getCardLanes(card, lanes))
    return <RegionFrame key={frame.region} frame={frame} lanes={regionLanes} />
  })
}

/** A region is down if all of its instances have crashed, are paused, or cannot be reached. */
function RegionFrame({ frame, lanes }: { frame: RegionFrameBounds; lanes: readonly number[] }) {
  const isDown = useRun(({ indexes, cover, cursorRow }) => {
    const context = createHealthContext(indexes, cursorRow, cover?.run.indexes)
    return lanes.length > 0 && lanes.every((lane) => isDownFault(findInstanceFault(context, lane)))
  })
  const { x, y, w, h } = frame
  return (
    <div
      className="map-frame"
      data-health={isDown ? 'down' : undefined}
      style={{ left: x, top: y, width: w, height: h }}
    />
  )
}
