import { useMemo } from 'react'
import type { WindowsData } from '../../../app/sdk/orrery.d.ts'
import { formatDuration } from '../../../app/trace/text/format-value.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import type { DrawingProps } from './drawing-props.ts'
import { findLatest } from './view-records.ts'
import { binEvents, computeWindowLanes, type EventBin, type WindowLane } from './windows-state.ts'

const barPx = 3
const laneHeadPx = 18
/** The height of the axis and the legend. */
const footerPx = 36
/** Boundaries that are closer together than this are omitted. */
const minWindowPx = 6
const minLabelPx = 44
const digitPx = 7

interface TimeAxis {
  readonly widthPx: number
  readonly getX: (atMs: number) => number
  /** The boundaries of the tumbling windows. */
  readonly boundariesMs: readonly number[]
  readonly labelsMs: readonly number[]
}

const formatMs = (ms: number) =>
  ms === 0 ? '0' : `${ms < 0 ? '−' : ''}${formatDuration(Math.abs(ms) * 1_000)}`

function createTimeAxis(data: WindowsData, endMs: number, widthPx: number): TimeAxis {
  const { fromMs = 0, windowMs = 0 } = data
  const spanMs = Math.max(1, (data.toMs ?? endMs) - fromMs)
  const windowPx = (windowMs / spanMs) * widthPx
  const firstMs = Math.ceil(fromMs / windowMs) * windowMs
  const count = windowPx < minWindowPx ? 0 : Math.floor((fromMs + spanMs - firstMs) / windowMs) + 1
  const boundariesMs = Array.from({ length: count }, (_, i) => firstMs + i * windowMs)
  const labelsMs =
    count < 2
      ? [fromMs, fromMs + spanMs / 2, fromMs + spanMs]
      : boundariesMs.filter((_, i) => i % Math.ceil(minLabelPx / windowPx) === 0)
  return { widthPx, boundariesMs, labelsMs, getX: (atMs) => ((atMs - fromMs) / spanMs) * widthPx }
}

/** Draws each lane's events as a histogram over time, with its windows and their counts. */
export function WindowsDrawing({ data, row, widthPx, heightPx }: DrawingProps<WindowsData>) {
  const endMs = useRun((run) => (run.cover?.run ?? run).result?.virtualMs ?? 0)
  // The busiest lane comes first, because the last lanes may need scrolling.
  const names = useMemo(() => {
    const counts = new Map<string, number>()
    for (const { lane } of [...data.events, ...(data.windows ?? [])])
      counts.set(lane, (counts.get(lane) ?? 0) + 1)
    return [...counts].sort(([, a], [, b]) => b - a).map(([name]) => name)
  }, [data])
  const lanes = useMemo(() => computeWindowLanes(data, names, row), [data, names, row])
  const axis = createTimeAxis(data, endMs, widthPx)
  const plotPx = Math.max(16, Math.min(72, (heightPx - footerPx) / names.length - laneHeadPx))
  const watermarkMs = findLatest(data.watermarks, row)?.atMs
  const getAnchor = (x: number) => (x < 16 ? 'start' : x > widthPx - 16 ? 'end' : 'middle')
  return (
    <div className="windows-view">
      <ul>
        {lanes.map((lane) => (
          <Lane
            key={lane.name}
            lane={lane}
            data={data}
            axis={axis}
            plotPx={plotPx}
            watermarkMs={watermarkMs}
          />
        ))}
      </ul>
      <svg width={widthPx} height={14} aria-hidden="true">
        {axis.labelsMs.map((ms) => (
          <text key={ms} x={axis.getX(ms)} y={11} textAnchor={getAnchor(axis.getX(ms))}>
            {formatMs(ms)}
          </text>
        ))}
      </svg>
      <p className="view-legend">
        {data.limit !== undefined && (
          <span>
            {t('labViews.limit', { limit: data.limit, window: formatMs(data.windowMs ?? 0) })}
          </span>
        )}
        {lanes.some(({ rejected }) => rejected > 0) && <span>{t('labViews.rejectedBelow')}</span>}
        {lanes.some(({ late }) => late > 0) && (
          <span>
            <i className="legend-late" />
            {t('labViews.late')}
          </span>
        )}
        {watermarkMs !== undefined && (
          <span>
            <i className="legend-watermark" />
            {t('labViews.watermark', { time: formatMs(watermarkMs) })}
          </span>
        )}
      </p>
    </div>
  )
}

function Lane(props: {
  lane: WindowLane
  data: WindowsData
  axis: TimeAxis
  plotPx: number
  watermarkMs: number | undefined
}) {
  const { lane, data, axis, plotPx, watermarkMs } = props
  const { limit = Infinity, windowMs = 0 } = data
  const { widthPx, getX } = axis
  const excess = lane.peak !== null && lane.peak.count > limit ? lane.peak : null
  const windows = lane.windows.filter(
    ({ fromMs, toMs }) => getX(toMs) >= 0 && getX(fromMs) < widthPx,
  )
  const baseline = lane.rejected > 0 ? Math.round(plotPx * 0.65) : plotPx - 1
  const bars = traceBars(lane, axis, baseline, plotPx)
  const traceLine = (ms: number) => `M${getX(ms).toFixed(1)} 0V${plotPx}`
  const { accepted, rejected, late } = lane
  const counts = windows
    .slice(-12)
    .map(({ fromMs, toMs, count }) =>
      t('labViews.windowCount', { from: formatMs(fromMs), to: formatMs(toMs), count }),
    )
  const label = [t('labViews.laneLabel', { accepted, rejected, late }), ...counts].join(' ')
  return (
    <li>
      <div className="view-row-head">
        <b className="cut">{lane.name}</b>
        {rejected > 0 && <span className="dim cut">{t('labViews.rejected', { rejected })}</span>}
        {late > 0 && <span className="dim cut">{t('labViews.lateCount', { late })}</span>}
        <span className="grow" />
        {lane.peak !== null && (
          <span className={excess ? 'view-failure' : 'dim'}>
            {t(excess ? 'labViews.overLimit' : 'labViews.peak', {
              count: lane.peak.count,
              window: formatMs(windowMs),
            })}
          </span>
        )}
      </div>
      <svg className="window-plot" width={widthPx} height={plotPx} role="img" aria-label={label}>
        {windows.map(({ fromMs, toMs }) => (
          <rect
            key={`${fromMs} ${toMs}`}
            className="window-range"
            x={getX(fromMs)}
            width={Math.max(barPx, getX(toMs) - getX(fromMs))}
            height={plotPx}
          />
        ))}
        {excess && (
          <rect
            className="window-excess"
            x={getX(excess.fromMs) - 5}
            y={1}
            width={getX(excess.toMs) - getX(excess.fromMs) + 10}
            height={plotPx - 2}
            rx={3}
          />
        )}
        <path
          className="window-boundary"
          d={`${axis.boundariesMs.map(traceLine).join('')}M0 ${baseline + 0.5}H${widthPx}`}
        />
        <path className="window-on-time" d={bars.onTime} />
        <path className="window-late" d={bars.late} />
        <path className="window-rejected" d={bars.rejected} />
        {watermarkMs !== undefined && (
          <path className="window-watermark" d={traceLine(watermarkMs)} />
        )}
        <Playhead axis={axis} plotPx={plotPx} />
        {placeCountLabels(windows, axis, limit).map(({ x, text, count }) => (
          <text
            key={x}
            className={count > limit ? 'window-count over' : 'window-count'}
            x={x}
            y={11}
          >
            {text}
          </text>
        ))}
      </svg>
    </li>
  )
}

/**
 * Centers each count in its window, or puts it after a narrow one. Higher counts are placed first.
 */
function placeCountLabels(windows: WindowLane['windows'], axis: TimeAxis, limit: number) {
  const labels: { x: number; endX: number; text: string; count: number }[] = []
  for (const { fromMs, toMs, count } of [...windows].sort((a, b) => b.count - a.count)) {
    const [left, right] = [Math.max(0, axis.getX(fromMs)), Math.min(axis.widthPx, axis.getX(toMs))]
    const isNarrow = right - left < minLabelPx
    if (isNarrow && windows.length > axis.widthPx / 24) continue
    const text = limit === Infinity ? String(count) : `${count}/${limit}`
    const widthPx = text.length * digitPx
    const x = Math.min(axis.widthPx - widthPx, isNarrow ? right + 4 : (left + right - widthPx) / 2)
    const endX = x + widthPx + 4
    if (labels.every((other) => endX <= other.x || x >= other.endX))
      labels.push({ x, endX, text, count })
  }
  return labels
}

/** Accepted events rise from the baseline, and rejected events hang below it. */
function traceBars(lane: WindowLane, axis: TimeAxis, baseline: number, plotPx: number) {
  const bins = binEvents(lane.events, (atMs) => Math.floor(axis.getX(atMs) / barPx))
  const findMax = (count: (bin: EventBin) => number) =>
    Math.max(2, ...[...bins.values()].map(count))
  const upPx = (baseline - 3) / findMax(({ onTime, late }) => onTime + late)
  const downPx = (plotPx - baseline - 2) / findMax(({ rejected }) => rejected)
  const paths = { onTime: '', late: '', rejected: '' }
  for (const [index, { onTime, late, rejected }] of bins) {
    const traceBar = (y: number, heightPx: number) =>
      `M${index * barPx} ${y.toFixed(1)}v${heightPx.toFixed(1)}h${barPx - 0.5}V${y.toFixed(1)}z`
    const onTimePx = onTime > 0 ? Math.max(2, onTime * upPx) : 0
    if (onTime > 0) paths.onTime += traceBar(baseline, -onTimePx)
    if (late > 0) paths.late += traceBar(baseline - onTimePx, -Math.max(2, late * upPx))
    if (rejected > 0) paths.rejected += traceBar(baseline + 1, Math.max(2, rejected * downPx))
  }
  return paths
}

function Playhead({ axis, plotPx }: { axis: TimeAxis; plotPx: number }) {
  const x = useRun(({ nowUs }) => Math.round(axis.getX(nowUs / 1_000)))
  return <path className="window-now" d={`M${x} 0V${plotPx}`} />
}
