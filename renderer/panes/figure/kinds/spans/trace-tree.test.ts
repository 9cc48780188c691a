import { expect, test } from 'vitest'
import { listTreeRows, subtractRanges } from './trace-tree.ts'

const span = (traceId: string, id: string, parentId?: string) => ({
  event: 1,
  lane: 0,
  node: { traceId, id, ...(parentId && { parentId }) },
})

test('a span follows its parent only within its own trace, and a cycle loses no span', () => {
  const rows = listTreeRows([
    span('a', 'root'),
    span('a', 'first', 'root'),
    span('b', 'foreign', 'first'),
    span('a', 'second', 'root'),
    span('a', 'nested', 'first'),
    span('c', 'loop', 'loop'),
  ])
  expect(rows.map(({ span, parent, depth }) => [span.node?.id, parent, depth])).toEqual([
    ['root', -1, 0],
    ['first', 0, 1],
    ['nested', 1, 2],
    ['second', 0, 1],
    ['foreign', -1, 0],
    ['loop', -1, 0],
  ])
})

test('self time excludes children that overlap or outlast their parent', () => {
  const range = (from: number, to: number) => ({ from, to })
  const children = [range(90, 120), range(10, 50), range(20, 30), range(130, 140)]
  expect(subtractRanges(range(0, 100), children)).toEqual([range(0, 10), range(50, 90)])
})
