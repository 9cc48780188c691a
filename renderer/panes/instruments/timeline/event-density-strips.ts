/**
 * Draws a lane's event density as a single path, because a thousand rectangles would take a whole
 * frame.
 */

/** Headroom keeps a uniformly busy strip from looking like a solid bar. */
const headroom = 1.25

/**
 * Returns the outline of a strip that rises at most `heightPx` from `base`. Any nonzero column is
 * at least 1 px high.
 */
export function buildDensityStripPath(
  counts: Float64Array,
  leftPx: number,
  widthPx: number,
  base: number,
  heightPx: number,
): string {
  const fullScale = computeFullScale(counts)
  const column = widthPx / counts.length
  let path = `M${leftPx} ${base}`
  let last = base
  for (let i = 0; i < counts.length; i++) {
    const count = counts[i]!
    const fraction = fullScale === 0 ? 0 : Math.min(1, count / fullScale)
    const y = count === 0 ? base : base - Math.max(1, fraction * heightPx)
    if (y === last) continue
    path += `H${(leftPx + i * column).toFixed(1)}V${y.toFixed(1)}`
    last = y
  }
  return `${path}H${(leftPx + widthPx).toFixed(1)}V${base}Z`
}

/** Blends adjacent columns, so that a steady load does not alias against the column grid. */
export function smoothDensityCounts(counts: Float64Array): Float64Array {
  return counts.map((count, i) => {
    const left = counts[i - 1] ?? count
    const right = counts[i + 1] ?? count
    return (left + 2 * count + right) / 4
  })
}

/**
 * Returns the count that fills the strip. It is based on the 98th percentile, so that one burst
 * does not flatten everything else.
 */
function computeFullScale(counts: Float64Array): number {
  const nonzero = counts.filter((count) => count > 0).sort()
  return nonzero.length === 0 ? 0 : nonzero[Math.ceil((nonzero.length - 1) * 0.98)]! * headroom
}
