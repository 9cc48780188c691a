import { expect, test } from 'vitest'
import { chooseReadingStep } from './choose-reading-step.ts'
import { computeReadingLinePx } from './reading-line-offset.ts'

/** Returns the current step after each scroll, in a lesson with five short paragraphs. */
function scrollBy(distancesPx: readonly number[]): number[] {
  let [at, scrollPx] = [0, 0]
  return distancesPx.map((distancePx) => {
    scrollPx += distancePx
    const steps = [90, 200, 300, 420, 540].map((px, index) => ({
      at: index,
      topPx: px - scrollPx,
      bottomPx: px + 90 - scrollPx,
    }))
    const linePx = computeReadingLinePx(scrollPx, 3_000, 800)
    at = chooseReadingStep(steps, { at, distancePx, linePx, heightPx: 800 })
    return at
  })
}

test('the wheel reaches every step', () => {
  expect(scrollBy([120, 120, 120, 120])).toEqual([1, 2, 3, 4])
})

test('scrolling up never advances a step that lags behind the reading line', () => {
  expect(scrollBy([120, 120, -20])).toEqual([1, 2, 2])
})

test('a jump goes directly to the step at the reading line', () => {
  expect(scrollBy([450, -450])).toEqual([4, 0])
})
