/** Implements `node:querystring`. */
import { installedGlobals } from '../../globals/installed-globals.ts'
import { copyFunctions } from '../copy-functions.ts'

interface ParseOptions {
  readonly maxKeys?: number
  readonly decodeURIComponent?: (text: string) => string
}

/** As in Node.js, malformed text is decoded byte by byte, with U+FFFD for invalid sequences. */
function decode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    const bytes = Uint8Array.from(text.match(/%[\da-f]{2}|./gis)!, (token) =>
      token.length === 3 ? Number.parseInt(token.slice(1), 16) : token.charCodeAt(0),
    )
    return new installedGlobals.TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes)
  }
}

/** A name that occurs several times has an array of values. */
export function parseQuery(
  query: unknown,
  separator?: string,
  assignment?: string,
  options?: ParseOptions,
): Record<string, string | string[]> {
  const values: Record<string, string | string[]> = Object.create(null)
  if (typeof query !== 'string') return values
  const { maxKeys = 1000, decodeURIComponent: decodeCustom } = options ?? {}
  const read = (text: string): string => {
    if (decodeCustom) return decodeCustom(text.replaceAll('+', '%20'))
    const spaced = text.replaceAll('+', ' ')
    return /%[\da-f]{2}/i.test(text) ? decode(spaced) : spaced
  }
  for (const pair of query.split(separator || '&').slice(0, maxKeys > 0 ? maxKeys : Infinity)) {
    if (pair === '') continue
    const [first, ...rest] = pair.split(assignment || '=')
    const name = read(first!)
    const value = read(rest.join(assignment || '='))
    values[name] = name in values ? [values[name]!, value].flat() : value
  }
  return values
}

const isPrintable = (value: unknown): boolean =>
  ['string', 'bigint', 'boolean'].includes(typeof value) || Number.isFinite(value)

export function formatQuery(
  values: unknown,
  separator?: string,
  assignment?: string,
  options?: { encodeURIComponent?: (text: string) => string },
): string {
  if (typeof values !== 'object' || values === null) return ''
  const encode = options?.encodeURIComponent ?? encodeURIComponent
  const pairs = Object.entries(values).flatMap(([name, value]) =>
    [value].flat().map((item) => [encode(name), isPrintable(item) ? encode(String(item)) : '']),
  )
  return pairs.map((pair) => pair.join(assignment || '=')).join(separator || '&')
}

export const createQueryStringModule = () =>
  copyFunctions({
    parse: parseQuery,
    decode: parseQuery,
    stringify: formatQuery,
    encode: formatQuery,
    escape: (text: string): string => encodeURIComponent(text),
    unescape: decode,
  })
