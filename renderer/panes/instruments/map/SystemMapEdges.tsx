import { useRun } from '../../../workspace/current-run/use-run.ts'
import type { LanesByMapNode } from './build-topology.ts'
import { parseDatabaseNodeId } from './database-nodes.ts'
import type { MapCardLayout, MapEdgeLayout, MapLayout } from './layout/layout-types.ts'
import { measureSvgPath } from './layout/path-sampling.ts'
import type { MapCuts } from './link-faults.ts'
import { getDatabaseFaultState, getInstanceSnapshot } from './map-state.ts'

/** The length of an arrowhead along its path. */
const arrowheadPx = 6

/** Draws the connections between nodes. A connection is red if no messages can get through. */
export function SystemMapEdges(props: { map: MapLayout; lanes: LanesByMapNode; cuts: MapCuts }) {
  const { map, lanes, cuts } = props
  const indexes = useRun((run) => run.indexes)
  const row = useRun((run) => run.cursorRow)
  const isCrashed = ({ nodeId, replica, kind }: MapCardLayout) => {
    const database = parseDatabaseNodeId(nodeId)
    if (database !== undefined) return getDatabaseFaultState(indexes, database, row) === 'crashed'
    const nodeLanes = lanes.get(nodeId) ?? []
    const cardLanes = replica === 0 ? nodeLanes : nodeLanes.slice(replica - 1, replica)
    const states = cardLanes.map((lane) => getInstanceSnapshot(indexes, lane, row).state)
    return kind === 'service' && states.every((state) => state === 'crashed')
  }
  const isQueue = (nodeId: string) =>
    !lanes.has(nodeId) && parseDatabaseNodeId(nodeId) === undefined
  const isBlocked = (line: MapEdgeLayout) =>
    line.kind !== 'rail' && !isQueue(line.from) && line.stops.every(isCrashed)
  const getClassName = (line: MapEdgeLayout) =>
    cuts.lines.has(line) ? 'cut-off partitioned' : isBlocked(line) ? 'cut-off' : undefined
  return (
    <svg className="map-lines" width={map.width} height={map.height} aria-hidden="true">
      {map.lines.map((line) => (
        <g key={line.path} className={getClassName(line)}>
          <path d={line.path} />
          {line.hasArrowhead && <Arrowhead path={line.path} />}
          {line.tail && <Arrowhead path={line.path} isTail />}
        </g>
      ))}
    </svg>
  )
}

function Arrowhead({ path, isTail }: { path: string; isTail?: boolean }) {
  const track = measureSvgPath(path)
  const [end, before] = isTail
    ? [track.at(0), track.at(arrowheadPx)]
    : [track.at(track.length), track.at(track.length - arrowheadPx)]
  const angle = (Math.atan2(end[1] - before[1], end[0] - before[0]) * 180) / Math.PI
  return (
    <path d="M-6 -4.5L0 0L-6 4.5" transform={`translate(${end[0]} ${end[1]}) rotate(${angle})`} />
  )
}
