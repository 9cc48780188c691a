import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  buildSyntheticTrace,
  type SyntheticHandlerStep,
  type SyntheticRequest,
} from '../../../tests/fixtures/synthetic-trace.ts'
import { parseTestTrace } from '../../../tests/fixtures/trace.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { describeEvent } from '../../model/trace/text/describe-event.ts'
import { alignRuns, type RunAlignment } from './align-runs.ts'

const step: fc.Arbitrary<SyntheticHandlerStep> = fc.oneof(
  fc.record({
    do: fc.constant('query' as const),
    sql: fc.constantFrom('select 1', 'insert into orders values (1)', 'update stock set n = 1'),
    rows: fc.nat(3),
  }),
  fc.record({
    do: fc.constant('publish' as const),
    topic: fc.constantFrom('created', 'paid'),
    body: fc.nat(2),
  }),
  fc.record({ do: fc.constant('log' as const), text: fc.constantFrom('a', 'b') }),
)
const request: fc.Arbitrary<SyntheticRequest> = fc.record({
  atUs: fc.nat(400),
  paceUs: fc.integer({ min: 0, max: 60 }),
  replica: fc.integer({ min: 1, max: 3 }),
  steps: fc.array(step, { maxLength: 6 }),
})
// A load sends its requests in order.
const workload = fc
  .array(request, { maxLength: 8 })
  .map((requests) => [...requests].sort((a, b) => a.atUs - b.atUs))

const runs = { seed: 20_261_201, numRuns: 150 }

function formatMatches(alignment: RunAlignment): string {
  const shown = { 0: '=', 1: '~', 2: '≠', 3: '-', 4: '+', 5: '<', 6: '>' } as const
  return Array.from({ length: alignment.length }, (_, line) => shown[alignment.match(line)]).join(
    '',
  )
}

/** Asserts that every row of both runs appears once, in per-instance order and after its cause. */
function expectValidAlignment(alignment: RunAlignment): void {
  for (const [trace, rowOf] of [
    [alignment.a, (line: number) => alignment.rowA(line)],
    [alignment.b, (line: number) => alignment.rowB(line)],
  ] as const) {
    const seen = new Set<number>()
    const last = new Map<number, number>()
    const wrong: number[] = []
    for (let line = 0; line < alignment.length; line++) {
      const row = rowOf(line)
      if (row === 0) continue
      const lane = trace.instance(row)
      const cause = trace.parent(row)
      const isInOrder = row > (last.get(lane) ?? 0) && (cause === 0 || seen.has(cause))
      if (seen.has(row) || !isInOrder) wrong.push(row)
      last.set(lane, row)
      seen.add(row)
    }
    expect(wrong).toEqual([])
    expect(seen.size).toBe(trace.count)
  }
}

/** Describes the unmatched rows of one run, in order. */
function describeUnmatched(trace: TraceReader, mateOf: (row: number) => number): string[] {
  const rows: string[] = []
  for (let row = 1; row <= trace.count; row++)
    if (mateOf(row) === 0) rows.push(describeEvent(trace, row))
  return rows
}

test('aligns a run with itself without differences', async () => {
  await fc.assert(
    fc.property(workload, (requests) => {
      const alignment = alignRuns(buildSyntheticTrace(requests), buildSyntheticTrace(requests))
      expectValidAlignment(alignment)
      expect(formatMatches(alignment)).toMatch(/^=*$/)
    }),
    runs,
  )
})

test('puts each row of any two runs on exactly one line, in order', async () => {
  await fc.assert(
    fc.property(workload, workload, (first, second) => {
      const alignment = alignRuns(buildSyntheticTrace(first), buildSyntheticTrace(second))
      expectValidAlignment(alignment)
      const { same, moved, changed, onlyA, onlyB, apart } = alignment.counts
      expect(same + moved + changed + onlyA + apart).toBe(alignment.a.count)
      expect(same + moved + changed + onlyB + apart).toBe(alignment.b.count)
    }),
    runs,
  )
})

test('matches the same rows regardless of which run is A', async () => {
  await fc.assert(
    fc.property(workload, workload, (first, second) => {
      const forward = alignRuns(buildSyntheticTrace(first), buildSyntheticTrace(second))
      const backward = alignRuns(buildSyntheticTrace(second), buildSyntheticTrace(first))
      for (let row = 1; row <= forward.a.count; row++) {
        expect(backward.matchOfB(row)).toBe(forward.matchOfA(row))
      }
      for (let row = 1; row <= forward.b.count; row++) {
        expect(backward.matchOfA(row)).toBe(forward.matchOfB(row))
      }
    }),
    runs,
  )
})

test('matches every row when only timing and interleaving differ', async () => {
  const shifted = fc.array(fc.tuple(fc.nat(300), fc.integer({ min: 0, max: 90 })), {
    minLength: 8,
    maxLength: 8,
  })
  await fc.assert(
    fc.property(workload, shifted, (requests, shifts) => {
      const later = requests
        .map((first, i) => ({ ...first, atUs: first.atUs + shifts[i]![0], paceUs: shifts[i]![1] }))
        // The load sends requests in the same order, but their processing can be reordered.
        .map((first, i, all) => ({
          ...first,
          atUs: Math.max(...all.slice(0, i + 1).map((earlier) => earlier.atUs)),
        }))
      const alignment = alignRuns(buildSyntheticTrace(requests), buildSyntheticTrace(later))
      expectValidAlignment(alignment)
      expect(describeUnmatched(alignment.a, (row) => alignment.matchOfA(row))).toEqual([])
      expect(describeUnmatched(alignment.b, (row) => alignment.matchOfB(row))).toEqual([])
    }),
    runs,
  )
})

test('reports an inserted or removed step as unmatched rows', async () => {
  const place = fc.tuple(fc.nat(), fc.nat())
  await fc.assert(
    fc.property(workload, place, (requests, [which, where]) => {
      fc.pre(requests.length > 0)
      const index = which % requests.length
      const first = requests[index]!
      const at = where % (first.steps.length + 1)
      const fresh: SyntheticHandlerStep = { do: 'query', sql: 'delete from outbox', rows: 2 }
      const steps = [...first.steps.slice(0, at), fresh, ...first.steps.slice(at)]
      const edited = requests.with(index, { ...first, steps })
      const added = alignRuns(buildSyntheticTrace(requests), buildSyntheticTrace(edited))
      expectValidAlignment(added)
      expect(describeUnmatched(added.a, (row) => added.matchOfA(row))).toEqual([])
      const rows = describeUnmatched(added.b, (row) => added.matchOfB(row))
      expect(rows.map((text) => text.split(' ')[1])).toEqual(['query', 'execute', 'rows'])
      const left = alignRuns(buildSyntheticTrace(edited), buildSyntheticTrace(requests))
      expect(describeUnmatched(left.a, (row) => left.matchOfA(row))).toEqual(rows)
      expect(describeUnmatched(left.b, (row) => left.matchOfB(row))).toEqual([])
    }),
    runs,
  )
})

test('matches a message that different code publishes, and the events that it causes', () => {
  // The handler publishes the message in one run. In the other, a timer publishes it with a
  // sequence number.
  const naive = parseTestTrace(`
    load shop · broker broker
    100 shop   send    →order place =1 {"id":"o-1"}
    200 order  receive →shop place <1 #1
    300 order  publish →broker created <2 #1 {"id":"o-1"}
    400 broker accept  →order created <3 #1 =1 {"id":"m-1","payload":{"id":"o-1"}}
    500 stock  deliver →broker created <4 #1 =1
    600 stock  query   "update stock" <5 #1
  `)
  const relay = parseTestTrace(`
    load shop · broker broker
    50  order  timer   =200
    100 shop   send    →order place =1 {"id":"o-1"}
    200 order  receive →shop place <2 #2
    250 order  fire    <1
    300 order  publish →broker created <4 {"sequence":1,"id":"o-1"}
    400 broker accept  →order created <5 =1 {"id":"m-7","payload":{"sequence":1,"id":"o-1"}}
    500 stock  deliver →broker created <6 =1
    600 stock  query   "update stock" <7
  `)
  const alignment = alignRuns(naive, relay)
  expectValidAlignment(alignment)
  expect(describeUnmatched(naive, (row) => alignment.matchOfA(row))).toEqual([])
  expect(describeUnmatched(relay, (row) => alignment.matchOfB(row))).toEqual([
    'order timer 200 µs',
    'order fire',
  ])
  expect(formatMatches(alignment)).toBe('+==+≠≠==')
})

test('matches reordered events and splits one pair across two lines', () => {
  const first = parseTestTrace(`
    load shop
    100 shop send →order place =1 {"n":1}
    100 shop send →order place =2 {"n":2}
    200 order receive →shop place <1 #1
    300 order receive →shop place <2 #2
  `)
  const second = parseTestTrace(`
    load shop
    100 shop send →order place =1 {"n":1}
    100 shop send →order place =2 {"n":2}
    200 order receive →shop place <2 #2
    300 order receive →shop place <1 #1
  `)
  const alignment = alignRuns(first, second)
  expectValidAlignment(alignment)
  expect([3, 4].map((row) => alignment.matchOfA(row))).toEqual([4, 3])
  expect(alignment.counts).toMatchObject({ same: 2, moved: 1, onlyA: 0, onlyB: 0, apart: 1 })
})

test('reports a different replica, an edited statement, and a failed reply as differences', () => {
  const first = parseTestTrace(`
    load shop
    100 shop send →order#1 place =1
    200 order#1 receive →shop place <1 #1
    300 order#1 query "select * from orders" <2 #1
    400 order#1 execute <3 #1 =3
    500 order#1 reply →shop place <4 #1 =1 {"ok":true}
  `)
  const second = parseTestTrace(`
    load shop
    100 shop send →order#2 place =1
    200 order#2 receive →shop place <1 #1
    300 order#2 query "select id from orders where open" <2 #1
    400 order#2 execute <3 #1 =1
    500 order#2 fail →shop place <4 #1 =1 {"name":"Error","message":"none"}
  `)
  const alignment = alignRuns(first, second)
  expectValidAlignment(alignment)
  expect(Array.from({ length: 5 }, (_, line) => alignment.differences(line))).toEqual([
    ['place'],
    ['place'],
    ['place', 'name'],
    ['place', 'value'],
    ['kind', 'place', 'payload'],
  ])
})

test('ignores whitespace when it compares SQL statements', () => {
  const first = 'load shop\n100 shop arrive →order place =1\n100 order query "select 1" <1 #1'
  const alignment = alignRuns(
    parseTestTrace(first),
    parseTestTrace(first.replace('select 1', 'select   1 ')),
  )
  expect(formatMatches(alignment)).toBe('==')
})

test('navigates between the lines on which two runs differ', () => {
  const steps: SyntheticHandlerStep[] = [{ do: 'log', text: 'a' }]
  const more: SyntheticHandlerStep[] = [...steps, { do: 'log', text: 'b' }]
  const plain = { atUs: 0, paceUs: 10, replica: 1 }
  const alignment = alignRuns(
    buildSyntheticTrace([
      { ...plain, steps },
      { ...plain, atUs: 500, steps: more },
    ]),
    buildSyntheticTrace([
      { ...plain, steps: more },
      { ...plain, atUs: 500, steps },
    ]),
  )
  expect(formatMatches(alignment)).toBe('===+~===-~')
  expect(alignment.nextDifferingLine(-1)).toBe(3)
  expect(alignment.nextDifferingLine(3)).toBe(8)
  expect(alignment.nextDifferingLine(8)).toBe(-1)
  expect(alignment.previousDifferingLine(8)).toBe(3)
  expect(alignment.previousDifferingLine(3)).toBe(-1)
  expect([-1, 2, 3, 8].map((line) => alignment.rowAUpTo(line))).toEqual([0, 3, 3, 8])
})
