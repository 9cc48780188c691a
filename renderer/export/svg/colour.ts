/** CSS colours as SVG's readers know them all: `#rrggbb` and an opacity. */

/** A colour; `opacity` from 0 to 1. */
export interface Colour {
  readonly hex: string
  readonly opacity: number
}

const known = new Map<string, Colour>()
let pen: CanvasRenderingContext2D | null = null

/** What a colour comes to, also one written as `oklab(…)` or mixed: a canvas paints it. */
export function colourFrom(css: string): Colour {
  const found = known.get(css)
  if (found !== undefined) return found
  pen ??= newPen()
  pen.clearRect(0, 0, 1, 1)
  pen.fillStyle = css
  pen.fillRect(0, 0, 1, 1)
  const [red = 0, green = 0, blue = 0, alpha = 0] = pen.getImageData(0, 0, 1, 1).data
  const hex = [red, green, blue].map((part) => part.toString(16).padStart(2, '0')).join('')
  const colour = { hex: `#${hex}`, opacity: Math.round((alpha / 255) * 1_000) / 1_000 }
  known.set(css, colour)
  return colour
}

function newPen(): CanvasRenderingContext2D {
  const canvas = document.createElement('canvas')
  canvas.width = 1
  canvas.height = 1
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (context === null) throw new Error('picture: there is no canvas to paint on')
  return context
}

/** Attributes that paint with it; nothing for what cannot be seen. */
export function painted(name: 'fill' | 'stroke', css: string): Record<string, string | number> {
  const { hex, opacity } = colourFrom(css)
  if (opacity === 0) return { [name]: 'none' }
  return opacity === 1 ? { [name]: hex } : { [name]: hex, [`${name}-opacity`]: opacity }
}
