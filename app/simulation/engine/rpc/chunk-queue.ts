import { Deque } from '../scheduler/deque.ts'

/** Bytes that are added in pieces of any size, and are taken in pieces of another. */
export class ChunkQueue {
  bytes = 0
  readonly #parts = new Deque<Uint8Array>()
  /** The number of bytes that have been taken from the first part. */
  #offset = 0

  push(part: Uint8Array): void {
    if (part.length === 0) return
    this.#parts.push(part)
    this.bytes += part.length
  }

  /** Returns a copy, so that two instances never share memory. */
  take(maxBytes: number): Uint8Array {
    const chunk = new Uint8Array(Math.min(maxBytes, this.bytes))
    for (let filled = 0; filled < chunk.length;) {
      const part = this.#parts.at(0)
      const length = Math.min(part.length - this.#offset, chunk.length - filled)
      chunk.set(part.subarray(this.#offset, this.#offset + length), filled)
      filled += length
      this.#offset += length
      if (this.#offset < part.length) continue
      this.#parts.shift()
      this.#offset = 0
    }
    this.bytes -= chunk.length
    return chunk
  }
}
