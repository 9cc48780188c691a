import { expect, test } from 'vitest'
import { Shortlist } from './shortlist.ts'

test.each([1, 4, 100])('keeps the first %i items of a stable sort', (capacity) => {
  const items = Array.from({ length: 60 }, (_, index) => ({ index, cost: (index * 37 + 5) % 11 }))
  const shortlist = new Shortlist<(typeof items)[number]>(capacity)
  for (const item of items) {
    const isAccepted = shortlist.accepts(item.cost)
    shortlist.add(item, item.cost)
    expect(shortlist.items.includes(item)).toBe(isAccepted)
  }
  expect(shortlist.items).toEqual(items.toSorted((a, b) => a.cost - b.cost).slice(0, capacity))
})
