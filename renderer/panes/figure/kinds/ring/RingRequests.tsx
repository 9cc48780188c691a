/** The request that a figure explains, and the latencies of all requests. */
import type { RingData, RingRequest } from '../../../../../app/sdk/orrery.d.ts'
import { t } from '../../../../base/i18n/translate.ts'
import { axisLeftPx, type Frame, marginPx } from '../../frame.ts'
import { tones } from '../../parts/colors.ts'
import { getCurvePath } from '../../parts/geometry.ts'
import { ArrowHead, Highlight } from '../../parts/shapes.tsx'
import { axisHeightPx, formatMs, roundUp, TimeAxis, TrackLabel } from '../../parts/TimeAxis.tsx'
import { Label, wrapText } from '../../parts/text.tsx'
import { LatencyDots } from '../../parts/tracks.tsx'
import type { RingProps } from './lay-out-ring.ts'

const minScaleMs = 500

/** Prefers the request in focus to the latest one that has a description. */
function findExplained({ requests = [] }: RingData, frame: Frame): RingRequest | undefined {
  const described = requests.filter(({ text, endEvent }) => text && frame.has(endEvent))
  return described.find(({ event }) => frame.isFocus(event)) ?? described.at(-1)
}

export function ExplainedRequest({ data, frame, layout }: RingProps) {
  const request = findExplained(data, frame)
  if (request === undefined) return null
  const { center, radius, ownerX, names, getY } = layout
  const tone = request.outcome ? 'failure' : 'context'
  const from = { x: center.x + radius + 14, y: center.y }
  const maxWidth = ownerX - marginPx - 16
  return (
    <>
      {wrapText(request.text!, maxWidth / 1.12, 2).map((line, i) => (
        <Label
          key={line}
          x={marginPx}
          y={16 + 18 * i}
          size={14}
          isBold
          ink={request.outcome ? 'failure' : 'strong'}
          maxWidth={maxWidth}
        >
          {line}
        </Label>
      ))}
      {names
        .filter((name) => request.owners?.includes(name))
        .map((name) => (
          <g key={name}>
            <path
              d={getCurvePath(from, { x: ownerX - 7, y: getY(name) })}
              stroke={tones[tone].line}
              strokeWidth={2}
            />
            <ArrowHead x={ownerX - 1} y={getY(name)} tone={tone} />
          </g>
        ))}
    </>
  )
}

export function RingLatencies({ data, frame, layout: { bottom, right } }: RingProps) {
  if (data.requests === undefined) return null
  const { run } = frame
  const ended = data.requests
    .filter(({ endEvent }) => frame.has(endEvent))
    .map((request) => ({ ...request, ms: run.getMs(request.endEvent) - run.getMs(request.event) }))
  const slowestMs = ended.reduce((max, { ms }) => Math.max(max, ms), 0)
  const scaleMs = Math.max(minScaleMs, roundUp(slowestMs))
  const [ceiling, floor] = [bottom + 14, frame.height - axisHeightPx - 7]
  return (
    <>
      <path d={`M${axisLeftPx} ${ceiling}H${right}`} stroke="var(--line)" strokeDasharray="4 3" />
      <Label x={axisLeftPx - 10} y={ceiling + 4} anchor="end" ink="faint">
        {formatMs(scaleMs)}
      </Label>
      <TrackLabel
        y={floor - 16}
        title={data.requestsTitle ?? t('ringFigure.latency')}
        detail={t('ringFigure.slowest', { time: formatMs(Math.round(slowestMs)) })}
      />
      <LatencyDots {...{ frame, ceiling, floor }} requests={ended} maxMs={scaleMs} at="endEvent" />
      <Highlight frame={frame} part="latency" y={bottom + 2} height={floor - bottom + 4} />
      <TimeAxis frame={frame} top={ceiling} />
    </>
  )
}
