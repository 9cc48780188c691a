/** The integer operations of Redis's Lua that differ from, or are missing in, a 32-bit build. */

/** Converts a number as a cast to `long long` does on x86-64. */
export const truncateToInt64 = (value: number): number =>
  Math.abs(value) < 2 ** 63 ? Math.trunc(value) : -(2 ** 63)

/** Formats one conversion of `printf`. For `%020d`, the specification is `020`. */
export function formatInteger(value: number, specification: string, conversion: string): string {
  const [, flags = '', width, precision] = /^([-+ #0]*)(\d{0,2})(?:\.(\d{0,2}))?/.exec(
    specification,
  )!
  const isSigned = 'di'.includes(conversion)
  const signed = BigInt(truncateToInt64(value))
  const magnitude = isSigned && signed < 0 ? -signed : BigInt.asUintN(64, signed)
  const radix = 'diu'.includes(conversion) ? 10 : conversion === 'o' ? 8 : 16
  let prefix = ''
  if (isSigned) prefix = signed < 0 ? '-' : (['+', ' '].find((it) => flags.includes(it)) ?? '')
  else if (flags.includes('#') && radix !== 10) prefix = radix === 8 ? '0' : '0x'
  const isLeftAligned = flags.includes('-')
  const zeroWidth = flags.includes('0') && !isLeftAligned ? Number(width) - prefix.length : 0
  const text = prefix + magnitude.toString(radix).padStart(Number(precision ?? zeroWidth), '0')
  const padded = isLeftAligned ? text.padEnd(Number(width)) : text.padStart(Number(width))
  return conversion === 'X' ? padded.toUpperCase() : padded
}

export const bitOperations: Readonly<Record<string, (...operands: number[]) => number>> = {
  tobit: (value) => value | 0,
  bnot: (value) => ~value,
  band: (...values) => values.reduce((left, right) => left & right, -1),
  bor: (...values) => values.reduce((left, right) => left | right, 0),
  bxor: (...values) => values.reduce((left, right) => left ^ right, 0),
  lshift: (value, bits) => value << bits,
  rshift: (value, bits) => (value >>> bits) | 0,
  arshift: (value, bits) => value >> bits,
}
