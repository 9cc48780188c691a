import { expect, test } from 'vitest'
import { selectOperations, spreadLabels } from './history-state.ts'

const createOperation = (index: number, key = 'x') => {
  const [startMs, endMs] = [10 * index + 1, 10 * index + 5]
  return { index, client: 'a', label: '', key, event: startMs, startMs, endMs, endEvent: endMs }
}
const operations = Array.from({ length: 20 }, (_, index) => createOperation(index))
const select = (...args: Parameters<typeof selectOperations>) =>
  selectOperations(...args).map(({ index }) => index)

test('selects the operations on one key that lead up to an event', () => {
  expect(select(operations, 0)).toEqual([0, 1, 2, 3, 4, 5, 6, 7])
  expect(select(operations, 125)).toEqual([5, 6, 7, 8, 9, 10, 11, 12])
  expect(select([...operations, createOperation(20, 'y')], 999)).toEqual([20])
  expect(select([], 5)).toEqual([])
})

test('stays on a violation once it has started', () => {
  const violated = operations.with(2, { ...createOperation(2), ...{ isViolation: true } })
  expect(select(violated, 999)).toEqual([0, 1, 2])
})

test('spreads labels within their limits, and drops the earliest if they do not fit', () => {
  const spread = (...positions: number[]) =>
    spreadLabels(
      positions.map((x) => ({ x, width: 30 })),
      0,
      100,
    ).map(({ labelX }) => labelX)
  expect(spread(20, 80)).toEqual([20, 80])
  expect(spread(0, 0, 100)).toEqual([15, 45, 85])
  expect(spread(90, 90, 90, 90)).toEqual([25, 55, 85])
})
