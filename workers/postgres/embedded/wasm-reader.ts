/** Reads the numbers and the blocks of a WebAssembly file. */

export class WasmReader {
  offset = 0
  readonly #bytes: Buffer

  constructor(bytes: Buffer) {
    this.#bytes = bytes
  }

  get isAtEnd(): boolean {
    return this.offset === this.#bytes.length
  }

  readNumber(): number {
    let value = 0
    for (let shift = 0; ; shift += 7) {
      const byte = this.#bytes[this.offset++]!
      value |= (byte & 127) << shift
      if (byte < 128) return value
    }
  }

  /** Skips bytes that follow their length. */
  skipBlock(): void {
    const length = this.readNumber()
    this.offset += length
  }

  readBlock(): Buffer {
    const length = this.readNumber()
    this.offset += length
    return this.#bytes.subarray(this.offset - length, this.offset)
  }
}

/** Returns the offset of the first instruction in the body of a function. */
export function findCodeStart(body: Buffer): number {
  const reader = new WasmReader(body)
  // Each group of local variables has a count and a type.
  for (let fields = 2 * reader.readNumber(); fields > 0; fields--) reader.readNumber()
  return reader.offset
}
