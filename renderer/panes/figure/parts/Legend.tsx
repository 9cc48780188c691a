import type { ComponentProps, ReactNode } from 'react'
import type { Ink } from './colors.ts'
import type { Point } from './geometry.ts'
import { Cell, RequestDot } from './shapes.tsx'
import { Label, measureText } from './text.tsx'

/** An item has one of `dot`, `cell`, `fill`, `line`, and `mark`. */
interface LegendItem {
  readonly text: string
  readonly ink?: Ink
  readonly machine?: string
  readonly fault?: string
  readonly dot?: Omit<ComponentProps<typeof RequestDot>, keyof Point>
  readonly cell?: Pick<ComponentProps<typeof Cell>, 'tone' | 'state' | 'radius'>
  /** The color of a square. */
  readonly fill?: string
  /** The color of a line. */
  readonly line?: string
  /** Any other shape, centered on the origin. */
  readonly mark?: ReactNode
}

interface LegendProps extends Point {
  readonly items: readonly (LegendItem | false)[]
  /** Stacks the items this far apart. By default, they form a row. */
  readonly pitch?: number
  /** Makes a row end at `x`. */
  readonly anchor?: 'end'
  /** The limit for each text. */
  readonly maxWidth?: number
}

export const swatchBox = { x: -6, y: -6, width: 12, height: 12 }
const markPx = 17
const gapPx = 14

/** Explains the marks of a drawing. `y` is the baseline of the first item. */
export function Legend({ x, y, pitch, anchor, maxWidth = 300, ...props }: LegendProps) {
  const items = props.items.filter((item) => item !== false)
  const measure = (count: number) =>
    items
      .slice(0, count)
      .reduce((sum, { text }) => sum + markPx + Math.min(maxWidth, measureText(text)) + gapPx, 0)
  const start = anchor === 'end' ? x + gapPx - measure(items.length) : x
  return items.map(({ text, dot, cell, fill, line, mark, ...label }, i) => {
    const [left, baseline] = pitch ? [x, y + i * pitch] : [start + measure(i), y]
    return (
      <g key={i}>
        <g transform={`translate(${left + 6} ${baseline - 4.5})`}>
          {dot && <RequestDot x={0} y={0} radius={4.5} {...dot} />}
          {cell && <Cell {...swatchBox} {...cell} />}
          {fill && <rect {...swatchBox} rx={2} fill={fill} stroke="var(--line2)" />}
          {line && <path d="M-6 0h12" stroke={line} strokeWidth={3} />}
          {mark}
        </g>
        <Label x={left + markPx} y={baseline} {...label} maxWidth={maxWidth}>
          {text}
        </Label>
      </g>
    )
  })
}
