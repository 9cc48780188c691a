import { type ComponentType, useEffect, useMemo, useRef, useState } from 'react'
import { buildChart } from '../../../../app/analysis/charts/build-chart.ts'
import { isRealTimeHost } from '../../../../app/model/protocol/run-types.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { EmptyState } from '../../../base/controls/EmptyState.tsx'
import { Select } from '../../../base/controls/Select.tsx'
import { useIsReached } from '../../../base/controls/use-is-reached.ts'
import { t } from '../../../base/i18n/translate.ts'
import { labStore } from '../../../base/store/lab.ts'
import { panesStore } from '../../../base/store/visible-panes.ts'
import { useStore } from '../../../create-store.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { EmptyRunHint } from '../../../workspace/run-history/EmptyRunHint.tsx'
import { MeasuredOnMachineLabel } from '../../../workspace/run-settings/ExecutionHostMenu.tsx'
import { Overview } from '../overview/Overview.tsx'
import { ChartFigure } from './ChartFigure.tsx'
import { ChartTimeAxis } from './ChartTimeAxis.tsx'
import { LatencyDistributionCharts } from './Distributions.tsx'
import { useRunCharts } from './use-run-charts.ts'
import './charts.css'

/** Shows the charts that make the scenario's point, the overview, and all metrics on request. */
export function RunChartsPane({ SaveMenu }: { SaveMenu: ComponentType<{ title: string }> }) {
  const isRunning = useRun(({ phase }) => phase === 'running' || phase === 'starting')
  const isCovered = useRun(({ cover }) => cover !== null)
  const isMeasured = useRun((run) => isRealTimeHost(run.result?.host))
  const isChallenge = useStore(labStore, ({ contents }) => contents?.challenge !== undefined)
  const request = useStore(panesStore, (state) => state.chart)
  const [showsAll, setShowsAll] = useState(false)
  const [asTable, setAsTable] = useState(false)
  const { scene, overlay, opening, others, requested } = useRunCharts(request?.name, {
    showsAll,
    hasOverview: true,
  })
  const { runs, range, endMs } = scene
  const otherCharts = useMemo(
    () => (showsAll ? others.map((one) => buildChart(one, runs)) : []),
    [showsAll, others, runs],
  )
  const scrollRef = useRef<HTMLElement>(null)
  const othersRef = useRef<HTMLDivElement>(null)
  const [overviewElement, setOverviewElement] = useState<HTMLElement | null>(null)
  // Drawing the overview would delay each run's charts, below which it is out of sight.
  const isOverviewReached = useIsReached(overviewElement)
  // Each new request for a chart scrolls it into view, even if it is the same chart.
  useEffect(() => void scrollRef.current?.scrollTo({ top: 0 }), [request])
  useEffect(
    () => void scrollRef.current?.scrollTo({ top: othersRef.current?.offsetTop ?? 0 }),
    [showsAll],
  )
  const hasRows = useRun((run) => run.rows > 0)
  if (opening.length === 0 && (isCovered || !hasRows)) {
    const hint = isRunning ? <p>{t('charts.waitingForData')}</p> : <EmptyRunHint />
    return (
      <EmptyState>
        <p>{t('charts.empty')}</p>
        {isCovered ? <p>{t('time.hiddenUntilAnswered')}</p> : hint}
      </EmptyState>
    )
  }
  const isWaiting = overlay.selected !== undefined && !overlay.run && !overlay.problem
  const hint = overlay.problem ?? (isWaiting ? t('charts.runningOverlay') : t('charts.hint'))
  const wantsHistogram = request?.name === 'histogram'
  const hasCharts = opening.length > 0 || otherCharts.length > 0
  const shared = { scene, asTable, SaveMenu }
  return (
    <div className="charts" aria-busy={isWaiting}>
      <div className="chart-tools" data-picture="none">
        {overlay.options.length > 0 && (
          <>
            <span className="dim">{t('charts.compareWith')}</span>
            <Select
              label={t('charts.compareWith')}
              value={overlay.selected?.value ?? 'none'}
              options={[...overlay.options, { value: 'none', label: t('charts.noOverlay') }]}
              onChange={overlay.select}
            />
          </>
        )}
        <span className="chart-hint cut dim" title={hint}>
          {(hasCharts || overlay.selected) && hint}
        </span>
        {hasCharts && (range.fromMs > 0 || range.toMs < endMs) && (
          <Button weight="quiet" onClick={() => scene.zoom({ fromMs: 0, toMs: endMs })}>
            {t('charts.wholeRun')}
          </Button>
        )}
        <Button weight="quiet" aria-pressed={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {t('charts.allMetrics')}
        </Button>
        {hasCharts && (
          <Button weight="quiet" aria-pressed={asTable} onClick={() => setAsTable(!asTable)}>
            {t('charts.table')}
          </Button>
        )}
        {hasCharts && !isCovered && (
          <Button weight="quiet" onClick={() => overviewElement?.scrollIntoView()}>
            {t('runOverview.title')}
          </Button>
        )}
      </div>
      {isMeasured && (
        <p className="chart-measured">
          <MeasuredOnMachineLabel />
        </p>
      )}
      <section
        ref={scrollRef}
        className="scroll chart-list"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
        tabIndex={0}
        aria-label={t('charts.charts')}
      >
        {wantsHistogram && <LatencyDistributionCharts request={request} />}
        <div>
          <div className="chart-opening">
            {opening.map((chart, i) => (
              <ChartFigure
                key={chart.definition.id}
                chart={chart}
                namesFaults={i === 0}
                isRequested={chart.definition === requested}
                {...shared}
              />
            ))}
          </div>
          {showsAll && (
            <div ref={othersRef} className="chart-others">
              {otherCharts.map((chart, i) => (
                <ChartFigure
                  key={`${i} ${chart.definition.id}`}
                  chart={chart}
                  namesFaults
                  {...shared}
                />
              ))}
            </div>
          )}
          {!asTable && hasCharts && <ChartTimeAxis range={range} />}
        </div>
        {/* The distributions describe the loads, which in a challenge belong to the judge. */}
        {showsAll && !isChallenge && !wantsHistogram && (
          <>
            {runs.length > 1 && (
              <p className="chart-measured">
                {t('charts.onlyOneRun', { name: scene.runNames[0]! })}
              </p>
            )}
            <LatencyDistributionCharts request={null} />
          </>
        )}
        {!isCovered && (
          <div
            ref={setOverviewElement}
            className="chart-overview"
            data-picture={hasCharts ? 'none' : undefined}
          >
            {runs.length > 1 && (
              <p className="chart-measured">
                {t('charts.overviewOfOneRun', { name: scene.runNames[0]! })}
              </p>
            )}
            {(!hasCharts || isOverviewReached) && <Overview />}
          </div>
        )}
      </section>
    </div>
  )
}

/** Fills its parent with the first chart of the displayed run, or with the chart `id`. */
export function SingleRunChart({ id }: { id?: string | undefined }) {
  const { scene, opening } = useRunCharts(id)
  if (opening[0] === undefined) return null
  return (
    <div className="charts single">
      <ChartFigure chart={opening[0]} scene={scene} namesFaults />
      <ChartTimeAxis range={scene.range} />
    </div>
  )
}
