import { t } from '../../../base/i18n/translate.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { getQueueNodeId, type LanesByMapNode } from './build-topology.ts'
import type { MapLayout } from './layout/layout-types.ts'
import { findMapCardForEndpoint, findMessagePath } from './layout/message-path.ts'
import { measureSvgPath } from './layout/path-sampling.ts'
import { findUnsentMessage, getInstanceActivity, getInstanceSnapshot } from './map-state.ts'
import { useSourceLineLookup } from './source-line-lookup.ts'

/** The minimum path length for showing the caption below the message. */
const minCaptionPathPx = 60

/**
 * Shows the message that a crashed instance was about to send, as a ghost that remains until the
 * instance restarts.
 */
export function UnsentMessageMarkers({ map, lanes }: { map: MapLayout; lanes: LanesByMapNode }) {
  const indexes = useRun((run) => run.indexes)
  const row = useRun((run) => run.cursorRow)
  const getCodeLine = useSourceLineLookup()
  return [...lanes].flatMap(([nodeId, nodeLanes]) =>
    nodeLanes.map((lane, i) => {
      const instance = getInstanceSnapshot(indexes, lane, row)
      if (instance.state !== 'crashed') return null
      const activity = getInstanceActivity(indexes, instance, row, 0)
      const ghost = findUnsentMessage(indexes, activity, getCodeLine(activity.executing))
      if (ghost === undefined) return null
      const from = { nodeId, replica: i + 1 }
      const to = [getQueueNodeId(ghost.name), `service:${ghost.name}`]
        .map((id) => ({ nodeId: id, replica: 1 }))
        .find((end) => findMapCardForEndpoint(map, end) !== undefined)
      const route = to && findMessagePath(map, from, to)
      return route && <GhostMessage key={lane} path={route.path} id={ghost.id} />
    }),
  )
}

function GhostMessage({ path, id }: { path: string; id: string }) {
  const track = measureSvgPath(path)
  const [x, y] = track.at(track.length / 2)
  return (
    <>
      <span className="map-pill ghost" style={{ left: x, top: y }}>
        {id === '' ? '?' : id}
      </span>
      {track.length >= minCaptionPathPx && (
        <span className="map-label" style={{ left: x, top: y + 18 }}>
          {t('map.neverSent')}
        </span>
      )}
    </>
  )
}
