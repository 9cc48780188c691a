/** Cells that place their own text. The text is red in a cell with the tone `failure`. */
import type { ComponentProps } from 'react'
import type { Ink, Tone } from './colors.ts'
import { type Box, centerBox, type Point } from './geometry.ts'
import { Cell } from './shapes.tsx'
import { centerText, Label, measureText, shortenText, type TextStyle } from './text.tsx'

type CellProps = ComponentProps<typeof Cell> & TextStyle & { readonly ink?: Ink }

const paddingPx = 7

function getTextStyle({ tone, state, ink, size, isBold, isMono }: CellProps) {
  const usual: Ink = state === 'solid' ? 'inverse' : tone === 'failure' ? 'failure' : 'strong'
  return { size, isBold, isMono, ink: ink ?? usual }
}

/** A cell with a text in its middle. */
export function TextCell({ text, ...cell }: CellProps & { text: string }) {
  return (
    <>
      <Cell {...cell} />
      {text !== '' && (
        <Label {...centerText(cell, cell.size)} {...getTextStyle(cell)} maxWidth={cell.width}>
          {text}
        </Label>
      )}
    </>
  )
}

/** A row of a table, with a text at its left and a note in the remaining room at its right. */
export function RowCell(
  props: CellProps & { text: string; note?: string; noteStyle?: TextStyle & { ink?: Ink } },
) {
  const { x, width, tone, text, note, noteStyle } = props
  const { y } = centerText(props)
  const room = width - 2 * paddingPx
  const maxWidth = room - Math.min(room / 2, note ? measureText(note, noteStyle) + 4 : 0)
  const rest = room - Math.min(maxWidth, measureText(text, props))
  return (
    <>
      <Cell {...props} />
      <Label x={x + paddingPx} y={y} {...getTextStyle(props)} maxWidth={maxWidth}>
        {text}
      </Label>
      {note && (
        <Label
          x={x + width - paddingPx}
          y={y}
          anchor="end"
          isFailure={tone === 'failure' && !noteStyle?.ink}
          {...noteStyle}
          maxWidth={rest}
        >
          {note}
        </Label>
      )}
    </>
  )
}

/** A period on a track. It grows with time, and shows the first of its texts that fits. */
export function Bar({ texts, ...cell }: CellProps & { texts: readonly (string | false)[] }) {
  if (cell.width <= 0) return null
  const text = texts.find((it) => it && measureText(it, cell) + 10 < cell.width)
  return (
    <>
      <Cell {...cell} />
      {text && (
        <Label x={cell.x + paddingPx} y={centerText(cell).y} {...getTextStyle(cell)}>
          {text}
        </Label>
      )}
    </>
  )
}

/** A message with its payload, centered on a point. */
export function MessagePill(props: Point & { text: string; tone?: Tone; event?: number }) {
  const text = shortenText(props.text, 180, { isMono: true })
  const width = measureText(text, { isMono: true }) + 20
  const box = centerBox(props, width, 24)
  return <TextCell {...props} {...box} text={text} radius={12} ink="strong" isMono />
}

/** A group of clients, which is outside the system. */
export function ClientPill({
  name,
  tone,
  ...box
}: Box & { name: string; tone?: 'subject' | 'other' }) {
  const style = { size: 14, isBold: true, ink: tone }
  const text = shortenText(name, box.width - 14, style)
  return (
    <TextCell
      {...box}
      {...style}
      text={text}
      radius={box.height / 2}
      tone="context"
      state="hollow"
    />
  )
}

/** The outline of something that does not exist in this run, or not yet. */
export function Placeholder({ text = '', ...box }: CellProps & { text?: string }) {
  return <TextCell {...box} text={text} tone="context" state="missing" ink="faint" />
}
