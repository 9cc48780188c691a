/** An error in the command-line arguments. The command exits with code 2. */
export class UsageError extends Error {
  override readonly name = 'UsageError'
}

/** The unparsed values of each flag. */
export type CliFlagValues = ReadonlyMap<string, readonly string[]>

/** Parses an integer. Throws a {@link UsageError} that states the valid range. */
export function parseIntegerFlag(name: string, text: string, min: number, max: number): number {
  const value = Number(text)
  if (!/^\d+$/.test(text) || value < min || value > max) {
    throw new UsageError(`${name} must be an integer from ${min} to ${max}, but it is "${text}".`)
  }
  return value
}
