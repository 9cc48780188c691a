import { expect, test } from 'vitest'
import { listColumns } from './tape-state.ts'

test('the latest columns show their rows as of the playhead', () => {
  const data = {
    entries: [1, 4, 7].map((event) => ({ event, title: '', text: '' })),
    rows: [
      { event: 5, entry: 4, key: 'b', text: 'stored' },
      { event: 9, entry: 4, key: 'b', text: 'deleted' },
    ],
    totals: [],
    replies: [],
  }
  const describe = (now: number) => {
    const { columns, hiddenCount } = listColumns(data, now, 2)
    return [hiddenCount, ...columns.map(({ entry, row }) => `${entry.event} ${row?.text ?? '-'}`)]
  }
  expect(describe(4)).toEqual([0, '1 -', '4 -'])
  expect(describe(8)).toEqual([1, '4 stored', '7 -'])
  expect(describe(9)).toEqual([1, '4 deleted', '7 -'])
})
