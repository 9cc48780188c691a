import { Shape, type ShapeCode, type Step } from '../../../app/trace/indexes/sequence-steps.ts'
import type { TraceReader } from '../../../app/trace/reader.ts'
import { type Columns, fitted, lifelineAt, timePx, widthOf } from './columns.ts'
import { labelClass } from './label-class.ts'
import { arrowOf } from './marks.ts'

/** Where on the drawing something stands, and how it is told apart. */
export interface Placed {
  columns: Columns
  /** Number of the lifeline, from the left. */
  at: number
  colour: string
  /** It is still to come. */
  later: boolean
  now: boolean
}

const headPx = 7
/** Between an arrow and words beside it. */
const besidePx = 9

/**
 * A message: a whole arrow where it arrives, a broken line where it has only left, a broken line
 * that ends in a cross where it is lost.
 */
export function Arrow(
  props: Placed & { trace: TraceReader; step: Step; shape: ShapeCode; to: number },
) {
  const { trace, step, shape, to, at, columns, colour, later, now } = props
  const { label, failed } = arrowOf(trace, step)
  const stroke = failed ? 'var(--fail)' : colour
  const x1 = lifelineAt(columns, at)
  if (to === at) return <Loop x={x1} colour={stroke} label={label} later={later} />
  const x2 = to < 0 ? x1 + columns.pitch * 0.8 : lifelineAt(columns, to)
  const dir = x2 > x1 ? 1 : -1
  const lost = shape === Shape.lost || to < 0
  const broken = lost || shape === Shape.leaves
  const end = lost ? x1 + (x2 - x1) * 0.88 : x2 - dir * 2
  const words = wordsOf(label, x1, end, columns)
  return (
    <>
      <g opacity={later ? 0.45 : 1}>
        <line
          x1={x1}
          x2={shape === Shape.leaves ? end : end - dir * 3}
          y1={0}
          y2={0}
          stroke={stroke}
          strokeWidth={1.5}
          strokeDasharray={broken ? '3 3' : undefined}
        />
        {shape !== Shape.arrives && <circle cx={x1} cy={0} r={2.5} fill={stroke} />}
        {lost && <path d={`M${end - 4} -4l8 8m0-8l-8 8`} className="cross" />}
        {!broken && (
          <path d={`M${end - dir * headPx} -4L${end} 0l${-dir * headPx} 4z`} fill={stroke} />
        )}
      </g>
      <text
        x={words.x}
        y={3.5}
        textAnchor={words.anchor}
        className={labelClass({ side: words.anchor !== 'middle', later, now, failed })}
      >
        {words.text}
      </text>
    </>
  )
}

/**
 * Where an arrow's words stand: on one hop if they fit there, else on the whole of the arrow, else
 * beside it, on the side with more room. A row has one arrow, so nothing else is there.
 */
function wordsOf(label: string, from: number, end: number, columns: Columns) {
  const length = Math.abs(end - from)
  const dir = end > from ? 1 : -1
  if (widthOf(label) < Math.min(length, columns.pitch) - 24) {
    const x = from + (dir * Math.min(length, columns.pitch)) / 2
    return { x, anchor: 'middle', text: label } as const
  }
  if (widthOf(label) <= length - 26) {
    return { x: (from + end) / 2, anchor: 'middle', text: label } as const
  }
  const [left, right] = [Math.min(from, end) - besidePx, Math.max(from, end) + besidePx]
  const [roomLeft, roomRight] = [left - timePx, columns.words - right - besidePx]
  return widthOf(label) <= roomRight || roomRight >= roomLeft
    ? ({ x: right, anchor: 'start', text: fitted(label, roomRight) } as const)
    : ({ x: left, anchor: 'end', text: fitted(label, roomLeft) } as const)
}

/** A message an instance sends to itself. */
function Loop(props: { x: number; colour: string; label: string; later: boolean }) {
  const { x, colour, label, later } = props
  return (
    <>
      <g opacity={later ? 0.45 : 1}>
        <path d={`M${x} -6h16v12h-10`} fill="none" stroke={colour} strokeWidth={1.5} />
        <path d={`M${x + 9} 2L${x + 3} 6l6 4z`} fill={colour} />
      </g>
      <text
        x={x + 22}
        y={3.5}
        className={labelClass({ side: false, later, now: false, failed: false })}
      >
        {label}
      </text>
    </>
  )
}
