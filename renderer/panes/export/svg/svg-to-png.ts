import type { ExportedSvgImage } from './svg-image.ts'

/** Device pixels per CSS pixel, as on a high-density display. */
const pixelRatio = 2
/** The maximum length of a canvas side. A larger image is rendered at a lower density. */
const maxCanvasPx = 16_384

/** Converts an SVG image to a PNG at twice its size. Rejects if the browser cannot draw it. */
export async function rasterizeSvgToPng({ svg, width, height }: ExportedSvgImage): Promise<Blob> {
  const image = new Image()
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
  await image.decode()
  const scale = Math.min(pixelRatio, maxCanvasPx / width, maxCanvasPx / height)
  const canvas = document.createElement('canvas')
  canvas.width = Math.round(width * scale)
  canvas.height = Math.round(height * scale)
  const context = canvas.getContext('2d')
  if (context === null) throw new Error('picture: there is no canvas to draw on')
  context.drawImage(image, 0, 0, canvas.width, canvas.height)
  return new Promise((resolve, reject) => {
    canvas.toBlob((blob) => {
      if (blob === null) reject(new Error('picture: the browser made no PNG'))
      else resolve(blob)
    }, 'image/png')
  })
}
