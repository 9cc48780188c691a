import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { useCodeLine } from './code-line.ts'
import type { MapLayout } from './layout/layout-types.ts'
import { cardOf, wayOf } from './layout/message-path.ts'
import { trackOf } from './layout/points.ts'
import { type Lanes, queueId } from './nodes.ts'
import { insideOf, instanceAt, neverSent } from './scene.ts'

/** Room the words below the message need. */
const wordsPx = 60

/** What crashed instances were about to send: it stays as a ghost until they live again. */
export function NeverSentOnes({ map, lanes }: { map: MapLayout; lanes: Lanes }) {
  const readings = useRun((run) => run.readings)
  const row = useRun((run) => run.cursorRow)
  const lineOf = useCodeLine()
  return [...lanes].flatMap(([party, own]) =>
    own.map((lane, i) => {
      const instance = instanceAt(readings, lane, row)
      if (instance.state !== 'crashed') return null
      const inside = insideOf(readings, instance, row, 0)
      const ghost = neverSent(readings, inside, lineOf(inside.executing))
      if (ghost === undefined) return null
      const from = { party, replica: i + 1 }
      const to = [queueId(ghost.name), `service:${ghost.name}`]
        .map((id) => ({ party: id, replica: 1 }))
        .find((end) => cardOf(map, end) !== undefined)
      const way = to && wayOf(map, from, to)
      return way && <Ghost key={lane} path={way.path} id={ghost.id} />
    }),
  )
}

function Ghost({ path, id }: { path: string; id: string }) {
  const track = trackOf(path)
  const [x, y] = track.at(track.length / 2)
  return (
    <>
      <span className="map-pill ghost" style={{ left: x, top: y }}>
        {id === '' ? '?' : id}
      </span>
      {track.length >= wordsPx && (
        <span className="map-says" style={{ left: x, top: y + 18 }}>
          {t('map.neverLeft')}
        </span>
      )}
    </>
  )
}
