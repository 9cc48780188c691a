/**
 * The request (`out`) and response (`answer`) buffers of a connection. Subclasses provide the
 * transport.
 */
export class PgWireBuffers {
  out: Uint8Array
  answer: Buffer
  readonly #encoder = new TextEncoder()

  constructor(outBytes: number, answerBytes: number) {
    this.out = new Uint8Array(outBytes)
    this.answer = Buffer.allocUnsafe(answerBytes)
  }

  grow(bytes: number): void {
    if (this.out.length >= bytes) return
    const larger = new Uint8Array(Math.max(bytes, 2 * this.out.length))
    larger.set(this.out)
    this.out = larger
  }

  text(from: number, to: number): string {
    return this.answer.toString('utf8', from, to)
  }

  write(text: string, at: number): number {
    return this.#encoder.encodeInto(text, this.out.subarray(at)).written
  }
}
