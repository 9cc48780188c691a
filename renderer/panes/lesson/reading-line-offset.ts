/** Estimates where the user is reading, in pixels below the top of the viewport. */

/**
 * The line's position as a fraction of the viewport height, at the start, middle, and end of the
 * text.
 */
const [startFraction, middleFraction, endFraction] = [0.12, 0.4, 0.88] as const

/**
 * Returns the position of the reading line. A fixed line would never reach the first or last
 * screenful, so it slides down from the top at the start and toward the bottom at the end.
 */
export function computeReadingLinePx(
  scrollPx: number,
  scrollRangePx: number,
  heightPx: number,
): number {
  const slide = (endFraction - startFraction) * heightPx
  if (scrollRangePx <= slide)
    return startFraction * heightPx + (scrollRangePx <= 0 ? 0 : (slide * scrollPx) / scrollRangePx)
  const startShift = Math.min(scrollPx, (middleFraction - startFraction) * heightPx)
  const endShift = (endFraction - middleFraction) * heightPx - (scrollRangePx - scrollPx)
  return startFraction * heightPx + startShift + Math.max(0, endShift)
}

/** Returns the scroll offset at which the reading line reaches a position in the text. */
export function computeScrollForReadingLine(
  positionPx: number,
  scrollRangePx: number,
  heightPx: number,
): number {
  // Binary search works because the line never moves backward as the user scrolls down.
  let [from, to] = [0, Math.max(0, scrollRangePx)]
  while (to - from > 1) {
    const middle = (from + to) / 2
    if (middle + computeReadingLinePx(middle, scrollRangePx, heightPx) < positionPx) from = middle
    else to = middle
  }
  return to
}
