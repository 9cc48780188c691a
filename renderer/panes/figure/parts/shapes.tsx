/** Each kind of thing has one shape in every figure. */
import type { ReactNode } from 'react'
import { type Frame, marginPx } from '../frame.ts'
import { type Tone, tones } from './colors.ts'
import { describeOutage } from './outage-words.ts'
import { Label, measureText } from './text.tsx'

export interface Point {
  readonly x: number
  readonly y: number
}
export interface Box extends Point {
  readonly width: number
  readonly height: number
}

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

/** An outline with a tone: a row, a table cell, or a bar. Dashes mean that it is missing. */
export function Cell(
  props: Box &
    Traceable & {
      tone?: Tone
      state?: 'normal' | 'missing' | 'stale' | 'violation'
      radius?: number
    },
) {
  const { x, y, width, height, tone = 'subject', state = 'normal', radius = 2 } = props
  const isStriped = state === 'stale' || state === 'violation'
  return (
    <rect
      data-event={props.event}
      x={x}
      y={y}
      width={Math.max(0, width)}
      height={Math.max(0, height)}
      rx={radius}
      fill={state === 'missing' ? 'none' : isStriped ? getStripes(tone) : tones[tone].fill}
      stroke={tones[state === 'violation' ? 'failure' : tone].line}
      strokeWidth={state === 'violation' ? 2 : 1.25}
      strokeDasharray={state === 'missing' ? '4 3' : undefined}
    />
  )
}

/** A message with its payload, centered on a point. */
export function MessagePill(props: Point & Traceable & { text: string; tone?: Tone }) {
  const { x, y, text, tone, event } = props
  const width = Math.min(180, measureText(text, { isMono: true })) + 20
  return (
    <>
      <Cell
        event={event}
        x={x - width / 2}
        y={y - 12}
        width={width}
        height={24}
        radius={12}
        tone={tone ?? 'subject'}
      />
      <Label x={x} y={y + 4.5} anchor="middle" ink="strong" isMono maxWidth={180}>
        {text}
      </Label>
    </>
  )
}

/** A group of clients, which is outside the system. */
export function ClientPill({
  name,
  tone,
  ...box
}: Box & { name: string; tone?: 'subject' | 'other' }) {
  return (
    <>
      <rect
        {...box}
        rx={box.height / 2}
        fill="var(--paper)"
        stroke={tones.context.line}
        strokeWidth={1.25}
      />
      <Label
        x={box.x + box.width / 2}
        y={box.y + box.height / 2 + 5}
        anchor="middle"
        size={14}
        isBold
        ink={tone ?? 'strong'}
        maxWidth={box.width - 14}
      >
        {name}
      </Label>
    </>
  )
}

/** An instance, which has red stripes while it is down. `note` appears in its top right corner. */
export function InstanceBox(
  props: Box & {
    frame: Frame
    name: string
    title?: string
    note?: string
    /** The baseline of the title, for a low box with two lines. */
    titleY?: number
    children?: ReactNode
  },
) {
  const { frame, name, x, y, width, height, title = name.replace('#', ' '), children } = props
  const outage = frame.getOutage(name)
  const isDown = outage === 'crash'
  const isAbsent = outage === 'gone' || outage === 'starting'
  const fault = describeOutage(outage ?? (frame.isCut(name, '*') ? 'partition' : null))
  const baseline = props.titleY ?? y + Math.min(23, height / 2 + 5)
  const titleWidth = Math.min(width - 37, measureText(title, { size: 14, isBold: true }))
  const note = fault ?? props.note ?? ''
  const noteWidth = width - titleWidth - 46
  return (
    <>
      <rect
        data-machine={name}
        x={x}
        y={y}
        width={width}
        height={height}
        rx={8}
        fill={isDown ? getStripes('failure') : isAbsent ? 'none' : tones.context.fill}
        stroke={tones[fault ? 'failure' : 'context'].line}
        strokeWidth={1.25}
        strokeDasharray={isAbsent ? '4 3' : undefined}
      />
      <rect
        x={x + 12}
        y={baseline - 10}
        width={10}
        height={10}
        rx={2.5}
        fill={frame.run.getColor(name)}
      />
      <Label x={x + 29} y={baseline} size={14} isBold maxWidth={width - 37}>
        {title}
      </Label>
      {note !== '' && noteWidth >= 30 && (
        <Label
          x={x + width - 11}
          y={baseline}
          anchor="end"
          maxWidth={noteWidth}
          isBold={fault !== undefined}
          ink={fault === undefined ? 'normal' : 'failure'}
        >
          {note}
        </Label>
      )}
      {children}
    </>
  )
}

/** A server's core. The arc shows the progress of the request that it is working on. */
export function BusyRing(props: Point & Traceable & { progress: number | null; tone?: Tone }) {
  const { x, y, progress, event, tone = 'subject' } = props
  const circumference = 2 * Math.PI * 11
  return (
    <>
      <circle cx={x} cy={y} r={11} stroke="var(--line)" strokeWidth={2.5} />
      {progress !== null && (
        <>
          <circle
            cx={x}
            cy={y}
            r={11}
            stroke={tones[tone].line}
            strokeWidth={2.5}
            strokeDasharray={`${progress * circumference} ${circumference}`}
            transform={`rotate(-90 ${x} ${y})`}
          />
          <RequestDot x={x} y={y} tone={tone} event={event} />
        </>
      )}
    </>
  )
}

/** The tip of an arrow. At an angle of 0 degrees, it points to the right. */
export function ArrowHead({
  x,
  y,
  angle = 0,
  tone = 'context',
}: Point & { angle?: number; tone?: Tone }) {
  return (
    <path
      d="M0 0l-8 -4.5v9z"
      transform={`translate(${x} ${y}) rotate(${angle})`}
      fill={tones[tone].line}
    />
  )
}

/** A straight arrow whose tip is at `to`. */
export function Arrow(props: { from: Point; to: Point; tone?: Tone; width?: number }) {
  const { from, to, tone = 'context', width = 1.5 } = props
  const angle = Math.atan2(to.y - from.y, to.x - from.x)
  const end = `${to.x - 6 * Math.cos(angle)} ${to.y - 6 * Math.sin(angle)}`
  return (
    <>
      <path d={`M${from.x} ${from.y}L${end}`} stroke={tones[tone].line} strokeWidth={width} />
      <ArrowHead {...to} angle={(angle * 180) / Math.PI} tone={tone} />
    </>
  )
}

/** Outlines a part while a lesson link names it. By default, it spans the drawing's width. */
export function Highlight(props: Partial<Box> & { frame: Frame; part: string }) {
  const { frame, part, y, height, x = marginPx - 8, width = frame.width - 2 * x } = props
  return (
    frame.part === part && <rect {...{ x, y, width, height }} rx={8} className="figure-highlight" />
  )
}
