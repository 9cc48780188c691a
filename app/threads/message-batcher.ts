/** What goes from thread to thread: values one after another in bytes, a batch at a time. */
import { PayloadWriter, readSeries } from '../trace/payload.ts'

/** Sends bytes to another thread; they are the receiver's from then on. */
export type Post = (bytes: Uint8Array<ArrayBuffer>) => void

const firstBytes = 1 << 13
/** What one turn of a service's code may send, bytes; what is told besides has as much room. */
const mostBytes = 8 << 20

/** Gathers messages for one receiver and sends them together. */
export class Outbox {
  readonly #post: Post
  #bytes = new Uint8Array(firstBytes)
  readonly #writer = new PayloadWriter(this.#bytes)
  #at = 0
  /** Messages gathered. */
  count = 0

  constructor(post: Post) {
    this.#post = post
  }

  /** Throws a RangeError once this turn has sent as much as any receiver could take. */
  refuseMore(): void {
    if (this.#at > mostBytes)
      throw new RangeError(
        `More than ${mostBytes >> 20} MB were sent in one go: send less, or await`,
      )
  }

  /** Adds a message. Throws a RangeError when one turn sends more than any receiver could take. */
  push(message: readonly unknown[]): void {
    let end = this.#writer.put(message, this.#at)
    while (end < 0) {
      if (this.#bytes.length >= 8 * mostBytes)
        throw new RangeError(`More than ${mostBytes >> 18} MB were sent as one message`)
      const larger = new Uint8Array(this.#bytes.length * 2)
      larger.set(this.#bytes.subarray(0, this.#at))
      this.#bytes = larger
      this.#writer.bytes = larger
      end = this.#writer.put(message, this.#at)
    }
    this.#at = end
    this.count++
  }

  /** Sends what was gathered. */
  flush(): void {
    if (this.#at === 0) return
    const bytes = this.#bytes.slice(0, this.#at)
    this.#at = 0
    this.count = 0
    if (this.#bytes.length > 1 << 20) {
      this.#bytes = new Uint8Array(firstBytes)
      this.#writer.bytes = this.#bytes
    }
    this.#post(bytes)
  }
}

/** The messages of a batch, made anew in the receiver's own realm. */
export const messagesIn = (bytes: Uint8Array): unknown[][] => readSeries(bytes) as unknown[][]
