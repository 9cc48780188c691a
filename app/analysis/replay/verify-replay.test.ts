import { expect, test } from 'vitest'
import { createOutboxRun } from '../../../tests/fixtures/outbox-run.ts'
import { TraceReader } from '../../model/trace/reader.ts'
import { formatCount } from '../../model/trace/text/format-value.ts'
import { computeReplayVerdict, formatReplayVerdict, type ReplayActualRun } from './verify-replay.ts'

function makeTrace(crashEvery: number): TraceReader {
  const trace = new TraceReader()
  for (const part of createOutboxRun({ orders: 30, crashEvery }).parts) trace.append(part)
  return trace
}
const calm = makeTrace(0)
const makeActual = (change: Partial<ReplayActualRun> = {}): ReplayActualRun => ({
  fingerprint: 'a',
  events: calm.count,
  batches: [],
  trace: calm,
  ...change,
})
const describeVerdict = (...args: Parameters<typeof computeReplayVerdict>) =>
  formatReplayVerdict(computeReplayVerdict(...args), formatCount)
const batches = ['1', '2', '3']

test('reports runs with the same fingerprint as identical', () => {
  expect(describeVerdict({ fingerprint: 'a', events: 9, batches: [] }, null, makeActual())).toBe(
    'replayed: identical',
  )
})

test('finds the first differing row if both traces are available', () => {
  const expected = { fingerprint: 'b', events: calm.count, batches: [] }
  const verdict = computeReplayVerdict(expected, makeTrace(7), makeActual())
  expect(verdict).toMatchObject({ kind: 'diverged', fields: expect.arrayContaining(['kind']) })
  const { event, until } = verdict as { event: number; until: number }
  expect(event).toBe(until)
  expect(event).toBeGreaterThan(20)
})

test('finds the batch in which the runs diverge if the replay has no rows', () => {
  const expected = { fingerprint: 'b', events: 3_500, batches }
  const other = (values: string[]) => makeActual({ events: 3_400, batches: values })
  expect(describeVerdict(expected, null, other(['1', '9', '9']))).toBe(
    'diverged between events 1,025 and 2,048',
  )
  expect(describeVerdict(expected, null, other(batches))).toBe(
    'diverged between events 3,073 and 3,500',
  )
  expect(describeVerdict(expected, null, other([]))).toBe('diverged between events 1 and 3,500')
})

test('does not treat a truncated trace as a run that ended early', () => {
  const long = makeTrace(0)
  const short = new TraceReader()
  Object.assign(short, { chunks: calm.chunks, arena: calm.arena, names: calm.names })
  Object.assign(short, { lanes: calm.lanes, count: 50 })
  const expected = { fingerprint: 'b', events: long.count, batches: [] }
  expect(describeVerdict(expected, long, makeActual({ trace: short }))).toBe(
    `diverged between events 1 and ${formatCount(long.count)}`,
  )
  expect(describeVerdict(expected, long, makeActual({ trace: short, events: 50 }))).toBe(
    'diverged at event 51',
  )
})
