/** A picture in dots. */
import type { Picture } from './picture.ts'

/** Dots to a px: what a sharp screen shows. */
const density = 2
/** No canvas is longer than this on any side; a longer picture gets fewer dots. */
const mostDots = 16_384

/** The picture as a PNG of twice its size in dots. Rejects when the browser cannot draw it. */
export async function pngOf({ svg, width, height }: Picture): Promise<Blob> {
  const image = new Image()
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`
  await image.decode()
  const scale = Math.min(density, mostDots / width, mostDots / height)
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
