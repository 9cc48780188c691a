import {
  type SequenceStep,
  SequenceStepShape,
  type SequenceStepShapeCode,
} from '../../../../app/model/trace/indexes/sequence-steps.ts'
import type { TraceReader } from '../../../../app/model/trace/reader.ts'
import {
  estimateLabelWidthPx,
  getLifelineX,
  type SequenceColumnLayout,
  sequenceTimeColumnPx,
  truncateLabelToWidth,
} from './columns.ts'
import { describeMessageArrow } from './event-marks.ts'
import { getSequenceLabelClass } from './label-css-class.ts'

/** The position and appearance of a mark in the sequence diagram. */
export interface SequenceMarkProps {
  columns: SequenceColumnLayout
  /** The index of the lifeline, from the left. */
  at: number
  color: string
  /** True if the step is after the cursor. */
  isAfterCursor: boolean
  now: boolean
}

const arrowheadPx = 7
/** The gap between an arrow and a label next to it. */
const labelGapPx = 9

/**
 * Draws a message as a solid arrow if it has arrived, a dashed line if it is in flight, or a dashed
 * line ending in a cross if it is lost.
 */
export function SequenceMessageArrow(
  props: SequenceMarkProps & {
    trace: TraceReader
    step: SequenceStep
    shape: SequenceStepShapeCode
    to: number
  },
) {
  const { trace, step, shape, to, at, columns, color, isAfterCursor, now } = props
  const { label, failed } = describeMessageArrow(trace, step)
  const stroke = failed ? 'var(--fail)' : color
  const x1 = getLifelineX(columns, at)
  if (to === at)
    return <SelfMessage x={x1} color={stroke} label={label} isAfterCursor={isAfterCursor} />
  const x2 = to < 0 ? x1 + columns.pitch * 0.8 : getLifelineX(columns, to)
  const dir = x2 > x1 ? 1 : -1
  const lost = shape === SequenceStepShape.lost || to < 0
  const isDashed = lost || shape === SequenceStepShape.leaves
  const end = lost ? x1 + (x2 - x1) * 0.88 : x2 - dir * 2
  const labelLayout = layOutLabel(label, x1, end, columns)
  return (
    <>
      <g opacity={isAfterCursor ? 0.45 : 1}>
        <line
          x1={x1}
          x2={shape === SequenceStepShape.leaves ? end : end - dir * 3}
          y1={0}
          y2={0}
          stroke={stroke}
          strokeWidth={1.5}
          strokeDasharray={isDashed ? '3 3' : undefined}
        />
        {shape !== SequenceStepShape.arrives && <circle cx={x1} cy={0} r={2.5} fill={stroke} />}
        {lost && <path d={`M${end - 4} -4l8 8m0-8l-8 8`} className="cross" />}
        {!isDashed && (
          <path
            d={`M${end - dir * arrowheadPx} -4L${end} 0l${-dir * arrowheadPx} 4z`}
            fill={stroke}
          />
        )}
      </g>
      <text
        x={labelLayout.x}
        y={3.5}
        textAnchor={labelLayout.anchor}
        className={getSequenceLabelClass({
          side: labelLayout.anchor !== 'middle',
          isAfterCursor,
          now,
          failed,
        })}
      >
        {labelLayout.text}
      </text>
    </>
  )
}

/**
 * Positions an arrow's label on the first hop if it fits, otherwise on the whole arrow, and
 * otherwise next to the arrow on the side with more room. Each row has only one arrow, so nothing
 * can collide.
 */
function layOutLabel(label: string, from: number, end: number, columns: SequenceColumnLayout) {
  const length = Math.abs(end - from)
  const dir = end > from ? 1 : -1
  if (estimateLabelWidthPx(label) < Math.min(length, columns.pitch) - 24) {
    const x = from + (dir * Math.min(length, columns.pitch)) / 2
    return { x, anchor: 'middle', text: label } as const
  }
  if (estimateLabelWidthPx(label) <= length - 26) {
    return { x: (from + end) / 2, anchor: 'middle', text: label } as const
  }
  const [left, right] = [Math.min(from, end) - labelGapPx, Math.max(from, end) + labelGapPx]
  const [roomLeft, roomRight] = [
    left - sequenceTimeColumnPx,
    columns.descriptionX - right - labelGapPx,
  ]
  return estimateLabelWidthPx(label) <= roomRight || roomRight >= roomLeft
    ? ({ x: right, anchor: 'start', text: truncateLabelToWidth(label, roomRight) } as const)
    : ({ x: left, anchor: 'end', text: truncateLabelToWidth(label, roomLeft) } as const)
}

/** A message that an instance sends to itself. */
function SelfMessage(props: { x: number; color: string; label: string; isAfterCursor: boolean }) {
  const { x, color, label, isAfterCursor } = props
  return (
    <>
      <g opacity={isAfterCursor ? 0.45 : 1}>
        <path d={`M${x} -6h16v12h-10`} fill="none" stroke={color} strokeWidth={1.5} />
        <path d={`M${x + 9} 2L${x + 3} 6l6 4z`} fill={color} />
      </g>
      <text
        x={x + 22}
        y={3.5}
        className={getSequenceLabelClass({ side: false, isAfterCursor, now: false, failed: false })}
      >
        {label}
      </text>
    </>
  )
}
