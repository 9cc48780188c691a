/** Words that are wrong, and the sentences about them. */

/** What was wrong with the way a command was written. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

/** Flag → its values as written. */
export type Given = ReadonlyMap<string, readonly string[]>

/** A whole number as written. Throws a {@link UsageError} that names the range. */
export function whole(name: string, text: string, low: number, high: number): number {
  const value = Number(text)
  if (!/^\d+$/.test(text) || value < low || value > high) {
    throw new UsageError(`${name} is a whole number from ${low} to ${high}, not "${text}".`)
  }
  return value
}
