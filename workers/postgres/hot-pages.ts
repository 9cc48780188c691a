/**
 * The pages of a Postgres' memory that runs from one state have written to. They are nearly the
 * same in every run, 1 of 14 MB, and are put back ten times as fast as all is compared.
 */

const pageBytes = 4_096
/** So many pages behind one that was written count too: heaps, buffers and logs grow upwards. */
const pagesAhead = 1

/** Runs that begin from memory of which only hot pages were put back, until it is looked at. */
export class Haste {
  readonly #audits = new Set<() => void>()
  #isSound = true

  /** No memory was put back since the last {@link audit}. */
  get isIdle(): boolean {
    return this.#audits.size === 0
  }

  /** A memory was put back; `audit` compares all of it. */
  watch(audit: () => void): void {
    this.#audits.add(audit)
  }

  /** A page was found changed that would not have been put back. */
  missed(): void {
    this.#isSound = false
  }

  /**
   * Whether all runs since the last time began where they should; the first of them did in any
   * case. The last one's databases are of no use afterwards.
   */
  audit(): boolean {
    for (const audit of this.#audits) audit()
    this.#audits.clear()
    const wasSound = this.#isSound
    this.#isSound = true
    return wasSound
  }
}

interface Piece {
  readonly at: number
  readonly bytes: Buffer
}

/** What is known to change of one state, which is given in chunks of one size. */
export class HotPages {
  readonly chunks: readonly Buffer[]
  /** For each chunk that has any, a bit a page. */
  readonly #hot = new Map<number, number>()
  /** Neighbouring pages as one piece each; null after more have been found. */
  #pieces: Piece[] | null = null

  constructor(chunks: readonly Buffer[]) {
    this.chunks = chunks
  }

  putBack(memory: Buffer): void {
    this.#pieces ??= [...this.#hot].flatMap(([chunk, pages]) => this.#piecesOf(chunk, pages))
    for (const { at, bytes } of this.#pieces) memory.set(bytes, at)
  }

  /** Notes where a chunk differs from what memory holds. */
  learn(memory: Buffer, index: number): void {
    const chunk = this.chunks[index]!
    const start = index * this.chunks[0]!.length
    const perChunk = this.chunks[0]!.length / pageBytes
    for (let from = 0; from < chunk.length; from += pageBytes) {
      const to = Math.min(from + pageBytes, chunk.length)
      if (memory.compare(chunk, from, to, start + from, start + to) === 0) continue
      const first = (start + from) / pageBytes
      for (let page = first; page <= first + pagesAhead; page++) {
        const of = Math.floor(page / perChunk)
        if (of >= this.chunks.length) break
        this.#hot.set(of, (this.#hot.get(of) ?? 0) | (1 << (page % perChunk)))
      }
    }
    this.#pieces = null
  }

  #piecesOf(index: number, pages: number): Piece[] {
    const pieces: Piece[] = []
    const start = index * this.chunks[0]!.length
    for (let page = 0; pages >>> page !== 0; page++) {
      const from = page * pageBytes
      while ((pages >>> page) & 1) page++
      const bytes = this.chunks[index]!.subarray(from, page * pageBytes)
      if (bytes.length > 0) pieces.push({ at: start + from, bytes })
    }
    return pieces
  }
}
