/** JSON has no notation for these numbers, which a check or a metric can produce. */
export const nonFiniteNumberNames = ['Infinity', '-Infinity', 'NaN'] as const

/** Returns JSON on one line, with each number that is not finite as a string. */
export function stringifyRecordedJson(value: unknown): string {
  return JSON.stringify(value, (_, item) =>
    typeof item === 'number' && !Number.isFinite(item) ? String(item) : item,
  )
}
