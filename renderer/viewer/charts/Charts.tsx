import type { ComponentType } from 'react'
import { memo, useDeferredValue, useEffect, useMemo, useRef, useState } from 'react'
import { servicesOf } from '../../../app/trace/indexes/lane-order.ts'
import { keysOf } from '../../commands/command-registry.ts'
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

/** How the run went over time: rates, latencies, queues, and what the lab itself counts. */
export function Charts({ SaveMenu }: { SaveMenu: ComponentType<{ title: string }> }) {
  const series = useRun((run) => run.series)
  const reader = useRun((run) => run.reader)
  const phase = useRun((run) => run.phase)
  const lab = useRun((run) => run.spec?.lab)
  const isMeasured = useRun((run) => run.result?.host === 'threads')
  const described = useStore(labStore, (state) =>
    state.contents?.summary.id === lab ? state.contents?.summary.description?.charts : undefined,
  )
  const services = useMemo(() => servicesOf(reader), [reader])
  const other = useCompared()
  const readings = useRun((run) => run.readings)
  const happened = useRun((run) => run.readings.happened.rows.length)
  const charts = useMemo(() => {
    const of = (all: typeof series, { happened: told }: typeof readings) =>
      chartsOf(all, described ?? [], services, (metric) => told.of(metric))
    const own = of(series, readings)
    return other ? withOther(own, of(other.b.series, other.b.readings)) : own
  }, [series, described, services, other, readings, happened])
  const box = useRef<HTMLElement>(null)
  const wanted = useStore(panesStore, (state) => state.chart)
  const meant = (wanted && chartMeant(charts, wanted.name)) ?? undefined
  // What the text speaks of, else what the lab itself shows, stands above the others and is large.
  const main = meant ?? charts[0]
  // Asked for again it is shown again.
  useEffect(() => {
    if (meant) box.current?.scrollTo({ top: 0 })
  }, [meant, wanted])
  if (charts.length === 0) {
    return (
      <Empty>
        <p>{t('charts.throughputLatencyQueuesAnd')}</p>
        <p>
          {phase === 'running' || phase === 'starting'
            ? t('charts.itIsRunningThey')
            : t('instrument.pressRun', { keys: keysOf('run') ?? '' })}
        </p>
      </Empty>
    )
  }
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
    <section ref={box} className="scroll charts" tabIndex={0} aria-label={t('charts.charts')}>
      {other && (
        <p className="chart-other">
          <Stroke colour="var(--ink)" width={1.5} /> {namesOf(other).a}
          <Stroke colour="var(--ink)" width={1} dash={otherDash} />{' '}
          {t('charts.compared', { name: namesOf(other).b })}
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
          isMeant={chart === meant}
        />
      ))}
      <Distributions />
    </section>
  )
}

/** A piece of a line, for a legend. */
function Stroke(props: { colour: string | undefined; width: number; dash?: string }) {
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

/** A chart of windows as it is known at the shown instant; any other stays as it is. */
function useKnown(whole: Chart): Chart {
  const isCut = whole.windowMs !== undefined
  const isCompared = isCut && whole.lines.some(({ other }) => other)
  const row = useRun((run) => (isCut ? run.readings.happened.rows.lastUpTo(run.cursorRow) : 0))
  const nowUs = useRun((run) => (isCompared ? run.nowUs : 0))
  const chart = useMemo(() => knownAt(whole, row, nowUs), [whole, row, nowUs])
  // While it plays, the drawing may skip what it has no time for.
  return useDeferredValue(chart)
}

function ChartView(props: {
  chart: Chart
  services: readonly string[]
  isMain: boolean
  isMeant: boolean
  SaveMenu: ComponentType<{ title: string }>
}) {
  const { SaveMenu, chart: whole, services, isMain, isMeant } = props
  const chart = useKnown(whole)
  const [asTable, setAsTable] = useState(false)
  const endMs = useRun(endUsOf) / 1_000
  const isCovered = useRun(({ cover }) => Boolean(cover))
  const colours = useMemo(
    () => whole.lines.map(({ service }) => colourOf(services, service)),
    [whole, services],
  )
  if (whole.lines.every(({ points, other = [] }) => points.length + other.length === 0)) {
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
          <LineDrawing chart={chart} whole={whole} colours={colours} endMs={endMs} />
          <Crashes endMs={endMs} />
          <Now endMs={endMs} />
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
          <Stroke colour={colours[i]} width={2} dash={dash.trim()} />
          {label}
        </li>
      ))}
      {chart.left > 0 && (
        <li className="dim">{t('charts.andSmallerOnes', { count: chart.left })}</li>
      )}
    </ul>
  )
})

const mostCrashes = 50

/** When somebody was down: what a line does there has its reason. */
const Crashes = memo(function Crashes({ endMs }: { endMs: number }) {
  const readings = useRun((run) => run.readings)
  const rows = useRun((run) => run.rows)
  const isOver = useRun((run) => run.result !== null)
  const shares = useMemo(() => {
    if (!isOver || endMs === 0) return []
    const { outages, trace } = readings
    const share = (row: number) => trace.time(Math.max(1, Math.min(rows, row))) / 1_000 / endMs
    return outages.all
      .filter(({ kind }) => kind === 'crash')
      .slice(0, mostCrashes)
      .map(({ from, to }) => ({ from: share(from), to: to > rows ? 1 : share(to) }))
  }, [readings, rows, isOver, endMs])
  return (
    <div className="chart-crashes" style={plotEdges} aria-hidden="true">
      {shares.map(({ from, to }, i) => (
        <i key={i} style={{ left: `${from * 100}%`, width: `${(to - from) * 100}%` }} />
      ))}
    </div>
  )
})

/** The shown instant, over the plot: a line of its own, so that winding draws no chart again. */
function Now({ endMs }: { endMs: number }) {
  const nowMs = useRun((run) => run.nowUs) / 1_000
  const store = useRunStore()
  const share = endMs === 0 ? 0 : Math.min(1, nowMs / endMs)
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the time bar does the same by key
    // biome-ignore lint/a11y/noStaticElementInteractions: a short cut for the mouse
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
