import { useMemo } from 'react'
import { challengePlatform } from '../../../../app/challenge/platform.ts'
import { t } from '../../../base/i18n/translate.ts'
import { axisLeftPx, createFrame, FigureRun, marginPx } from '../../../panes/figure/frame.ts'
import { tones } from '../../../panes/figure/parts/colors.ts'
import {
  axisHeightPx,
  formatMs,
  TimeAxis,
  TrackLabel,
} from '../../../panes/figure/parts/TimeAxis.tsx'
import { Label } from '../../../panes/figure/parts/text.tsx'
import type { DesignRun } from './design-run.ts'

export const historyHeightPx = 132
const top = 10
const bottom = historyHeightPx - axisHeightPx - 3

/** Marks each attempt of a user during the measured traffic, at the time when it ended. */
export function LatencyHistory(props: { run: DesignRun; widthPx: number; nowMs: number }) {
  const { run, widthPx: width, nowMs } = props
  const { period, attempts, limitMs, trace } = run
  const { timeoutMs } = challengePlatform.client
  const figureRun = useMemo(() => new FigureRun(trace, period.toMs, []), [trace, period])
  const frame = createFrame({
    ...{ run: figureRun, width, height: historyHeightPx, period, nowMs },
    ...{ row: 0, coverRow: null, focusEvent: 0, part: null },
  })
  const getY = (ms: number) => bottom - (bottom - top) * Math.min(1, ms / timeoutMs)
  // The positions do not depend on the playhead, and a trial can have thousands of attempts.
  const { dots, crosses } = useMemo(() => {
    const draw = (isFailure: boolean, shape: string) =>
      attempts
        .filter((item) => item.isFailure === isFailure)
        .filter(({ atMs }) => atMs >= period.fromMs && atMs <= period.toMs)
        .map(({ atMs, latencyMs }) => `M${frame.getX(atMs)} ${getY(latencyMs)}${shape}`)
        .join('')
    return { dots: draw(false, 'h0'), crosses: draw(true, 'm-3 -3l6 6m0 -6l-6 6') }
  }, [attempts, period, width])
  const title = t('challenge.latency')
  const detail = t('challenge.ofEachAttempt')
  return (
    <svg
      className="design-diagram design-history"
      role="img"
      aria-label={`${title} ${detail}`}
      width={width}
      height={historyHeightPx}
    >
      <TrackLabel y={bottom - 14} title={title} detail={detail} />
      {[timeoutMs, ...(limitMs < 0.85 * timeoutMs ? [limitMs] : [])].map((ms) => (
        <g key={ms}>
          <path
            d={`M${axisLeftPx} ${getY(ms)}H${width - marginPx}`}
            stroke={tones.context.line}
            strokeDasharray="3 4"
          />
          <Label x={axisLeftPx - 8} y={getY(ms) + 4.5} anchor="end">
            {ms === timeoutMs ? t('challenge.timeoutLine', { time: formatMs(ms) }) : formatMs(ms)}
          </Label>
        </g>
      ))}
      <path d={dots} stroke={tones.subject.line} strokeWidth={4.5} />
      <path d={crosses} stroke={tones.failure.line} strokeWidth={1.5} />
      <TimeAxis frame={frame} top={top} />
    </svg>
  )
}
