import { expect, test } from 'vitest'
import { countPlanReadsAsHits, omitPlanningBuffers } from './plan-buffers.ts'

function rewrite(plan: unknown) {
  const row = { 'QUERY PLAN': plan }
  countPlanReadsAsHits([row])
  return row['QUERY PLAN']
}

test.each([
  ['  Buffers: shared hit=5 read=2 dirtied=1 written=2', '  Buffers: shared hit=7'],
  ['Buffers: shared read=3, temp read=4 written=4', 'Buffers: shared hit=3, temp read=4 written=4'],
  ["  Filter: (note = 'shared read=3'::text)", "  Filter: (note = 'shared read=3'::text)"],
])('counts reads as hits in the line "%s"', (line, expected) => {
  expect(rewrite(line)).toBe(expected)
})

test('counts reads as hits in every node of a JSON plan', () => {
  const blocks = (hit: number, read = 0, written = 0) => ({
    'Shared Hit Blocks': hit,
    'Shared Read Blocks': read,
    'Shared Dirtied Blocks': written,
    'Shared Written Blocks': written,
  })
  expect(rewrite([{ Plan: { ...blocks(5, 2, 2), Plans: [blocks(1, 1)] } }])).toEqual([
    { Plan: { ...blocks(7), Plans: [blocks(2)] } },
  ])
})

test.each([
  [
    ['Result', 'Planning:', '  Buffers: shared hit=9', 'Planning Time: 0 ms'],
    ['Result', 'Planning Time: 0 ms'],
  ],
  [
    ['Planning:', '  Buffers: shared hit=9', '  Memory: used=8kB'],
    ['Planning:', '  Memory: used=8kB'],
  ],
  [[[{ Planning: { 'Shared Hit Blocks': 9 } }]], [[{ Planning: { 'Shared Hit Blocks': 0 } }]]],
])('omits the buffers of planning from %j', (plans, expected) => {
  const toRows = (values: unknown[]) => values.map((value) => ({ 'QUERY PLAN': value }))
  expect(omitPlanningBuffers(toRows(plans))).toEqual(toRows(expected))
})
