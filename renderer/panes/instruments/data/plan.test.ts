import { expect, test } from 'vitest'
import { parseQueryPlan } from './query-plan.ts'

const lines = (text: string) => text.split('\n').slice(1, -1)

test('parses a plan into nodes with their own costs, row counts, and details', () => {
  const plan = parseQueryPlan(
    lines(`
Limit  (cost=672.58..672.58 rows=3 width=22) (actual time=24.1..24.2 rows=3.00 loops=1)
  ->  Hash Join  (cost=5.12..658.93 rows=2500 width=14) (actual time=0.1..9.9 rows=2500.00 loops=1)
        Hash Cond: (r.course_id = c.id)
        ->  Seq Scan on reviews r  (cost=0.00..627.00 rows=10000 width=4) (actual rows=9000.00 loops=1)
              Buffers: shared hit=424 read=103
        ->  Hash  (cost=4.50..4.50 rows=50 width=14) (never executed)
Planning Time: 0.000 ms
Execution Time: 24.311 ms
`),
  )
  expect(
    plan?.nodes.map(({ depth, title, ownCost }) => [depth, title, +ownCost.toFixed(2)]),
  ).toEqual([
    [0, 'Limit', 13.65],
    [1, 'Hash Join', 27.43],
    [2, 'Seq Scan on reviews r', 627],
    [2, 'Hash', 4.5],
  ])
  expect(plan?.nodes.map(({ expected, rows, loops }) => [expected, rows, loops])).toEqual([
    [3, 3, 1],
    [2500, 2500, 1],
    [10000, 9000, 1],
    [50, null, 0],
  ])
  expect(plan?.nodes[2]?.details).toEqual(['Buffers: shared hit=424 read=103'])
  expect(plan?.summary).toEqual(['Planning Time: 0.000 ms', 'Execution Time: 24.311 ms'])
})

test('returns null for output that is not a text plan with costs', () => {
  expect(parseQueryPlan(['[{"Plan": {}}]'])).toBeNull()
  expect(parseQueryPlan(['Seq Scan on courses'])).toBeNull()
})
