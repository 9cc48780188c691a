/** Converts CSS boxes to SVG, including backgrounds, hatching, borders, and inset shadows. */
import { getSvgPaintAttributes, resolveCssColor } from './color.ts'
import { serializeSvgElement } from './serialize-elements.ts'
import type { SvgDocument } from './svg-document.ts'

/** A rectangle in the SVG document, in pixels. */
export interface SvgRect {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

/** Draws a box with its computed style. `scale` is the accumulated CSS transform scale. */
export function drawCssBoxAsSvg(
  doc: SvgDocument,
  box: SvgRect,
  style: CSSStyleDeclaration,
  scale: number,
): void {
  if (box.width <= 0 || box.height <= 0) return
  const radius = Math.min(
    parseCssLength(style.borderTopLeftRadius) * scale,
    box.width / 2,
    box.height / 2,
  )
  const shape = { ...box, ...(radius > 0 ? { rx: radius } : {}) }
  if (resolveCssColor(style.backgroundColor).opacity > 0) {
    doc.body.push(
      serializeSvgElement('rect', {
        ...shape,
        ...getSvgPaintAttributes('fill', style.backgroundColor),
      }),
    )
  }
  const hatching = createHatchPattern(doc, style.backgroundImage, box, scale)
  if (hatching !== '') doc.body.push(serializeSvgElement('rect', { ...shape, fill: hatching }))
  drawInsetShadow(doc, box, style.boxShadow, scale)
  drawBorder(doc, box, radius, style, scale)
  const outline = parseCssLength(style.outlineWidth) * scale
  if (outline > 0 && style.outlineStyle === 'dashed') {
    const inset = -parseCssLength(style.outlineOffset) * scale - outline / 2
    const line = getStrokeAttributes(style.outlineColor, outline, 'dashed')
    doc.body.push(serializeSvgElement('rect', { ...insetBox(box, inset), fill: 'none', ...line }))
  }
}

const sides = ['Top', 'Right', 'Bottom', 'Left'] as const

function drawBorder(
  doc: SvgDocument,
  box: SvgRect,
  radius: number,
  style: CSSStyleDeclaration,
  scale: number,
): void {
  const borders = sides.map((side) => ({
    width: parseCssLength(style[`border${side}Width`]) * scale,
    kind: style[`border${side}Style`],
    color: style[`border${side}Color`],
  }))
  const isVisible = ({ width, kind, color }: (typeof borders)[number]) =>
    width > 0 && kind !== 'none' && kind !== 'hidden' && resolveCssColor(color).opacity > 0
  const [first] = borders
  const { width, kind, color } = first!
  const isUniform = borders.every((other) => {
    return other.width === width && other.kind === kind && other.color === color
  })
  if (isUniform) {
    if (!isVisible(first!)) return
    const shape = { ...insetBox(box, width / 2), rx: Math.max(0, radius - width / 2) || undefined }
    doc.body.push(
      serializeSvgElement('rect', {
        ...shape,
        fill: 'none',
        ...getStrokeAttributes(color, width, kind),
      }),
    )
    return
  }
  for (const [i, border] of borders.entries()) {
    if (!isVisible(border)) continue
    const line = getStrokeAttributes(border.color, border.width, border.kind)
    doc.body.push(
      serializeSvgElement('line', { ...getEdgeLine(box, i, border.width / 2), ...line }),
    )
  }
}

function getEdgeLine({ x, y, width, height }: SvgRect, side: number, inset: number) {
  const [right, bottom] = [x + width, y + height]
  if (side === 0) return { x1: x, x2: right, y1: y + inset, y2: y + inset }
  if (side === 1) return { x1: right - inset, x2: right - inset, y1: y, y2: bottom }
  if (side === 2) return { x1: x, x2: right, y1: bottom - inset, y2: bottom - inset }
  return { x1: x + inset, x2: x + inset, y1: y, y2: bottom }
}

function getStrokeAttributes(color: string, width: number, kind: string) {
  const dashes = { dashed: `${3 * width} ${2 * width}`, dotted: `${width} ${width}` }[kind]
  return {
    ...getSvgPaintAttributes('stroke', color),
    'stroke-width': width,
    'stroke-dasharray': dashes,
  }
}

function insetBox({ x, y, width, height }: SvgRect, amount: number): SvgRect {
  return {
    x: x + amount,
    y: y + amount,
    width: Math.max(0, width - 2 * amount),
    height: Math.max(0, height - 2 * amount),
  }
}

/**
 * Draws a one-sided inset shadow as an edge marker, as used for the cursor's row or a failed span.
 */
function drawInsetShadow(doc: SvgDocument, box: SvgRect, shadow: string, scale: number): void {
  const match = /^(\w+\([^)]*\)|#\w+|\w+) (-?[\d.]+)px 0px 0px 0px inset$/.exec(shadow)
  if (match === null) return
  const offsetX = Number(match[2]) * scale
  const width = Math.min(Math.abs(offsetX), box.width)
  const x = offsetX > 0 ? box.x : box.x + box.width - width
  doc.body.push(
    serializeSvgElement('rect', { ...box, x, width, ...getSvgPaintAttributes('fill', match[1]!) }),
  )
}

/**
 * Converts `repeating-linear-gradient(angle, color 0px a px, transparent a px b px)` to an SVG
 * pattern.
 */
function createHatchPattern(doc: SvgDocument, image: string, box: SvgRect, scale: number): string {
  if (!image.startsWith('repeating-linear-gradient(')) return ''
  const angle = Number(/([\d.]+)deg/.exec(image)?.[1] ?? 180)
  const color = /\(\s*[\d.]+deg, (.+?\)|#\w+) 0px/.exec(image)?.[1]
  const stops = [...image.matchAll(/([\d.]+)px/g)].map(([, px]) => Number(px) * scale)
  const line = stops.find((stop) => stop > 0)
  const period = stops.at(-1)
  if (color === undefined || line === undefined || period === undefined) return ''
  const id = doc.nextId()
  const stripe = { width: line, height: period, ...getSvgPaintAttributes('fill', color) }
  doc.definitions.push(
    serializeSvgElement(
      'pattern',
      {
        id,
        width: period,
        height: period,
        patternUnits: 'userSpaceOnUse',
        // The pattern starts at the box's edge so that the first stripe is complete.
        patternTransform: `translate(${box.x} ${box.y}) rotate(${angle - 90})`,
      },
      serializeSvgElement('rect', stripe),
    ),
  )
  return `url(#${id})`
}

/** Parses a computed CSS length in pixels. Returns 0 for a non-numeric value. */
export function parseCssLength(css: string): number {
  const value = Number.parseFloat(css)
  return Number.isFinite(value) ? value : 0
}
