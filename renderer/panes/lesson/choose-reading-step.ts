/** A moment of the lesson, with its position relative to the top of the viewport. */
export interface PlacedStep {
  readonly at: number
  readonly topPx: number
  readonly bottomPx: number
}

interface Scroll {
  /** The moment that was current before this scroll. */
  readonly at: number
  readonly distancePx: number
  readonly linePx: number
  readonly heightPx: number
}

/**
 * Returns the moment that is current after a scroll, or -1 if there is none. The reading line can
 * pass several paragraphs in one turn of the wheel, so a short scroll advances by only one of the
 * visible steps, and never against its own direction.
 */
export function chooseReadingStep(steps: readonly PlacedStep[], scroll: Scroll): number {
  const { at, distancePx, linePx, heightPx } = scroll
  const atLine = (steps.findLast(({ topPx }) => topPx <= linePx) ?? steps[0])?.at ?? -1
  if (at < 0 || distancePx === 0 || Math.abs(distancePx) > heightPx / 2) return atLine
  const visible = steps
    .filter(({ topPx, bottomPx }) => bottomPx > 0 && topPx < heightPx)
    .map((step) => step.at)
  if ((atLine - at) * distancePx <= 0) return visible.includes(at) ? at : atLine
  return distancePx > 0
    ? Math.min(atLine, ...visible.filter((other) => other > at))
    : Math.max(atLine, ...visible.filter((other) => other < at))
}
