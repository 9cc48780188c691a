/** The lines and arrows that connect the parts of a drawing. */
import { type Tone, tones } from './colors.ts'
import { getCurvePath, getPointAlong, getRoundedPath, moveToward, type Point } from './geometry.ts'
import { RequestDot } from './shapes.tsx'

interface StrokeStyle {
  readonly tone?: Tone
  readonly width?: number
  readonly isDashed?: boolean
}

/** Dashes mean that a link is broken or unused, or that the line is a limit. Dots guide the eye. */
export function Stroke(props: StrokeStyle & { d: string; isDotted?: boolean; opacity?: number }) {
  const { d, tone = 'context', width, isDashed, isDotted, opacity } = props
  return (
    <path
      d={d}
      stroke={tones[tone].line}
      strokeWidth={width}
      strokeDasharray={isDashed ? '4 4' : isDotted ? '1 5' : undefined}
      opacity={opacity}
    />
  )
}

/** A translucent line whose width shows an amount of traffic. */
export function Ribbon(props: { d: string; tone: Tone; width: number; opacity?: number }) {
  return (
    <g strokeLinecap="butt">
      <Stroke opacity={0.35} {...props} />
    </g>
  )
}

/** The tip of an arrow. At an angle of 0 degrees, it points to the right. */
export function ArrowHead(props: Point & { angle?: number; tone?: Tone }) {
  const { x, y, angle = 0, tone = 'context' } = props
  const transform = `translate(${x} ${y}) rotate(${angle})`
  return <path d="M0 0l-8 -4.5v9z" transform={transform} fill={tones[tone].line} />
}

interface ArrowProps extends StrokeStyle {
  readonly from: Point
  readonly to: Point
  /** The corners between the ends. */
  readonly via?: readonly Point[]
  /** Leaves and arrives horizontally, instead of following straight lines. */
  readonly isCurved?: boolean
  /** Replaces the tip with a cross at this share of the way. */
  readonly lostAt?: number | false
}

export function Arrow({ from, to, via = [], isCurved, lostAt, width = 1.5, ...style }: ArrowProps) {
  const last = isCurved ? { x: from.x, y: to.y } : (via.at(-1) ?? from)
  const angle = (Math.atan2(to.y - last.y, to.x - last.x) * 180) / Math.PI
  // A wide line would blunt the tip, so it ends inside it.
  const end = lostAt ? to : moveToward(to, last, 6)
  const d = isCurved ? getCurvePath(from, end) : getRoundedPath([from, ...via, end])
  return (
    <>
      <Stroke d={d} width={width} {...style} />
      {lostAt ? (
        <RequestDot {...getPointAlong([from, ...via, to], lostAt)} state="failed" />
      ) : (
        <ArrowHead {...to} angle={angle} tone={style.tone} />
      )}
    </>
  )
}
