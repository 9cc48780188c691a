/** The spans of one request as a waterfall, with a frame around each trace that they form. */
import { t } from '../../../../base/i18n/translate.ts'
import { axisLeftPx, marginPx } from '../../frame.ts'
import { tones } from '../../parts/colors.ts'
import { Legend } from '../../parts/Legend.tsx'
import { Stroke } from '../../parts/lines.tsx'
import { labelMachine } from '../../parts/machines.tsx'
import { Cell, RequestDot } from '../../parts/shapes.tsx'
import { axisHeightPx, formatMs } from '../../parts/TimeAxis.tsx'
import { Label, measureText, Title } from '../../parts/text.tsx'
import { StatusLine } from './SpanResult.tsx'
import { getExtent, type TraceProps } from './spans-state.ts'
import { TraceAxis } from './TraceAxis.tsx'
import { listTreeRows, type Range, subtractRanges } from './trace-tree.ts'

const top = 54
const maxRows = 9
const headerPx = 30

/** Puts a text on a solid or a pale part of its bar, or outside if neither fits. */
function placeText(bar: Range, solid: readonly Range[], width: number, maxX: number) {
  const part = [...solid, ...subtractRanges(bar, solid)].find(
    ({ from, to }) => to - from > width + 24,
  )
  if (part) return { textX: part.from + 12, isInside: true, isOnSolid: solid.includes(part) }
  const textX =
    bar.to + 12 + width < maxX ? bar.to + 12 : Math.max(axisLeftPx, bar.from - 10 - width)
  return { textX, isInside: false, isOnSolid: false }
}

export function TraceTree({ data, frame, trace }: TraceProps) {
  const tree = listTreeRows(trace.spans).slice(0, maxRows)
  const traceIds = [...new Set(tree.map(({ span }) => span.node?.traceId))]
  const space = frame.height - axisHeightPx - top - 4 - traceIds.length * headerPx
  const pitch = Math.min(90, space / Math.max(1, tree.length))
  const height = Math.min(30, pitch - 8)
  const rows = tree.map((row, index) => ({
    ...row,
    ...getExtent(frame, row.span.event, row.span.endEvent),
    x: marginPx + 8 + 20 * Math.min(3, row.depth),
    y: top + (traceIds.indexOf(row.span.node?.traceId) + 1) * headerPx + (index + 0.5) * pitch - 4,
  }))
  const started = rows.filter(({ span }) => frame.has(span.event))
  // The lookup can be far beyond the period, so its result appears with the end of the request.
  const { lookupEvent = Number.POSITIVE_INFINITY } = trace
  const hasResult =
    frame.has(trace.endEvent) && lookupEvent <= (frame.coverRow ?? frame.run.reader.count)
  const longestMs = Math.max(...rows.map(({ span }) => span.node?.selfMs ?? 0))
  const legend = [
    { fill: tones.subject.line, text: t('spansFigure.selfTime') },
    { fill: tones.subject.fill, text: t('spansFigure.childTime') },
  ]
  return (
    <>
      <StatusLine {...{ frame, trace }} x={marginPx} y={22} />
      <TraceAxis {...{ frame, trace, top }} />
      {hasResult && <Legend x={axisLeftPx} y={top - 10} items={legend} />}
      {traceIds.map((id = '') => {
        const group = started.filter(({ span }) => span.node?.traceId === id)
        if (group.length === 0) return null
        const isLost = hasResult && group.every(({ span }) => span.node?.selfMs === undefined)
        const y = group[0]!.y - pitch / 2 - headerPx + 8
        const box = { x: marginPx - 8, y, width: frame.width - 2 * marginPx + 20 }
        const verdict = isLost ? t('spansFigure.notFound') : t('spansFigure.found')
        return (
          <g key={id}>
            <rect
              {...box}
              height={group.at(-1)!.y + pitch / 2 - y}
              rx={8}
              stroke={tones[isLost ? 'failure' : 'subject'].line}
              strokeWidth={1.25}
              strokeDasharray={isLost ? '5 4' : undefined}
            />
            <Label x={marginPx} y={y + 18} isMono ink={isLost ? 'failure' : 'subject'}>
              {t('spansFigure.trace', { id: id.slice(0, 8) })}
            </Label>
            <Label x={axisLeftPx} y={y + 18} ink={isLost ? 'failure' : 'subject'}>
              {hasResult ? verdict : ''}
            </Label>
          </g>
        )
      })}
      {started.map((row) => {
        const { span, x, y, from, to } = row
        const parent = rows[row.parent]
        const selfMs = hasResult ? span.node?.selfMs : undefined
        const hasEnded = frame.has(span.endEvent)
        const hasFailed = hasEnded && span.outcome === 'failed'
        const tone = hasFailed
          ? 'failure'
          : hasResult && selfMs === undefined
            ? 'context'
            : 'subject'
        const children = started.filter((other) => rows[other.parent] === row)
        const own = selfMs === undefined ? [] : subtractRanges(row, children)
        const self =
          selfMs !== undefined && t('spansFigure.selfValue', { time: formatMs(Math.round(selfMs)) })
        const text = [hasEnded && span.result, self].filter(Boolean).join(' · ')
        const width = measureText(text, { isBold: true })
        const { textX, isInside, isOnSolid } = placeText(row, own, width, frame.width - marginPx)
        const lane = data.lanes[span.lane]
        const machine = labelMachine(frame, lane?.instance ?? lane?.name)
        const bar = { y: y - height / 2, height }
        return (
          <g key={`${span.event} ${span.node?.id}`}>
            {parent && (
              <Stroke d={`M${parent.x} ${parent.y}V${y}H${x}`} tone="subject" width={1.5} />
            )}
            <RequestDot x={x} y={y} tone={tone} state={hasFailed ? 'failed' : 'normal'} />
            <Title x={x + 12} y={y + 5} {...machine} maxWidth={axisLeftPx - x - 14}>
              {lane?.name ?? ''}
            </Title>
            <Cell event={span.event} {...bar} x={from} width={Math.max(2, to - from)} tone={tone} />
            {own.map((part) => (
              <rect
                key={part.from}
                {...bar}
                x={part.from}
                width={part.to - part.from}
                fill={tones[tone].line}
              />
            ))}
            <Label
              x={textX}
              y={y + 4.5}
              isBold={selfMs === undefined || selfMs === longestMs}
              hasHalo={!isInside}
              ink={isOnSolid ? 'inverse' : 'strong'}
            >
              {text}
            </Label>
          </g>
        )
      })}
    </>
  )
}
