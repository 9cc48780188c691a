/** Converts CSS colors to `#rrggbb` plus an opacity, which every SVG viewer supports. */

/** `opacity` ranges from 0 to 1. */
export interface HexColorWithOpacity {
  readonly hex: string
  readonly opacity: number
}

const cache = new Map<string, HexColorWithOpacity>()
let sharedContext: CanvasRenderingContext2D | null = null

/** Resolves any CSS color, including `oklab(…)` and mixes, by painting it on a canvas. */
export function resolveCssColor(css: string): HexColorWithOpacity {
  const cached = cache.get(css)
  if (cached !== undefined) return cached
  sharedContext ??= createContext()
  sharedContext.clearRect(0, 0, 1, 1)
  sharedContext.fillStyle = css
  sharedContext.fillRect(0, 0, 1, 1)
  const [red = 0, green = 0, blue = 0, alpha = 0] = sharedContext.getImageData(0, 0, 1, 1).data
  const hex = [red, green, blue].map((part) => part.toString(16).padStart(2, '0')).join('')
  const color = { hex: `#${hex}`, opacity: Math.round((alpha / 255) * 1_000) / 1_000 }
  cache.set(css, color)
  return color
}

function createContext(): CanvasRenderingContext2D {
  const canvas = document.createElement('canvas')
  canvas.width = 1
  canvas.height = 1
  const context = canvas.getContext('2d', { willReadFrequently: true })
  if (context === null) throw new Error('picture: there is no canvas to paint on')
  return context
}

/**
 * Returns the SVG fill or stroke attributes for a CSS color. A transparent color becomes `none`.
 */
export function getSvgPaintAttributes(
  name: 'fill' | 'stroke',
  css: string,
): Record<string, string | number> {
  const { hex, opacity } = resolveCssColor(css)
  if (opacity === 0) return { [name]: 'none' }
  return opacity === 1 ? { [name]: hex } : { [name]: hex, [`${name}-opacity`]: opacity }
}
