import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { useCodeLine } from './code-line.ts'
import type { MapLayout } from './layout/layout-types.ts'
import { cardOf, wayOf } from './layout/message-path.ts'
import { trackOf } from './layout/points.ts'
import { type Lanes, queueId } from './nodes.ts'
import { insideOf, instanceAt, neverSent } from './scene.ts'

/** The minimum path length for showing the caption below the message. */
const minCaptionPathPx = 60

/**
 * Shows the message that a crashed instance was about to send, as a ghost that remains until the
 * instance restarts.
 */
export function NeverSentOnes({ map, lanes }: { map: MapLayout; lanes: Lanes }) {
  const readings = useRun((run) => run.readings)
  const row = useRun((run) => run.cursorRow)
  const getCodeLine = useCodeLine()
  return [...lanes].flatMap(([nodeId, nodeLanes]) =>
    nodeLanes.map((lane, i) => {
      const instance = instanceAt(readings, lane, row)
      if (instance.state !== 'crashed') return null
      const activity = insideOf(readings, instance, row, 0)
      const ghost = neverSent(readings, activity, getCodeLine(activity.executing))
      if (ghost === undefined) return null
      const from = { party: nodeId, replica: i + 1 }
      const to = [queueId(ghost.name), `service:${ghost.name}`]
        .map((id) => ({ party: id, replica: 1 }))
        .find((end) => cardOf(map, end) !== undefined)
      const route = to && wayOf(map, from, to)
      return route && <GhostMessage key={lane} path={route.path} id={ghost.id} />
    }),
  )
}

function GhostMessage({ path, id }: { path: string; id: string }) {
  const track = trackOf(path)
  const [x, y] = track.at(track.length / 2)
  return (
    <>
      <span className="map-pill ghost" style={{ left: x, top: y }}>
        {id === '' ? '?' : id}
      </span>
      {track.length >= minCaptionPathPx && (
        <span className="map-says" style={{ left: x, top: y + 18 }}>
          {t('map.neverLeft')}
        </span>
      )}
    </>
  )
}
