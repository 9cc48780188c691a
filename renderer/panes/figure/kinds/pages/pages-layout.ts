/** The positions that the parts of the drawing share. */
import { type Frame, marginPx } from '../../frame.ts'
import type { Box } from '../../parts/geometry.ts'

export function layOut({ width, height }: Frame) {
  const scale = height / 460
  const band = (y: number, size: number): Box => ({
    x: marginPx,
    y: y * scale,
    width: width - 2 * marginPx,
    height: size * scale,
  })
  return {
    index: band(48, 160),
    root: { x: width / 2 - 58, y: 54 * scale, width: 116, height: 32 },
    leaves: band(124, 26),
    entries: { ...band(178, 0), height: 32 },
    table: band(246, 96),
    history: { ...band(0, 0), y: 342 * scale + 40, height: 118 * scale - 46 },
  }
}
export type Layout = ReturnType<typeof layOut>

const maxBoxes = 600

/** Arranges pages in columns from left to right. In a large table, a box is a group of pages. */
export function createPageGrid(area: Box, pages: number) {
  const group = Math.max(1, Math.ceil(pages / maxBoxes))
  const count = Math.ceil(pages / group)
  const rows = count <= 180 ? 3 : count <= 320 ? 4 : 6
  const columns = Math.ceil(count / rows)
  const pitch = area.width / Math.max(columns, 30)
  const gap = rows === 3 ? 3.5 : 2.5
  const getBox = (box: number): Box => ({
    x: area.x + Math.floor(box / rows) * pitch + gap / 2,
    y: area.y + ((box % rows) * area.height) / rows,
    width: pitch - gap,
    height: area.height / rows - gap,
  })
  const getBoxOfPage = (page: number) => Math.min(count - 1, Math.floor(page / group))
  return { group, count, width: columns * pitch, getBox, getBoxOfPage }
}
export type PageGrid = ReturnType<typeof createPageGrid>
