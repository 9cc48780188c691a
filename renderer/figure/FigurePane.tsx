import type { ReactNode } from 'react'
import { EmptyState } from '../controls/EmptyState.tsx'
import { ErrorBoundary } from '../controls/ErrorBoundary.tsx'
import { Select } from '../controls/Select.tsx'
import { useElementSize } from '../controls/use-element-size.ts'
import { useStore } from '../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { ExportViewMenu } from '../export/ExportMenu.tsx'
import { t } from '../i18n/translate.ts'
import { labStore } from '../store/lab.ts'
import { labLayoutStore } from '../store/lab-layout.ts'
import { LabViewDrawing } from '../viewer/lab-views/LabViewDrawing.tsx'
import { FigureDrawing } from './FigureDrawing.tsx'
import { FigureTransport } from './FigureTransport.tsx'
import { clamp, createFrame, drawingSize, type Frame } from './frame.ts'
import { getFigureCaption } from './plan-figure.ts'
import { chosenViewStore, useDisplayedView } from './use-displayed-view.ts'
import { type Figure, useFigure } from './use-figure.ts'
import './figure.css'

/** At this scale, labels are 12 px. A pane that is smaller still scrolls. */
const minReadableScale = 0.93
/** In Explore, the figure is one instrument among several, and an overview is more useful. */
const minOverviewScale = 0.6

/** Shows the displayed run as a `<figure>` with a caption and a play control. */
export function FigurePane({ controls }: { controls?: ReactNode }) {
  const figure = useFigure()
  const isIdle = useRun(({ phase }) => phase !== 'starting' && phase !== 'running')
  return (
    <figure className="figure-pane" data-pictured="lab-view" aria-busy={!isIdle}>
      {figure === null ? (
        <div className="figure-body">
          <EmptyState>{isIdle ? t('figure.noRun') : t('figure.running')}</EmptyState>
        </div>
      ) : (
        <FigureContent figure={figure} />
      )}
      {controls && <div data-picture="none">{controls}</div>}
    </figure>
  )
}

function FigureContent({ figure }: { figure: Figure }) {
  const { plan, isOutdated } = figure
  const { ref, widthPx, heightPx } = useElementSize<HTMLDivElement>()
  // Explore has its own timeline, which covers the whole run.
  const isOverview = useStore(labLayoutStore, ({ layout }) => layout === 'explore')
  const fit = Math.min(1, widthPx / drawingSize.minWidth, heightPx / drawingSize.minHeight)
  const scale = Math.max(isOverview ? minOverviewScale : minReadableScale, fit)
  const frame = getFrame(figure, widthPx / scale, heightPx / scale, isOverview)
  const caption = getFigureCaption(plan, frame)
  const width = plan.kind ? frame.width * scale : Math.min(widthPx, frame.width)
  const moments = [...(plan.view?.data.moments ?? plan.view?.captions ?? [])].map(
    ({ event }) => event,
  )
  return (
    <>
      <figcaption className="figure-caption" style={{ maxWidth: width }} data-overview={isOverview}>
        <RunName figure={figure} />
        <span className="figure-sentence" title={caption}>
          {caption}
        </span>
      </figcaption>
      <div
        ref={ref}
        className="figure-body"
        data-outdated={isOutdated}
        tabIndex={fit < scale || !plan.kind ? 0 : undefined}
      >
        {widthPx > 0 && (
          <ErrorBoundary name={t('figure.choose')} resetKey={plan}>
            {plan.kind ? (
              <FigureDrawing
                kind={plan.kind}
                data={plan.data}
                frame={frame}
                caption={caption}
                scale={scale}
              />
            ) : (
              <LabViewDrawing
                view={plan.view!}
                row={frame.row}
                widthPx={width}
                heightPx={heightPx}
              />
            )}
          </ErrorBoundary>
        )}
      </div>
      {plan.notes.length > 0 && (
        <p className="figure-notes" style={{ maxWidth: width }}>
          {plan.notes.join(' ')}
        </p>
      )}
      {!isOverview && (
        <FigureTransport
          frame={frame}
          scale={Math.min(scale, widthPx / frame.width)}
          moments={moments}
        />
      )}
    </>
  )
}

/** Outside Explore, a playhead beyond the period shows the nearest end of the period. */
function getFrame(figure: Figure, width: number, height: number, isOverview: boolean): Frame {
  const { state, run, period, cue } = figure
  const { minWidth, maxWidth, minHeight, maxHeight } = drawingSize
  const coverRow = state.cover?.row ?? null
  const playheadMs = state.nowUs / 1_000
  const nowMs = isOverview ? playheadMs : clamp(playheadMs, period.fromMs, period.toMs)
  const row = nowMs === playheadMs ? state.cursorRow : run.reader.rowAt(nowMs * 1_000)
  return createFrame({
    run,
    period,
    width: clamp(Math.floor(width), minWidth, maxWidth),
    height: clamp(Math.floor(height), minHeight, maxHeight),
    nowMs,
    row: Math.min(row, coverRow ?? row),
    coverRow,
    focusEvent: cue?.row ?? 0,
    part: cue?.part ?? null,
  })
}

/** Names the variant and the scenario, and offers the run's other figures. */
function RunName({ figure: { state, isOutdated } }: { figure: Figure }) {
  const description = useStore(labStore, ({ contents }) => contents?.summary.description)
  const displayed = useDisplayedView()
  const { variant = '', scenario, code = {} } = state.runRequest ?? {}
  const titles = state.views.map(({ title }) => title)
  const isEdited = Object.keys(code).length > 0
  return (
    <span className="figure-run">
      <span className="cut">
        <b>{isEdited ? t('figure.yourCode') : (displayed?.variants[variant] ?? variant)}</b>
        {' · '}
        {description?.scenarios.find(({ id }) => id === scenario)?.title ?? scenario}
        {isOutdated && ` · ${t('figure.outdated')}`}
      </span>
      <span className="figure-tools" data-picture="none">
        {titles.length > 1 && (
          <Select
            quiet
            label={t('figure.choose')}
            value={displayed?.title ?? titles[0]!}
            options={titles.map((value) => ({ value, label: value }))}
            onChange={(title) => chosenViewStore.set({ title })}
          />
        )}
        <ExportViewMenu view="lab-view" />
      </span>
    </span>
  )
}
