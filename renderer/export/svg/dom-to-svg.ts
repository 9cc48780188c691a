/** Whatever of the page is seen, as SVG: boxes, words and drawings, in the order of painting. */
import { drawBox, length } from './boxes.ts'
import { clipTo, drawDrawing } from './inline-svg.ts'
import { element, opening } from './markup.ts'
import type { Sheet } from './svg-document.ts'
import { drawText } from './text.ts'

/** What an element hands to those within it. */
interface Inherited {
  readonly scale: number
  readonly cutAt: number
  readonly decoration: string
}

const none: Inherited = { scale: 1, cutAt: Number.POSITIVE_INFINITY, decoration: '' }

/**
 * Draws an element and all within it that is seen. Controls say `data-picture="none"` of themselves
 * and stay out; an element drawn by itself is drawn to its full length though it scrolls.
 */
export function drawPage(sheet: Sheet, root: HTMLElement): void {
  drawElement(sheet, root, none, true)
}

function drawElement(sheet: Sheet, drawn: Element, inherited: Inherited, isRoot = false): void {
  if (drawn instanceof SVGSVGElement) {
    if (isSeen(drawn, getComputedStyle(drawn))) drawDrawing(sheet, drawn)
    return
  }
  if (!(drawn instanceof HTMLElement) || drawn.dataset.picture === 'none') return
  const style = getComputedStyle(drawn)
  if (!isSeen(drawn, style)) return
  const own = inheritedBy(drawn, style, inherited)
  const opacity = Number(style.opacity)
  const clip = !isRoot && clips(drawn, style) ? clipTo(sheet, drawn) : ''
  if (opacity < 1) sheet.body.push(opening('g', { opacity }))
  // A root that scrolls has its ground below all that it holds.
  if (!isRoot) drawBox(sheet, boxOf(sheet, drawn), style, own.scale)
  if (clip !== '') sheet.body.push(opening('g', { 'clip-path': clip }))
  drawPseudo(sheet, drawn, own.scale)
  for (const child of inOrder(drawn)) {
    if (child instanceof Text) drawText(sheet, child, { style, ...own })
    else if (child instanceof Element) drawElement(sheet, child, own)
  }
  if (clip !== '') sheet.body.push('</g>')
  if (opacity < 1) sheet.body.push('</g>')
}

function isSeen(drawn: Element, style: CSSStyleDeclaration): boolean {
  if (style.display === 'none' || style.visibility === 'hidden' || style.opacity === '0')
    return false
  // What is there for screen readers only.
  if (style.clipPath.startsWith('inset(50%')) return false
  return drawn.localName !== 'script' && drawn.localName !== 'style'
}

function boxOf(sheet: Sheet, drawn: Element) {
  const { left, top, width, height } = drawn.getBoundingClientRect()
  return { x: left - sheet.left, y: top - sheet.top, width, height }
}

function inheritedBy(drawn: HTMLElement, style: CSSStyleDeclaration, above: Inherited): Inherited {
  let { scale, cutAt, decoration } = above
  if (style.transform !== 'none') scale *= new DOMMatrix(style.transform).a
  if (style.textOverflow === 'ellipsis' && style.overflowX !== 'visible') {
    const { right } = drawn.getBoundingClientRect()
    const edge = length(style.paddingRight) + length(style.borderRightWidth)
    cutAt = Math.min(cutAt, right - edge * scale)
  }
  const line = style.textDecorationLine
  if (line !== 'none' && drawn.localName !== 'a') decoration = line
  return { scale, cutAt, decoration }
}

/** Something within it would be seen beyond its edges. */
function clips(drawn: HTMLElement, style: CSSStyleDeclaration): boolean {
  if (style.overflowX === 'visible' && style.overflowY === 'visible') return false
  if (style.textOverflow === 'ellipsis') return false
  const { scrollWidth, clientWidth, scrollHeight, clientHeight } = drawn
  return scrollWidth > clientWidth || scrollHeight > clientHeight
}

/** Children as they are painted: those below the rest first, those above it last. */
function inOrder(drawn: HTMLElement): Node[] {
  const level = (node: Node) => {
    if (!(node instanceof Element)) return 0
    return Number.parseInt(getComputedStyle(node).zIndex, 10) || 0
  }
  const children = [...drawn.childNodes].map((node) => ({ node, level: level(node) }))
  return children.sort((a, b) => a.level - b.level).map(({ node }) => node)
}

/** A line that a style sheet puts into a positioned element. */
function drawPseudo(sheet: Sheet, drawn: HTMLElement, scale: number): void {
  const style = getComputedStyle(drawn, '::before')
  if (style.content === 'none' || style.content === 'normal') return
  if (style.position !== 'absolute') return
  const { left, top } = drawn.getBoundingClientRect()
  const x = left - sheet.left + length(style.left) * scale
  const y = top - sheet.top + length(style.top) * scale
  const height = length(style.height) + length(style.borderTopWidth)
  const box = { x, y, width: length(style.width) * scale, height: Math.max(1, height) * scale }
  drawBox(sheet, box, style, scale)
}

/** A ground of one colour; for the whole sheet. */
export function ground(width: number, height: number, fill: string): string {
  return element('rect', { width, height, fill })
}
