/**
 * The pages of a Postgres' memory that runs from one state have written to. They are nearly the
 * same in every run, 1 of 14 MB, and are put back in a quarter of the time that comparing takes.
 */

const pageBytes = 4_096
/** Behind a page that the first run did not write to, so many count as hot: something grows. */
const pagesAhead = 3
/** One run in so many may be in doubt, of those since a page was last found; and at most. */
const calmPerDoubt = 6
const mostDoubts = 32

/** A memory that can be compared whole. */
interface Audited {
  /** Runs since a page was last found changed that was not known to. */
  readonly calm: number
  audit(): void
}

/** Runs that begin from memory of which only hot pages were put back, until it is looked at. */
export class Haste {
  readonly #memories = new Set<Audited>()
  #isSound = true

  /**
   * Whether so many runs since the last {@link audit} call for the next. If it finds a page, they
   * are made again: so they are few while pages are still being found.
   */
  isDue(runs: number): boolean {
    if (!this.#isSound || runs >= mostDoubts || this.#memories.size === 0) return true
    return [...this.#memories].some(({ calm }) => (runs + 1) * calmPerDoubt > calm)
  }

  /** A memory was put back. */
  watch(memory: Audited): void {
    this.#memories.add(memory)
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
    for (const memory of this.#memories) memory.audit()
    this.#memories.clear()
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
  /** Times it was put back since a page was found. */
  calm = 0
  readonly #perChunk: number
  /** By their numbers. */
  readonly #hot = new Set<number>()
  /** When it was last put back. */
  #hasKnownAny = false
  /** Neighbours as one piece each, and the page behind each; null after more have been found. */
  #laid: { readonly pieces: Piece[]; readonly borders: Piece[] } | null = null

  constructor(chunks: readonly Buffer[]) {
    this.chunks = chunks
    this.#perChunk = chunks[0]!.length / pageBytes
  }

  /**
   * False where others have surely changed too. Heaps, buffers and logs grow upwards, so a run
   * that needs more than those before it nearly always writes right behind hot pages.
   */
  putBack(memory: Buffer): boolean {
    this.#hasKnownAny = this.#hot.size > 0
    this.calm++
    this.#laid ??= this.#lay()
    for (const { at, bytes } of this.#laid.pieces) if (bytes.length > 0) memory.set(bytes, at)
    return this.#laid.borders.every((border) => lies(memory, border))
  }

  /** Notes where a chunk differs from what memory holds. */
  learn(memory: Buffer, chunk: number): void {
    const ahead = this.#hasKnownAny ? pagesAhead : 0
    for (let page = chunk * this.#perChunk; page < (chunk + 1) * this.#perChunk; page++) {
      if (lies(memory, this.#piece(page, page + 1))) continue
      for (let i = 0; i <= ahead; i++) this.#hot.add(page + i)
    }
    this.calm = 0
    this.#laid = null
  }

  #lay(): { pieces: Piece[]; borders: Piece[] } {
    const pieces: Piece[] = []
    const borders: Piece[] = []
    const begins = (page: number) => page % this.#perChunk === 0 || !this.#hot.has(page - 1)
    for (const first of [...this.#hot].filter(begins).sort((a, b) => a - b)) {
      let end = first + 1
      while (this.#hot.has(end) && !begins(end)) end++
      pieces.push(this.#piece(first, end))
      if (!this.#hot.has(end)) borders.push(this.#piece(end, end + 1))
    }
    return { pieces, borders }
  }

  /** Pages of one chunk; empty beyond the last. */
  #piece(first: number, end: number): Piece {
    const chunk = this.chunks[Math.floor(first / this.#perChunk)] ?? Buffer.alloc(0)
    const from = (first % this.#perChunk) * pageBytes
    return { at: first * pageBytes, bytes: chunk.subarray(from, from + (end - first) * pageBytes) }
  }
}

const lies = (memory: Buffer, { at, bytes }: Piece): boolean =>
  bytes.length === 0 || memory.compare(bytes, 0, bytes.length, at, at + bytes.length) === 0
