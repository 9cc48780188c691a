/** One request opens into bars on a time axis, below the result that its client receives. */
import type { SpansData } from '../../../../app/sdk/orrery.d.ts'
import { t } from '../../../i18n/translate.ts'
import type { DrawingProps, FigureKind } from '../../frame.ts'
import { axisHeightPx, formatMs, TimeAxis } from '../../parts/TimeAxis.tsx'
import { Label, measureText } from '../../parts/text.tsx'
import { SpanLanes } from './SpanLanes.tsx'
import { SpanResult } from './SpanResult.tsx'
import { chooseTrace, getTracePeriod, getWaitedMs } from './spans-state.ts'

export const spans: FigureKind<SpansData> = {
  Drawing: SpansDrawing,
  describe(data, frame) {
    const trace = chooseTrace(data, frame.run, frame.focusEvent)
    const status = trace?.statuses.findLast(({ event }) => frame.has(event)) ?? trace?.statuses[0]
    if (trace === undefined || status === undefined) return t('spansFigure.empty')
    const time = formatMs(getWaitedMs(trace, frame))
    return t('spansFigure.summary', { title: trace.title, time, status: status.text })
  },
  choosePeriod(data, run, focusEvent) {
    const trace = chooseTrace(data, run, focusEvent)
    return trace && getTracePeriod(trace, run)
  },
}

function SpansDrawing({ data, frame }: DrawingProps<SpansData>) {
  const trace = chooseTrace(data, frame.run, frame.focusEvent)
  if (trace === undefined) return null
  const resultHeight = 128 + (frame.height - 460) / 6
  const top = resultHeight + 42
  const bottom = frame.height - axisHeightPx
  const pitch = Math.min(150, (bottom - top - 4) / Math.max(1, data.lanes.length))
  const getY = (lane: number) => top + (lane + 0.5) * pitch
  const startMs = frame.period.fromMs
  const sinceStart = {
    ...frame,
    period: { fromMs: 0, toMs: frame.period.toMs - startMs },
    nowMs: frame.nowMs - startMs,
    getX: (ms: number) => frame.getX(startMs + ms),
  }
  const { limit } = trace
  const limitX = sinceStart.getX(limit?.afterMs ?? 0)
  return (
    <>
      <TimeAxis frame={sinceStart} top={top} />
      {limit && (
        <>
          <path d={`M${limitX} ${top - 6}V${bottom}`} stroke="var(--ink2)" strokeDasharray="5 4" />
          <Label
            x={Math.min(limitX, frame.width - measureText(limit.text) / 2 - 8)}
            y={top - 12}
            anchor="middle"
            isBold
          >
            {limit.text}
          </Label>
        </>
      )}
      <SpanLanes {...{ data, frame, trace, pitch, getY }} />
      <SpanResult {...{ frame, trace, getY }} height={resultHeight} />
    </>
  )
}
