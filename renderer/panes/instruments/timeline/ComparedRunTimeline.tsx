import { useEffect, useState } from 'react'
import { getRpcClient } from '../../../base/store/rpc-client-and-notices.ts'
import { browserFrameScheduler } from '../../../workspace/current-run/frame-scheduler.ts'
import { RunStore } from '../../../workspace/current-run/run-store.ts'
import { RunContext, useRun } from '../../../workspace/current-run/use-run.ts'
import { ComparedRunHeader } from '../../compare/ComparedRunHeader.tsx'
import type { RunDiff } from '../../compare/compute-comparison.ts'
import { minimapHeightPx, timeToTimelineX } from './dimensions.ts'
import { TimelineLanes } from './Lanes.tsx'
import type { TimelineWindow } from './use-time-window.ts'
import { useTimelineTracks } from './use-timeline-tracks.ts'

interface Props {
  readonly time: TimelineWindow
  readonly nowUs: number
  /** The width of the lanes. `widthPx` is the total width. */
  readonly lanesPx: number
  readonly widthPx: number
}

/** Shows the compared run on the same time axis and playhead as the current run. */
export function ComparedRunTimeline({ diff, ...props }: Props & { diff: RunDiff }) {
  const [store] = useState(
    () => new RunStore({ client: getRpcClient, frames: browserFrameScheduler }),
  )
  useEffect(() => {
    store.show(diff.b, diff.b.indexes.trace.count)
    return () => store.clear()
  }, [store, diff])
  return (
    <>
      <ComparedRunHeader diff={diff} side="b" />
      <RunContext.Provider value={store}>
        <ComparedLanes {...props} />
      </RunContext.Provider>
    </>
  )
}

function ComparedLanes({ time, nowUs, lanesPx, widthPx }: Props) {
  const rows = useRun((run) => run.rows)
  const layout = useTimelineTracks(true)
  const { top, height } = layout
  const { fromUs, toUs } = time.span
  const x = timeToTimelineX(time.map, nowUs, lanesPx)
  // The time axis is cropped because the current run's axis above also applies.
  const viewBox = `0 ${top} ${widthPx} ${height - top}`
  return (
    <svg width={widthPx} height={height - top} viewBox={viewBox} aria-hidden="true">
      {rows > 0 && <TimelineLanes map={time.map} widthPx={lanesPx} rows={rows} layout={layout} />}
      {nowUs >= fromUs && nowUs <= toUs && (
        <path className="playhead" d={`M${x} ${minimapHeightPx}V${height}`} />
      )}
    </svg>
  )
}
