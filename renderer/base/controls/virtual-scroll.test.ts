import { expect, test } from 'vitest'
import { computeScrollMetrics, getRowAtScrollTop, getScrollTopForRow } from './virtual-scroll.ts'

test('scrolls a short list by pixels and reaches its last row', () => {
  const scroll = computeScrollMetrics(100, 22, 220)
  expect(scroll).toEqual({ spacerPx: 2_200, ratio: 1 })
  expect(getRowAtScrollTop(scroll, 33, 22)).toEqual({ top: 1, offsetPx: 11 })
  expect(getRowAtScrollTop(scroll, 2_200 - 220, 22).top).toBe(90)
  expect(computeScrollMetrics(3, 22, 220).spacerPx).toBe(220)
})

test('reaches both ends of a list of a million rows', () => {
  const scroll = computeScrollMetrics(1_000_000, 22, 220)
  expect(scroll.spacerPx).toBe(8_000_000)
  expect(getRowAtScrollTop(scroll, 8_000_000 - 220, 22).top).toBe(999_990)
  for (const row of [0, 1, 77, 500_000, 999_990]) {
    // Browsers round scroll positions to a fraction of a pixel. One row is about 8 px of scrolling
    // here.
    const scrollTop = Math.round(getScrollTopForRow(scroll, row, 22) * 8) / 8
    expect(Math.abs(getRowAtScrollTop(scroll, scrollTop, 22).top - row)).toBeLessThanOrEqual(1)
  }
})
