import { expect, test } from 'vitest'
import type { TableRows } from '../../../app/model/protocol/order-types.ts'
import { findDifferingRows } from './differing-rows.ts'

const createTable = (...values: (string | null)[]): TableRows => ({
  name: 'items',
  columns: ['value'],
  rows: values.map((value) => [value]),
})

test('marks changed, added, and repeated rows, in any order', () => {
  const [mine, theirs] = [createTable('a', 'b', 'b', null), createTable('b', 'null', 'a')]
  expect([...findDifferingRows(mine, [[mine], [theirs]])]).toEqual([2, 3])
  expect([...findDifferingRows(theirs, [[mine], [theirs]])]).toEqual([1])
})

test('ignores a session that cannot read, but not one that lacks the table', () => {
  const table = createTable('a')
  expect(findDifferingRows(table, [[table], 'busy', 'locked']).size).toBe(0)
  expect(findDifferingRows(table, [[table], []]).size).toBe(1)
})
