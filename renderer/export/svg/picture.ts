/** A pane as a picture that stands by itself: one SVG with its letters, colours and caption. */
import type { Caption } from './caption.ts'
import { colourFrom } from './colour.ts'
import { drawPage, ground } from './dom-to-svg.ts'
import { letterRules } from './fonts.ts'
import { element, escaped } from './markup.ts'
import { Sheet } from './svg-document.ts'
import { widthOf } from './text.ts'

/** A picture; its true size in px. */
export interface Picture {
  readonly svg: string
  readonly width: number
  readonly height: number
}

const edgePx = 12
const linePx = 16
const narrowestPx = 240

/**
 * Draws an element as it is now, in the window's colours or, `light`, in those for paper. The page
 * is read at once; only letters are waited for.
 */
export async function pictureOf(
  pictured: HTMLElement,
  caption: Caption,
  light: boolean,
): Promise<Picture> {
  const { sheet, width, height, colours, lines } = read(pictured, caption, light)
  const whole = height + edgePx + lines.length * linePx + edgePx / 2
  sheet.letters.add('Inter')
  const rules = await letterRules(sheet.letters)
  const words = lines.map(({ text, weight }, i) =>
    element(
      'text',
      {
        x: edgePx,
        y: height + edgePx + 11 + i * linePx,
        'font-family': "Inter, 'system-ui', sans-serif",
        'font-size': 11,
        'font-weight': weight,
        fill: weight === 600 ? colours.ink : colours.dim,
      },
      escaped(text),
    ),
  )
  const rule = { x2: width, y1: height + 0.5, y2: height + 0.5, stroke: colours.line }
  const svg = element(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width,
      height: whole,
      viewBox: `0 0 ${width} ${whole}`,
      role: 'img',
      'aria-labelledby': 'title description',
      style: "font-feature-settings:'cv11','ss03'",
    },
    [
      element('title', { id: 'title' }, escaped(caption.title)),
      element('desc', { id: 'description' }, escaped(caption.description)),
      rules === '' ? '' : element('style', {}, escaped(rules).replaceAll('&quot;', '"')),
      sheet.definitions.length > 0 ? element('defs', {}, sheet.definitions.join('')) : '',
      ground(width, whole, colours.paper),
      element('g', { 'clip-path': 'url(#pane)' }, sheet.body.join('\n')),
      element('line', { x1: 0, ...rule }),
      ...words,
    ].join('\n'),
  )
  return { svg: `<?xml version="1.0" encoding="UTF-8"?>\n${svg}\n`, width, height: whole }
}

function read(pictured: HTMLElement, caption: Caption, light: boolean) {
  const before = pictured.dataset.scheme
  // Colours are told by the element's own scheme: for as long as it is read it has another.
  if (light) pictured.dataset.scheme = 'light'
  try {
    const { left, top } = pictured.getBoundingClientRect()
    const scrolled = scrolls(pictured)
    const sheet = new Sheet(
      left - (scrolled ? pictured.scrollLeft : 0),
      top - (scrolled ? pictured.scrollTop : 0),
    )
    const { width, height } = sizeOf(pictured)
    const pane = element('rect', { width, height })
    sheet.definitions.push(element('clipPath', { id: 'pane' }, pane))
    drawPage(sheet, pictured)
    const colours = coloursOf(pictured)
    return { sheet, width, height, colours, lines: captionLines(caption, width) }
  } finally {
    if (light) {
      if (before === undefined) delete pictured.dataset.scheme
      else pictured.dataset.scheme = before
    }
  }
}

/** Drawn in full; of a list only those lines are there that are in sight. */
function scrolls(pictured: HTMLElement): boolean {
  return getComputedStyle(pictured).overflowY === 'auto' && !pictured.matches('[role=listbox]')
}

/** As large as what is in it: a pane that scrolls in full, a list to its last whole line. */
function sizeOf(pictured: HTMLElement): { width: number; height: number } {
  const { top, height, width } = pictured.getBoundingClientRect()
  const whole = scrolls(pictured)
  const last = whole ? [...pictured.children] : linesInSight(pictured)
  const bottom = Math.max(...last.map((it) => it.getBoundingClientRect().bottom))
  const content = bottom - top + (whole ? pictured.scrollTop + edgePx / 2 : 0)
  return {
    width: Math.ceil(Math.max(narrowestPx, width, whole ? pictured.scrollWidth : 0)),
    height: Math.ceil(last.length === 0 ? height : content),
  }
}

/** Lines of a list that are seen down to their end. */
export function linesInSight(pictured: HTMLElement): Element[] {
  const list = pictured.matches('[role=listbox]')
    ? pictured
    : pictured.querySelector('[role=listbox]')
  if (list === null) return []
  const frame = list.getBoundingClientRect()
  return [...list.querySelectorAll('[role=option]')].filter((line) => {
    const { bottom } = line.getBoundingClientRect()
    return bottom > frame.top + 1 && bottom <= frame.bottom + 1
  })
}

function coloursOf(pictured: HTMLElement) {
  const probe = document.createElement('i')
  pictured.append(probe)
  const colour = (token: string) => {
    probe.style.color = `var(--${token})`
    return colourFrom(getComputedStyle(probe).color).hex
  }
  const colours = {
    paper: colour('paper'),
    ink: colour('ink'),
    dim: colour('ink2'),
    line: colour('line'),
  }
  probe.remove()
  return colours
}

/** The caption in lines that fit the width. */
function captionLines({ title, run }: Caption, width: number) {
  const style = getComputedStyle(document.body)
  const fits = (text: string) => (widthOf(text, style) * 11) / 12.5 <= width - 2 * edgePx
  const lines = [{ text: title, weight: 600 }]
  let line = ''
  for (const word of run.split(' · ')) {
    const longer = line === '' ? word : `${line} · ${word}`
    if (line !== '' && !fits(longer)) {
      lines.push({ text: line, weight: 400 })
      line = word
    } else line = longer
  }
  lines.push({ text: line, weight: 400 })
  return lines
}
