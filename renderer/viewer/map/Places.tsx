import { useRun } from '../../current-run/use-run.ts'
import type { MapLayout } from './layout/layout-types.ts'
import type { Lanes } from './nodes.ts'
import { framesOf } from './place-frames.ts'

/**
 * Draws a frame around the cards of each region, unless it would enclose a card from another
 * region.
 */
export function Places({ map, lanes }: { map: MapLayout; lanes: Lanes }) {
  const trace = useRun((run) => run.readings.trace)
  const getRegion = (nodeId: string) => trace.lane(lanes.get(nodeId)?.[0] ?? 0).place
  return framesOf(map.cards, getRegion).map(({ place, x, y, w, h }) => (
    <div key={place} className="map-frame" style={{ left: x, top: y, width: w, height: h }} />
  ))
}
