/** Copies inline SVG elements, writing their computed styles as attributes. */
import { getSvgPaintAttributes } from './color.ts'
import { getSvgFontAttributes } from './draw-text-nodes.ts'
import { escapeXmlText, roundSvgPixels, serializeSvgElement } from './serialize-elements.ts'
import type { SvgDocument } from './svg-document.ts'

/** Geometry attributes, which are copied from the original element. */
const geometry = [
  ...['d', 'x', 'y', 'x1', 'x2', 'y1', 'y2', 'cx', 'cy', 'r', 'rx', 'ry', 'dx', 'dy', 'points'],
  ...['width', 'height', 'pathLength', 'patternUnits', 'patternTransform', 'viewBox', 'offset'],
]
/** Style properties and their default values. */
const styleDefaults: readonly (readonly [property: string, value: string])[] = [
  ['stroke-linecap', 'butt'],
  ['stroke-linejoin', 'miter'],
  ['stroke-dasharray', 'none'],
  ['text-anchor', 'start'],
  ['dominant-baseline', 'auto'],
  ['paint-order', 'normal'],
]
const groupTags = new Set(['g', 'svg', 'defs', 'a'])
const textTags = new Set(['text', 'tspan'])
const skippedTags = new Set(['script', 'style', 'foreignObject', 'title', 'desc', 'metadata'])

export function copyInlineSvg(doc: SvgDocument, svg: SVGSVGElement): void {
  const matrix = svg.getScreenCTM()
  if (matrix === null) return
  const { a, b, c, d, e, f } = matrix
  const transform = [a, b, c, d, e - doc.left, f - doc.top].map(roundSvgPixels).join(' ')
  const copier = new SvgCopier(doc, svg)
  const content = copier.children(svg)
  if (content === '') return
  const markup = serializeSvgElement('g', { transform: `matrix(${transform})` }, content)
  const opacity = Number(getComputedStyle(svg).opacity)
  const clip = getComputedStyle(svg).overflow === 'visible' ? '' : defineSvgClipPath(doc, svg)
  const wrapperAttributes = { 'clip-path': clip, opacity: opacity === 1 ? undefined : opacity }
  doc.body.push(
    clip === '' && opacity === 1 ? markup : serializeSvgElement('g', wrapperAttributes, markup),
  )
}

/** Defines a clip path for an element's box, and returns its `clip-path` value. */
export function defineSvgClipPath(doc: SvgDocument, clipped: Element): string {
  const { left, top, width, height } = clipped.getBoundingClientRect()
  const id = doc.nextId()
  const box = { x: left - doc.left, y: top - doc.top, width, height }
  doc.definitions.push(serializeSvgElement('clipPath', { id }, serializeSvgElement('rect', box)))
  return `url(#${id})`
}

class SvgCopier {
  readonly #doc: SvgDocument
  readonly #svg: SVGSVGElement
  /** Maps IDs in the page to IDs in the exported document. */
  readonly #ids = new Map<string, string>()

  constructor(doc: SvgDocument, svg: SVGSVGElement) {
    this.#doc = doc
    this.#svg = svg
  }

  children(parent: Element): string {
    let markup = ''
    for (const child of parent.childNodes) {
      if (child instanceof SVGElement) markup += this.#copy(child)
      else if (child instanceof Text && textTags.has(parent.localName))
        markup += escapeXmlText(child.data)
    }
    return markup
  }

  #copy(original: SVGElement): string {
    const name = original.localName
    // Definitions are copied on demand when an element refers to them.
    if (skippedTags.has(name) || name === 'defs' || name === 'pattern' || name === 'clipPath')
      return ''
    const style = getComputedStyle(original)
    if (style.display === 'none' || style.visibility === 'hidden') return ''
    const content = this.children(original)
    const isGroup = groupTags.has(name)
    if ((isGroup || textTags.has(name)) && content === '') return ''
    return serializeSvgElement(
      name === 'svg' || name === 'a' ? 'g' : name,
      {
        ...this.#getLayoutAttributes(original, style),
        ...(isGroup ? {} : this.#getPaintAttributes(original, style)),
      },
      content,
    )
  }

  #getLayoutAttributes(
    original: SVGElement,
    style: CSSStyleDeclaration,
  ): Record<string, string | undefined> {
    const layout: Record<string, string | undefined> = {}
    if (!groupTags.has(original.localName)) {
      for (const name of geometry) {
        const value = original.getAttribute(name)
        if (value !== null) layout[name] = value.endsWith('%') ? toUserUnits(original, name) : value
      }
    }
    if (style.transform !== 'none') layout.transform = style.transform
    if (style.opacity !== '1') layout.opacity = style.opacity
    if (style.clipPath.startsWith('url(')) layout['clip-path'] = this.#copyReference(style.clipPath)
    return layout
  }

  #getPaintAttributes(
    original: SVGElement,
    style: CSSStyleDeclaration,
  ): Record<string, string | number> {
    const paint: Record<string, string | number> = {}
    if (style.fill.startsWith('url(')) paint.fill = this.#copyReference(style.fill) ?? 'none'
    else if (style.fill === 'none') paint.fill = 'none'
    else Object.assign(paint, getSvgPaintAttributes('fill', style.fill))
    if (style.fillOpacity !== '1') paint['fill-opacity'] = style.fillOpacity
    if (style.stroke !== 'none') {
      Object.assign(paint, getSvgPaintAttributes('stroke', style.stroke))
      paint['stroke-width'] = style.strokeWidth.replace('px', '')
      if (style.strokeOpacity !== '1') paint['stroke-opacity'] = style.strokeOpacity
    }
    for (const [property, value] of styleDefaults) {
      const computed = style.getPropertyValue(property)
      if (computed !== '' && computed !== value) paint[property] = computed.replaceAll('px', '')
    }
    if (textTags.has(original.localName))
      Object.assign(paint, omitUndefined(getSvgFontAttributes(this.#doc, style)))
    return paint
  }

  /** Copies the definition that a `url("#id")` refers to, and returns a reference to the copy. */
  #copyReference(url: string): string | undefined {
    const id = /#([^")]+)/.exec(url)?.[1]
    if (id === undefined) return undefined
    const existingId = this.#ids.get(id)
    if (existingId !== undefined) return `url(#${existingId})`
    const original = this.#svg.querySelector(`#${CSS.escape(id)}`) ?? document.getElementById(id)
    if (!(original instanceof SVGElement)) return undefined
    const newId = this.#doc.nextId()
    this.#ids.set(id, newId)
    const layout = this.#getLayoutAttributes(original, getComputedStyle(original))
    const attributes = { id: newId, ...layout }
    this.#doc.definitions.push(
      serializeSvgElement(original.localName, attributes, this.children(original)),
    )
    return `url(#${newId})`
  }
}

function omitUndefined(attributes: Readonly<Record<string, string | number | undefined>>) {
  return Object.fromEntries(
    Object.entries(attributes).filter((entry): entry is [string, string | number] => {
      return entry[1] !== undefined
    }),
  )
}

/** Converts a percentage attribute to user units. */
function toUserUnits(original: SVGElement, name: string): string | undefined {
  const property = (original as unknown as Record<string, unknown>)[name]
  return property instanceof SVGAnimatedLength ? String(property.baseVal.value) : undefined
}
