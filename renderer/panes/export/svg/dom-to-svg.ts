/** Converts the visible boxes, text, and inline SVG of the DOM to SVG, in paint order. */
import { drawCssBoxAsSvg, parseCssLength } from './draw-css-boxes.ts'
import { drawTextNodeAsSvg } from './draw-text-nodes.ts'
import { copyInlineSvg, defineSvgClipPath } from './inline-svg.ts'
import { serializeSvgElement, svgOpeningTag } from './serialize-elements.ts'
import type { SvgDocument } from './svg-document.ts'

/** The values that an element passes to its descendants. */
interface Inherited {
  readonly scale: number
  readonly truncateAtX: number
  readonly decoration: string
}

const rootInherited: Inherited = { scale: 1, truncateAtX: Number.POSITIVE_INFINITY, decoration: '' }

/**
 * Draws an element and its visible descendants, except those marked `data-picture="none"`. A
 * scrollable root is drawn at its full length.
 */
export function drawDomAsSvg(doc: SvgDocument, root: HTMLElement): void {
  drawElement(doc, root, rootInherited, true)
}

function drawElement(
  doc: SvgDocument,
  source: Element,
  inherited: Inherited,
  isRoot = false,
): void {
  if (source instanceof SVGSVGElement) {
    if (isVisible(source, getComputedStyle(source))) copyInlineSvg(doc, source)
    return
  }
  if (!(source instanceof HTMLElement) || source.dataset.picture === 'none') return
  const style = getComputedStyle(source)
  if (!isVisible(source, style)) return
  const current = computeInherited(source, style, inherited)
  const opacity = Number(style.opacity)
  const clip = !isRoot && clipsContent(source, style) ? defineSvgClipPath(doc, source) : ''
  if (opacity < 1) doc.body.push(svgOpeningTag('g', { opacity }))
  // The root's box is skipped because its background must extend under all of its scrolled content.
  if (!isRoot) drawCssBoxAsSvg(doc, getBox(doc, source), style, current.scale)
  if (clip !== '') doc.body.push(svgOpeningTag('g', { 'clip-path': clip }))
  drawPseudo(doc, source, current.scale)
  for (const child of getChildrenInPaintOrder(source)) {
    if (child instanceof Text) drawTextNodeAsSvg(doc, child, { style, ...current })
    else if (child instanceof Element) drawElement(doc, child, current)
  }
  if (clip !== '') doc.body.push('</g>')
  if (opacity < 1) doc.body.push('</g>')
}

function isVisible(source: Element, style: CSSStyleDeclaration): boolean {
  if (style.display === 'none' || style.visibility === 'hidden' || style.opacity === '0')
    return false
  // This clip marks text that is only for screen readers.
  if (style.clipPath.startsWith('inset(50%')) return false
  return source.localName !== 'script' && source.localName !== 'style'
}

function getBox(doc: SvgDocument, source: Element) {
  const { left, top, width, height } = source.getBoundingClientRect()
  return { x: left - doc.left, y: top - doc.top, width, height }
}

function computeInherited(
  source: HTMLElement,
  style: CSSStyleDeclaration,
  parent: Inherited,
): Inherited {
  let { scale, truncateAtX, decoration } = parent
  if (style.transform !== 'none') scale *= new DOMMatrix(style.transform).a
  if (style.textOverflow === 'ellipsis' && style.overflowX !== 'visible') {
    const { right } = source.getBoundingClientRect()
    const edge = parseCssLength(style.paddingRight) + parseCssLength(style.borderRightWidth)
    truncateAtX = Math.min(truncateAtX, right - edge * scale)
  }
  const line = style.textDecorationLine
  if (line !== 'none' && source.localName !== 'a') decoration = line
  return { scale, truncateAtX, decoration }
}

/** Returns whether the element clips overflowing content. */
function clipsContent(source: HTMLElement, style: CSSStyleDeclaration): boolean {
  if (style.overflowX === 'visible' && style.overflowY === 'visible') return false
  if (style.textOverflow === 'ellipsis') return false
  const { scrollWidth, clientWidth, scrollHeight, clientHeight } = source
  return scrollWidth > clientWidth || scrollHeight > clientHeight
}

/** Returns the children in paint order, by ascending z-index. */
function getChildrenInPaintOrder(source: HTMLElement): Node[] {
  const level = (node: Node) => {
    if (!(node instanceof Element)) return 0
    return Number.parseInt(getComputedStyle(node).zIndex, 10) || 0
  }
  const children = [...source.childNodes].map((node) => ({ node, level: level(node) }))
  return children.sort((a, b) => a.level - b.level).map(({ node }) => node)
}

/**
 * Draws an absolutely positioned `::before` pseudo-element, which the style sheets use for lines.
 */
function drawPseudo(doc: SvgDocument, source: HTMLElement, scale: number): void {
  const style = getComputedStyle(source, '::before')
  if (style.content === 'none' || style.content === 'normal') return
  if (style.position !== 'absolute') return
  const { left, top } = source.getBoundingClientRect()
  const x = left - doc.left + parseCssLength(style.left) * scale
  const y = top - doc.top + parseCssLength(style.top) * scale
  const height = parseCssLength(style.height) + parseCssLength(style.borderTopWidth)
  const box = {
    x,
    y,
    width: parseCssLength(style.width) * scale,
    height: Math.max(1, height) * scale,
  }
  drawCssBoxAsSvg(doc, box, style, scale)
}

/** Returns a solid background rectangle for the whole image. */
export function createSvgBackground(width: number, height: number, fill: string): string {
  return serializeSvgElement('rect', { width, height, fill })
}
