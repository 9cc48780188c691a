/** Drawings that are SVG already, with what style sheets say of them written into each element. */
import { painted } from './colour.ts'
import { element, escaped, px } from './markup.ts'
import type { Sheet } from './svg-document.ts'
import { letters } from './text.ts'

/** Attributes that say where something is, as they are written in the page. */
const geometry = [
  ...['d', 'x', 'y', 'x1', 'x2', 'y1', 'y2', 'cx', 'cy', 'r', 'rx', 'ry', 'dx', 'dy', 'points'],
  ...['width', 'height', 'pathLength', 'patternUnits', 'patternTransform', 'viewBox', 'offset'],
]
/** Style properties and what they are where nobody says. */
const usual: readonly (readonly [property: string, value: string])[] = [
  ['stroke-linecap', 'butt'],
  ['stroke-linejoin', 'miter'],
  ['stroke-dasharray', 'none'],
  ['text-anchor', 'start'],
  ['dominant-baseline', 'auto'],
  ['paint-order', 'normal'],
]
const groups = new Set(['g', 'svg', 'defs', 'a'])
const texts = new Set(['text', 'tspan'])
const leftOut = new Set(['script', 'style', 'foreignObject', 'title', 'desc', 'metadata'])

/** Draws an `svg` of the page. */
export function drawDrawing(sheet: Sheet, svg: SVGSVGElement): void {
  const matrix = svg.getScreenCTM()
  if (matrix === null) return
  const { a, b, c, d, e, f } = matrix
  const place = [a, b, c, d, e - sheet.left, f - sheet.top].map(px).join(' ')
  const copier = new Copier(sheet, svg)
  const inside = copier.children(svg)
  if (inside === '') return
  const drawn = element('g', { transform: `matrix(${place})` }, inside)
  const opacity = Number(getComputedStyle(svg).opacity)
  const clip = getComputedStyle(svg).overflow === 'visible' ? '' : clipTo(sheet, svg)
  const around = { 'clip-path': clip, opacity: opacity === 1 ? undefined : opacity }
  sheet.body.push(clip === '' && opacity === 1 ? drawn : element('g', around, drawn))
}

/** A clip to an element's box; for `clip-path`. */
export function clipTo(sheet: Sheet, clipped: Element): string {
  const { left, top, width, height } = clipped.getBoundingClientRect()
  const id = sheet.id()
  const box = { x: left - sheet.left, y: top - sheet.top, width, height }
  sheet.definitions.push(element('clipPath', { id }, element('rect', box)))
  return `url(#${id})`
}

class Copier {
  readonly #sheet: Sheet
  readonly #svg: SVGSVGElement
  /** Ids of the page → those of the sheet. */
  readonly #ids = new Map<string, string>()

  constructor(sheet: Sheet, svg: SVGSVGElement) {
    this.#sheet = sheet
    this.#svg = svg
  }

  children(parent: Element): string {
    let markup = ''
    for (const child of parent.childNodes) {
      if (child instanceof SVGElement) markup += this.#copy(child)
      else if (child instanceof Text && texts.has(parent.localName)) markup += escaped(child.data)
    }
    return markup
  }

  #copy(original: SVGElement): string {
    const name = original.localName
    // What is defined is copied by whoever refers to it.
    if (leftOut.has(name) || name === 'defs' || name === 'pattern' || name === 'clipPath') return ''
    const style = getComputedStyle(original)
    if (style.display === 'none' || style.visibility === 'hidden') return ''
    const inside = this.children(original)
    const isGroup = groups.has(name)
    if ((isGroup || texts.has(name)) && inside === '') return ''
    return element(
      name === 'svg' || name === 'a' ? 'g' : name,
      { ...this.#place(original, style), ...(isGroup ? {} : this.#paint(original, style)) },
      inside,
    )
  }

  #place(original: SVGElement, style: CSSStyleDeclaration): Record<string, string | undefined> {
    const place: Record<string, string | undefined> = {}
    if (!groups.has(original.localName)) {
      for (const name of geometry) {
        const value = original.getAttribute(name)
        if (value !== null) place[name] = value.endsWith('%') ? inUnits(original, name) : value
      }
    }
    if (style.transform !== 'none') place.transform = style.transform
    if (style.opacity !== '1') place.opacity = style.opacity
    if (style.clipPath.startsWith('url(')) place['clip-path'] = this.#reference(style.clipPath)
    return place
  }

  #paint(original: SVGElement, style: CSSStyleDeclaration): Record<string, string | number> {
    const paint: Record<string, string | number> = {}
    if (style.fill.startsWith('url(')) paint.fill = this.#reference(style.fill) ?? 'none'
    else if (style.fill === 'none') paint.fill = 'none'
    else Object.assign(paint, painted('fill', style.fill))
    if (style.fillOpacity !== '1') paint['fill-opacity'] = style.fillOpacity
    if (style.stroke !== 'none') {
      Object.assign(paint, painted('stroke', style.stroke))
      paint['stroke-width'] = style.strokeWidth.replace('px', '')
      if (style.strokeOpacity !== '1') paint['stroke-opacity'] = style.strokeOpacity
    }
    for (const [property, value] of usual) {
      const own = style.getPropertyValue(property)
      if (own !== '' && own !== value) paint[property] = own.replaceAll('px', '')
    }
    if (texts.has(original.localName)) Object.assign(paint, defined(letters(this.#sheet, style)))
    return paint
  }

  /** `url("#id")` of the page as one of the sheet, with what it refers to. */
  #reference(url: string): string | undefined {
    const id = /#([^")]+)/.exec(url)?.[1]
    if (id === undefined) return undefined
    const known = this.#ids.get(id)
    if (known !== undefined) return `url(#${known})`
    const original = this.#svg.querySelector(`#${CSS.escape(id)}`) ?? document.getElementById(id)
    if (!(original instanceof SVGElement)) return undefined
    const own = this.#sheet.id()
    this.#ids.set(id, own)
    const place = this.#place(original, getComputedStyle(original))
    const attributes = { id: own, ...place }
    this.#sheet.definitions.push(element(original.localName, attributes, this.children(original)))
    return `url(#${own})`
  }
}

function defined(attributes: Readonly<Record<string, string | number | undefined>>) {
  return Object.fromEntries(
    Object.entries(attributes).filter((entry): entry is [string, string | number] => {
      return entry[1] !== undefined
    }),
  )
}

/** A share of the drawing in its own units. */
function inUnits(original: SVGElement, name: string): string | undefined {
  const property = (original as unknown as Record<string, unknown>)[name]
  return property instanceof SVGAnimatedLength ? String(property.baseVal.value) : undefined
}
