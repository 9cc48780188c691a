import { payloadChunkBytes } from '../../../model/trace/format.ts'
import { TracePayloadWriter } from '../../../model/trace/payload-codec.ts'
import type { IncrementalHash } from './trace-recorder-types.ts'

/**
 * Stores trace payloads in chunks and hashes them. After the size limit is reached, payloads are
 * written to a reused scratch chunk and are only hashed.
 */
export class TracePayloadStore {
  readonly chunks: Uint8Array[] = []
  #limitBytes: number
  readonly #shownBytes: number
  readonly #hash: IncrementalHash | null
  readonly #allocate: (bytes: number) => ArrayBufferLike
  readonly #writer: TracePayloadWriter
  /** False if payloads are not stored or the limit has been reached. */
  isStoring: boolean
  /** Whether the limit has been reached. */
  truncated = false
  /** Whether every stored payload is also visible to observers of the run. */
  isFullyVisible = true
  /** The write offset in the current chunk, and the offset up to which it has been hashed. */
  #offset = 0
  #hashedOffset = 0
  /** The global offset of the current chunk. */
  #base = 0
  /**
   * Takes over the hashing once a stored value differs from the hashed one. The ends of chunks
   * decide the order in which rows and payloads are hashed, so stored values must not move them.
   */
  #hashedCopy: TracePayloadStore | null = null
  #nextSummary: string | null = null

  constructor(
    options: {
      keep: boolean
      limitBytes: number
      shownBytes: number
      hash: IncrementalHash | null
    },
    allocate: (bytes: number) => ArrayBufferLike,
  ) {
    this.isStoring = options.keep
    this.#limitBytes = options.limitBytes
    this.#shownBytes = options.shownBytes
    this.#hash = options.hash
    this.#allocate = allocate
    this.#writer = new TracePayloadWriter(this.#newChunk())
  }

  #newChunk(): Uint8Array {
    const isShown = this.#base === 0 || this.#base + payloadChunkBytes <= this.#shownBytes
    const memory = isShown ? this.#allocate(payloadChunkBytes) : new ArrayBuffer(payloadChunkBytes)
    this.isFullyVisible &&= isShown
    const bytes = new Uint8Array(memory)
    this.chunks.push(bytes)
    return bytes
  }

  /** The global offset of the next payload. */
  get end(): number {
    return this.#base + this.#offset
  }

  /** Writes a value, which then ends at {@link end}, and returns its size in bytes. */
  put(value: unknown): number {
    const summary = this.#nextSummary
    this.#nextSummary = null
    if (this.#hashedCopy === null) return this.#write(summary ?? value)
    const hashedBytes = this.#hashedCopy.put(summary ?? value)
    return this.isStoring ? this.#write(value) : hashedBytes
  }

  /** Hashes `summary` instead of the next value. */
  hashNextAs(summary: string): void {
    if (this.#hash === null) return
    this.#nextSummary = summary
    if (this.#hashedCopy !== null || !this.isStoring) return
    const options = { keep: false, limitBytes: 0, shownBytes: 0, hash: this.#hash }
    const copy = new TracePayloadStore(options, (bytes) => new ArrayBuffer(bytes))
    copy.#writer.bytes.set(this.#writer.bytes.subarray(0, this.#offset))
    copy.#offset = this.#offset
    copy.#hashedOffset = this.#hashedOffset
    this.#hashedCopy = copy
  }

  #write(value: unknown): number {
    let end = this.#writer.put(value, this.#offset)
    if (end < 0) {
      this.#startNextChunk()
      end = this.#writer.put(value, 0)
      if (end < 0) end = this.#writer.put({ cut: 'too large to keep' }, 0)
    }
    const bytes = end - this.#offset
    this.#offset = end
    return bytes
  }

  /** Makes the current chunk the last one stored, because no row will refer to later payloads. */
  stopAfterCurrentChunk(): void {
    this.#limitBytes = 0
  }

  #startNextChunk(): void {
    if (this.#hashedCopy === null) this.hashNew()
    this.#offset = 0
    this.#hashedOffset = 0
    if (!this.isStoring) return
    if (this.#base + 2 * payloadChunkBytes > this.#limitBytes) {
      this.isStoring = false
      this.truncated = true
      this.#writer.bytes = new Uint8Array(payloadChunkBytes)
      return
    }
    this.#base += payloadChunkBytes
    this.#writer.bytes = this.#newChunk()
  }

  /** Hashes the bytes that were written since the previous call. */
  hashNew(): void {
    if (this.#hashedCopy !== null) {
      this.#hashedCopy.hashNew()
      return
    }
    if (this.#hash === null || this.#offset === this.#hashedOffset) return
    this.#hash.update(this.#writer.bytes.subarray(this.#hashedOffset, this.#offset))
    this.#hashedOffset = this.#offset
  }
}
