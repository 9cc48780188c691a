import type { ComponentType, ReactNode } from 'react'
import { ErrorBoundary } from '../../base/controls/ErrorBoundary.tsx'
import { useElementSize } from '../../base/controls/use-element-size.ts'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import { writtenCaptionStore } from '../../workspace/current-run/written-captions.ts'
import { FigureDrawing } from './FigureDrawing.tsx'
import { FigureTransport } from './FigureTransport.tsx'
import { clamp, createFrame, drawingSize, type Frame } from './frame.ts'
import { faultTrackPx } from './parts/FaultTrack.tsx'
import { getFigureCaption } from './plan-figure.ts'
import type { Figure } from './use-figure.ts'
import { useOmittedServices } from './use-omitted-services.ts'
import './figure.css'

/** At this scale, labels are 12 px. A pane that is smaller still scrolls. */
const minReadableScale = 0.93

interface FigureContentProps {
  readonly figure: Figure
  /** The line above the caption. */
  readonly name: ReactNode
  /** Omits the play control, beside a timeline of the whole run. */
  readonly isOverview?: boolean
  /** Lies above the drawing. */
  readonly Overlay?: ComponentType<{ frame: Frame }> | undefined
}

/** The caption, the drawing, and the play control inside a `<figure>`. */
export function FigureContent({ figure, name, isOverview = false, Overlay }: FigureContentProps) {
  const { plan, isOutdated } = figure
  const { ref, widthPx, heightPx } = useElementSize<HTMLDivElement>()
  const fit = Math.min(
    1,
    widthPx / drawingSize.minWidth,
    heightPx / (drawingSize.minHeight + faultTrackPx),
  )
  const scale = Math.max(minReadableScale, fit)
  const frame = getFrame(figure, widthPx / scale, heightPx / scale - faultTrackPx, isOverview)
  const written = useStore(writtenCaptionStore, (captions) => captions.figure)
  const { fromMs, toMs } = frame.period
  const isWritten =
    written?.reader === figure.state.reader &&
    Math.abs(frame.nowMs - clamp(figure.run.getMs(written.row), fromMs, toMs)) < 0.001
  const caption = isWritten ? written.text : getFigureCaption(plan, frame)
  const width = frame.width * scale
  const omitted = useOmittedServices(plan.view, figure.state.reader)
  const notes = [...plan.notes]
  if (omitted.length > 0)
    notes.unshift(t('figure.omittedServices', { count: omitted.length, names: omitted.join(', ') }))
  return (
    <>
      <figcaption
        className="figure-caption"
        style={{ maxWidth: width }}
        data-overview={isOverview}
        data-outdated={isOutdated}
      >
        {name}
        <span className="figure-sentence" title={caption}>
          {caption}
        </span>
      </figcaption>
      <div
        ref={ref}
        className="figure-body"
        data-outdated={isOutdated}
        tabIndex={fit < scale ? 0 : undefined}
      >
        {widthPx > 0 && (
          <ErrorBoundary name={t('figure.choose')} resetKey={plan}>
            <div className="figure-canvas">
              <FigureDrawing
                kind={plan.kind}
                data={plan.data}
                frame={frame}
                caption={caption}
                scale={scale}
              />
              {Overlay && <Overlay frame={frame} />}
            </div>
          </ErrorBoundary>
        )}
      </div>
      {notes.length > 0 && (
        <p className="figure-notes" style={{ maxWidth: width }}>
          {notes.join(' ')}
        </p>
      )}
      {!isOverview && (
        <FigureTransport
          frame={frame}
          scale={Math.min(scale, widthPx / frame.width)}
          figure={figure}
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
    hasSettings: figure.plan.view?.notes?.some(({ code }) => code === 'changedSetting') ?? false,
  })
}
