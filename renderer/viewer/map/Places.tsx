import { useRun } from '../../current-run/use-run.ts'
import type { MapLayout } from './layout/layout-types.ts'
import type { Lanes } from './nodes.ts'
import { framesOf } from './place-frames.ts'

/** A frame around all that is at one place, where nothing of another stands between. */
export function Places({ map, lanes }: { map: MapLayout; lanes: Lanes }) {
  const trace = useRun((run) => run.readings.trace)
  const placeOf = (party: string) => trace.lane(lanes.get(party)?.[0] ?? 0).place
  return framesOf(map.cards, placeOf).map(({ place, x, y, w, h }) => (
    <div key={place} className="map-frame" style={{ left: x, top: y, width: w, height: h }} />
  ))
}
