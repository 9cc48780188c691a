/** Converts DOM text to SVG, placing each line where the browser laid it out. */

import { getSvgPaintAttributes } from './color.ts'
import { parseCssLength } from './draw-css-boxes.ts'
import { escapeXmlText, roundSvgPixels, serializeSvgElement } from './serialize-elements.ts'
import type { SvgDocument } from './svg-document.ts'

/** The inherited properties that affect how a text node is drawn. */
export interface SvgTextContext {
  readonly style: CSSStyleDeclaration
  /** The accumulated CSS transform scale. */
  readonly scale: number
  /** The viewport x coordinate beyond which text is truncated with `…`, or Infinity. */
  readonly truncateAtX: number
  /** The `text-decoration-line` of the nearest element that sets one. */
  readonly decoration: string
}

interface Line {
  readonly text: string
  readonly rect: DOMRect
}

export function drawTextNodeAsSvg(doc: SvgDocument, node: Text, context: SvgTextContext): void {
  for (const line of splitIntoLines(node, context.style.whiteSpace.startsWith('pre'))) {
    const text = truncateLine(node, line, context)
    if (text !== '') drawLine(doc, text, line.rect, context)
  }
}

function drawLine(doc: SvgDocument, text: string, rect: DOMRect, context: SvgTextContext): void {
  const { style, scale, decoration } = context
  const displayText = style.textTransform === 'uppercase' ? text.toUpperCase() : text
  const { ascent, descent } = getFontMetrics(style)
  const keepsSpaces = /\s\s|\t/.test(displayText)
  const font = getSvgFontAttributes(doc, style, scale)
  doc.body.push(
    serializeSvgElement(
      'text',
      {
        x: rect.left - doc.left,
        y: rect.top - doc.top + (rect.height * ascent) / (ascent + descent),
        ...font,
        ...getSvgPaintAttributes('fill', style.color),
        'text-decoration': decoration,
        style: [font.style, keepsSpaces ? 'white-space:pre' : ''].filter(Boolean).join(';'),
      },
      escapeXmlText(displayText),
    ),
  )
}

/** Returns the font attributes for a style, and records the font family in the document. */
export function getSvgFontAttributes(doc: SvgDocument, style: CSSStyleDeclaration, scale = 1) {
  const family = style.fontFamily.split(',')[0]!.replaceAll('"', '').trim()
  const isItalic = style.fontStyle === 'italic'
  doc.fontFamilies.add(isItalic ? `${family} italic` : family)
  const spacing = parseCssLength(style.letterSpacing) * scale
  const numeric = style.fontVariantNumeric
  return {
    'font-family': style.fontFamily.replaceAll('"', "'"),
    'font-size': roundSvgPixels(parseCssLength(style.fontSize) * scale),
    'font-weight': style.fontWeight === '400' ? undefined : style.fontWeight,
    'font-style': isItalic ? 'italic' : undefined,
    'letter-spacing': spacing === 0 ? undefined : spacing,
    // SVG has no attribute for this property, so it must be set as a style.
    style: numeric === 'normal' ? undefined : `font-variant-numeric:${numeric}`,
  }
}

/** Splits a text node into its rendered lines, ignoring leading and trailing whitespace. */
function splitIntoLines(node: Text, keepsSpaces: boolean): Line[] {
  const range = document.createRange()
  const content = node.data
  const first = content.search(/\S/)
  if (first < 0) return []
  const last = content.trimEnd().length
  range.setStart(node, first)
  range.setEnd(node, last)
  const rects = range.getClientRects()
  const rect = rects[0]
  if (rect === undefined) return []
  const text = (from: number, to: number) => {
    const part = content.slice(from, to)
    return keepsSpaces ? part : part.replace(/\s+/g, ' ')
  }
  if (rects.length === 1) return [{ text: text(first, last), rect }]
  // When the text wraps, each word is assigned to the line on which it starts.
  const lines: { from: number; to: number; top: number }[] = []
  for (const { index, 0: word } of content.matchAll(/\S+/g)) {
    range.setStart(node, index)
    range.setEnd(node, index + word.length)
    const top = range.getClientRects()[0]?.top ?? 0
    const current = lines.at(-1)
    if (current !== undefined && Math.abs(current.top - top) < 2) current.to = index + word.length
    else lines.push({ from: index, to: index + word.length, top })
  }
  return lines.map(({ from, to }) => {
    range.setStart(node, from)
    range.setEnd(node, to)
    return { text: text(from, to), rect: range.getClientRects()[0] ?? rect }
  })
}

/** Truncates the text to the available width and appends `…`. */
function truncateLine(
  node: Text,
  { text, rect }: Line,
  { truncateAtX, style, scale }: SvgTextContext,
): string {
  if (rect.right <= truncateAtX + 0.5) return text
  if (rect.left >= truncateAtX) return ''
  const availablePx = truncateAtX - rect.left - measureTextWidthPx('…', style) * scale
  const range = document.createRange()
  const first = node.data.search(/\S/)
  let low = 0
  let high = Math.min(text.length, node.data.length - first)
  while (low < high) {
    const middle = (low + high + 1) >>> 1
    range.setStart(node, first)
    range.setEnd(node, first + middle)
    if (range.getBoundingClientRect().width <= availablePx) low = middle
    else high = middle - 1
  }
  return `${text.slice(0, low).trimEnd()}…`
}

let sharedContext: CanvasRenderingContext2D | null = null
const metricsCache = new Map<string, { ascent: number; descent: number }>()

function getMeasuringContext(style: CSSStyleDeclaration): CanvasRenderingContext2D {
  sharedContext ??= document.createElement('canvas').getContext('2d')
  if (sharedContext === null) throw new Error('picture: there is no canvas to measure on')
  sharedContext.font = `${style.fontStyle} ${style.fontWeight} ${style.fontSize} ${style.fontFamily}`
  return sharedContext
}

/** Measures the width of text in pixels. */
export function measureTextWidthPx(text: string, style: CSSStyleDeclaration): number {
  return getMeasuringContext(style).measureText(text).width
}

/** Returns the font's ascent and descent in pixels. */
function getFontMetrics(style: CSSStyleDeclaration): { ascent: number; descent: number } {
  const key = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`
  const cached = metricsCache.get(key)
  if (cached !== undefined) return cached
  const measured = getMeasuringContext(style).measureText('x')
  const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = measured
  metricsCache.set(key, { ascent, descent })
  return { ascent, descent }
}
