import { useEffect, useState } from 'react'
import type { Found } from '../../compare/compute-comparison.ts'
import { RunHead } from '../../compare/RunHead.tsx'
import { windowFrames } from '../../current-run/frames.ts'
import { RunStore } from '../../current-run/run-store.ts'
import { RunContext, useRun } from '../../current-run/use-run.ts'
import { client } from '../../store/client.ts'
import { lanesLayout, wholePx, xOf } from './dimensions.ts'
import { Lanes } from './Lanes.tsx'
import type { TimeWindow } from './use-time-window.ts'
import { useTracks } from './use-tracks.ts'

interface Props {
  readonly time: TimeWindow
  readonly nowUs: number
  /** Of the lanes, and of all. */
  readonly lanesPx: number
  readonly widthPx: number
}

/** The run with which the shown one is compared, in the same time and under the same playhead. */
export function OtherRun({ found, ...props }: Props & { found: Found }) {
  const [store] = useState(() => new RunStore({ client, frames: windowFrames }))
  useEffect(() => {
    store.show(found.b, found.b.readings.trace.count)
    return () => store.clear()
  }, [store, found])
  return (
    <>
      <RunHead found={found} of="b" />
      <RunContext.Provider value={store}>
        <OtherLanes {...props} />
      </RunContext.Provider>
    </>
  )
}

function OtherLanes({ time, nowUs, lanesPx, widthPx }: Props) {
  const rows = useRun((run) => run.rows)
  const { tracks, trackOf } = useTracks()
  const { top, height } = lanesLayout(tracks.length)
  const { fromUs, toUs } = time.span
  const x = xOf(time.map, nowUs, lanesPx)
  // Its times are those above.
  const seen = `0 ${top} ${widthPx} ${height - top}`
  return (
    <svg width={widthPx} height={height - top} viewBox={seen} aria-hidden="true">
      {rows > 0 && (
        <Lanes map={time.map} widthPx={lanesPx} rows={rows} tracks={tracks} trackOf={trackOf} />
      )}
      {nowUs >= fromUs && nowUs <= toUs && (
        <path className="playhead" d={`M${x} ${wholePx}V${height}`} />
      )}
    </svg>
  )
}
