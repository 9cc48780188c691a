/** The SDK functions that write the messages of checks. */
import type { LimitOptions, Witness } from '../../../model/sdk/orrery.d.ts'
import { formatMeasurement } from '../../../model/trace/text/format-measurement.ts'

export const formatMs = (ms: number): string => `${Math.round(ms)} ms`

export function atMost(
  subject: string,
  value: number,
  limit: number,
  { unit, event }: LimitOptions = {},
): Witness[] {
  if (value <= limit) return []
  const because = `${subject} is ${formatMeasurement(value, unit, limit)}; expected at most ${formatMeasurement(limit, unit, value)}`
  return [{ ...(event !== undefined && { event }), because, value, limit, ...(unit && { unit }) }]
}

export function forRequirement(
  requirement: string | readonly string[],
  found: Witness | readonly Witness[] | undefined,
): Witness | Witness[] | undefined {
  if (Array.isArray(found)) return found.map((witness) => ({ ...witness, requirement }))
  return found && { ...(found as Witness), requirement }
}
