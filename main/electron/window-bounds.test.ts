import type { Rectangle } from 'electron'
import { expect, test } from 'vitest'
import { fitWindowBounds } from './window-bounds.ts'

const box = (x: number, y: number, width: number, height: number): Rectangle => ({
  x,
  y,
  width,
  height,
})
const displays = [box(0, 40, 1920, 1040), box(-1280, 0, 1280, 720)] as const

test.each([
  ['centers the first window', null, box(240, 110, 1440, 900)],
  ['keeps a visible window', box(-1200, 20, 900, 600), box(-1200, 20, 900, 600)],
  ['moves a partly visible window', box(1800, 0, 900, 600), box(1020, 40, 900, 600)],
  ['shrinks a window to its display', box(-1300, 0, 1440, 900), box(-1280, 0, 1280, 720)],
  ['centers a window whose display is gone', box(3000, 0, 900, 600), box(510, 260, 900, 600)],
  ['enlarges a window to the minimum size', box(10, 50, 1, 1), box(10, 50, 800, 560)],
])('%s', (_, saved, expected) => {
  expect(fitWindowBounds(saved, displays)).toEqual(expected)
})

test('keeps the title bar on a display that is smaller than the minimum size', () => {
  expect(fitWindowBounds(null, [box(0, 0, 640, 480)])).toEqual(box(0, 0, 800, 560))
})
