/** The text of figures. Labels are 13 px, so that they are still 12 px in a scaled drawing. */
import { marginPx } from '../frame.ts'
import { type Ink, inks } from './colors.ts'
import type { Box } from './geometry.ts'

export interface TextStyle {
  readonly size?: number
  readonly isBold?: boolean
  readonly isMono?: boolean
}

const segmenter = new Intl.Segmenter()

export const splitGraphemes = (text: string): string[] =>
  Array.from(segmenter.segment(text), ({ segment }) => segment)

/** Estimates the width of a text, generously enough to reserve space for it. */
export function measureText(text: string, { size = 13, isBold, isMono }: TextStyle = {}): number {
  if (isMono) return text.length * size * 0.6
  let ems = 0
  for (const letter of text) {
    if (/[ilj.,:;'’!| ]/.test(letter)) ems += 0.29
    else if (/[ftr()/-]/.test(letter)) ems += 0.39
    else if (/[mwMW%…]/.test(letter)) ems += 0.92
    else ems += /[A-Z\d$#]/.test(letter) ? 0.68 : 0.6
  }
  return ems * size * (isBold ? 1.03 : 1)
}

export function shortenText(text: string, maxWidth: number, style: TextStyle = {}): string {
  if (measureText(text, style) <= maxWidth) return text
  const kept = splitGraphemes(text)
  while (kept.length > 0 && measureText(`${kept.join('')}…`, style) > maxWidth) kept.pop()
  return `${kept.join('').trimEnd()}…`
}

/** Breaks a text at spaces. The last of `maxLines` lines holds the rest, however long that is. */
export function wrapText(text: string, maxWidth: number, maxLines: number): string[] {
  const lines: string[] = []
  for (const word of text.split(' ')) {
    const joined = `${lines.at(-1)} ${word}`
    const fits = lines.length === maxLines || measureText(joined) <= maxWidth
    if (lines.length > 0 && fits) lines[lines.length - 1] = joined
    else lines.push(word)
  }
  return lines
}

interface LabelProps extends TextStyle {
  readonly x: number
  /** The baseline. */
  readonly y: number
  readonly children: string
  readonly ink?: Ink
  /** Makes the text red, whatever its ink. */
  readonly isFailure?: boolean
  readonly anchor?: 'start' | 'middle' | 'end'
  /** Set this for any text that comes from a run. A longer text ends in an ellipsis. */
  readonly maxWidth?: number
  /** Clears the background behind the letters, for a label that lines can cross. */
  readonly hasHalo?: boolean
  /** The machine that the text names. A click on the text opens its faults. */
  readonly machine?: string
  /** The current fault of that machine. It makes the text red and follows it if there is room. */
  readonly fault?: string
}

export function Label(props: LabelProps) {
  const { x, y, children, anchor, maxWidth, hasHalo, size = 13, isBold, isMono, fault } = props
  const ink = props.isFailure || fault ? 'failure' : (props.ink ?? (isBold ? 'strong' : 'normal'))
  const full = fault && `${children} · ${fault}`
  const text = full && measureText(full, props) <= (maxWidth ?? Infinity) ? full : children
  return (
    <text
      data-machine={props.machine}
      x={x}
      y={y}
      fontSize={size}
      fontWeight={isBold ? 600 : undefined}
      fill={inks[ink]}
      textAnchor={anchor}
      className={[isMono && 'figure-mono', hasHalo && 'figure-halo'].filter(Boolean).join(' ')}
    >
      {maxWidth === undefined ? text : shortenText(text, maxWidth, props)}
    </text>
  )
}

/** The name of a part of a drawing, or a text that is as important. */
export const Title = (props: LabelProps) => <Label size={14} isBold {...props} />

type LabelStyle = Omit<LabelProps, 'children'>

/** Texts below each other. `y` is the first baseline. */
export function LabelLines(
  props: LabelStyle & { lines: readonly (string | undefined)[]; pitch?: number },
) {
  const { lines, y, pitch = 18, ...style } = props
  return lines.map((line = '', i) => (
    <Label key={i} {...style} y={y + i * pitch}>
      {line}
    </Label>
  ))
}

/** A title and its detail on one line, which ends by `right`. */
export function InlineHeading(
  props: LabelStyle & { title: string; detail: string; right: number },
) {
  const { title, detail, right, ...style } = props
  const titleWidth = measureText(title, { size: 14, isBold: true })
  const x = style.x + Math.min(titleWidth, style.maxWidth ?? Infinity) + 8
  return (
    <>
      <Title {...style}>{title}</Title>
      <Label x={x} y={style.y} maxWidth={right - x}>
        {detail}
      </Label>
    </>
  )
}

/** Formats a name such as `server#2`. */
export const formatInstance = (name: string): string => name.replace('#', ' ')

/** Formats an amount such as −$3,858. Edited code can make any amount negative. */
export const formatAmount = (unit: string, amount: number): string =>
  `${amount < 0 ? '−' : ''}${unit}${Math.abs(amount).toLocaleString('en-US')}`

/** Returns the properties that center a label in a box. */
export const centerText = ({ x, y, width, height }: Box, size = 13) =>
  ({ x: x + width / 2, y: y + height / 2 + (4.5 * size) / 13, anchor: 'middle' }) as const

/** The number that makes a figure's point, and what it counts. It defaults to the top left. */
export function BigNumber(props: {
  x?: number
  y?: number
  value: string | number
  label: string
  isFailure?: boolean
  anchor?: 'start' | 'middle' | 'end'
}) {
  const { x = marginPx, y = 32, value, label, isFailure, anchor } = props
  return (
    <text x={x} y={y} textAnchor={anchor} fill={isFailure ? inks.failure : inks.strong}>
      <tspan fontSize={30} fontWeight={650}>
        {value}
      </tspan>
      <tspan dx={8} fontSize={14} fill={isFailure ? inks.failure : inks.normal}>
        {label}
      </tspan>
    </text>
  )
}
