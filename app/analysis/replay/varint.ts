/**
 * Variable-length number encoding. Integers use seven bits per byte, least significant first, and
 * other numbers are stored as doubles.
 */

/** Integers up to this magnitude are delta-encoded. Larger ones are stored as doubles. */
const maxDeltaMagnitude = 2 ** 48

/** A growable byte buffer. */
export class VarintWriter {
  #bytes = new Uint8Array(1 << 16)
  #length = 0

  /** Returns a copy of the bytes written so far. */
  toBytes(): Uint8Array {
    return this.#bytes.slice(0, this.#length)
  }

  #reserve(bytes: number): void {
    if (this.#length + bytes <= this.#bytes.length) return
    const larger = new Uint8Array(Math.max(this.#bytes.length * 2, this.#length + bytes))
    larger.set(this.#bytes)
    this.#bytes = larger
  }

  bytes(source: Uint8Array, from: number, to: number): void {
    this.#reserve(to - from)
    this.#bytes.set(source.subarray(from, to), this.#length)
    this.#length += to - from
  }

  /** Writes an integer from 0 to 2⁵³ − 1. */
  number(value: number): void {
    this.#reserve(8)
    let remaining = value
    while (remaining >= 128) {
      this.#bytes[this.#length++] = (remaining & 127) + 128
      remaining = Math.floor(remaining / 128)
    }
    this.#bytes[this.#length++] = remaining
  }

  /**
   * Writes any number, as a difference from `from` if that is exact. The reader must pass the same
   * `from`.
   */
  difference(value: number, from: number): void {
    const base = isDeltaEncodable(from) ? from : 0
    if (!isDeltaEncodable(value)) {
      this.number(1)
      const double = new Uint8Array(new Float64Array([value]).buffer)
      this.bytes(double, 0, 8)
      return
    }
    const delta = value - base
    // Differences use even codes so that 1 can mark a double: 0, 2 (−1), 4 (1), 6 (−2), 8 (2), and
    // so on.
    this.number(delta === 0 ? 0 : delta < 0 ? -delta * 4 - 2 : delta * 4)
  }
}

const isDeltaEncodable = (value: number) =>
  Number.isInteger(value) && Math.abs(value) <= maxDeltaMagnitude && !Object.is(value, -0)

/** Reads what {@link VarintWriter} wrote, and throws on any other input. */
export class VarintReader {
  readonly data: Uint8Array
  offset = 0

  constructor(data: Uint8Array) {
    this.data = data
  }

  number(): number {
    let value = 0
    for (let scale = 1; scale <= 2 ** 49; scale *= 128) {
      const byte = this.data[this.offset++]
      if (byte === undefined) throw new Error('replay: unexpected end of data')
      value += (byte & 127) * scale
      if (byte < 128) return value
    }
    throw new Error('replay: a number is too long')
  }

  difference(from: number): number {
    const code = this.number()
    const base = isDeltaEncodable(from) ? from : 0
    // A mask gives the exact low bits of any integer, and `%` is slow for doubles.
    const lowBits = code & 3
    if (lowBits === 0) return base + code / 4
    if (lowBits === 2) return base - (code + 2) / 4
    if (code !== 1 || this.offset + 8 > this.data.length)
      throw new Error('replay: invalid number encoding')
    const double = this.data.slice(this.offset, this.offset + 8)
    this.offset += 8
    return new Float64Array(double.buffer)[0]!
  }
}
