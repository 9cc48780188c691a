/** Text of the page as SVG, line by line where the browser has put it. */
import { length } from './boxes.ts'
import { painted } from './colour.ts'
import { element, escaped, px } from './markup.ts'
import type { Sheet } from './svg-document.ts'

/** What of a text's surroundings decides how it is drawn. */
export interface Surroundings {
  readonly style: CSSStyleDeclaration
  /** Of the page there. */
  readonly scale: number
  /** Right edge (px of the window) beyond which text is cut with `…`; infinite for none. */
  readonly cutAt: number
  /** A line through or under it, from whichever element has it. */
  readonly decoration: string
}

interface Line {
  readonly text: string
  readonly rect: DOMRect
}

/** Draws a text node. */
export function drawText(sheet: Sheet, node: Text, around: Surroundings): void {
  for (const line of linesOf(node, around.style.whiteSpace.startsWith('pre'))) {
    const text = cut(node, line, around)
    if (text !== '') drawLine(sheet, text, line.rect, around)
  }
}

function drawLine(sheet: Sheet, text: string, rect: DOMRect, around: Surroundings): void {
  const { style, scale, decoration } = around
  const shown = style.textTransform === 'uppercase' ? text.toUpperCase() : text
  const { ascent, descent } = metricsOf(style)
  const keepsSpaces = /\s\s|\t/.test(shown)
  const font = letters(sheet, style, scale)
  sheet.body.push(
    element(
      'text',
      {
        x: rect.left - sheet.left,
        y: rect.top - sheet.top + (rect.height * ascent) / (ascent + descent),
        ...font,
        ...painted('fill', style.color),
        'text-decoration': decoration,
        style: [font.style, keepsSpaces ? 'white-space:pre' : ''].filter(Boolean).join(';'),
      },
      escaped(shown),
    ),
  )
}

/** Attributes for the letters of a style; the sheet is told which they are. */
export function letters(sheet: Sheet, style: CSSStyleDeclaration, scale = 1) {
  const family = style.fontFamily.split(',')[0]!.replaceAll('"', '').trim()
  const leans = style.fontStyle === 'italic'
  sheet.letters.add(leans ? `${family} italic` : family)
  const spacing = length(style.letterSpacing) * scale
  const numeric = style.fontVariantNumeric
  return {
    'font-family': style.fontFamily.replaceAll('"', "'"),
    'font-size': px(length(style.fontSize) * scale),
    'font-weight': style.fontWeight === '400' ? undefined : style.fontWeight,
    'font-style': leans ? 'italic' : undefined,
    'letter-spacing': spacing === 0 ? undefined : spacing,
    // Not an attribute of its own: only style sheets know it.
    style: numeric === 'normal' ? undefined : `font-variant-numeric:${numeric}`,
  }
}

/** The lines of a node. Spaces at a line's ends are not drawn, so they are not looked at. */
function linesOf(node: Text, keepsSpaces: boolean): Line[] {
  const range = document.createRange()
  const whole = node.data
  const first = whole.search(/\S/)
  if (first < 0) return []
  const last = whole.trimEnd().length
  range.setStart(node, first)
  range.setEnd(node, last)
  const rects = range.getClientRects()
  const rect = rects[0]
  if (rect === undefined) return []
  const text = (from: number, to: number) => {
    const part = whole.slice(from, to)
    return keepsSpaces ? part : part.replace(/\s+/g, ' ')
  }
  if (rects.length === 1) return [{ text: text(first, last), rect }]
  // Several lines: each word belongs to that where it begins.
  const lines: { from: number; to: number; top: number }[] = []
  for (const { index, 0: word } of whole.matchAll(/\S+/g)) {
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

/** The text as far as there is room, with `…` behind what is left out. */
function cut(node: Text, { text, rect }: Line, { cutAt, style, scale }: Surroundings): string {
  if (rect.right <= cutAt + 0.5) return text
  if (rect.left >= cutAt) return ''
  const room = cutAt - rect.left - widthOf('…', style) * scale
  const range = document.createRange()
  const first = node.data.search(/\S/)
  let low = 0
  let high = Math.min(text.length, node.data.length - first)
  while (low < high) {
    const middle = (low + high + 1) >>> 1
    range.setStart(node, first)
    range.setEnd(node, first + middle)
    if (range.getBoundingClientRect().width <= room) low = middle
    else high = middle - 1
  }
  return `${text.slice(0, low).trimEnd()}…`
}

let pen: CanvasRenderingContext2D | null = null
const known = new Map<string, { ascent: number; descent: number }>()

function penFor(style: CSSStyleDeclaration): CanvasRenderingContext2D {
  pen ??= document.createElement('canvas').getContext('2d')
  if (pen === null) throw new Error('picture: there is no canvas to measure on')
  pen.font = `${style.fontStyle} ${style.fontWeight} ${style.fontSize} ${style.fontFamily}`
  return pen
}

/** Width of some text in a style, px. */
export function widthOf(text: string, style: CSSStyleDeclaration): number {
  return penFor(style).measureText(text).width
}

/** How far letters reach above and below their line, px. */
function metricsOf(style: CSSStyleDeclaration): { ascent: number; descent: number } {
  const key = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`
  const found = known.get(key)
  if (found !== undefined) return found
  const measured = penFor(style).measureText('x')
  const { fontBoundingBoxAscent: ascent, fontBoundingBoxDescent: descent } = measured
  known.set(key, { ascent, descent })
  return { ascent, descent }
}
