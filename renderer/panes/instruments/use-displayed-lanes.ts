import { useMemo } from 'react'
import type { TraceLane } from '../../../app/model/trace/format.ts'
import { getLaneColor } from '../../base/theme/colors.ts'
import { listServicesInColorOrder } from '../../workspace/current-run/service-order.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { selectInstanceColors } from './ring-owner-colors.ts'

/** A lane that is displayed, with its color. */
export interface DisplayedLane {
  /** The lane's number in the trace. */
  readonly number: number
  readonly lane: TraceLane
  readonly color: string
}

/** Returns the run's lanes in display order, optionally with those that a prediction covers. */
export function useDisplayedLanes(includesCovered = false): readonly DisplayedLane[] {
  const indexes = useRun((run) => ((includesCovered && run.cover?.run) || run).indexes)
  const rows = useRun((run) => run.rows)
  const instanceColors = useRun(selectInstanceColors)
  // `order` keeps its identity until a lane joins, so the result does too.
  const { order } = indexes.lanes
  const laneCount = indexes.lanes.visibleLanes.length
  // The trace is mutated in place, so the other dependencies signal when to recompute.
  return useMemo(() => {
    const services = listServicesInColorOrder(indexes.trace)
    return indexes.lanes.visibleLanes.map((number) => {
      const lane = indexes.trace.lane(number)
      return { number, lane, color: instanceColors.get(lane.name) ?? getLaneColor(services, lane) }
    })
  }, [indexes, order, laneCount, instanceColors, rows === 0])
}

/** Returns a function that maps a lane number to its color. */
export function useLaneColors(): (lane: number) => string {
  const reader = useRun((run) => run.reader)
  const rows = useRun((run) => run.rows)
  const lanes = reader.lanes.length
  const instanceColors = useRun(selectInstanceColors)
  // The trace is mutated in place, so the lane count signals when to recompute.
  return useMemo(() => {
    const services = listServicesInColorOrder(reader)
    const colors = reader.lanes.map(
      (lane) => instanceColors.get(lane.name) ?? getLaneColor(services, lane),
    )
    return (lane) => colors[lane] ?? 'var(--s0)'
  }, [reader, lanes, instanceColors, rows === 0])
}
