import { expect, test } from 'vitest'
import { layoutFor } from './layout.ts'

test('layout: the text is a column beside the stage, and grows with the window', () => {
  expect([1_240, 1_440, 1_920, 2_560].map((width) => layoutFor(width, 900))).toEqual([
    { columns: 'beside', noteWidth: 488, panes: 'one' },
    { columns: 'beside', noteWidth: 560, panes: 'one' },
    { columns: 'beside', noteWidth: 640, panes: 'two' },
    { columns: 'beside', noteWidth: 760, panes: 'all' },
  ])
})

test('layout: a narrow window has the stage above, a small one a view at a time', () => {
  expect(layoutFor(1_000, 800).columns).toBe('above')
  // A wide window at 200 %.
  expect(layoutFor(720, 450).columns).toBe('one')
  expect(layoutFor(1_440, 500).columns).toBe('one')
})
