import { describe, expect, test } from 'vitest'
import { computeHistoryState } from './history-state.ts'
import { computeRingState } from './ring-state.ts'
import { computeWindowLanes } from './windows-state.ts'

test('a new token takes over the range before it, even across position 0', () => {
  const tokens = [
    { event: 0, position: 4, owner: 'a' },
    { event: 0, position: 6, owner: 'b' },
    { event: 5, position: 1, owner: 'c' },
    { event: 9, position: 1, owner: 'c', isRemoved: true },
  ]
  const at = (row: number) => computeRingState({ size: 8, tokens }, row)
  const shares = (row: number) => [...at(row).owners].map(([name, { share }]) => `${name} ${share}`)
  expect(shares(4)).toEqual(['a 0.75', 'b 0.25'])
  expect(at(4).movedArcs).toEqual([])
  expect(shares(5)).toEqual(['c 0.375', 'a 0.375', 'b 0.25'])
  expect(at(5).movedArcs).toEqual([{ from: -0.25, to: 0.125, owner: 'c' }])
  expect(at(9).movedArcs).toEqual([{ from: -0.25, to: 0.125, owner: 'a' }])
})

test('a key that is copied and then deleted from its old owner counts as moved', () => {
  const key = { key: 'k', position: 1 }
  const keys = [
    { ...key, event: 1, owner: 'a' },
    { ...key, event: 2, owner: 'b' },
    { ...key, event: 3, owner: 'a', isRemoved: true },
    { ...key, event: 4, owner: 'b', isRemoved: true },
  ]
  const counts = [1, 3, 4].map((row) => computeRingState({ keys }, row))
  expect(counts.map((ring) => `${ring.movedCount}/${ring.keyCount}`)).toEqual(['0/1', '1/1', '0/0'])
})

test('the peak spans a window boundary and ignores rejected events', () => {
  const events = [
    ...[8, 9, 10, 18].map((atMs, i) => ({ event: i + 1, lane: 'a', atMs })),
    { event: 5, lane: 'a', atMs: 11, isRejected: true },
    { event: 6, lane: 'a', atMs: 7, isLate: true },
  ]
  const at = (row: number) => computeWindowLanes({ events, windowMs: 10, limit: 2 }, ['a'], row)[0]!
  expect(at(5).windows.map(({ count }) => count)).toEqual([2, 2])
  expect(at(5).peak).toEqual({ fromMs: 8, toMs: 10, count: 3 })
  expect(at(6)).toMatchObject({ accepted: 5, rejected: 1, late: 1, peak: { count: 4 } })
  expect(at(0).peak).toBeNull()
})

describe('history', () => {
  const operation = (
    index: number,
    client: string,
    key: string,
    startMs: number,
    endMs?: number,
  ) => ({
    index,
    client,
    key,
    label: `${index}`,
    event: startMs,
    startMs,
    ...(endMs === undefined ? {} : { endMs, endEvent: endMs }),
  })
  const operations = [
    { ...operation(0, 'a', 'x', 1, 5), order: 1 },
    operation(1, 'a', 'x', 3),
    { ...operation(2, 'b', 'x', 10, 20), isViolation: true as const },
    operation(3, 'b', 'y', 12, 14),
    operation(4, 'a', 'x', 30, 40),
  ]
  const describeAt = (row: number, max = 10) =>
    computeHistoryState({ operations, responses: [] }, row, row, max).operations.map(
      ({ client, label, status, order = '-' }) => `${client}: ${label} ${status} ${order}`,
    )

  test('reveals the violation and the order only with its response', () => {
    expect(describeAt(15)).toEqual(['a: 0 completed -', 'a: 1 unknown -', 'b: 2 pending -'])
    expect(describeAt(20)).toEqual(['a: 0 completed 1', 'a: 1 unknown -', 'b: 2 violation -'])
  })

  test('stays on the violation, and omits the oldest operations first', () => {
    expect(describeAt(99)).toEqual(describeAt(20))
    expect(describeAt(99, 2)).toEqual(['a: 0 completed 1', 'b: 2 violation -'])
  })
})
