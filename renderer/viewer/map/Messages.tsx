import type { CSSProperties } from 'react'
import { useRun } from '../../current-run/use-run.ts'
import { useLaneColours } from '../use-lanes.ts'
import type { MapLayout } from './layout/layout-types.ts'
import { wayOf } from './layout/message-path.ts'
import { trackOf } from './layout/points.ts'
import type { Lanes } from './nodes.ts'
import { idOfMessage, type Travelling, travellingAt } from './scene.ts'

/** Room a message needs to be named, and the part of its way that is kept clear at each end. */
const namedPx = 62
const clearPx = 10
const pillPx = 26
const letterPx = 6.4

/** Messages on their way, each where it is at this instant. */
export function Messages(props: { map: MapLayout; lanes: Lanes }) {
  const { map, lanes } = props
  const readings = useRun((run) => run.readings)
  const row = useRun((run) => run.cursorRow)
  const nowUs = useRun((run) => run.nowUs)
  const colours = useLaneColours()
  const { trace } = readings
  const followed = row === 0 ? 0 : trace.request(row)
  return travellingAt(readings, lanes, row, nowUs).map((message) => {
    const { key } = message
    const isFollowed = followed !== 0 && trace.request(key) === followed
    return (
      <Message
        key={key}
        map={map}
        message={message}
        id={idOfMessage(trace.payload(key))}
        colour={colours(trace.instance(key))}
        isFollowed={isFollowed}
      />
    )
  })
}

function Message(props: {
  map: MapLayout
  message: Travelling
  id: string
  colour: string
  isFollowed: boolean
}) {
  const { map, message, id, colour, isFollowed } = props
  const way = wayOf(map, message.from, message.to)
  if (way === undefined) return null
  const track = trackOf(way.path)
  const isNamed = id !== '' && track.length >= namedPx
  const rim = Math.min(track.length / 2, clearPx + (isNamed ? pillPx / 2 : 0))
  const share = way.back ? 1 - message.share : message.share
  const [at, y] = track.at(rim + share * (track.length - 2 * rim))
  // A line may run along the map's edge.
  const half = isNamed ? (id.length * letterPx + 16) / 2 : 6
  const x = Math.max(half, Math.min(map.width - half, at))
  const state = `${isFollowed ? 'followed' : ''} ${message.lost ? 'lost' : ''}`
  return (
    <span
      className={`${isNamed ? 'map-pill' : 'map-dot'} ${state}`}
      style={{ left: x, top: y, '--c': colour } as CSSProperties}
      aria-hidden="true"
    >
      {isNamed && id}
    </span>
  )
}
