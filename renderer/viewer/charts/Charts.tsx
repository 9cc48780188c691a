import type { ComponentType } from 'react'
import { memo, useDeferredValue, useEffect, useMemo, useRef, useState } from 'react'
import { servicesOf } from '../../../app/trace/indexes/lane-order.ts'
import { formatShortcut } from '../../commands/command-registry.ts'
import { namesOf } from '../../compare/run-labels.ts'
import { useCompared } from '../../compare/use-compared.ts'
import { Button } from '../../controls/Button.tsx'
import { Empty } from '../../controls/Empty.tsx'
import { useStore } from '../../create-store.ts'
import { useRun, useRunStore } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { Measured } from '../../run-settings/Host.tsx'
import { labStore } from '../../store/lab.ts'
import { panesStore } from '../../store/panes.ts'
import { colourOf } from '../../theme/colours.ts'
import { endUsOf } from '../timeline/use-time-window.ts'
import { ChartTable } from './ChartTable.tsx'
import { Distributions } from './Distributions.tsx'
import { knownAt } from './known-at-cursor.ts'
import { LineDrawing, otherDash, plotEdges } from './LineDrawing.tsx'
import { States } from './States.tsx'
import { type Chart, chartMeant, chartsOf, withOther } from './specs.ts'
import './charts.css'

/** Charts the run's rates, latencies, queues, and custom metrics over time. */
export function Charts({ SaveMenu }: { SaveMenu: ComponentType<{ title: string }> }) {
  const series = useRun((run) => run.series)
  const reader = useRun((run) => run.reader)
  const phase = useRun((run) => run.phase)
  const lab = useRun((run) => run.spec?.lab)
  const isMeasured = useRun((run) => run.result?.host === 'threads')
  const declaredCharts = useStore(labStore, (state) =>
    state.contents?.summary.id === lab ? state.contents?.summary.description?.charts : undefined,
  )
  const services = useMemo(() => servicesOf(reader), [reader])
  const diff = useCompared()
  const readings = useRun((run) => run.readings)
  const observationCount = useRun((run) => run.readings.happened.rows.length)
  const charts = useMemo(() => {
    const buildCharts = (metrics: typeof series, { happened: eventTimeIndex }: typeof readings) =>
      chartsOf(metrics, declaredCharts ?? [], services, (metric) => eventTimeIndex.of(metric))
    const currentCharts = buildCharts(series, readings)
    return diff
      ? withOther(currentCharts, buildCharts(diff.b.series, diff.b.readings))
      : currentCharts
  }, [series, declaredCharts, services, diff, readings, observationCount])
  const containerRef = useRef<HTMLElement>(null)
  const chartRequest = useStore(panesStore, (state) => state.chart)
  const requestedChart = (chartRequest && chartMeant(charts, chartRequest.name)) ?? undefined
  // The main chart is large and comes first. It is the one that the lesson refers to, or else the
  // lab's first chart.
  const main = requestedChart ?? charts[0]
  // Each new request for a chart scrolls it into view, even if it is the same chart.
  useEffect(() => {
    if (requestedChart) containerRef.current?.scrollTo({ top: 0 })
  }, [requestedChart, chartRequest])
  if (charts.length === 0) {
    return (
      <Empty>
        <p>{t('charts.throughputLatencyQueuesAnd')}</p>
        <p>
          {phase === 'running' || phase === 'starting'
            ? t('charts.itIsRunningThey')
            : t('instrument.pressRun', { keys: formatShortcut('run') ?? '' })}
        </p>
      </Empty>
    )
  }
  return (
    <section
      ref={containerRef}
      className="scroll charts"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: allows scrolling by keyboard
      tabIndex={0}
      aria-label={t('charts.charts')}
    >
      {diff && (
        <p className="chart-other">
          <LineSample colour="var(--ink)" width={1.5} /> {namesOf(diff).a}
          <LineSample colour="var(--ink)" width={1} dash={otherDash} />{' '}
          {t('charts.compared', { name: namesOf(diff).b })}
        </p>
      )}
      {isMeasured && (
        <p className="chart-measured">
          <Measured />
        </p>
      )}
      <States />
      {[main!, ...charts.filter((chart) => chart !== main)].map((chart) => (
        <ChartView
          key={chart.id}
          SaveMenu={SaveMenu}
          chart={chart}
          services={services}
          isMain={chart === main}
          isMeant={chart === requestedChart}
        />
      ))}
      <Distributions />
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
function useChartAtCursor(fullChart: Chart): Chart {
  const isWindowed = fullChart.windowMs !== undefined
  const isCompared = isWindowed && fullChart.lines.some(({ other: diff }) => diff)
  const row = useRun((run) => (isWindowed ? run.readings.happened.rows.lastUpTo(run.cursorRow) : 0))
  const nowUs = useRun((run) => (isCompared ? run.nowUs : 0))
  const chart = useMemo(() => knownAt(fullChart, row, nowUs), [fullChart, row, nowUs])
  // Deferring lets React skip chart updates that it has no time for during playback.
  return useDeferredValue(chart)
}

function ChartView(props: {
  chart: Chart
  services: readonly string[]
  isMain: boolean
  isMeant: boolean
  SaveMenu: ComponentType<{ title: string }>
}) {
  const { SaveMenu, chart: fullChart, services, isMain, isMeant } = props
  const chart = useChartAtCursor(fullChart)
  const [asTable, setAsTable] = useState(false)
  const endMs = useRun(endUsOf) / 1_000
  const isCovered = useRun(({ cover }) => Boolean(cover))
  const colours = useMemo(
    () => fullChart.lines.map(({ service }) => colourOf(services, service)),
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
    <figure className={`chart${isMain ? ' main' : ''}${isMeant ? ' meant' : ''}`}>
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
        <ChartTable chart={chart} />
      ) : (
        <div className="chart-plot">
          <LineDrawing chart={chart} whole={fullChart} colours={colours} endMs={endMs} />
          <CrashOverlay endMs={endMs} />
          <Playhead endMs={endMs} />
        </div>
      )}
      <Legend chart={chart} colours={colours} />
    </figure>
  )
}

const Legend = memo(function Legend(props: { chart: Chart; colours: readonly string[] }) {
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
  const readings = useRun((run) => run.readings)
  const rows = useRun((run) => run.rows)
  const hasEnded = useRun((run) => run.result !== null)
  const spans = useMemo(() => {
    if (!hasEnded || endMs === 0) return []
    const { outages, trace } = readings
    const share = (row: number) => trace.time(Math.max(1, Math.min(rows, row))) / 1_000 / endMs
    return outages.all
      .filter(({ kind }) => kind === 'crash')
      .slice(0, maxCrashes)
      .map(({ from, to }) => ({ from: share(from), to: to > rows ? 1 : share(to) }))
  }, [readings, rows, hasEnded, endMs])
  return (
    <div className="chart-crashes" style={plotEdges} aria-hidden="true">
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
      style={plotEdges}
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
