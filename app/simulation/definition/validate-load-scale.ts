import type { LabSpec } from '../../model/sdk/orrery.d.ts'

/** Returns an error message if a lab's `loadScale` option is invalid. Otherwise, returns null. */
export function findLoadScaleProblem({
  loadScale = {},
  knobs = {},
}: Pick<LabSpec, 'loadScale' | 'knobs'>): string | null {
  if (typeof loadScale !== 'object' || loadScale === null || Array.isArray(loadScale))
    return 'loadScale must map the names of loads to scale factors, such as { customers: 100 }.'
  for (const [load, scale] of Object.entries(loadScale)) {
    const knob = typeof scale === 'string' ? knobs[scale] : undefined
    const lowest = knob !== undefined && 'min' in knob ? knob.min : scale
    if (typeof lowest === 'number' && lowest >= 1 && Number.isFinite(lowest)) continue
    return (
      `The loadScale of '${load}' must be a number of at least 1, or the ID of a numeric ` +
      `parameter whose minimum is at least 1, but is ${String(scale)}.`
    )
  }
  return null
}
