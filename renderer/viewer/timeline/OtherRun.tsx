import { useEffect, useState } from 'react'
import type { RunDiff } from '../../compare/compute-comparison.ts'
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
  /** The width of the lanes. `widthPx` is the total width. */
  readonly lanesPx: number
  readonly widthPx: number
}

/** Shows the compared run on the same time axis and playhead as the current run. */
export function OtherRun({ found: diff, ...props }: Props & { found: RunDiff }) {
  const [store] = useState(() => new RunStore({ client, frames: windowFrames }))
  useEffect(() => {
    store.show(diff.b, diff.b.readings.trace.count)
    return () => store.clear()
  }, [store, diff])
  return (
    <>
      <RunHead found={diff} of="b" />
      <RunContext.Provider value={store}>
        <ComparedLanes {...props} />
      </RunContext.Provider>
    </>
  )
}

function ComparedLanes({ time, nowUs, lanesPx, widthPx }: Props) {
  const rows = useRun((run) => run.rows)
  const { tracks, trackOf } = useTracks()
  const { top, height } = lanesLayout(tracks.length)
  const { fromUs, toUs } = time.span
  const x = xOf(time.map, nowUs, lanesPx)
  // The time axis is cropped because the current run's axis above also applies.
  const viewBox = `0 ${top} ${widthPx} ${height - top}`
  return (
    <svg width={widthPx} height={height - top} viewBox={viewBox} aria-hidden="true">
      {rows > 0 && (
        <Lanes map={time.map} widthPx={lanesPx} rows={rows} tracks={tracks} trackOf={trackOf} />
      )}
      {nowUs >= fromUs && nowUs <= toUs && (
        <path className="playhead" d={`M${x} ${wholePx}V${height}`} />
      )}
    </svg>
  )
}
