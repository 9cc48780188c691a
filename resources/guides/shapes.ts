/** The shapes from which worksheets build their figures. */
import type {
  ShapeStyle,
  Shapes,
  ShapeTone,
  TextStyle,
} from '../../app/content/guide/figure-types.ts'

export type Bounds = readonly [x: number, y: number, width: number, height: number]

/** The colors of the groups of a sorting question, in their written order. */
export const groupTones = ['subject', 'other', 'cost', 'third', 'context'] as const
/** The style of a part that the learner has not decided yet. */
export const undecided: ShapeStyle = { fill: 'none', isDashed: true, line: 1 }

export const range = (count: number): number[] => Array.from({ length: count }, (_, at) => at)

export const text = (x: number, y: number, value: string, style: TextStyle = {}): Shapes => ({
  x,
  y,
  text: value,
  ...style,
})

export const bold = (x: number, y: number, value: string, style: TextStyle = {}): Shapes =>
  text(x, y, value, { isBold: true, ...style })

export const centered = (x: number, y: number, value: string, style: TextStyle = {}): Shapes =>
  text(x, y, value, { anchor: 'middle', ...style })

export function rect([x, y, width, height]: Bounds, style: ShapeStyle = {}, radius = 6): Shapes {
  const r = Math.min(radius, width / 2, height / 2)
  const [w, h] = [width - 2 * r, height - 2 * r]
  const turn = (dx: number, dy: number): string => `a${r} ${r} 0 0 1 ${dx * r} ${dy * r}`
  const right = `h${w}${turn(1, 1)}v${h}${turn(-1, 1)}`
  return { path: `M${x + r} ${y}${right}h${-w}${turn(-1, -1)}v${-h}${turn(1, -1)}z`, ...style }
}

/** A rectangle without an outline. */
export const bar = (bounds: Bounds, tone: ShapeTone, fill: ShapeStyle['fill'] = 'medium'): Shapes =>
  rect(bounds, { tone, fill, line: 0 }, 2)

export const circle = (x: number, y: number, radius: number, style: ShapeStyle = {}): Shapes =>
  rect([x - radius, y - radius, 2 * radius, 2 * radius], style, radius)

/** `points` alternates between x and y. */
export const line = (points: readonly number[], style: ShapeStyle = {}): Shapes => ({
  path: `M${points.join(' ')}`,
  ...style,
  fill: 'none',
})

export function arrow(points: readonly number[], style: ShapeStyle = {}): Shapes {
  const [fromX = 0, fromY = 0, x = 0, y = 0] = points.slice(-4)
  const angle = Math.atan2(y - fromY, x - fromX)
  const corner = (turn: number): string =>
    `${x - 9 * Math.cos(angle + turn)} ${y - 9 * Math.sin(angle + turn)}`
  const head = `M${x} ${y}L${corner(0.45)}L${corner(-0.45)}z`
  return [line(points, style), { path: head, ...style, fill: 'solid', line: 0 }]
}

/** Centers a label. Its first line is bold, unless the shape is dashed. */
function drawLabel([x, y, width, height]: Bounds, label: string, style: ShapeStyle): Shapes {
  const lines = label === '' ? [] : label.split('\n')
  const top = y + height / 2 + 4.5 - (lines.length - 1) * 8.5
  return lines.map((value, at) =>
    centered(x + width / 2, top + at * 17, value, { isBold: at === 0 && !style.isDashed }),
  )
}

export const box = (bounds: Bounds, label: string, style: ShapeStyle = {}, radius = 6): Shapes => [
  rect(bounds, style, radius),
  drawLabel(bounds, label, style),
]

/** A user or an external system. */
export const actor = (bounds: Bounds, label: string): Shapes =>
  box(bounds, label, { fill: 'paper' }, 20)

export function cylinder(
  [x, y, width, height]: Bounds,
  label: string,
  style: ShapeStyle = {},
): Shapes {
  const r = Math.min(8, width / 5)
  const arc = (dx: number): string => `a${width / 2} ${r} 0 0 0 ${dx} 0`
  return [
    { path: `M${x} ${y + r}v${height - 2 * r}${arc(width)}v${2 * r - height}`, ...style },
    { path: `M${x} ${y + r}${arc(width)}${arc(-width)}`, ...style, fill: 'paper' },
    drawLabel([x, y + r - 1, width, height], label, style),
  ]
}

export const badge = (x: number, y: number, label: string, tone: ShapeTone): Shapes => [
  circle(x, y, 9.5, { tone, fill: 'paper' }),
  centered(x, y + 4.3, label, { size: 12, isBold: true }),
]

export const cross = (x: number, y: number): Shapes => ({
  path: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`,
  tone: 'failure',
  fill: 'none',
  line: 2,
})

export const getVerdictTone = (isGood: boolean): ShapeTone => (isGood ? 'subject' : 'failure')

/** A check mark or a cross, followed by a sentence. */
export const verdict = (x: number, y: number, isGood: boolean, label: string): Shapes => [
  isGood
    ? line([x, y - 5, x + 4, y - 1, x + 12, y - 10], { tone: 'subject', line: 2 })
    : cross(x + 6, y - 5),
  bold(x + 20, y, label, { tone: getVerdictTone(isGood), size: 14 }),
]

/** The number that makes a figure's point, above what it counts. */
export const bigNumber = (
  x: number,
  y: number,
  value: string,
  label: string,
  tone: ShapeTone = 'context',
): Shapes => [bold(x, y, value, { size: 30, tone }), text(x, y + 22, label)]
