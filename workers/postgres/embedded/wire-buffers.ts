/**
 * The request (`requestBuffer`) and response (`responseBuffer`) buffers of a connection. Subclasses
 * provide the transport.
 */
export class PgWireBuffers {
  requestBuffer: Uint8Array
  responseBuffer: Buffer
  readonly #encoder = new TextEncoder()

  constructor(outBytes: number, answerBytes: number) {
    this.requestBuffer = new Uint8Array(outBytes)
    this.responseBuffer = Buffer.allocUnsafe(answerBytes)
  }

  grow(bytes: number): void {
    if (this.requestBuffer.length >= bytes) return
    const larger = new Uint8Array(Math.max(bytes, 2 * this.requestBuffer.length))
    larger.set(this.requestBuffer)
    this.requestBuffer = larger
  }

  text(from: number, to: number): string {
    return this.responseBuffer.toString('utf8', from, to)
  }

  write(text: string, at: number): number {
    return this.#encoder.encodeInto(text, this.requestBuffer.subarray(at)).written
  }
}
