/** The history of a circuit breaker: the fault, its states, the backlog, and the responses. */

import { useMemo } from 'react'
import { formatCount } from '../../../../../app/trace/text/format-value.ts'
import { t } from '../../../../base/i18n/translate.ts'
import { findLatest } from '../../../../workspace/current-run/view-records.ts'
import { axisLeftPx, clamp, interpolate, marginPx } from '../../frame.ts'
import { type Tone, tones } from '../../parts/colors.ts'
import { Cell, Highlight, RequestDot } from '../../parts/shapes.tsx'
import { axisHeightPx, TimeAxis, TrackLabel } from '../../parts/TimeAxis.tsx'
import { Label, measureText } from '../../parts/text.tsx'
import {
  type BreakerProps,
  listFaults,
  listPeaks,
  sampleWaits,
  type Wait,
} from './breaker-state.ts'

type TrackProps = BreakerProps & { top: number; bottom: number }

const bandPx = 22
const sampleCount = 240
const barCount = 64
const modeTones = { closed: 'subject', 'half-open': 'other', open: 'context' } as const
const outcomes = [
  { outcome: 'succeeded', tone: 'subject' },
  { outcome: 'rejected', tone: 'context' },
  { outcome: 'failed', tone: 'failure' },
] as const

export function BreakerHistory(props: BreakerProps & { waits: readonly Wait[]; top: number }) {
  const { data, breaker, frame, top } = props
  const bottom = frame.height - axisHeightPx
  const chartsTop = top + 2 * bandPx + 16
  const middle = chartsTop + (bottom - chartsTop) * 0.46
  const modesY = top + bandPx + 6
  const band = (y: number, from: number, to: number | undefined, tone: Tone, text: string) => {
    const x = frame.getX(frame.run.getMs(from))
    const width = frame.getX(Math.min(frame.nowMs, frame.run.getMs(to))) - x
    if (!frame.has(from) || width <= 0) return null
    const isFault = tone === 'failure'
    return (
      <g key={from}>
        <Cell {...{ x, y, width, tone }} height={bandPx} state={isFault ? 'stale' : 'normal'} />
        {measureText(text, { isBold: isFault }) + 13 < width && (
          <Label x={x + 9} y={y + 15.5} ink={isFault ? 'failure' : 'strong'} isBold={isFault}>
            {text}
          </Label>
        )}
      </g>
    )
  }
  return (
    <>
      <TrackLabel y={top + bandPx / 2} title={data.server.name} />
      <path
        d={`M${axisLeftPx} ${top + bandPx / 2}H${frame.getX(frame.nowMs)}`}
        stroke="var(--line2)"
      />
      {listFaults(data, frame.run).map(({ kind, from, to }, i, all) =>
        i > 0 && all[i - 1]!.to > from
          ? band(top, from, to, 'failure', '')
          : band(top, from, to, 'failure', t('gateFigure.fault', { kind })),
      )}
      {breaker.modes.length > 0 && (
        <TrackLabel y={modesY + bandPx / 2} title={t('gateFigure.breaker')} />
      )}
      {breaker.modes.map(({ event, mode }, i) =>
        band(
          modesY,
          event,
          breaker.modes[i + 1]?.event,
          modeTones[mode],
          mode === 'half-open' ? '' : t('gateFigure.mode', { mode }),
        ),
      )}
      {breaker.calls.map(({ event, endEvent, isProbe, isFailure }) => {
        if (!isProbe || !frame.has(event) || frame.run.getMs(event) < frame.period.fromMs)
          return null
        const endMs = Math.min(frame.nowMs, frame.run.getMs(endEvent))
        return (
          <RequestDot
            key={event}
            event={event}
            x={frame.getX((frame.run.getMs(event) + endMs) / 2)}
            y={modesY + bandPx / 2}
            radius={4.5}
            tone="other"
            state={isFailure && frame.has(endEvent) ? 'failed' : 'normal'}
          />
        )
      })}
      <Backlog {...props} top={chartsTop} bottom={middle} />
      <Responses {...props} top={middle + 8} bottom={bottom} />
      <TimeAxis frame={frame} top={top - 4} />
    </>
  )
}

function Backlog({ breaker, frame, waits, top, bottom }: TrackProps & { waits: readonly Wait[] }) {
  const { run, period } = frame
  const all = useMemo(() => sampleWaits(waits, run, period, sampleCount), [waits, run, period])
  const getMs = (i: number) => interpolate(period.fromMs, period.toMs, i / sampleCount)
  const counts = all.filter((_, i) => getMs(i) <= frame.nowMs)
  const peaks = useMemo(() => listPeaks(waits), [waits])
  const peak = findLatest(peaks, frame.row)?.count ?? 0
  const max = Math.max(breaker.scale, peak)
  const points = counts.map(
    (count, i) => `L${frame.getX(getMs(i))} ${bottom - ((bottom - top) * count) / max}`,
  )
  return (
    <>
      <TrackLabel
        y={(top + bottom) / 2}
        title={t('gateFigure.backlog', { place: breaker.backlog })}
        detail={t('gateFigure.peak', { count: formatCount(peak) })}
      />
      <path
        d={`M${axisLeftPx} ${bottom}${points.join('')}V${bottom}z`}
        fill={tones.subject.fill}
        stroke={tones.subject.line}
        strokeWidth={1.25}
      />
    </>
  )
}

/** Each bar divides the responses of a short interval by their outcome. */
function Responses({ data, frame, top, bottom }: TrackProps) {
  const { run, period } = frame
  const bars = Array.from({ length: barCount }, () => ({ succeeded: 0, rejected: 0, failed: 0 }))
  for (const { endEvent, rejectedWith, isFailure } of data.requests) {
    if (!frame.has(endEvent)) continue
    const share = (run.getMs(endEvent) - period.fromMs) / (period.toMs - period.fromMs)
    const bar = bars[Math.floor(share * barCount)]
    if (bar) bar[rejectedWith ? 'rejected' : isFailure ? 'failed' : 'succeeded'] += 1
  }
  const pitch = (frame.width - marginPx - axisLeftPx) / barCount
  const highest = Math.max(12, ...bars.map((bar) => bar.succeeded + bar.rejected + bar.failed))
  const unit = (bottom - top) / highest
  const legendPitch = 16
  return (
    <>
      {outcomes.map(({ outcome, tone }, row) => {
        const y = bottom - 8 - (outcomes.length - 1 - row) * legendPitch
        const path = bars.map((bar, i) => {
          const below = outcomes.slice(0, row).reduce((sum, it) => sum + bar[it.outcome], 0)
          const height = bar[outcome] * unit
          const x = axisLeftPx + i * pitch + 1
          const width = clamp(frame.getX(frame.nowMs) - x, 0, pitch - 2)
          return `M${x} ${bottom - below * unit}h${width}v${-height}h${-width}z`
        })
        const fill = { fill: tones[tone].line, opacity: tone === 'context' ? 0.45 : 1 }
        return (
          <g key={outcome}>
            <rect x={marginPx} y={y - 5} width={9} height={10} {...fill} />
            <Label x={marginPx + 15} y={y + 4.5} maxWidth={axisLeftPx - marginPx - 18}>
              {t('gateFigure.outcome', { outcome })}
            </Label>
            <path d={path.join('')} {...fill} />
          </g>
        )
      })}
      <Highlight frame={frame} part="latency" y={top - 4} height={bottom - top + 6} />
    </>
  )
}
