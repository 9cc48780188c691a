import type { ComponentType } from 'react'
import { memo, useDeferredValue, useEffect, useMemo, useRef, useState } from 'react'
import { listTraceServices } from '../../../app/trace/indexes/lane-order.ts'
import { formatShortcut } from '../../commands/command-registry.ts'
import { getComparedRunNames } from '../../compare/run-labels.ts'
import { useRunDiff } from '../../compare/use-run-diff.ts'
import { Button } from '../../controls/Button.tsx'
import { EmptyState } from '../../controls/EmptyState.tsx'
import { useStore } from '../../create-store.ts'
import { useRun, useRunStore } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { MeasuredOnMachineLabel } from '../../run-settings/ExecutionHostMenu.tsx'
import { labStore } from '../../store/lab.ts'
import { panesStore } from '../../store/visible-panes.ts'
import { getServiceColorByName } from '../../theme/colours.ts'
import { getRunEndUs } from '../timeline/use-time-window.ts'
import {
  buildMetricCharts,
  findChartByNameOrTopic,
  type MetricChart,
  overlayComparedCharts,
} from './build-charts.ts'
import { ChartDataTable } from './ChartTable.tsx'
import { LatencyDistributionCharts } from './Distributions.tsx'
import { limitChartToCursor } from './limit-chart-to-cursor.ts'
import { chartPlotInsets, comparedRunDashPattern, MetricLineChart } from './MetricLineChart.tsx'
import { StateTimelineChart } from './StateTimelineChart.tsx'
import './charts.css'

/** Charts the run's rates, latencies, queues, and custom metrics over time. */
export function RunChartsPane({ SaveMenu }: { SaveMenu: ComponentType<{ title: string }> }) {
  const series = useRun((run) => run.series)
  const reader = useRun((run) => run.reader)
  const phase = useRun((run) => run.phase)
  const lab = useRun((run) => run.spec?.lab)
  const isMeasured = useRun((run) => run.result?.host === 'threads')
  const declaredCharts = useStore(labStore, (state) =>
    state.contents?.summary.id === lab ? state.contents?.summary.description?.charts : undefined,
  )
  const services = useMemo(() => listTraceServices(reader), [reader])
  const diff = useRunDiff()
  const indexes = useRun((run) => run.indexes)
  const observationCount = useRun((run) => run.indexes.eventTimeMetrics.rows.length)
  const charts = useMemo(() => {
    const buildCharts = (
      metrics: typeof series,
      { eventTimeMetrics: eventTimeIndex }: typeof indexes,
    ) =>
      buildMetricCharts(metrics, declaredCharts ?? [], services, (metric) =>
        eventTimeIndex.getSamples(metric),
      )
    const currentCharts = buildCharts(series, indexes)
    return diff
      ? overlayComparedCharts(currentCharts, buildCharts(diff.b.series, diff.b.indexes))
      : currentCharts
  }, [series, declaredCharts, services, diff, indexes, observationCount])
  const containerRef = useRef<HTMLElement>(null)
  const chartRequest = useStore(panesStore, (state) => state.chart)
  const requestedChart =
    (chartRequest && findChartByNameOrTopic(charts, chartRequest.name)) ?? undefined
  // The main chart is large and comes first. It is the one that the lesson refers to, or else the
  // lab's first chart.
  const main = requestedChart ?? charts[0]
  // Each new request for a chart scrolls it into view, even if it is the same chart.
  useEffect(() => {
    if (requestedChart) containerRef.current?.scrollTo({ top: 0 })
  }, [requestedChart, chartRequest])
  if (charts.length === 0) {
    return (
      <EmptyState>
        <p>{t('charts.throughputLatencyQueuesAnd')}</p>
        <p>
          {phase === 'running' || phase === 'starting'
            ? t('charts.itIsRunningThey')
            : t('instrument.pressRun', { keys: formatShortcut('run') ?? '' })}
        </p>
      </EmptyState>
    )
  }
  return (
    <section
      ref={containerRef}
      className="scroll charts"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region needs keyboard access
      tabIndex={0}
      aria-label={t('charts.charts')}
    >
      {diff && (
        <p className="chart-other">
          <LineSample colour="var(--ink)" width={1.5} /> {getComparedRunNames(diff).a}
          <LineSample colour="var(--ink)" width={1} dash={comparedRunDashPattern} />{' '}
          {t('charts.compared', { name: getComparedRunNames(diff).b })}
        </p>
      )}
      {isMeasured && (
        <p className="chart-measured">
          <MeasuredOnMachineLabel />
        </p>
      )}
      <StateTimelineChart />
      {[main!, ...charts.filter((chart) => chart !== main)].map((chart) => (
        <ChartView
          key={chart.id}
          SaveMenu={SaveMenu}
          chart={chart}
          services={services}
          isMain={chart === main}
          isRequested={chart === requestedChart}
        />
      ))}
      <LatencyDistributionCharts />
    </section>
  )
}

/** A short line sample for a legend. */
function LineSample(props: { colour: string | undefined; width: number; dash?: string }) {
  const { colour, width, dash } = props
  return (
    <svg width="18" height="8" aria-hidden="true">
      <line
        x1="0"
        x2="18"
        y1="4"
        y2="4"
        stroke={colour}
        strokeWidth={width}
        strokeDasharray={dash || undefined}
      />
    </svg>
  )
}

/**
 * Limits an event-time chart to the data that is known at the cursor. Other charts are returned
 * unchanged.
 */
function useChartAtCursor(fullChart: MetricChart): MetricChart {
  const isWindowed = fullChart.windowMs !== undefined
  const isCompared = isWindowed && fullChart.lines.some(({ other: diff }) => diff)
  const row = useRun((run) =>
    isWindowed ? run.indexes.eventTimeMetrics.rows.lastUpTo(run.cursorRow) : 0,
  )
  const nowUs = useRun((run) => (isCompared ? run.nowUs : 0))
  const chart = useMemo(() => limitChartToCursor(fullChart, row, nowUs), [fullChart, row, nowUs])
  // Deferring lets React skip chart updates that it has no time for during playback.
  return useDeferredValue(chart)
}

function ChartView(props: {
  chart: MetricChart
  services: readonly string[]
  isMain: boolean
  isRequested: boolean
  SaveMenu: ComponentType<{ title: string }>
}) {
  const { SaveMenu, chart: fullChart, services, isMain, isRequested } = props
  const chart = useChartAtCursor(fullChart)
  const [asTable, setAsTable] = useState(false)
  const endMs = useRun(getRunEndUs) / 1_000
  const isCovered = useRun(({ cover }) => Boolean(cover))
  const colours = useMemo(
    () => fullChart.lines.map(({ service }) => getServiceColorByName(services, service)),
    [fullChart, services],
  )
  if (fullChart.lines.every(({ points, other: diff = [] }) => points.length + diff.length === 0)) {
    return (
      <figure className="chart">
        <figcaption>
          <b className="cut">{chart.title}</b>
        </figcaption>
        <p className="dim">{isCovered ? t('charts.nothingOfItHas') : t('charts.nothingOfItWas')}</p>
      </figure>
    )
  }
  return (
    <figure className={`chart${isMain ? ' main' : ''}${isRequested ? ' meant' : ''}`}>
      <figcaption>
        <b className="cut" title={chart.title}>
          {chart.title}
        </b>
        <span className="dim">{chart.unit}</span>
        <span className="grow" />
        <Button weight="quiet" data-picture="none" onClick={() => setAsTable(!asTable)}>
          {asTable ? t('charts.chart') : t('charts.table')}
          <span className="hidden-text"> {t('charts.of', { title: chart.title })}</span>
        </Button>
        <SaveMenu title={chart.title} />
      </figcaption>
      {asTable ? (
        <ChartDataTable chart={chart} />
      ) : (
        <div className="chart-plot">
          <MetricLineChart chart={chart} fullChart={fullChart} colours={colours} endMs={endMs} />
          <CrashOverlay endMs={endMs} />
          <Playhead endMs={endMs} />
        </div>
      )}
      <Legend chart={chart} colours={colours} />
    </figure>
  )
}

const Legend = memo(function Legend(props: { chart: MetricChart; colours: readonly string[] }) {
  const { chart, colours } = props
  return (
    <ul className="chart-legend">
      {chart.lines.map(({ label, dash }, i) => (
        <li key={label}>
          <LineSample colour={colours[i]} width={2} dash={dash.trim()} />
          {label}
        </li>
      ))}
      {chart.left > 0 && (
        <li className="dim">{t('charts.andSmallerOnes', { count: chart.left })}</li>
      )}
    </ul>
  )
})

const maxCrashes = 50

/** Shades the periods in which an instance was down, which often explain changes in the lines. */
const CrashOverlay = memo(function CrashOverlay({ endMs }: { endMs: number }) {
  const indexes = useRun((run) => run.indexes)
  const rows = useRun((run) => run.rows)
  const hasEnded = useRun((run) => run.result !== null)
  const spans = useMemo(() => {
    if (!hasEnded || endMs === 0) return []
    const { outages, trace } = indexes
    const share = (row: number) => trace.time(Math.max(1, Math.min(rows, row))) / 1_000 / endMs
    return outages.all
      .filter(({ kind }) => kind === 'crash')
      .slice(0, maxCrashes)
      .map(({ from, to }) => ({ from: share(from), to: to > rows ? 1 : share(to) }))
  }, [indexes, rows, hasEnded, endMs])
  return (
    <div className="chart-crashes" style={chartPlotInsets} aria-hidden="true">
      {spans.map(({ from, to }, i) => (
        <i key={i} style={{ left: `${from * 100}%`, width: `${(to - from) * 100}%` }} />
      ))}
    </div>
  )
})

/**
 * The playhead over the plot. It is a separate element so that seeking does not render the chart
 * again.
 */
function Playhead({ endMs }: { endMs: number }) {
  const nowMs = useRun((run) => run.nowUs) / 1_000
  const store = useRunStore()
  const share = endMs === 0 ? 0 : Math.min(1, nowMs / endMs)
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the timeline provides keyboard access
    // biome-ignore lint/a11y/noStaticElementInteractions: this is only a shortcut for mouse users
    <div
      className="chart-now"
      style={chartPlotInsets}
      onClick={(event) => {
        const { left, width } = event.currentTarget.getBoundingClientRect()
        store.pause()
        store.seekTime(((event.clientX - left) / width) * endMs * 1_000)
      }}
    >
      <i style={{ left: `${share * 100}%` }} />
    </div>
  )
}
