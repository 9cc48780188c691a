import { memo, useMemo } from 'react'
import { formatDuration, formatTime } from '../../../../app/model/trace/text/format-value.ts'
import type { TimelineScale } from '../../../../app/model/trace/timeline-scale.ts'
import { t } from '../../../base/i18n/translate.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import {
  minimapHeightPx,
  playheadFlagPx,
  timelineMarginsPx,
  timeToTimelineX,
} from './dimensions.ts'
import { buildDensityStripPath, smoothDensityCounts } from './event-density-strips.ts'
import { getTimelineActivityInRange, type TimelineActivity } from './lane-activity.ts'
import { computeTimelineTicks } from './ticks.ts'
import type { TimelineLayout } from './use-timeline-tracks.ts'

interface Props {
  readonly map: TimelineScale
  readonly widthPx: number
  readonly rows: number
  readonly layout: TimelineLayout
}

const columnPx = 4
const maxOutages = 300
/** The width of one character in an outage's duration label. */
const charWidthPx = 6.7
const maxNameLength = 13
/** With less room than this for each message, the lines would hide the lanes that they cross. */
const minPxPerMessage = 9

/**
 * Draws the activity in the visible range. Bars are work, lines are messages, crosses are failures,
 * and hatching is downtime.
 */
export const TimelineLanes = memo(function Lanes(props: Props) {
  const { tracks, pitch, top } = props.layout
  const middle = (track: number) => top + (track + 0.5) * pitch
  return (
    <>
      <Ticks {...props} />
      {tracks.map(({ name, suffix, color, lanes }, index) => (
        <g key={lanes[0]}>
          <line
            className="lane"
            x1={timelineMarginsPx.left}
            x2={timelineMarginsPx.left + props.widthPx}
            y1={middle(index)}
            y2={middle(index)}
          />
          <rect x={16} y={middle(index) - 4} width={8} height={8} rx={2} fill={color} />
          <text
            className={pitch > 15 ? 'lane-name roomy' : 'lane-name'}
            x={29}
            y={middle(index) + 4}
          >
            {formatTrackName(name, suffix)}
          </text>
        </g>
      ))}
      <Activity {...props} />
      <Outages {...props} />
    </>
  )
})

function formatTrackName(name: string, suffix: string): string {
  const room = maxNameLength - (suffix === '' ? 0 : suffix.length + 1)
  return `${name.length > room ? `${name.slice(0, room - 1)}…` : name} ${suffix}`.trim()
}

/** Draws individual work and messages, or their density if there are too many. */
function Activity({ map, widthPx, rows, layout }: Props) {
  const indexes = useRun((run) => run.indexes)
  const { tracks, trackOf, pitch, top } = layout
  const [fromUs, toUs] = [map.segments[0]?.fromUs ?? 0, map.segments.at(-1)?.toUs ?? 0]
  // The indexed trace is mutated in place, so the row count signals when to recompute.
  const paths = useMemo(() => {
    const x = (us: number) => Math.round(timeToTimelineX(map, us, widthPx) * 10) / 10
    const y = (track: number) => top + (track + 0.5) * pitch
    const activity = getTimelineActivityInRange(indexes, { fromUs, toUs }, rows, trackOf)
    if (activity) return buildPaths(activity, layout, widthPx, x, y)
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
    return { bars, hops: '', ticks: '', crosses: '', paleTracks: new Set<number>() }
  }, [indexes, rows, map, widthPx, layout, tracks, trackOf, fromUs, toUs, pitch, top])
  return (
    <>
      <path className="hop" d={paths.hops} />
      <path className="sent" d={paths.ticks} />
      {paths.bars.map((path, index) => (
        <path
          key={tracks[index]!.lanes[0]}
          d={path}
          fill={tracks[index]!.color}
          opacity={paths.paleTracks.has(index) ? 0.3 : undefined}
        />
      ))}
      <path className="refused" d={paths.crosses} />
    </>
  )
}

/**
 * Builds one path per track and one for all messages, because a thousand elements would take a
 * whole frame.
 */
function buildPaths(
  { bars, hops, refusals, failures }: TimelineActivity,
  { tracks, pitch }: TimelineLayout,
  widthPx: number,
  x: (us: number) => number,
  y: (track: number) => number,
) {
  const half = Math.min(5, pitch * 0.34)
  const paths = tracks.map(() => '')
  for (const { track, fromUs, toUs } of bars) {
    const [from, to] = [x(fromUs), x(toUs)]
    paths[track] += `M${from} ${y(track) - half}h${Math.max(2, to - from)}v${2 * half}H${from}z`
  }
  const messages = [
    ...hops,
    ...refusals.map(({ atUs, from, to }) => ({ from, to, fromUs: atUs, toUs: atUs })),
  ]
  const lines = (messages.length * minPxPerMessage > widthPx ? [] : messages).map(
    ({ from, to, fromUs, toUs }) => `M${x(fromUs)} ${y(from)}L${x(toUs)} ${y(to)}`,
  )
  // Loads and the broker run no handlers, so their lanes have a tick for each message.
  const tick = (track: number, us: number) =>
    tracks[track]!.isService ? '' : `M${x(us)} ${y(track) - half}v${2 * half}`
  const ticks = messages.map(({ from, to, fromUs, toUs }) => tick(from, fromUs) + tick(to, toUs))
  const crosses = [...failures, ...refusals.map(({ atUs, from }) => ({ atUs, track: from }))].map(
    ({ atUs, track }) => `M${x(atUs) - 2.5} ${y(track) - 2.5}l5 5m0 -5l-5 5`,
  )
  // Crosses would be hard to see on top of saturated bars.
  const paleTracks = new Set(failures.map(({ track }) => track))
  return {
    bars: paths,
    hops: lines.join(''),
    ticks: ticks.join(''),
    crosses: crosses.join(''),
    paleTracks,
  }
}

/** Draws the periods in which instances were down, paused, or slow. */
function Outages({ map, widthPx, rows, layout }: Props) {
  const { outages, trace } = useRun((run) => run.indexes)
  const { tracks, trackOf, pitch, top } = layout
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
    const half = Math.min(8, pitch / 2 - 0.5) / (tracks[track]!.lanes.length > 1 ? 3 : 1)
    const isDown = kind === 'crash'
    const isAway = kind === 'gone' || kind === 'starting'
    const hasLabel = isDown && tracks[track]!.lanes.length === 1
    const label =
      to > rows
        ? t('time.downSince', { time: formatTime(getTimeUs(from)) })
        : t('time.down', { lasting: formatDuration(getTimeUs(to) - getTimeUs(from)) })
    return (
      <g key={`${kind} ${lane} ${from}`}>
        <rect
          className={isDown ? 'down' : isAway ? 'down away' : 'down idle'}
          x={x}
          y={y - half}
          width={width}
          height={2 * half}
          rx={2}
        />
        {hasLabel && width > label.length * charWidthPx + 12 && (
          <text className="down-text" x={x + 12} y={y + 4}>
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

/** A label is omitted while the playhead's flag would cover a part of it. */
function TickLabel(props: Pick<Props, 'map' | 'widthPx'> & { x: number; label: string }) {
  const { map, widthPx, x, label } = props
  const isCovered = useRun(({ nowUs }) => {
    const distancePx = Math.abs(timeToTimelineX(map, nowUs, widthPx) - x)
    const isInRange = nowUs >= map.timeOf(0) && nowUs <= map.timeOf(1)
    return isInRange && distancePx < (playheadFlagPx + label.length * charWidthPx) / 2 + 4
  })
  if (isCovered) return null
  return (
    <text className="tick-text" x={x} y={minimapHeightPx + 11.5}>
      {label}
    </text>
  )
}

function Ticks({ map, widthPx, layout: { height } }: Props) {
  return (
    <>
      {computeTimelineTicks(map, widthPx)
        .filter(({ label }) => label !== '')
        .map(({ position, label }) => {
          const x = Math.round(timelineMarginsPx.left + position * widthPx) + 0.5
          return (
            <g key={position}>
              <path className="tick" d={`M${x} ${minimapHeightPx + 15}V${height}`} />
              <TickLabel map={map} widthPx={widthPx} x={x} label={label} />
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
