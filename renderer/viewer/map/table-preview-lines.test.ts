import { expect, test } from 'vitest'
import type { RowChange, TableShape } from '../../../app/trace/format.ts'
import { RowsAt } from '../../../app/trace/indexes/table-history.ts'
import { sharedLines, spareLines } from './table-preview-lines.ts'
import { type Look, trayOf } from './table-previews.ts'

const shapeOf = (table: string): TableShape => ({
  ...{ service: 'order', table },
  ...{ columns: ['id'], key: [0], rows: [] },
})
const inserts = (table: string, count: number, prefix = 'o-'): RowChange[] =>
  Array.from({ length: count }, (_, at) => ({
    ...{ event: at + 1, service: 'order', table },
    ...{ op: 'insert', before: null, after: [`${prefix}${at + 10}`] },
  }))

test('trays: a table wishes for the lines it fills at its fullest, and they are shared out', () => {
  const passing = inserts('queue', 40).flatMap((change): RowChange[] => [
    change,
    { ...change, op: 'delete', before: change.after, after: null },
  ])
  const changes = [...inserts('orders', 90), ...inserts('stock', 6), ...passing]
  const wishes = spareLines({ shapes: ['orders', 'stock', 'queue'].map(shapeOf), changes })
  expect(wishes).toEqual([3, 1, 0])
  expect(sharedLines(wishes, 0)).toEqual([1, 1, 1])
  expect(sharedLines(wishes, 3)).toEqual([3, 2, 1])
  expect(sharedLines(wishes, 9)).toEqual([4, 2, 1])
})

/** Of 30 rows in the end, on three lines of 150 px. */
function trayAtTheEnd(prefix: string, sought: Look['sought'] = []) {
  const tables = new RowsAt([shapeOf('orders')], inserts('orders', 30, prefix))
  tables.extend(100)
  const look = { row: 99, follows: () => false, isEnd: true, sought }
  return trayOf(tables.seek(99)[0]!, shapeOf('orders'), { widthPx: 150, lines: 3 }, look).tokens
}

test('trays: lines are filled with the last rows (four a line)', () => {
  const keys = trayAtTheEnd('o-').map(({ key }) => key)
  expect(keys).toEqual(Array.from({ length: 12 }, (_, at) => `o-${at + 28}`))
})

test('trays: the row that another table lacks is shown and marked, if it has a name', () => {
  const tokens = trayAtTheEnd('o-', ['o-12'])
  expect(tokens).toHaveLength(12)
  expect(tokens.filter(({ isFollowed }) => isFollowed).map(({ key }) => key)).toEqual(['o-12'])
  expect(trayAtTheEnd('', ['12']).some(({ isFollowed }) => isFollowed)).toBe(false)
})
