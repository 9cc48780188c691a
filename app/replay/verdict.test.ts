import { expect, test } from 'vitest'
import { outboxRun } from '../../tests/fixtures/outbox-run.ts'
import { TraceReader } from '../trace/reader.ts'
import { grouped } from '../trace/text/format-value.ts'
import { type Seen, verdictOf, verdictText } from './verdict.ts'

function made(crashEvery: number): TraceReader {
  const trace = new TraceReader()
  for (const part of outboxRun({ orders: 30, crashEvery }).parts) trace.append(part)
  return trace
}
const calm = made(0)
const seen = (change: Partial<Seen> = {}): Seen => ({
  fingerprint: 'a',
  events: calm.count,
  batches: [],
  trace: calm,
  ...change,
})
const told = (...asked: Parameters<typeof verdictOf>) => verdictText(verdictOf(...asked), grouped)
const batches = ['1', '2', '3']

test('verdict: the same fingerprint is the same run', () => {
  expect(told({ fingerprint: 'a', events: 9, batches: [] }, null, seen())).toBe(
    'replayed: identical',
  )
})

test('verdict: with both traces, the first row that differs', () => {
  const expected = { fingerprint: 'b', events: calm.count, batches: [] }
  const verdict = verdictOf(expected, made(7), seen())
  expect(verdict).toMatchObject({ kind: 'diverged', fields: expect.arrayContaining(['kind']) })
  const { event, until } = verdict as { event: number; until: number }
  expect(event).toBe(until)
  expect(event).toBeGreaterThan(20)
})

test('verdict: without rows, the batch in which they part', () => {
  const expected = { fingerprint: 'b', events: 3_500, batches }
  const other = (values: string[]) => seen({ events: 3_400, batches: values })
  expect(told(expected, null, other(['1', '9', '9']))).toBe(
    'diverged between events 1,025 and 2,048',
  )
  expect(told(expected, null, other(batches))).toBe('diverged between events 3,073 and 3,500')
  expect(told(expected, null, other([]))).toBe('diverged between events 1 and 3,500')
})

test('verdict: a trace that a limit has cut is no run that has ended', () => {
  const long = made(0)
  const short = new TraceReader()
  Object.assign(short, { chunks: calm.chunks, arena: calm.arena, names: calm.names })
  Object.assign(short, { lanes: calm.lanes, count: 50 })
  const expected = { fingerprint: 'b', events: long.count, batches: [] }
  expect(told(expected, long, seen({ trace: short }))).toBe(
    `diverged between events 1 and ${grouped(long.count)}`,
  )
  expect(told(expected, long, seen({ trace: short, events: 50 }))).toBe('diverged at event 51')
})
