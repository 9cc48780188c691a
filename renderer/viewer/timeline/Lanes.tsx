import { memo, useMemo } from 'react'
import { formatDuration } from '../../../app/trace/text/format-value.ts'
import type { TimelineScale } from '../../../app/trace/timeline-scale.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import {
  layOutTimelineLanes,
  minimapHeightPx,
  timelineMarginsPx,
  timeToTimelineX,
} from './dimensions.ts'
import { buildDensityStripPath, smoothDensityCounts } from './event-density-strips.ts'
import { getTimelineActivityInRange, type TimelineActivity } from './lane-activity.ts'
import { computeTimelineTicks } from './ticks.ts'
import type { TimelineTrack } from './use-timeline-tracks.ts'

interface Props {
  readonly map: TimelineScale
  readonly widthPx: number
  readonly rows: number
  readonly tracks: readonly TimelineTrack[]
  readonly trackOf: (lane: number) => number
}

const columnPx = 4
const maxOutages = 300
/** The width of one character in an outage's duration label. */
const charWidthPx = 6.7

/**
 * Draws the activity in the visible range. Bars are work, lines are messages, and hatching is
 * downtime.
 */
export const TimelineLanes = memo(function Lanes(props: Props) {
  const { tracks } = props
  const { pitch, top } = layOutTimelineLanes(tracks.length)
  const middle = (track: number) => top + (track + 0.5) * pitch
  return (
    <>
      <Ticks {...props} />
      {tracks.map(({ name, colour }, index) => (
        <g key={name}>
          <line
            className="lane"
            x1={timelineMarginsPx.left}
            x2={timelineMarginsPx.left + props.widthPx}
            y1={middle(index)}
            y2={middle(index)}
          />
          <rect x={16} y={middle(index) - 4} width={8} height={8} rx={2} fill={colour} />
          <text className="lane-name" x={29} y={middle(index) + 4}>
            {name.length > 10 ? `${name.slice(0, 9)}…` : name}
          </text>
        </g>
      ))}
      <Activity {...props} />
      <Outages {...props} />
    </>
  )
})

/** Draws individual work and messages, or their density if there are too many. */
function Activity({ map, widthPx, rows, tracks, trackOf }: Props) {
  const indexes = useRun((run) => run.indexes)
  const { pitch, top } = layOutTimelineLanes(tracks.length)
  const [fromUs, toUs] = [map.segments[0]?.fromUs ?? 0, map.segments.at(-1)?.toUs ?? 0]
  // The indexed trace is mutated in place, so the row count signals when to recompute.
  const paths = useMemo(() => {
    const x = (us: number) => Math.round(timeToTimelineX(map, us, widthPx) * 10) / 10
    const y = (track: number) => top + (track + 0.5) * pitch
    const activity = getTimelineActivityInRange(indexes, { fromUs, toUs }, rows, trackOf)
    if (activity) return buildPaths(activity, tracks.length, x, y, pitch)
    const bars = tracks.map(({ lanes }, index) => {
      const strips = indexes.density.strips(lanes, map, Math.max(1, widthPx / columnPx))
      const sum = strips[0]!.counts.map((_, i) =>
        strips.reduce((total, { counts }) => total + counts[i]!, 0),
      )
      return buildDensityStripPath(
        smoothDensityCounts(sum),
        timelineMarginsPx.left,
        widthPx,
        y(index) + pitch * 0.36,
        pitch * 0.72,
      )
    })
    return { bars, hops: '', refusals: '' }
  }, [indexes, rows, map, widthPx, tracks, trackOf, fromUs, toUs, pitch, top])
  return (
    <>
      <path className="hop" d={paths.hops} />
      {paths.bars.map((path, index) => (
        <path key={tracks[index]!.name} d={path} fill={tracks[index]!.colour} />
      ))}
      <path className="refused" d={paths.refusals} />
    </>
  )
}

/**
 * Builds one path per track and one for all messages, because a thousand elements would take a
 * whole frame.
 */
function buildPaths(
  { bars, hops, refusals }: TimelineActivity,
  count: number,
  x: (us: number) => number,
  y: (track: number) => number,
  pitch: number,
) {
  const half = Math.min(5, pitch * 0.34)
  const paths = Array.from({ length: count }, () => '')
  for (const { track, fromUs, toUs } of bars) {
    const [from, to] = [x(fromUs), x(toUs)]
    paths[track] += `M${from} ${y(track) - half}h${Math.max(2, to - from)}v${2 * half}H${from}z`
  }
  const lines = hops.map(
    ({ from, to, fromUs, toUs }) => `M${x(fromUs)} ${y(from)}L${x(toUs)} ${y(to)}`,
  )
  const crosses = refusals.map(({ atUs, from, to }) => {
    const end = y(to) + (from < to ? -half - 4 : half + 4)
    return `M${x(atUs)} ${y(from)}V${end}m-3 -3l6 6m0 -6l-6 6`
  })
  return { bars: paths, hops: lines.join(''), refusals: crosses.join('') }
}

/** Draws the periods in which instances were down, paused, or slow. */
function Outages({ map, widthPx, rows, tracks, trackOf }: Props) {
  const { outages, trace } = useRun((run) => run.indexes)
  const { pitch, top } = layOutTimelineLanes(tracks.length)
  const [fromUs, toUs] = [map.segments[0]?.fromUs ?? 0, map.segments.at(-1)?.toUs ?? 0]
  const getTimeUs = (row: number) => (row > rows ? toUs : trace.time(Math.max(1, row)))
  const visible = outages.all
    .filter(({ from, to }) => getTimeUs(from) <= toUs && getTimeUs(to) >= fromUs)
    .slice(0, maxOutages)
  return visible.map(({ kind, lane, from, to }) => {
    const track = trackOf(lane)
    if (track < 0 || kind === 'partition') return null
    const x = timeToTimelineX(map, getTimeUs(from), widthPx)
    const width = Math.max(3, timeToTimelineX(map, getTimeUs(to), widthPx) - x)
    const y = top + (track + 0.5) * pitch
    // The band is thinner on a track with replicas, because only one of them is affected.
    const half = Math.min(8, pitch * 0.4) / (tracks[track]!.lanes.length > 1 ? 3 : 1)
    const isDown = kind === 'crash'
    const isAway = kind === 'gone' || kind === 'starting'
    // Short outages have no room for a label.
    const hasLabel = isDown && tracks[track]!.lanes.length === 1 && pitch > 14 && width > 60
    const duration = formatDuration(getTimeUs(to) - getTimeUs(from))
    const label = hasLabel ? t('time.down', { lasting: duration }) : ''
    return (
      <g key={`${kind} ${lane} ${from}`}>
        <rect
          className={isDown ? 'down' : isAway ? 'down away' : 'down idle'}
          x={x}
          y={y - half}
          width={width}
          height={2 * half}
        />
        {hasLabel && width > label.length * charWidthPx && (
          <text className="down-text" x={x + width / 2} y={y + 4}>
            {label}
          </text>
        )}
        {isDown && getTimeUs(from) >= fromUs && (
          <path className="dead" d={`M${x - 3} ${y - 3}l6 6m0-6l-6 6`} />
        )}
      </g>
    )
  })
}

function Ticks({ map, widthPx, tracks }: Props) {
  const { height } = layOutTimelineLanes(tracks.length)
  return (
    <>
      {computeTimelineTicks(map, widthPx)
        .filter(({ label }) => label !== '')
        .map(({ position, label }) => {
          const x = Math.round(timelineMarginsPx.left + position * widthPx) + 0.5
          return (
            <g key={position}>
              <path className="tick" d={`M${x} ${minimapHeightPx + 15}V${height}`} />
              <text className="tick-text" x={x} y={minimapHeightPx + 11.5}>
                {label}
              </text>
            </g>
          )
        })}
      {map.segments
        .filter(({ folded }) => folded)
        .map(({ from, to, fromUs, toUs }) => {
          const x = timelineMarginsPx.left + from * widthPx
          const width = (to - from) * widthPx
          return (
            <g key={from}>
              <rect
                className="fold"
                x={x}
                y={minimapHeightPx + 15}
                width={width}
                height={height - minimapHeightPx - 15}
              />
              <text className="tick-text" x={x + width / 2} y={height - 7}>
                {formatDuration(toUs - fromUs)}
              </text>
            </g>
          )
        })}
    </>
  )
}
