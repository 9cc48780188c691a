/** Numbers in few bytes: seven bits a byte, small ones first; whatever else as it is. */

/** Whole numbers up to here are told by their difference; beyond it a double is as it is. */
const most = 2 ** 48

/** Bytes that grow. */
export class Output {
  #bytes = new Uint8Array(1 << 16)
  #at = 0

  /** What was written. */
  taken(): Uint8Array {
    return this.#bytes.slice(0, this.#at)
  }

  #room(bytes: number): void {
    if (this.#at + bytes <= this.#bytes.length) return
    const larger = new Uint8Array(Math.max(this.#bytes.length * 2, this.#at + bytes))
    larger.set(this.#bytes)
    this.#bytes = larger
  }

  bytes(source: Uint8Array, from: number, to: number): void {
    this.#room(to - from)
    this.#bytes.set(source.subarray(from, to), this.#at)
    this.#at += to - from
  }

  /** A whole number from 0 to 2⁵³ − 1. */
  number(value: number): void {
    this.#room(8)
    let left = value
    while (left >= 128) {
      this.#bytes[this.#at++] = (left % 128) + 128
      left = Math.floor(left / 128)
    }
    this.#bytes[this.#at++] = left
  }

  /** Any number, as a difference from `from` where that is exact; `from` is known to the reader. */
  difference(value: number, from: number): void {
    const base = isSmall(from) ? from : 0
    if (!isSmall(value)) {
      this.number(1)
      const double = new Uint8Array(new Float64Array([value]).buffer)
      this.bytes(double, 0, 8)
      return
    }
    const by = value - base
    // All even, so that 1 stays free for doubles: 0, 2 (−1), 4 (1), 6 (−2), 8 (2), …
    this.number(by === 0 ? 0 : by < 0 ? -by * 4 - 2 : by * 4)
  }
}

const isSmall = (value: number) =>
  Number.isInteger(value) && Math.abs(value) <= most && !Object.is(value, -0)

/** Reads back what {@link Output} wrote; throws on anything else. */
export class Input {
  readonly data: Uint8Array
  at = 0

  constructor(data: Uint8Array) {
    this.data = data
  }

  number(): number {
    let value = 0
    for (let scale = 1; scale <= 2 ** 49; scale *= 128) {
      const byte = this.data[this.at++]
      if (byte === undefined) throw new Error('replay: the bytes have ended')
      value += (byte % 128) * scale
      if (byte < 128) return value
    }
    throw new Error('replay: a number is too long')
  }

  difference(from: number): number {
    const told = this.number()
    const base = isSmall(from) ? from : 0
    if (told % 4 === 0) return base + told / 4
    if (told % 4 === 2) return base - (told + 2) / 4
    if (told !== 1 || this.at + 8 > this.data.length) throw new Error('replay: no such number')
    const double = this.data.slice(this.at, this.at + 8)
    this.at += 8
    return new Float64Array(double.buffer)[0]!
  }
}
