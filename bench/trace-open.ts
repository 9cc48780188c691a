/**
 * Measures opening and seeking a trace of 50,000 events without a UI. Rendering is measured
 * separately by the end-to-end tests.
 */

import { IndexedTrace } from '../app/trace/indexes/indexed-trace.ts'
import { defaultStepFilterFlags } from '../app/trace/indexes/sequence-steps.ts'
import { TableHistory } from '../app/trace/indexes/table-history.ts'
import { describeEvent, describeEventDetail } from '../app/trace/text/describe-event.ts'
import { createOutboxRun } from '../tests/fixtures/outbox-run.ts'

/** One measured time and its budget. */
export interface TraceBenchmarkResult {
  readonly what: string
  readonly ms: number
  /** The budget, as a multiple of the time of the reference job. */
  readonly limit: number
}

const orders = 2_500
const visibleSteps = 12
const jumps = 400

/** Measures a run of about 50,000 events and returns the medians of `rounds` rounds. */
export function benchmarkTraceOpening(rounds = 5): {
  events: number
  figures: TraceBenchmarkResult[]
} {
  const fixture = createOutboxRun({ orders, crashEvery: 118 })
  const samples = Array.from({ length: rounds }, () => measure(fixture))
  const figure = (
    what: string,
    limit: number,
    select: (sample: Sample) => number,
  ): TraceBenchmarkResult => ({
    what,
    ms: median(samples.map(select)),
    limit,
  })
  return {
    events: fixture.rows,
    figures: [
      figure('open: append rows and build all indexes', 2.9, ({ openMs }) => openMs),
      figure('open: load row changes', 2.9, ({ changesMs }) => changesMs),
      figure('scrub: median seek, with all panes and 12 steps', 0.046, ({ jumpMs }) => jumpMs),
      figure('scrub: P99 seek', 0.046, ({ jumpP99Ms }) => jumpP99Ms),
      figure('filter: find all steps of one request', 0.29, ({ filterMs }) => filterMs),
      figure('search: scan the text of every event', 1.45, ({ searchMs }) => searchMs),
    ],
  }
}

interface Sample {
  openMs: number
  changesMs: number
  jumpMs: number
  jumpP99Ms: number
  filterMs: number
  searchMs: number
}

function measure(fixture: ReturnType<typeof createOutboxRun>): Sample {
  const indexed = new IndexedTrace()
  const openMs = measureMs(() => {
    for (const part of fixture.parts) indexed.trace.append(part)
    indexed.indexRows(() => false)
  })
  const tables = new TableHistory(fixture.done.shapes, fixture.done.changes)
  const changesMs = measureMs(() => tables.extend(fixture.done.changes.length))
  const jumpsMs = Array.from({ length: jumps }, (_, i) => {
    // Golden-ratio steps are far apart and never repeat a position.
    const row = 1 + Math.floor(((i * 0.618_034) % 1) * (fixture.rows - 1))
    return measureMs(() => queryFrame(indexed, tables, row))
  })
  const filterMs = measureMs(() => {
    indexed.setStepFilter({
      show: defaultStepFilterFlags,
      request: indexed.trace.request(fixture.rows >> 1),
    })
    indexed.indexRows(() => false)
  })
  const searchMs = measureMs(() => {
    let found = 0
    for (let row = 1; row <= fixture.rows; row++) {
      if (describeEvent(indexed.trace, row, 400).includes('o-1234')) found++
    }
    if (found === 0) throw new Error('the searched order is not in the trace')
  })
  return {
    openMs,
    changesMs,
    jumpMs: median(jumpsMs),
    jumpP99Ms: jumpsMs.sort((a, b) => a - b)[Math.floor(jumps * 0.99)]!,
    filterMs,
    searchMs,
  }
}

/** Performs the index lookups for one frame of scrubbing. */
function queryFrame(indexed: IndexedTrace, tables: TableHistory, row: number): void {
  const { steps, trace, queues, outages, lines, lanes } = indexed
  const first = Math.max(0, steps.indexAt(row) - visibleSteps)
  for (let i = first; i < Math.min(steps.count, first + visibleSteps); i++) {
    describeEventDetail(trace, steps.at(i).row)
  }
  tables.seek(row)
  queues.listMessagesAt(row)
  queues.backlogsAt(row)
  for (const lane of lanes.visibleLanes) {
    queues.loadAt(lane, row)
    lines.at(lane, row)
  }
  outages.at(row)
}

function measureMs(work: () => void): number {
  const from = performance.now()
  work()
  return performance.now() - from
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[values.length >> 1]!
}
