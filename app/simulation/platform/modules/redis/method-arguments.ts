/** What the definitions of the client's methods share. */

export type Fields = Record<string, unknown>

export interface RedisMethod {
  readonly command: string
  /** Its `length` is the maximum number of arguments. Every result must be a string. */
  readonly encode: (...args: unknown[]) => unknown[]
  readonly decode?: (reply: never) => unknown
}

/** As in the real client, only some arguments can be numbers. */
export function stringify(value: unknown): unknown {
  if (typeof value !== 'number') return value
  return Math.abs(value) === Infinity ? `${value > 0 ? '+' : '-'}inf` : String(value)
}
export const toList = (value: unknown): unknown[] => (Array.isArray(value) ? value : [value])
export const toFields = (value: unknown): Fields => Object(value)
export const optional = (value: unknown): unknown[] => (value === undefined ? [] : [value])
export const listFlags = (options: Fields, ...names: string[]) =>
  names.filter((name) => options[name])

/** `names` lists methods, separated by spaces. */
export type DefineMethods = (
  names: string,
  encode: RedisMethod['encode'],
  decode?: RedisMethod['decode'],
) => void
