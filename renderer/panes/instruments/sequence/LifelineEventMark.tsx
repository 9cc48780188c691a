import type { SequenceStep } from '../../../../app/model/trace/indexes/sequence-steps.ts'
import type { TraceReader } from '../../../../app/model/trace/reader.ts'
import type { SequenceMarkProps } from './Arrow.tsx'
import { getLifelineX, truncateLabelToWidth } from './columns.ts'
import { describeSqlStatementMark, getLifelineMark, type LifelineGlyph } from './event-marks.ts'
import { getSequenceLabelClass } from './label-css-class.ts'

/** Draws a SQL statement as a square that is filled if it commits and crossed if it failed. */
export function SqlStatementMark(
  props: SequenceMarkProps & { trace: TraceReader; step: SequenceStep },
) {
  const { trace, step, columns, at, color, isAfterCursor, now } = props
  const { label, commits, failed } = describeSqlStatementMark(trace, step)
  const x = getLifelineX(columns, at)
  const stroke = failed ? 'var(--fail)' : color
  return (
    <>
      <g opacity={isAfterCursor ? 0.45 : 1}>
        <rect
          x={x - 5}
          y={-5}
          width={10}
          height={10}
          rx={2}
          fill={commits ? stroke : 'var(--paper)'}
          stroke={stroke}
          strokeWidth={1.5}
        />
        {failed && <path d={`M${x - 2.5} -2.5l5 5m0-5l-5 5`} className="cross" />}
      </g>
      <MarkLabel
        x={x}
        columns={columns}
        label={label}
        failed={failed}
        isAfterCursor={isAfterCursor}
        now={now}
      />
    </>
  )
}

/** Draws an event that involves only one lifeline. */
export function LifelineEventMark(props: SequenceMarkProps & { trace: TraceReader; row: number }) {
  const { trace, row, columns, at, color, isAfterCursor, now } = props
  const { glyph, label, failed } = getLifelineMark(trace, row)
  const x = getLifelineX(columns, at)
  return (
    <>
      <g opacity={isAfterCursor && glyph !== 'ring' ? 0.45 : 1}>
        <GlyphShape x={x} glyph={glyph} color={failed ? 'var(--fail)' : color} />
      </g>
      <MarkLabel
        x={x}
        columns={columns}
        label={label}
        failed={failed}
        isAfterCursor={isAfterCursor}
        now={now}
      />
    </>
  )
}

function GlyphShape({ x, glyph, color }: { x: number; glyph: LifelineGlyph; color: string }) {
  const ring = { fill: 'var(--paper)', stroke: color, strokeWidth: 1.5 }
  switch (glyph) {
    case 'dead':
      return (
        <>
          <circle cx={x} cy={0} r={7} fill={color} />
          <path d={`M${x - 3} -3l6 6m0-6l-6 6`} className="cross on-fail" />
        </>
      )
    case 'cross':
      return (
        <>
          <circle cx={x} cy={0} r={6} {...ring} />
          <path d={`M${x - 2.5} -2.5l5 5m0-5l-5 5`} stroke={color} strokeWidth={1.5} />
        </>
      )
    case 'ring':
      return (
        <>
          <circle cx={x} cy={0} r={6.5} fill="var(--paper)" />
          <circle cx={x} cy={0} r={5} {...ring} />
        </>
      )
    case 'diamond':
      return <path d={`M${x} -5.5l5.5 5.5-5.5 5.5-5.5-5.5z`} {...ring} />
    case 'triangle':
      return <path d={`M${x - 4} -5l8.5 5-8.5 5z`} {...ring} />
    case 'bars':
      return (
        <>
          <rect x={x - 6} y={-6} width={12} height={12} fill="var(--paper)" />
          <path d={`M${x - 2.5} -4.5v9M${x + 2.5} -4.5v9`} stroke={color} strokeWidth={2} />
        </>
      )
    case 'dash':
      return <path d={`M${x - 4} -2.5h8M${x - 4} 2.5h8`} stroke={color} strokeWidth={1.5} />
    default:
      return <circle cx={x} cy={0} r={3} fill={color} />
  }
}

function MarkLabel(props: {
  x: number
  columns: SequenceMarkProps['columns']
  label: string
  failed: boolean
  isAfterCursor: boolean
  now: boolean
}) {
  const { x, columns, label, failed, isAfterCursor, now } = props
  return (
    <text
      x={x + 12}
      y={3.5}
      className={getSequenceLabelClass({ side: true, isAfterCursor, now, failed })}
    >
      {truncateLabelToWidth(label, columns.descriptionX - x - 20)}
    </text>
  )
}
