import { expect, test } from 'vitest'
import { connectBoxes, placeRows } from './place-rows.ts'

const box = { x: 0, y: 0, width: 200, height: 80 }

test('a full holder keeps the pinned and the last rows, in the order of their ranks', () => {
  const rows = ['a', 'b', 'c'].map((key, i) => ({ event: 0, holder: '', key, text: '', rank: -i }))
  const { cells, hidden } = placeRows({ name: '', title: '' }, box, rows, ['c'])
  expect([[...cells.keys()], hidden]).toEqual([['c', 'a'], 1])
})

test('an arrow connects the facing sides in its own direction', () => {
  expect(connectBoxes({ ...box, x: 300 }, box)).toEqual([
    { x: 300, y: 40 },
    { x: 200, y: 40 },
  ])
  expect(connectBoxes(box, { ...box, y: 100 })).toEqual([
    { x: 100, y: 80 },
    { x: 100, y: 100 },
  ])
})
