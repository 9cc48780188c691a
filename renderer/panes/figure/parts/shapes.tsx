/** Each kind of thing has one shape in every figure. */
import { clamp, type Frame, marginPx } from '../frame.ts'
import { type Tone, tones } from './colors.ts'
import type { Box, Point } from './geometry.ts'

/** A mark with an event leads to that event's history. Other elements can set `data-event`. */
interface Traceable {
  readonly event?: number | undefined
}

/** Returns the fill for something that is stale or, with the tone `failure`, down. */
export const getStripes = (tone: Tone): string => `url(#figure-stripes-${tone})`

export function StripePatterns() {
  return (
    <defs>
      {Object.entries(tones).map(([tone, { fill }]) => (
        <pattern
          key={tone}
          id={`figure-stripes-${tone}`}
          width={8}
          height={8}
          patternUnits="userSpaceOnUse"
          patternTransform="rotate(45)"
        >
          <rect width={8} height={8} fill="var(--paper)" />
          <rect width={4} height={8} fill={fill} />
        </pattern>
      ))}
    </defs>
  )
}

/**
 * A request. It is `hollow` after a deliberate rejection or a miss, `wrong` if its answer is late
 * or incorrect, and `failed` if it got none.
 */
export function RequestDot(
  props: Point &
    Traceable & {
      tone?: Tone
      state?: 'normal' | 'hollow' | 'wrong' | 'failed'
      radius?: number
      isFocus?: boolean
    },
) {
  const { x, y, tone = 'subject', state = 'normal', radius: r = 5, isFocus } = props
  const cross = `M${x - r} ${y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`
  const exclamation = `M${x} ${y - r * 0.52}v${r * 0.55}m0 ${r * 0.48}v0.1`
  const fill = state === 'wrong' ? tones.failure.line : tones[tone].line
  return (
    <g data-event={props.event}>
      {isFocus && <circle cx={x} cy={y} r={r + 3.5} className="figure-focus" />}
      {state === 'failed' && <path d={cross} stroke={tones.failure.line} strokeWidth={r * 0.45} />}
      {state === 'hollow' && (
        <circle
          cx={x}
          cy={y}
          r={r - 0.6}
          fill="var(--paper)"
          stroke={tones.context.line}
          strokeWidth={1.2}
        />
      )}
      {(state === 'normal' || state === 'wrong') && <circle cx={x} cy={y} r={r} fill={fill} />}
      {state === 'wrong' && <path d={exclamation} stroke="var(--paper)" strokeWidth={r * 0.28} />}
    </g>
  )
}

interface CellProps extends Box, Traceable {
  readonly tone?: Tone
  /** `missing` has dashes, `stale` has stripes, and `violation` has stripes and a red outline. */
  readonly state?: 'normal' | 'solid' | 'hollow' | 'missing' | 'stale' | 'violation'
  readonly radius?: number
  readonly isFocus?: boolean
}

/** An outline with a tone: a row, a table cell, or a bar. */
export function Cell(props: CellProps) {
  const { x, y, width, height, tone = 'subject', state = 'normal', radius = 2 } = props
  const { line, fill } = tones[tone]
  const fills = { normal: fill, solid: line, hollow: 'var(--paper)', missing: 'none' }
  return (
    <rect
      data-event={props.event}
      x={x}
      y={y}
      width={Math.max(0, width)}
      height={Math.max(0, height)}
      rx={radius}
      fill={state === 'stale' || state === 'violation' ? getStripes(tone) : fills[state]}
      stroke={state === 'violation' ? tones.failure.line : line}
      strokeWidth={state === 'violation' ? 2 : 1.25}
      strokeDasharray={state === 'missing' ? '4 3' : undefined}
      className={props.isFocus ? 'figure-focus' : undefined}
    />
  )
}

/** The background of a line of waiting requests or records. */
export const Tray = (box: Box) => <rect {...box} rx={5} fill="var(--raised)" stroke="var(--line)" />

/** A bar that fills or drains, such as the rest of a TTL. */
export function Meter({
  share,
  fill = 'var(--ink2)',
  ...box
}: Box & { share: number; fill?: string }) {
  return (
    <>
      <rect {...box} rx={box.height / 2} fill="var(--line2)" opacity={0.35} />
      <rect {...box} width={box.width * clamp(share, 0, 1)} rx={box.height / 2} fill={fill} />
    </>
  )
}

/** A server's core. The arc shows the progress of the request that it is working on. */
export function BusyRing(
  props: Point &
    Traceable & { progress: number | null; tone?: Tone; radius?: number; isFocus?: boolean },
) {
  const { x, y, progress, tone = 'subject', radius = 11 } = props
  const circle = { cx: x, cy: y, r: radius, strokeWidth: 2.5 }
  const length = 2 * Math.PI * radius
  return (
    <>
      <circle {...circle} stroke="var(--line)" />
      {progress !== null && (
        <>
          <circle
            {...circle}
            stroke={tones[tone].line}
            strokeDasharray={`${progress * length} ${length}`}
            transform={`rotate(-90 ${x} ${y})`}
          />
          <RequestDot {...props} radius={radius / 2} />
        </>
      )}
    </>
  )
}

/** Outlines an area, or a `part` while a lesson link names it. It spans the width by default. */
export function Highlight(props: Partial<Box> & { frame: Frame; part?: string }) {
  const {
    frame,
    part = frame.part,
    y,
    height,
    x = marginPx - 8,
    width = frame.width - 2 * x,
  } = props
  return (
    frame.part === part && <rect {...{ x, y, width, height }} rx={8} className="figure-highlight" />
  )
}
