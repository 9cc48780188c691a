/** Boxes of the page as SVG: their ground, hatching, borders, and the shadows used as marks. */
import { colourFrom, painted } from './colour.ts'
import { element } from './markup.ts'
import type { Sheet } from './svg-document.ts'

/** A rectangle on the sheet, px. */
export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** Draws a box as its style says; `scale` is that of the page there. */
export function drawBox(sheet: Sheet, box: Box, style: CSSStyleDeclaration, scale: number): void {
  if (box.width <= 0 || box.height <= 0) return
  const radius = Math.min(length(style.borderTopLeftRadius) * scale, box.width / 2, box.height / 2)
  const shape = { ...box, ...(radius > 0 ? { rx: radius } : {}) }
  if (colourFrom(style.backgroundColor).opacity > 0) {
    sheet.body.push(element('rect', { ...shape, ...painted('fill', style.backgroundColor) }))
  }
  const hatching = hatchingOf(sheet, style.backgroundImage, box, scale)
  if (hatching !== '') sheet.body.push(element('rect', { ...shape, fill: hatching }))
  drawMarks(sheet, box, style.boxShadow, scale)
  drawBorder(sheet, box, radius, style, scale)
  const outline = length(style.outlineWidth) * scale
  if (outline > 0 && style.outlineStyle === 'dashed') {
    const inset = -length(style.outlineOffset) * scale - outline / 2
    const line = stroke(style.outlineColor, outline, 'dashed')
    sheet.body.push(element('rect', { ...shrunk(box, inset), fill: 'none', ...line }))
  }
}

const sides = ['Top', 'Right', 'Bottom', 'Left'] as const

function drawBorder(
  sheet: Sheet,
  box: Box,
  radius: number,
  style: CSSStyleDeclaration,
  scale: number,
): void {
  const borders = sides.map((side) => ({
    width: length(style[`border${side}Width`]) * scale,
    kind: style[`border${side}Style`],
    colour: style[`border${side}Color`],
  }))
  const isSeen = ({ width, kind, colour }: (typeof borders)[number]) =>
    width > 0 && kind !== 'none' && kind !== 'hidden' && colourFrom(colour).opacity > 0
  const [first] = borders
  const { width, kind, colour } = first!
  const alike = borders.every((it) => {
    return it.width === width && it.kind === kind && it.colour === colour
  })
  if (alike) {
    if (!isSeen(first!)) return
    const shape = { ...shrunk(box, width / 2), rx: Math.max(0, radius - width / 2) || undefined }
    sheet.body.push(element('rect', { ...shape, fill: 'none', ...stroke(colour, width, kind) }))
    return
  }
  for (const [i, border] of borders.entries()) {
    if (!isSeen(border)) continue
    const line = stroke(border.colour, border.width, border.kind)
    sheet.body.push(element('line', { ...edgeOf(box, i, border.width / 2), ...line }))
  }
}

function edgeOf({ x, y, width, height }: Box, side: number, inset: number) {
  const [right, bottom] = [x + width, y + height]
  if (side === 0) return { x1: x, x2: right, y1: y + inset, y2: y + inset }
  if (side === 1) return { x1: right - inset, x2: right - inset, y1: y, y2: bottom }
  if (side === 2) return { x1: x, x2: right, y1: bottom - inset, y2: bottom - inset }
  return { x1: x + inset, x2: x + inset, y1: y, y2: bottom }
}

function stroke(colour: string, width: number, kind: string) {
  const dashes = { dashed: `${3 * width} ${2 * width}`, dotted: `${width} ${width}` }[kind]
  return { ...painted('stroke', colour), 'stroke-width': width, 'stroke-dasharray': dashes }
}

function shrunk({ x, y, width, height }: Box, by: number): Box {
  return {
    x: x + by,
    y: y + by,
    width: Math.max(0, width - 2 * by),
    height: Math.max(0, height - 2 * by),
  }
}

/** Inset shadows to one side are marks at an edge: the cursor's row, a failed span. */
function drawMarks(sheet: Sheet, box: Box, shadow: string, scale: number): void {
  const found = /^(\w+\([^)]*\)|#\w+|\w+) (-?[\d.]+)px 0px 0px 0px inset$/.exec(shadow)
  if (found === null) return
  const across = Number(found[2]) * scale
  const width = Math.min(Math.abs(across), box.width)
  const x = across > 0 ? box.x : box.x + box.width - width
  sheet.body.push(element('rect', { ...box, x, width, ...painted('fill', found[1]!) }))
}

/** `repeating-linear-gradient(angle, colour 0px a px, transparent a px b px)` as a pattern. */
function hatchingOf(sheet: Sheet, image: string, box: Box, scale: number): string {
  if (!image.startsWith('repeating-linear-gradient(')) return ''
  const angle = Number(/([\d.]+)deg/.exec(image)?.[1] ?? 180)
  const colour = /\(\s*[\d.]+deg, (.+?\)|#\w+) 0px/.exec(image)?.[1]
  const stops = [...image.matchAll(/([\d.]+)px/g)].map(([, px]) => Number(px) * scale)
  const line = stops.find((stop) => stop > 0)
  const whole = stops.at(-1)
  if (colour === undefined || line === undefined || whole === undefined) return ''
  const id = sheet.id()
  const stripe = { width: line, height: whole, ...painted('fill', colour) }
  sheet.definitions.push(
    element(
      'pattern',
      {
        id,
        width: whole,
        height: whole,
        patternUnits: 'userSpaceOnUse',
        // From an edge of the box, so that the first stripe is whole.
        patternTransform: `translate(${box.x} ${box.y}) rotate(${angle - 90})`,
      },
      element('rect', stripe),
    ),
  )
  return `url(#${id})`
}

/** A computed length in px; 0 for what is none. */
export function length(css: string): number {
  const value = Number.parseFloat(css)
  return Number.isFinite(value) ? value : 0
}
