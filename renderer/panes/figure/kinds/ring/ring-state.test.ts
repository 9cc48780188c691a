import { expect, test } from 'vitest'
import { computeArcs, countKeys, listStays } from './ring-state.ts'

test('a token owns the range before it, and the first range wraps', () => {
  const tokens = [
    { event: 0, position: 2, owner: 'a' },
    { event: 5, position: 6, owner: 'b' },
  ]
  expect(computeArcs({ size: 8, tokens }, 5)).toEqual({
    previous: [{ from: -0.75, to: 0.25, owner: 'a' }],
    current: [
      { from: -0.25, to: 0.25, owner: 'a' },
      { from: 0.25, to: 0.75, owner: 'b' },
    ],
  })
})

test('a key counts once while it is copied, and not at all while it is on no owner', () => {
  const record = (event: number, key: string, owner: string, isRemoved = false) => ({
    ...{ event, key, owner, isRemoved },
    position: 0,
  })
  const keys = [
    record(1, 'copied', 'a'),
    record(1, 'deleted first', 'a'),
    record(2, 'copied', 'b'),
    record(3, 'copied', 'a', true),
    record(3, 'deleted first', 'a', true),
    record(4, 'deleted first', 'b'),
  ]
  const data = { keys }
  const counts = [1, 2, 3, 4].map((row) => countKeys(data, row))
  expect(counts.map(({ moved, keys }) => `${moved}/${keys.length}`)).toEqual([
    '0/2',
    '1/2',
    '1/1',
    '2/2',
  ])
  expect(listStays(data).map(({ slot, endEvent }) => [slot, endEvent])).toEqual([
    [0, 3],
    [1, 3],
    [0, undefined],
    [1, undefined],
  ])
})
