/**
 * The rows of two runs as one list of lines: two matched rows on one line, the others each on its
 * own. What happened in each run keeps its order there on every instance, and comes after what
 * caused it.
 *
 * Lines are taken when all that comes before them, in both runs, has been taken; of those that
 * may be, the earliest. Where two pairs cross (first x then y in one run, first y then x in the
 * other) no line may be taken: of the pairs that hold each other up, the one whose times are
 * furthest from each other is taken apart, and its rows become two lines.
 *
 * Each row is looked at a fixed number of times, and no search for a cause of a hold-up goes
 * further than `reach` rows.
 */
import type { TraceReader } from '../trace/reader.ts'
import type { Mates } from './matching.ts'

/** Lines from the first; row of each run, 0 where a line has none. */
export interface Lines {
  readonly count: number
  readonly a: Int32Array
  readonly b: Int32Array
}

/** Lines taken between two yields. */
const slice = 2_048
/** How far the pairs that hold each other up are searched. */
const reach = 256

/** Lines up the rows of two runs; yields now and then, for whoever must not wait. */
export function* linesOf(
  a: TraceReader,
  b: TraceReader,
  mates: Mates,
): Generator<undefined, Lines> {
  const order = new Order(new Side(a, mates.ofA), new Side(b, mates.ofB))
  while (order.takeOne()) if (order.count % slice === 0) yield
  return order.lines()
}

/** One run: what comes before each of its rows, and what waits for it. */
class Side {
  readonly trace: TraceReader
  /** Mates as far as they share a line. */
  readonly mates: Int32Array
  readonly count: number
  /** Rows to be taken before this one. */
  readonly pending: Uint8Array
  readonly taken: Uint8Array
  /** Time on a scale both runs share, µs, of rows that are taken. */
  readonly aligned: Float64Array
  /** The row before on the same instance. */
  readonly before: Int32Array
  readonly #after: Int32Array
  readonly #firstChild: Int32Array
  readonly #nextChild: Int32Array
  /** The earliest row that is not taken. */
  earliest = 1

  constructor(trace: TraceReader, mates: Int32Array) {
    const { count } = trace
    this.trace = trace
    this.count = count
    this.mates = mates.slice()
    this.pending = new Uint8Array(count + 1)
    this.taken = new Uint8Array(count + 1)
    this.aligned = new Float64Array(count + 1)
    this.before = new Int32Array(count + 1)
    this.#after = new Int32Array(count + 1)
    this.#firstChild = new Int32Array(count + 1)
    this.#nextChild = new Int32Array(count + 1)
    const last = new Int32Array(trace.lanes.length)
    for (let row = 1; row <= count; row++) {
      const lane = trace.instance(row)
      const before = last[lane]!
      const cause = this.cause(row)
      this.before[row] = before
      this.#after[before] = row
      last[lane] = row
      if (cause !== 0) {
        this.#nextChild[row] = this.#firstChild[cause]!
        this.#firstChild[cause] = row
      }
      this.pending[row] = Number(before !== 0) + Number(cause !== 0)
    }
  }

  /** The row that led to this one; 0 for none. */
  cause(row: number): number {
    const parent = this.trace.parent(row)
    // A parent is always an earlier row; a damaged trace must not hang the window.
    return parent >= row ? 0 : parent
  }

  /** A row that must be taken before this one and is not; 0 if there is none. */
  blocker(row: number): number {
    const before = this.before[row]!
    if (before !== 0 && this.taken[before] === 0) return before
    const cause = this.cause(row)
    return cause !== 0 && this.taken[cause] === 0 ? cause : 0
  }

  /** Takes a row and calls for each that now waits for nothing more in this run. */
  take(row: number, ready: (row: number) => void): void {
    this.taken[row] = 1
    while (this.earliest <= this.count && this.taken[this.earliest] === 1) this.earliest++
    const release = (next: number) => {
      if (--this.pending[next]! === 0) ready(next)
    }
    const after = this.#after[row]!
    if (after !== 0) release(after)
    for (let child = this.#firstChild[row]!; child !== 0; child = this.#nextChild[child]!)
      release(child)
  }

  /** The time of a row that has no mate, as far after what led to it as in its run. */
  lonelyTime(row: number): number {
    const before = this.before[row]!
    const cause = this.cause(row)
    const near = Math.max(before, cause)
    const time = this.trace.time(row)
    return near === 0 ? time : this.aligned[near]! + time - this.trace.time(near)
  }
}

/** A line that may be taken. */
interface Line {
  readonly a: number
  readonly b: number
  /** On the scale both runs share, µs. */
  readonly time: number
  readonly row: number
}

function isBefore(one: Line, other: Line): boolean {
  return one.time < other.time || (one.time === other.time && one.row < other.row)
}

class Order {
  count = 0
  readonly #a: Side
  readonly #b: Side
  readonly #lineA: Int32Array
  readonly #lineB: Int32Array
  /** Lines that may be taken, the next one last; no more than there are instances. */
  readonly #ready: Line[] = []

  constructor(a: Side, b: Side) {
    this.#a = a
    this.#b = b
    this.#lineA = new Int32Array(a.count + b.count)
    this.#lineB = new Int32Array(a.count + b.count)
    for (let row = 1; row <= a.count; row++) if (a.pending[row] === 0) this.#offerA(row)
    // A pair has been offered with its row of A, if both rows are free.
    for (let row = 1; row <= b.count; row++) {
      if (b.pending[row] === 0 && b.mates[row] === 0) this.#offerB(row)
    }
  }

  lines(): Lines {
    const { count } = this
    return { count, a: this.#lineA.slice(0, count), b: this.#lineB.slice(0, count) }
  }

  /** Takes the next line; false when there is none left. */
  takeOne(): boolean {
    if (this.#a.earliest > this.#a.count && this.#b.earliest > this.#b.count) return false
    while (this.#ready.length === 0) this.#takeApart()
    const { a, b, time } = this.#ready.pop()!
    this.#lineA[this.count] = a
    this.#lineB[this.count] = b
    this.count++
    if (a !== 0) this.#a.aligned[a] = time
    if (b !== 0) this.#b.aligned[b] = time
    if (a !== 0) this.#a.take(a, (row) => this.#offerA(row))
    if (b !== 0) this.#b.take(b, (row) => this.#offerB(row))
    return true
  }

  /** A row of A waits for nothing more in its run. */
  #offerA(row: number): void {
    const mate = this.#a.mates[row]!
    if (mate === 0) this.#offer({ a: row, b: 0, time: this.#a.lonelyTime(row), row })
    else if (this.#b.pending[mate] === 0) this.#offerPair(row, mate)
  }

  #offerB(row: number): void {
    const mate = this.#b.mates[row]!
    if (mate === 0) this.#offer({ a: 0, b: row, time: this.#b.lonelyTime(row), row })
    else if (this.#a.pending[mate] === 0) this.#offerPair(mate, row)
  }

  #offerPair(a: number, b: number): void {
    const time = Math.min(this.#a.trace.time(a), this.#b.trace.time(b))
    this.#offer({ a, b, time, row: Math.min(a, b) })
  }

  #offer(line: Line): void {
    const ready = this.#ready
    let at = ready.length
    while (at > 0 && isBefore(ready[at - 1]!, line)) at--
    ready.splice(at, 0, line)
  }

  /** Takes apart, of the pairs that hold each other up, the one that has moved furthest. */
  #takeApart(): void {
    let furthest = 0
    let most = -1
    for (const row of this.#holdUp()) {
      const moved = Math.abs(this.#a.trace.time(row) - this.#b.trace.time(this.#a.mates[row]!))
      if (moved <= most) continue
      most = moved
      furthest = row
    }
    const mate = this.#a.mates[furthest]!
    this.#a.mates[furthest] = 0
    this.#b.mates[mate] = 0
    if (this.#a.pending[furthest] === 0) this.#offerA(furthest)
    if (this.#b.pending[mate] === 0) this.#offerB(mate)
  }

  /**
   * Pairs (by their rows of A) that hold each other up: followed from what waits to what it waits
   * for, until one comes again.
   */
  #holdUp(): number[] {
    const path: number[] = []
    const places = new Map<number, number>()
    this.#steps = 0
    // The earliest row waits for nothing in its own run: it has a mate, or it would be taken.
    for (let row = this.#a.earliest; row !== 0; row = this.#waitsFor(row)) {
      const known = places.get(row)
      if (known !== undefined) return path.slice(known)
      places.set(row, path.length)
      path.push(row)
    }
    return path
  }
  #steps = 0

  /** The pair that this pair waits for, past rows that have no mate; 0 out of reach. */
  #waitsFor(row: number): number {
    const mate = this.#a.mates[row]!
    if (this.#a.pending[row] !== 0) return this.#blockingPair(this.#a, row)
    return this.#b.mates[this.#blockingPair(this.#b, mate)]!
  }

  #blockingPair(side: Side, row: number): number {
    let at = side.blocker(row)
    while (side.mates[at] === 0 && at !== 0 && this.#steps < reach) {
      at = side.blocker(at)
      this.#steps++
    }
    return ++this.#steps > reach || side.mates[at] === 0 ? 0 : at
  }
}
