/**
 * Measures opening and seeking a trace of 50,000 events without a UI. Rendering is measured
 * separately by the end-to-end tests.
 */

import { IndexedTrace } from '../app/trace/indexes/indexed-trace.ts'
import { defaultStepFilterFlags } from '../app/trace/indexes/sequence-steps.ts'
import { TableHistory } from '../app/trace/indexes/table-history.ts'
import { describeEvent, describeEventDetail } from '../app/trace/text/describe-event.ts'
import { createOutboxRun } from '../tests/fixtures/outbox-run.ts'
import { compareWithBaseline, measureBaselineJob } from './baselines.ts'
import type { BenchmarkId } from './benchmark-list.ts'
import { type BenchmarkResult, median } from './measure.ts'

const rounds = 5
const orders = 2_500
const visibleSteps = 12
const jumps = 400

/** Measures a run of about 50,000 events. */
export async function benchmarkTraceOpening(): Promise<BenchmarkResult[]> {
  const baseline = await measureBaselineJob('wall')
  const fixture = createOutboxRun({ orders, crashEvery: 118 })
  const samples = Array.from({ length: rounds }, () => measure(fixture))
  const compare = (id: BenchmarkId, field: keyof Sample): BenchmarkResult => {
    const amount = median(samples.map((sample) => sample[field]))
    const text = `${Number(amount.toPrecision(3))} ms`
    return compareWithBaseline(id, { amount, text }, baseline)
  }
  return [
    compare('trace-open', 'openMs'),
    compare('trace-changes', 'changesMs'),
    compare('trace-seek', 'jumpMs'),
    compare('trace-seek-p99', 'jumpP99Ms'),
    compare('trace-filter', 'filterMs'),
    compare('trace-search', 'searchMs'),
  ]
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
