/** Counts the events of each lane in equal time bins, for the timeline. */
import type { TraceReader } from '../reader.ts'
import {
  createRangeTimeScale,
  type IdleTimeCompressionOptions,
  type TimelineScale,
} from '../timeline-scale.ts'

/**
 * The number of bins. When the run outgrows them, adjacent bins are merged and the width doubles.
 */
const binCount = 4_096

/** The number of events of one lane in each pixel column. */
export interface LaneDensityStrip {
  readonly lane: number
  readonly counts: Float64Array
}

/** The event density of a growing trace. */
export class EventDensityIndex {
  indexedRows = 0
  binUs = 16
  readonly #trace: TraceReader
  /** The bins of each lane. Lane 0 holds the totals. */
  readonly #counts: Uint32Array[] = []

  constructor(trace: TraceReader) {
    this.#trace = trace
  }

  /** Indexes the rows up to `to`. */
  extend(to: number): void {
    const trace = this.#trace
    while (this.#counts.length < Math.max(1, trace.lanes.length)) {
      this.#counts.push(new Uint32Array(binCount))
    }
    const all = this.#counts[0]!
    for (let row = this.indexedRows + 1; row <= to; row++) {
      const time = trace.time(row)
      while (time >= this.binUs * binCount) this.#widen()
      const bin = Math.floor(time / this.binUs)
      all[bin]!++
      const lane = trace.instance(row)
      if (lane !== 0) this.#counts[lane]![bin]!++
    }
    this.indexedRows = Math.max(this.indexedRows, to)
  }

  #widen(): void {
    this.binUs *= 2
    for (const counts of this.#counts) {
      for (let bin = 0; bin < binCount / 2; bin++) {
        counts[bin] = counts[bin * 2]! + counts[bin * 2 + 1]!
      }
      counts.fill(0, binCount / 2)
    }
  }

  /**
   * Returns a time axis for part of the run, on which long idle periods are collapsed to a fraction
   * of the width.
   */
  windowMap(fromUs: number, toUs: number, folding: IdleTimeCompressionOptions): TimelineScale {
    const all = this.#counts[0]
    return createRangeTimeScale((bin) => (all?.[bin] ?? 0) > 0, this.binUs, fromUs, toUs, folding)
  }

  /** Returns the events per column for each lane, for a bar that is `width` columns wide. */
  strips(lanes: readonly number[], map: TimelineScale, width: number): LaneDensityStrip[] {
    const { binUs } = this
    const columns = Math.max(1, Math.floor(width))
    const strips = lanes.map((lane) => ({ lane, counts: new Float64Array(columns) }))
    const fromUs = map.segments[0]?.fromUs ?? 0
    const endUs = map.segments.at(-1)?.toUs ?? 0
    const last = Math.min(binCount, Math.ceil(endUs / binUs))
    for (let bin = Math.floor(fromUs / binUs); bin < last; bin++) {
      if ((this.#counts[0]?.[bin] ?? 0) === 0) continue
      const from = map.positionOf(bin * binUs) * columns
      const to = Math.max(from, map.positionOf((bin + 1) * binUs) * columns)
      for (const { lane, counts } of strips) {
        const count = this.#counts[lane]?.[bin] ?? 0
        if (count > 0) spread(counts, from, to, count)
      }
    }
    return strips
  }
}

/** Distributes a bin's events proportionally over the columns that it covers. */
function spread(counts: Float64Array, from: number, to: number, count: number): void {
  const last = counts.length - 1
  const first = Math.min(last, Math.floor(from))
  const end = Math.min(last, Math.floor(to))
  if (first === end) {
    counts[first]! += count
    return
  }
  const perColumn = count / (to - from)
  for (let column = first; column <= end; column++) {
    const share = Math.min(to, column + 1) - Math.max(from, column)
    if (share > 0) counts[column]! += perColumn * share
  }
}
