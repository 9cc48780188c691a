import type { CSSProperties } from 'react'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { useLaneColors } from '../use-displayed-lanes.ts'
import type { LanesByMapNode } from './build-topology.ts'
import type { MapLayout } from './layout/layout-types.ts'
import { findMessagePath } from './layout/message-path.ts'
import { measureSvgPath } from './layout/path-sampling.ts'
import { getInFlightMessages, type InFlightMapMessage, listMessageLabels } from './map-state.ts'

/**
 * The minimum path length for a labeled message. `endMarginPx` stays clear at each end of the path.
 */
const minLabeledPathPx = 62
const endMarginPx = 10
const pillPx = 26
const charWidthPx = 6.4

/** Draws each in-flight message at its current position. */
export function InFlightMessageMarkers(props: {
  map: MapLayout
  lanes: LanesByMapNode
  /** A partition holds back many messages, whose labels would hide the cut. */
  isPartitioned: boolean
}) {
  const { map, lanes, isPartitioned } = props
  const indexes = useRun((run) => run.indexes)
  const row = useRun((run) => run.cursorRow)
  const nowUs = useRun((run) => run.nowUs)
  const colors = useLaneColors()
  const { trace } = indexes
  const followed = row === 0 ? 0 : trace.request(row)
  return getInFlightMessages(indexes, lanes, row, nowUs).map((message) => {
    const { key } = message
    const isFollowed = followed !== 0 && trace.request(key) === followed
    return (
      <MessageMarker
        key={key}
        map={map}
        message={message}
        labels={isPartitioned && message.lost && !isFollowed ? [''] : listMessageLabels(trace, key)}
        color={colors(trace.instance(key))}
        isFollowed={isFollowed}
      />
    )
  })
}

function MessageMarker(props: {
  map: MapLayout
  message: InFlightMapMessage
  labels: readonly string[]
  color: string
  isFollowed: boolean
}) {
  const { map, message, labels, color, isFollowed } = props
  const route = findMessagePath(map, message.from, message.to)
  if (route === undefined) return null
  const track = measureSvgPath(route.path)
  const id = labels.find((label) => label.length * charWidthPx < track.length) ?? labels.at(-1)!
  const isLabeled = id !== '' && track.length >= minLabeledPathPx
  const margin = Math.min(track.length / 2, endMarginPx + (isLabeled ? pillPx / 2 : 0))
  const progress = route.back ? 1 - message.share : message.share
  const [pathX, y] = track.at(margin + progress * (track.length - 2 * margin))
  // A path can run along the edge of the map, so the message is clamped to stay inside.
  const halfWidth = isLabeled ? (id.length * charWidthPx + 16) / 2 : 6
  const x = Math.max(halfWidth, Math.min(map.width - halfWidth, pathX))
  const state = `${isFollowed ? 'followed' : ''} ${message.lost ? 'lost' : ''}`
  return (
    <span
      className={`${isLabeled ? 'map-pill' : 'map-dot'} ${state}`}
      style={{ left: x, top: y, '--c': color } as CSSProperties}
      aria-hidden="true"
    >
      {isLabeled && id}
    </span>
  )
}
