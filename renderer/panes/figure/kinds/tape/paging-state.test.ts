import { expect, test } from 'vitest'
import { findEarlierPage, listSlots, slotCount } from './paging-state.ts'

test('the slots include both sides of a page boundary, in order', () => {
  for (let end = 1; end < 30; end++)
    for (let start = 1; start < 60; start++) {
      const slots = listSlots(end, start)
      const positions = slots.filter((position) => position > 0)
      expect(slots).toHaveLength(slotCount)
      expect(positions).toEqual([...new Set(positions)].sort((a, b) => a - b))
      expect([end, start].filter((position) => !positions.includes(position))).toEqual([])
    }
})

test('two pages stay in view until the list changes', () => {
  const page = { readEvent: 0, keys: [], query: '', repeated: [], skipped: [] }
  const data = {
    pages: [10, 20, 30].map((event) => ({ ...page, event })),
    rows: [25, 35].map((event) => ({ event, key: String(event), value: '' })),
  }
  expect([5, 10, 20, 25, 30, 35].map((now) => findEarlierPage(data, now))).toEqual([
    0, 0, 0, 1, 1, 1,
  ])
})
