/** Converts the curve that a witness supplies to the plain data that a story draws. */
import { reduceCurve } from '../../../model/protocol/reduce-curve.ts'
import type { StoryCurve } from '../../../model/protocol/story-types.ts'
import type { WitnessCurve } from '../../../model/sdk/orrery.d.ts'

/** Omits points that are not finite, which wrong code can cause. Returns null if none remains. */
export function copyWitnessCurve(curve: WitnessCurve | undefined): StoryCurve | null {
  if (!curve || !Array.isArray(curve.points)) return null
  const { title, unit = '', atMost, atLeast, cumulative, summary } = curve
  const shape = cumulative ? 'steps' : curve.shape
  let total = 0
  const points = [...curve.points]
    .map(({ atMs, value = 1 }) => ({ atMs: Number(atMs), value: Number(value) }))
    .filter(({ atMs, value }) => Number.isFinite(atMs + value))
    .sort((a, b) => a.atMs - b.atMs)
    .map(({ atMs, value }) => {
      total += value
      return { atMs, value: cumulative ? total : value }
    })
  if (points.length === 0) return null
  const limit = Number(atMost ?? atLeast)
  const isMinimum = atMost === undefined && atLeast !== undefined
  return reduceCurve({
    measure: 'declared',
    of: String(title),
    percentile: 0,
    unit: String(unit),
    limit: Number.isFinite(limit) ? limit : null,
    bound: isMinimum ? 'minimum' : 'maximum',
    shape: shape === 'dots' || shape === 'steps' ? shape : 'line',
    ...(cumulative && { isTotal: true }),
    ...(summary &&
      Number.isFinite(summary.value) && {
        summary: { label: String(summary.label), value: summary.value },
      }),
    points,
  })
}
