import type { SpanTrace } from '../../../../../app/sdk/orrery.d.ts'
import type { Frame } from '../../frame.ts'
import { axisHeightPx, TimeAxis } from '../../parts/TimeAxis.tsx'
import { Label, measureText } from '../../parts/text.tsx'

/** An axis that counts from the start of a request, with the request's limit. */
export function TraceAxis({ frame, trace, top }: { frame: Frame; trace: SpanTrace; top: number }) {
  const startMs = frame.period.fromMs
  const sinceStart = {
    ...frame,
    period: { fromMs: 0, toMs: frame.period.toMs - startMs },
    nowMs: frame.nowMs - startMs,
    getX: (ms: number) => frame.getX(startMs + ms),
  }
  const { limit } = trace
  const limitX = sinceStart.getX(limit?.afterMs ?? 0)
  const path = `M${limitX} ${top - 8}V${frame.height - axisHeightPx}`
  return (
    <>
      <TimeAxis frame={sinceStart} top={top} />
      {limit && (
        <>
          {/* The dashes are wider than the playhead, which often stops exactly on them. */}
          <path d={path} stroke="var(--ink2)" strokeWidth={3.5} strokeDasharray="4 10" />
          <Label
            x={Math.min(limitX, frame.width - measureText(limit.text) / 2 - 8)}
            y={top - 14}
            anchor="middle"
            isBold
          >
            {limit.text}
          </Label>
        </>
      )}
    </>
  )
}
